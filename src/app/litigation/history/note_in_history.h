/* A loan note as the loan's history knows it. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan/loan_claim.h"

struct loan_note_in_history {
    const char           *key;     /* events refer to the loan note by this key */
    struct loan_sums      overdue; /* the arrears under the contract, after the day's payments */
    bool                  is_sold, is_written_off, is_partly_sold; /* partly: only in notes.whole */
    /* The rest is not cached. The source of each balance is its evidence number. */
    const char           *number;
    struct balance_series balances;
    int64_t               principal_not_due; /* of a note on the books that is not in default */
    bool                  lacks_base_of_compounding;
};

struct loan_history;
struct suit_in_history;
/* Gives the history's notes what the calculation knows of their balances. */
void note_in_history_copy_balances(const struct loan_facts *f, const struct loan_calc_result *a,
                                   struct loan_history *h);
/* Judges the balances of a decided suit's note again, with the transfers that the books have not
 * taken. A transfer names no note, so this does nothing if the suit has several. */
void note_in_history_add_transfers(struct loan_history *h, const struct suit_in_history *suit);
/* Whether the suit claims the note. One that lists no notes claims all, and so does NULL. */
bool note_in_history_is_claimed(const struct loan_history *h, const char *suit, const char *key);

/* Returns the day of the newest balance if it lags, among the suit's own and those of its notes.
 * Otherwise the year is 0. */
struct date note_in_history_lagging_day(const struct loan_history *h, const char *suit);
#define LAGGING_BALANCE_WORDS "账面未见全部回款"
/* Whether the suit's notes have lost money since its filing that no known payment explains. */
bool note_in_history_shows_unknown_cash(const struct loan_history *h, const char *suit);
