/* What a suit that was not drafted here had claimed and recovered, as staff or their sheet state it
 * in the newest record of the kind case.totals. These totals change no debt. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/loan/loan_facts_from_records.h"
#include "base/date.h"
#include "litigation/docket_to_loan_events.h"
#include "litigation/memory_pool.h"

/* Sets the other totals from the newest record and the suits' receipts. */
void suit_totals_add_to_history(const struct loan_facts *f, struct loan_history *h);

/* The cash that a suit has recovered besides its own receipts. */
struct earlier_cash {
    bool        is_known;
    int64_t     fen;
    struct date until; /* All of it had arrived by this day, and nobody knows when. */
};
struct earlier_cash suit_totals_earlier_cash(const struct loan_history    *h,
                                             const struct suit_in_history *suit);
/* The cash of a suit's receipts up to and including `until`, or of all if that is absent. */
int64_t             suit_totals_cash_until(const struct suit_in_history *suit, struct date until);
/* The earlier cash and all receipts. It is unknown if the earlier cash is. */
struct optional_amount suit_totals_all_cash(const struct loan_history    *h,
                                            const struct suit_in_history *suit);

/* How far the books' principal of a bad loan has fallen from each balance to the next. A monthly
 * file shows that even where nobody has entered the payments. */

/* Gives each fall, on the day of its later balance, to the suit that was pending then, or else to
 * h->unsued_falls. A rise corrects an earlier figure, so it is a negative fall. A balance that a
 * write-off or a sale has emptied is passed over. */
void book_falls_add_to_history(struct loan_history *h);

struct unentered_fall {
    struct date after, until; /* the days of the two balances */
    int64_t     fen;          /* what the known payments do not explain; 0 if there is no fall */
};
/* Returns the oldest such fall since the suit's filing, or for "" of a loan that is not sued. Under
 * a decision there is none, because a fall then stops the sum. */
struct unentered_fall book_falls_find_unentered(const struct loan_history *h, const char *suit);

/* The cash of an imported suit that only its sheets tell of (台账收回). It counts in reports, and
 * changes no debt, because the sheets' balances allow for it. */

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
