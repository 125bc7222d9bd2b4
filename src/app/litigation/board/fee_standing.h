/* Where a suit's court fee stands: to be paid, on its way to the court, or to be refunded. */
#pragma once
#include "app/litigation/deadline/deadline_rows.h"

enum refund_cause { REFUND_JUDGMENT, REFUND_SETTLEMENT, REFUND_WITHDRAWAL, REFUND_DISMISSAL };

/* Sums are fen. A date in the year 0 is absent. */
struct fee_standing {
    int64_t     paid; /* by the court's account, or as staff have entered */
    int64_t     open; /* what is left to pay; 0 if the court has named no sum, as for an appeal */
    struct date asked_on; /* while something is left to pay */
    struct date pay_by;   /* until the court confirms the whole fee */
    struct sent_fee sent; /* only with pay_by, and without its voucher */

    struct date       refund_from, refund_by; /* while the court's deadline for refunding is open */
    enum refund_cause cause;
    int64_t           awarded; /* what the defendants must pay of it to the bank; -1: not entered */
};
struct fee_standing fee_standing_of(const struct loan_history *h, const struct history_suit *suit,
                                    const struct deadline_rows *deadlines);
/* The refund that the bank can expect; the court's ruling decides. A negative claim is unknown, and
 * so is a result of -1. */
int64_t             fee_expected_refund(const struct fee_standing *fee, int64_t claimed);
