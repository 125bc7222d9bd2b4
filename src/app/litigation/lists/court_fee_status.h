/* What a suit's fees wait for: a payment, the court's receipt, or a refund. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"

extern const struct fee_refund_cause_texts {
    const char *api_name, *description;
} refund_wording[];

/* What the bank has paid, still owes and gets back of a suit's court fee. Amounts are in fen. A
 * date with the year 0 is absent. */
struct court_fee_status {
    int64_t     paid; /* The 受理费 paid, according to the court or to staff's entries. */
    /* The amount still to pay of the fee that the court reports. */
    int64_t     unpaid;
    /* That and the rest of the entered notices. 0 if any open notice has no known sum. */
    int64_t     to_pay;
    /* The date of a notice that is not listed (fee_state.h), while part of its fee is unpaid. */
    struct date notice_on;
    /* The deadline for paying, until the court confirms that it has the whole fee. */
    struct date pay_by;
    /* A payment that the court has not confirmed yet, without its voucher number. Set only while
     * there is a deadline for paying. */
    struct unconfirmed_fee_payment unconfirmed_payment;

    /* The period in which the court must refund the fee. Set only while a refund is outstanding. */
    struct date                 refund_from, refund_by;
    enum court_fee_refund_cause cause;
    int64_t                     refund;       /* what is due in that period; -1: unknown */
    bool                        may_be_moved; /* to the defendants; no request awaits a reviewer */

    struct fee_account account;
};
struct court_fee_status court_fee_status_of_suit(const struct loan_history    *h,
                                                 const struct suit_in_history *suit,
                                                 const struct deadline_rows   *deadlines);
