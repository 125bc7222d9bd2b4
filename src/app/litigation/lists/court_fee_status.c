#include "app/litigation/lists/court_fee_status.h"

#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/suit_progress.h"
#include "litigation/court_fee.h"

const struct fee_refund_cause_texts refund_wording[] = {
#define REFUND_CAUSE_WORDING(constant, name, says) {name, says},
    REFUND_CAUSES(REFUND_CAUSE_WORDING)
#undef REFUND_CAUSE_WORDING
};

static enum court_fee_refund_cause find_refund_cause(const struct loan_history    *h,
                                                     const struct suit_in_history *suit)
{
    const enum decision_document_kind paper =
        suit_summarise_decision(h, suit->reference).document_kind;
    const struct loan_event *end = suit_event_ending_without_judgment(h, suit->reference);
    /* Also look for a withdrawal or dismissal that was followed by the court's report that the
     * ruling is final. */
    if (end == NULL && paper == DECIDED_BY_UNKNOWN)
        end = suit_last_event_of_kinds(h, suit->reference,
                                       ON(WITHDRAWN) | ON(DEEMED_WITHDRAWN) | ON(DISMISSED));
    if (loan_event_kind_is_in(end, ON(WITHDRAWN))) return REFUND_WITHDRAWAL;
    if (loan_event_kind_is_in(end, ON(DEEMED_WITHDRAWN))) return REFUND_DEEMED_WITHDRAWAL;
    if (end != NULL) return end->kind == EVENT_DISMISSED ? REFUND_DISMISSAL : REFUND_REFUSAL;
    const bool is_settlement =
        (suit->part != NULL ? suit->part->document_kind : paper) == DECIDED_BY_SETTLEMENT;
    return is_settlement ? REFUND_SETTLEMENT : REFUND_JUDGMENT;
}

/* LAW 最高人民法院关于适用民事诉讼法的解释#199
 * LAW 最高人民法院关于适用民事诉讼法的解释#213
 * Sets the fee that the court keeps for a suit that is deemed withdrawn. If that happened because
 * the fee was not paid in time, the court keeps half of whatever it received. Otherwise the fee is
 * the same as for an ordinary withdrawal. */
static void set_court_fee_for_suit_deemed_withdrawn(const struct loan_history    *h,
                                                    const struct suit_in_history *suit,
                                                    struct date                   paid_on,
                                                    struct court_fee_status      *fee)
{
    const char              *reference = suit->reference;
    const struct loan_event *notice = suit_last_event_of_kinds(h, reference, ON(FEE_DUE));
    const struct loan_event *hearing = suit_last_event_of_kinds(h, reference, ON(HEARING));
    const int32_t            ended =
        loan_event_days_since_1970(suit_last_event_of_kinds(h, reference, ON(DEEMED_WITHDRAWN)));
    const bool  is_short = noticed_fees_have_open(&suit->fee_noticed, FEE_KIND_FIRST_INSTANCE);
    const bool  is_credited = !is_short && money_cmp(suit->fee_credited.sum, suit->fee.sum) >= 0;
    struct date until = notice == NULL ? (struct date){0} : notice->until;
    POOL_EACH(entered, suit->fee_noticed.notices)
        if (entered->kind == FEE_KIND_FIRST_INSTANCE) until = entered->until;
    const bool is_late =
        until.year != 0 && days_since_1970_or_zero(paid_on) > days_since_1970_or_zero(until);
    const bool was_heard = hearing != NULL && days_since_1970_or_zero(hearing->until) <= ended;
    fee->is_halved =
        days_since_1970_or_zero(paid_on) <= ended && (was_heard || (is_credited && !is_late));
    const int64_t received = is_short ? fee->paid_toward_fee : money_fen(suit->fee_credited.sum);
    fee->unrefunded = is_credited ? 0 : received / 2;
}

/* Sets how much of the court fee the court will not refund after a judgment or settlement. If the
 * decision states the bank's share of the fee, that exact share is used instead of assuming half
 * the fee. */
