#include "app/litigation/history/fee_payments.h"

#include <stdio.h>

#include "app/litigation/history/suit_progress.h"
#include "base/date_text.h"
#include "litigation/case/case_standing.h"

struct fee_notice {
    const struct loan_event *event;    /* the last one up to the day of payment, or NULL */
    bool                     is_first; /* the suit has no earlier one */
    bool                     is_confirmed;
};

/* Events of one day count in the order of the list. */
static bool comes_after(const struct loan_event *e, const struct loan_event *other)
{
    return loan_event_day(e) == loan_event_day(other) ? e > other
                                                      : loan_event_day(e) > loan_event_day(other);
}

static struct fee_notice find_notice(const struct loan_history *h, const char *suit, struct date on)
{
    struct fee_notice notice = {0};
    POOL_EACH(e, h->events) {
        if (e->kind != EVENT_FEE_DUE || !event_name_is(e->suit, suit) ||
            loan_event_day(e) > day_number(on))
            continue;
        notice.is_first = notice.event == NULL;
        if (notice.is_first || comes_after(e, notice.event)) notice.event = e;
    }
    const struct loan_event *paid = suit_progress_last(h, suit, ON(FEE_PAID));
    notice.is_confirmed = notice.event != NULL && paid != NULL && comes_after(paid, notice.event);
    return notice;
}

/* Not every court reports a payment. One that has gone on to decide, or has accepted the appeal,
 * has got its fee. */
static bool has_court_gone_on(const struct loan_history *h, const char *suit,
                              const struct loan_event *notice, struct date paid_on)
{
    const int32_t decided = loan_event_day(suit_progress_last(h, suit, ON(DECIDED)));
    const int32_t later = loan_event_day(
        suit_progress_last(h, suit, ON(APPEAL_ACCEPTED) | ON(FINAL_SERVED) | ON(EFFECTIVE)));
    return later >= day_number(paid_on) ||
           (decided >= day_number(paid_on) && decided > loan_event_day(notice));
}

/* The court's status has only the fee of the first instance. Any other fee is asked for on paper,
 * and its confirmation is the court's receipt, which an officer enters. */
bool fee_payment_take(const struct loan_history *h, const struct fee_payment *p,
                      struct history_suit *suit)
{
    const struct fee_notice notice = find_notice(h, suit->reference, p->on);
    const int64_t    asked = money_fen(suit->fee.sum), credited = money_fen(suit->fee_credited.sum);
    const int64_t    then = p->asked.is_known ? money_fen(p->asked.sum) : asked;
    struct sent_fee *sent = &suit->fee_sent;
    if (notice.event == NULL) return true;
    if (notice.is_confirmed) return p->voucher[0] == 0;
    const bool is_in_status = asked > credited && (notice.is_first || sent->covered < asked) &&
                              suit_progress_last(h, suit->reference, ON(FEE_PAID)) == NULL;
    const int64_t covered = then < asked ? then : asked;
    const bool    is_whole = !is_in_status || covered == asked;
    if (is_in_status && covered > sent->covered) sent->covered = covered;
    const bool               is_receipt = !is_in_status && p->voucher[0] == 0;
    /* An ended suit has no deadline left. If the court takes it up again, the fee is still on its
     * way. */
    const struct loan_event *end = suit_progress_end(h, suit->reference);
    const bool has_ended = end != NULL && loan_event_day(end) >= loan_event_day(notice.event);
    if (is_receipt || has_ended ||
        (is_whole && has_court_gone_on(h, suit->reference, notice.event, p->on))) {
        *sent = (struct sent_fee){.covered = sent->covered, .voucher = ""};
        return is_whole;
    }
    if (!sent->is_whole && (is_whole || covered > credited))
        *sent = (struct sent_fee){sent->covered, p->on, p->voucher,
                                  is_in_status ? covered - credited : 0, is_whole};
    return false;
}

void fee_notice_take(struct history_suit *suit)
{
    suit->fee_sent.is_whole = false;
}

struct fee_sent_text fee_sent_words(const struct sent_fee *sent)
{
    struct fee_sent_text words = {""};
    if (sent->on.year != 0)
        (void)snprintf(words.text, sizeof words.text, "%s" DETAIL_FEE_SENT_WORDS "：%s付款%s%.512s",
                       sent->is_whole ? "" : "部分", date_in_chinese(sent->on).text,
                       sent->voucher[0] == 0 ? "" : "，" FEE_VOUCHER_FRONT, sent->voucher);
    return words;
}
