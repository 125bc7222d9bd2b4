#include "app/litigation/lists/court_fee_status.h"

#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_progress.h"

const struct fee_refund_cause_texts refund_wording[] = {
#define REFUND_CAUSE_WORDING(constant, name, says) {name, says},
    REFUND_CAUSES(REFUND_CAUSE_WORDING)
#undef REFUND_CAUSE_WORDING
};

static void set_refund(const struct suit_fees *fees, const struct deadline *row,
                       struct court_fee_status *out)
{
    const struct fee_account *a = &fees->account;
    out->refund_from = row->from;
    out->refund_by = row->last;
    if (row->is_early_refund) {
        out->cause = a->is_appeal_fee_latest ? REFUND_APPEAL : REFUND_OVERPAYMENT;
        out->refund = a->due_early;
        return;
    }
    out->cause = fees->cause;
    out->refund = a->is_due_unknown ? -1 : a->due;
    out->may_be_moved = a->movable > 0 && !row->waits_for_review;
}

struct court_fee_status court_fee_status_of_suit(const struct loan_history    *h,
                                                 const struct suit_in_history *suit,
                                                 const struct deadline_rows   *deadlines)
{
    const char                 *reference = suit->reference;
    const struct deadline      *payment = deadline_rows_find(deadlines, LAST_DAY_FEE, reference);
    const struct deadline      *refund = deadline_rows_find(deadlines, LAST_DAY_REFUND, reference);
    const struct paid_court_fee paid = paid_court_fee_of_suit(h, suit);
    const int64_t               asked = money_fen(suit->fee.sum);
    const int64_t               credited = money_fen(suit->fee_credited.sum);
    const int64_t covered = suit->fee_sent.covered > credited ? suit->fee_sent.covered : credited;
    /* Once the court has confirmed payment, nothing counts as unpaid: any later fee notice is about
     * a different fee. */
    const bool    is_confirmed = suit_last_event_of_kinds(h, reference, ON(FEE_PAID)) != NULL;
    struct court_fee_status fee = {.paid = paid.toward_fee + paid.overpaid,
                                   .unpaid = !is_confirmed && asked > covered ? asked - covered : 0,
                                   .account = suit->fees.account};
    if (payment != NULL) {
        fee.unconfirmed_payment = suit->fee_sent;
        /* The voucher number is cleared because its text belongs to the loan's history, which is
         * freed before this fee status. */
        fee.unconfirmed_payment.voucher = "";
        fee.pay_by = payment->last;
        const int64_t noticed = noticed_fees_rest(&suit->fee_noticed);
        if (noticed > 0 ? suit->fee_noticed.other == OTHER_NOTICE_DUE : !suit->fee_sent.is_whole)
            fee.notice_on = payment->from;
        if (fee.notice_on.year == 0 || fee.unpaid > 0) fee.to_pay = fee.unpaid + noticed;
    }
    if (refund != NULL) set_refund(&suit->fees, refund, &fee);
    return fee;
}