static void set_unrefunded_fee_from_judgment(const struct operative_part *part,
                                             struct court_fee_status     *fee)
{
    fee->unrefunded = part == NULL || part->is_stand_in ? -1 : part->sums.fee;
    if (part == NULL || part->own_fee < 0) return;
    fee->unrefunded += part->own_fee;
    fee->is_halved = false;
}

/* LAW 诉讼费用交纳办法#15
 * LAW 最高人民法院关于适用民事诉讼法的解释#207
 * A withdrawal or a settlement halves the fee, and a suit that is not tried costs nothing. The
 * court does not refund the part that the operative part orders the defendants to pay to the
 * bank. */
static void set_refund_in_court_fee_status(const struct loan_history    *h,
                                           const struct suit_in_history *suit,
                                           const struct deadline *row, struct date paid_on,
                                           struct court_fee_status *fee)
{
    const struct loan_event *accepted = suit_last_event_of_kinds(h, suit->reference, ON(ACCEPTED));
    fee->refund_from = row->from;
    fee->refund_by = row->last;
    fee->refunded_part = suit->fee_entered.refunded_part;
    fee->cause = row->is_overpaid ? REFUND_OVERPAYMENT : find_refund_cause(h, suit);
    fee->is_halved = fee->cause == REFUND_WITHDRAWAL || fee->cause == REFUND_SETTLEMENT;
    fee->is_simplified_procedure =
        loan_event_has_choice_value(accepted, PROCEDURE_TYPE_SUMMARY) ||
        loan_event_has_choice_value(accepted, PROCEDURE_TYPE_SMALL_CLAIM);
    if (fee->cause == REFUND_JUDGMENT || fee->cause == REFUND_SETTLEMENT)
        set_unrefunded_fee_from_judgment(suit->part, fee);
    if (fee->cause == REFUND_DEEMED_WITHDRAWAL)
        set_court_fee_for_suit_deemed_withdrawn(h, suit, paid_on, fee);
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
                                   .is_sum_known =
                                       suit->fee.is_known && paid.toward_fee + paid.overpaid > 0,
                                   .paid_toward_fee = paid.toward_fee,
                                   .unrefunded_overpayment = paid.unrefunded};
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
    if (refund != NULL) set_refund_in_court_fee_status(h, suit, refund, paid.first_paid_on, &fee);
    return fee;
}

static int64_t estimate_whole_refund(const struct court_fee_status *fee, int64_t claimed_fen)
{
    if (fee->cause == REFUND_OVERPAYMENT) return fee->unrefunded_overpayment;
    if (fee->paid_toward_fee == 0) return fee->is_sum_known ? fee->unrefunded_overpayment : -1;
    if (fee->is_halved && claimed_fen <= 0) return -1;
    const int64_t half =
        fee->is_halved ? (int64_t)court_fee_for_claim_amount(claimed_fen).halved_fee : -1;
    const int64_t kept = half > fee->unrefunded ? half : fee->unrefunded;
    return kept < 0 ? -1
                    : fee->unrefunded_overpayment +
                          (kept < fee->paid_toward_fee ? fee->paid_toward_fee - kept : 0);
}

/* If staff expect more although the estimate has arrived, the rest is unknown. */
int64_t court_fee_expected_refund(const struct court_fee_status *fee, int64_t claimed_fen)
{
    const int64_t rest = estimate_whole_refund(fee, claimed_fen) - fee->refunded_part;
    return rest > 0 || fee->refunded_part == 0 ? rest : -1;
}

/* LAW 诉讼费用交纳办法#16
 * If the court used the simplified procedure, it keeps only half of the fee, so the bank expects
 * the other half back. Only the court's ruling shows whether more is refunded. */
int64_t court_fee_refund_for_lost_suit(const struct court_fee_status *fee, int64_t claimed_fen)
{
    struct court_fee_status borne = *fee;
    borne.is_halved = fee->is_simplified_procedure;
    borne.unrefunded = fee->is_simplified_procedure ? 0 : fee->paid_toward_fee;
    const int64_t refund = court_fee_expected_refund(&borne, claimed_fen);
    return refund > 0 ? refund : -1;
}
