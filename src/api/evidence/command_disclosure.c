#include "api/evidence/command_disclosure.h"

#include <stdio.h>

#include "api/command_socket_auth.h"
#include "app/audit_note.h"
#include "host/host.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/record.h"
#include "store/people/sensitive_action_log.h"

enum { ONE_LOAN_IN_S = 600, LOAN_ID_TEXT_SIZE = 24 };

static enum gz_err fail_if_action_is_by_same_account(void *wanted_account, int64_t account,
                                                     struct time)
{
    return account == *(const int64_t *)wanted_account ? GZ_CONFLICT : GZ_OK;
}

/* Stores the action in the history of sensitive actions. GZ_CONFLICT: the same person took the same
 * action within the last ONE_LOAN_IN_S seconds, and nothing is stored. */
static enum gz_err log_disclosure_unless_recent_repeat(struct db                     *db,
                                                       const struct sensitive_action *act)
{
    struct sensitive_action recent = *act;
    recent.at.s -= ONE_LOAN_IN_S;
    TRY(sensitive_actions_visit_since(db, &recent, fail_if_action_is_by_same_account,
                                      &recent.account));
    return sensitive_action_add(db, act);
}

enum gz_err command_disclose_loan(struct db *db, int64_t matter_id, const char **why)
{
    const struct account *who = command_auth_signed_in_account();
    char                  loan[LOAN_ID_TEXT_SIZE];
    audit_note_loan(matter_id);
    if (who == NULL) return GZ_OK;
    TRY(joined_matter_loan(db, matter_id, &matter_id));
    (void)snprintf(loan, sizeof loan, "%lld", (long long)matter_id);
    struct sensitive_action act = {ACT_EVIDENCE_DISCLOSE, loan, who->id, clock_now()};
    DB_BEGIN(db);
    enum gz_err e = log_disclosure_unless_recent_repeat(db, &act);
    /* GZ_CONFLICT here means that this person has recently disclosed the same loan. That does not
     * count as another loan, so it is allowed. */
    if (e != GZ_OK) return e == GZ_CONFLICT ? GZ_OK : e;
    act.target = "any loan";
    e = log_disclosure_unless_recent_repeat(db, &act);
    if (e == GZ_CONFLICT) *why = "命令每 10 分钟只能披露一笔贷款：多笔贷款请在页面申请批量导出";
    return e == GZ_OK ? db_commit(db) : e;
}

enum gz_err command_disclose_record(struct db *db, struct bytes uuid, const char **why)
{
    DEFER(record_fini) struct record r = {0};
    TRY(record_get(db, uuid, &r));
    return command_disclose_loan(db, r.matter_id, why);
}
