/* The cash of an imported suit that only its sheets tell of (台账收回). It counts in reports, and
 * changes no debt, because the sheets' balances allow for it. */
#pragma once
#include "base/date.h"
#include "litigation/judged/instalment_plan_status.h"
#include "litigation/memory_pool.h"

struct ledger_cash {
    /* What a total has risen by beyond the recorded payments, on the day of the later sheet. */
    struct dated_sums rises;
    /* What a year's 本年收回 has beyond those and the payments, on the day of its last sheet. */
    struct dated_sums year_rests;
    struct date       unknown_until; /* The months' cash is unknown up to this day, if any. */
};

/* A sheet's or an officer's total up to a day. */
struct stated_total {
    struct dated_sum sum;
    bool             is_correction; /* Staff have typed it, so its rise is no cash. */
};
struct stated_totals {
    struct stated_total *all;
    size_t               n;
};
/* Appends a total, which replaces those of the same and of later days. */
void ledger_cash_add_total(struct stated_totals *list, struct stated_total total,
                           struct memory_pool *pool);

struct ledger_cash_input {
    struct stated_totals in_all, in_year; /* 累计收回 and 本年收回 */
    struct dated_sums    payments;        /* the loan's recorded cash */
    int32_t              imported_on;
};
struct ledger_cash ledger_cash_calculate(const struct ledger_cash_input *in,
                                         struct memory_pool             *pool);
