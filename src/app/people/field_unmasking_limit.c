#include "app/people/field_unmasking_limit.h"

#include "app/audit_note.h"
#include "compliance/sensitive_action_prerequisites.h"
#include "host/json_type_conversions.h"
#include "store/people/user_account.h"
#include "store/people/sensitive_action_log.h"

enum { REVEALS_COUNTED_S = 86400, OVER_LIMIT_WARNING_S = 7 * 86400 };
#define REVEAL_SHOWN   "shown"
#define REVEAL_REFUSED "refused"

struct recent_unmask_times {
    int64_t     account;
    size_t      n;
    /* Holds twice the daily limit, because the last 24 hours span two calendar days. */
    struct time unmask_times[2 * REVEALS_PER_DAY];
};

static enum gz_err add_recent_unmask_time(void *ctx, int64_t account, struct time at)
{
    struct recent_unmask_times *earlier = ctx;
    if (account == earlier->account && earlier->n < COUNT_OF(earlier->unmask_times))
        earlier->unmask_times[earlier->n++] = at;
    return GZ_OK;
}

enum gz_err count_unmasking_against_limit(struct db *db, int64_t account, struct time now)
{
    struct recent_unmask_times    earlier = {.account = account};
    const struct sensitive_action shown = {ACT_REVEAL, REVEAL_SHOWN,
                                           .at.s = now.s - REVEALS_COUNTED_S};
    DB_BEGIN(db);
    TRY(sensitive_actions_visit_since(db, &shown, add_recent_unmask_time, &earlier));
    const bool is_over =
        action_exceeds_rate_limit(ACT_REVEAL, now, earlier.unmask_times, earlier.n);
    if (is_over) audit_note_mark_last_object_refused(permission_verdict_name(VERDICT_LIMIT));
    TRY(sensitive_action_add(db, &(struct sensitive_action){ACT_REVEAL,
                                                            is_over ? REVEAL_REFUSED : REVEAL_SHOWN,
                                                            account, now}));
    TRY(db_commit(db));
    return is_over ? GZ_LIMIT : GZ_OK;
}

struct unmasking_limit_warning_list {
    struct db *db;
    json_t    *list;
    int64_t    last_account;
};

static enum gz_err add_unmasking_limit_warning(void *ctx, int64_t account, struct time)
{
    struct unmasking_limit_warning_list *notices = ctx;
    struct account                       person;
    if (account == notices->last_account) return GZ_OK;
    notices->last_account = account;
    TRY(account_get_by_id(notices->db, account, &person));
    json_t *sentence =
        json_sprintf("%s（%s）近 7 日内查看脱敏信息超过限次，请核实。", person.person, person.name);
    return json_append(notices->list, sentence);
}

enum gz_err add_unmasking_limit_warnings(struct db *db, struct time now, json_t *list)
{
    const struct sensitive_action refused = {ACT_REVEAL, REVEAL_REFUSED,
                                             .at.s = now.s - OVER_LIMIT_WARNING_S};
    return sensitive_actions_visit_since(db, &refused, add_unmasking_limit_warning,
                                         &(struct unmasking_limit_warning_list){db, list, 0});
}
