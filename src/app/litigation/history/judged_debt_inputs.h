/* What the debt of a decided suit is calculated from (loan_debt.h). */
#pragma once
#include "litigation/judged/judgment_debt.h"
#include "litigation/loan_event.h"

struct received_payment_list {
    struct received_payment *all; /* sorted by the day of receipt */
    size_t                   n;
};
struct judged_debt_inputs {
    struct judgment_debt_terms terms; /* derived from the operative part */
    bool is_unreadable; /* a stored rate cannot be parsed, so the debt cannot be calculated */
    /* The payments received, sorted by the day from which each reduces the debt. */
    struct dated_sums      recoveries;
    /* For each of the recoveries, the payer's party identifier; empty if the payer is unknown. */
    struct identifier_list payers;
};
