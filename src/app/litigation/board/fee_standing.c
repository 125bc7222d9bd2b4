#include "app/litigation/board/fee_standing.h"

#include "app/litigation/history/judgment.h"
#include "app/litigation/history/suit_progress.h"
#include "litigation/court_fee.h"

static enum refund_cause find_refund_cause(const struct loan_history *h,
                                           const struct history_suit *suit)
{
    const enum decided_by    paper = judgment_of(h, suit->reference).paper;
    const struct loan_event *end =
        suit_progress_last(h, suit->reference, ON(WITHDRAWN) | ON(DISMISSED));
    if (paper == DECIDED_BY_UNKNOWN && end != NULL)
        return end->kind == EVENT_WITHDRAWN ? REFUND_WITHDRAWAL : REFUND_DISMISSAL;
    const bool is_settlement =
        (suit->part != NULL ? suit->part->paper : paper) == DECIDED_BY_SETTLEMENT;
    return is_settlement ? REFUND_SETTLEMENT : REFUND_JUDGMENT;
}

struct fee_standing fee_standing_of(const struct loan_history *h, const struct history_suit *suit,
                                    const struct deadline_rows *deadlines)
{
    const char              *reference = suit->reference;
    const struct last_day   *payment = deadline_rows_find(deadlines, LAST_DAY_FEE, reference);
    const struct last_day   *refund = deadline_rows_find(deadlines, LAST_DAY_REFUND, reference);
    const struct loan_event *paid = suit_progress_last(h, reference, ON(FEE_PAID));
    const int64_t asked = money_fen(suit->fee.sum), credited = money_fen(suit->fee_credited.sum);
    const int64_t covered = suit->fee_sent.covered > credited ? suit->fee_sent.covered : credited;
    /* Once the fee is confirmed, a further notice is about another fee. */
    const int64_t open = paid == NULL && asked > covered ? asked - covered : 0;
    struct fee_standing fee = {.paid = paid != NULL && asked > covered ? asked : covered,
                               .open = open,
                               .cause = find_refund_cause(h, suit),
                               .awarded =
                                   suit->part == NULL ? -1 : suit->part->terms.given[OWED_FEE]};
    if (payment != NULL) {
        fee.sent = suit->fee_sent;
        fee.sent.voucher = ""; /* the lists keep a standing longer than its history */
        fee.pay_by = payment->last;
        if (!fee.sent.is_whole) fee.asked_on = payment->from;
    }
    if (refund != NULL) {
        fee.refund_from = refund->from;
        fee.refund_by = refund->last;
    }
    return fee;
}

/* LAW 诉讼费用交纳办法#15
 * A withdrawal or a settlement halves the fee, and a dismissal costs none. What the defendants owe
 * to the bank under the operative part does not come back from the court as well. */
int64_t fee_expected_refund(const struct fee_standing *fee, int64_t claimed)
{
    const bool is_halved = fee->cause == REFUND_WITHDRAWAL || fee->cause == REFUND_SETTLEMENT;
    if (fee->paid == 0 || (is_halved && claimed <= 0)) return -1;
    if (fee->cause == REFUND_DISMISSAL) return fee->paid;
    const int64_t half = is_halved ? (int64_t)court_fee_of(claimed).half : -1;
    const int64_t kept = half > fee->awarded ? half : fee->awarded;
    return kept < 0 ? -1 : kept < fee->paid ? fee->paid - kept : 0;
}
