/* What a decision orders the defendants to pay of the court fee, to whom, and by when. The bank's
 * and the court's pages for defendants both use it. Pure. */
#pragma once
#include "base/date.h"
#include "litigation/judged/operative_part.h"

enum fee_payee {
    FEE_PAYEE_NONE,    /* The defendant bears no fee. */
    FEE_PAYEE_UNKNOWN, /* Only the paper tells. */
    FEE_PAYEE_COURT,
    FEE_PAYEE_BANK, /* The fee is paid together with the debt, and has no day of its own. */
};
struct fee_order {
    enum fee_payee payee;
    int64_t        amount_fen;  /* for all defendants together */
    int64_t        to_bank_fen; /* what they pay with the debt, if the court gets `amount_fen` */
    int            days; /* from the decision's effect; 0: the paper may set another period */
    struct date    by;   /* The year is 0 without `days`, and before the effect. */
};
/* `effective_on` has the year 0 while the decision is not in force. */
struct fee_order fee_order_of(const struct operative_part *p, enum liability own,
                              struct date effective_on);
