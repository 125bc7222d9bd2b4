#include "app/litigation/settlement/documents_sent_on_misjudged_plan.h"

#include "base/beijing.h"
#include "litigation/suit_field_schema.h"
#include "store/litigation/motion_row.h"
#include "store/litigation/debtor_notice_letter_table.h"

struct search_for_documents_sent_in_period {
    const struct period_with_wrong_repayment_plan_state *period;
    bool                                                 is_found;
};

static void detect_day_within_period(struct search_for_documents_sent_in_period *search,
                                     int64_t                                     day)
{
    search->is_found |= day >= search->period->from_day && day <= search->period->until_day;
}

static enum gz_err detect_letter_sent_in_period(void                                     *search,
                                                const struct stored_debtor_notice_letter *n)
{
    if (n->state != LETTER_WRITTEN) detect_day_within_period(search, n->state_since_day);
    return GZ_OK;
}

static enum gz_err detect_motion_sent_in_period(struct db *db, int64_t suit_id,
                                                struct search_for_documents_sent_in_period *x)
{
    DEFER(buf_fini) struct buf list = {0};
    const struct motion_head  *heads;
    TRY(motion_heads_of_suit(db, suit_id, &list));
    for (size_t i = motion_summaries_as_array(&list, &heads); i-- > 0;) {
        const struct time at = {.s = heads[i].changed_ms / 1000};
        if ((heads[i].state == MOTION_SENDING || motion_state_is_at_court(heads[i].state)) &&
            spaced_list_contains_word(BYTES_LIT("withdrawal enforcement preservation"),
                                      bytes_str(heads[i].kind)))
            detect_day_within_period(x, date_to_days(date_in_beijing(at)));
    }
    return GZ_OK;
}

enum gz_err was_document_sent_while_plan_state_wrong(struct db                         *db,
                                                     const struct repayment_settlement *s,
                                                     const struct loan_history *h, int64_t suit_id,
                                                     bool *out)
{
    struct search_for_documents_sent_in_period x = {
        &s->misjudged,
        s->misjudged.assumed_state == INSTALMENT_PLAN_FULFILLED && h->plan.has_waiver};
    if (suit_id != 0) TRY(detect_motion_sent_in_period(db, suit_id, &x));
    if (s->misjudged.assumed_state == INSTALMENT_PLAN_BREACHED) {
        TRY(notice_letter_list_of_loan(db, s->loan_id, detect_letter_sent_in_period, &x));
        POOL_EACH(e, h->events)
            if (loan_event_kind_is_in(e, ON(DEMAND) | ON(FILED) | ON(ENFORCEMENT)))
                detect_day_within_period(&x, loan_event_days_since_1970(e));
    }
    *out = x.is_found;
    return GZ_OK;
}
