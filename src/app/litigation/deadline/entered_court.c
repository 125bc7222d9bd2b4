#include "app/litigation/deadline/entered_court.h"

#include <string.h>

#include "app/litigation/history/course/suit_transfer.h"
#include "app/litigation/suit/court_name.h"
#include "base/refusal.h"
#include "host/json_member.h"
#include "litigation/trial_court.h"

/* News from before a transfer is the former court's, and raises no question. */
static struct trial_court court_at_event(const struct deadline_action_request *x,
                                         const struct loan_event              *event)
{
    const char                   *reference = loan_event_text_as_c_string(event->suit);
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(x->deadlines->history, reference);
    const struct manual_entry *transfer =
        suit_transfer_find(&x->deadlines->manual_entries, reference);
    if (transfer != NULL &&
        loan_event_days_since_1970(event) < days_since_1970_or_zero(transfer->on))
        return (struct trial_court){"", ""};
    return (struct trial_court){suit->court, suit->case_number};
}

/* The code's court decides if it is known, and otherwise the suit's earlier number. */
static enum gz_err add_doubt_about_number(struct db *db, struct trial_court own, const char *typed,
                                          struct buf *doubts)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    const struct case_number number = case_number_read(bytes_str(typed));
    char                     listed[COURT_NAME_MAX + 1];
    if (number.type != CASE_TYPE_TRIAL) return GZ_OK;
    TRY(court_sync_state_get(db, &feed));
    court_name_from_code(&feed, bytes_str(number.court), listed);
    const char *name =
        strcmp(listed, number.court) != 0 ? listed : trial_court_of_code(number.court);
    if (trial_court_names_differ(name, own.name))
        return buf_add_all(doubts, "所填案号是", name, "的，而本案在", own.name, "；");
    if (name[0] == 0 && trial_court_numbers_differ(typed, own.case_number))
        return buf_add_all(doubts, "所填案号的法院代字与原案号", own.case_number, "的不同；");
    return GZ_OK;
}

enum gz_err entered_court_add_doubts(const struct deadline_action_request *x,
                                     const struct manual_entry *old, const struct loan_event *event,
                                     const struct decision_paper *proof, struct buf *doubts)
{
    if (event->kind != EVENT_ACCEPTED) return GZ_OK;
    const char *named = suit_transfer_court(x->entry),
               *typed = json_member_str(x->entry, "case_no");
    struct trial_court own = court_at_event(x, event);
    if (old != NULL && strcmp(old->case_no, own.case_number) == 0) own.case_number = "";
    if (named[0] != 0) {
        if (!bytes_ends(bytes_str(named), BYTES_LIT("法院")))
            return refuse(x->why, GZ_MALFORMED,
                          "“" TRANSFER_COURT_LABEL "”请填写法院全称，例如“云汀市青棠区人民法院”");
        if (typed[0] == 0)
            return refuse(x->why, GZ_MALFORMED, "“案号”未填写：请填写受移送法院的案号");
        own = (struct trial_court){named, ""};
    }
    const size_t before = doubts->n;
    TRY(trial_court_add_doubt(own, buf_bytes(&proof->text), &proof->heading.number, doubts));
    if (doubts->n == before) TRY(add_doubt_about_number(x->context.db, own, typed, doubts));
    if (doubts->n == before) return GZ_OK;
    return buf_add_str(doubts, "案件已移送的，请在“" TRANSFER_COURT_LABEL "”中填写该院全称；");
}

enum gz_err entered_court_check_notice(const struct deadline_action_request *x,
                                       const struct loan_event              *event,
                                       const struct decision_paper          *proof)
{
    const size_t before = x->why->n;
    if (!loan_event_kind_is_in(event, ON(FEE_DUE) | ON(SERVED) | ON(PROOF_DUE) | ON(HEARING)))
        return GZ_OK;
    TRY(trial_court_add_doubt(court_at_event(x, event), buf_bytes(&proof->text),
                              &proof->heading.number, x->why));
    if (x->why->n == before) return GZ_OK;
    return refuse(x->why, GZ_CONFLICT, TRANSFER_ADVICE "；未移送的，请核对文件");
}
