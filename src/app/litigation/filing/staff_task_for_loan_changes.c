#include "app/litigation/filing/staff_task_for_loan_changes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/correction/suit_changes_since_draft.h"
#include "app/loan/loan_claim_calculation.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static unsigned decode_change_reasons(const json_t *names)
{
    unsigned reasons = 0;
    JSON_EACH(item, names)
        for (size_t place = 0; place < CHANGE_REASONS_N; place++) {
            const char *name = json_string_value(item);
            if (name != NULL && strcmp(name, suit_outdated_reason_name(place)) == 0)
                reasons |= 1U << place;
        }
    return reasons;
}

/* Decodes the stored staff task about records that changed after filing. A task stored by an
 * earlier release has no deadline, so one is calculated here. */
struct changed_loan_task changed_loan_task_decode(const struct filing_todo *t)
{
    DEFER(json_unref) json_t *detail = json_loadb((const char *)t->detail.p, t->detail.n, 0, NULL);

    struct changed_loan_task c = {.filing_id = t->filing_id,
                                  .raised_ms = t->raised_ms,
                                  .from_seq = (uint64_t)json_member_int(detail, "from"),
                                  .until_seq = (uint64_t)json_member_int(detail, "until"),
                                  .change_reason_bits =
                                      decode_change_reasons(json_object_get(detail, "since")),
                                  .amendment_id = json_member_int(detail, "amendment"),
                                  .amended_seq = (uint64_t)json_member_int(detail, "amended"),
                                  .reason_by = json_member_int(detail, "reason_by")};
    (void)snprintf(c.reason_to_proceed_unchanged, sizeof c.reason_to_proceed_unchanged, "%s",
                   json_member_str(detail, "reason"));
    if (date_decode(json_member_bytes(detail, "due"), &c.due) != GZ_OK)
        c.due = deadline_to_act_on_outdated_suit(
            c.change_reason_bits, date_in_beijing((struct time){t->raised_ms / 1000, 0}),
            (struct date){0});
    return c;
}

static enum gz_err decode_task_if_about_loan_changes(void *out, const struct filing_todo *t)
{
    if (t->task == FILING_TASK_CHANGED)
        *(struct changed_loan_task *)out = changed_loan_task_decode(t);
    return GZ_OK;
}

enum gz_err changed_loan_task_get(struct db *db, int64_t filing_id, struct changed_loan_task *out)
{
    *out = (struct changed_loan_task){.filing_id = filing_id};
    return filing_todo_list(db, filing_id, decode_task_if_about_loan_changes, out);
}

enum gz_err changed_loan_task_store(struct db *db, const struct changed_loan_task *t)
{
    DEFER(json_unref) json_t *detail = JSON_OBJECT_OF(
        PUT("from", t->from_seq), PUT("until", t->until_seq),
        PUT("since", suit_change_reason_names(t->change_reason_bits)), PUT("due", t->due),
        PUT("amendment", t->amendment_id), PUT("amended", t->amended_seq),
        PUT("reason_by", t->reason_by), PUT("reason", t->reason_to_proceed_unchanged));
    char *text = json_dumps(detail, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    const struct filing_todo task = {t->filing_id, FILING_TASK_CHANGED, t->raised_ms,
                                     bytes_str(text)};
    const enum gz_err        e = filing_todo_put(db, &task);
    free(text);
    return e;
}

enum gz_err changed_loan_task_close(struct db *db, int64_t filing_id)
{
    const enum gz_err e = filing_todo_mark_done(db, filing_id, FILING_TASK_CHANGED);
    return e == GZ_MISSING ? GZ_OK : e;
}

bool changed_loan_task_user_may_approve_reason(const struct changed_loan_task *t,
                                               const struct account           *who)
{
    const struct permission_request review = account_build_permission_request(who, ACT_SUIT_REVIEW);
    return t->reason_by != 0 && account_role_allows(who, ACT_SUIT_REVIEW) &&
           !permission_breaks_separation_of_duties(
               &review, &(struct permission_target){.earlier_actor = t->reason_by});
}

enum gz_err changed_loan_task_add_to_json(const struct changed_loan_task *t, json_t *to)
{
    DEFER(json_unref) json_t *members = json_pack(
        "{s:s, s:o, s:o, s:s*}", "words", remedy_text_for_outdated_suit(t->change_reason_bits),
        "due_on", json_of_date(t->due), "since", suit_change_reason_names(t->change_reason_bits),
        "reason", t->reason_by == 0 ? NULL : t->reason_to_proceed_unchanged);
    return json_object_update(to, members) == 0 ? GZ_OK : GZ_MEMORY;
}
