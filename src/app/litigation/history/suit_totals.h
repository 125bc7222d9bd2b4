/* What a suit that was not drafted here had claimed and recovered, as staff or their sheet state it
 * in the newest record of the kind case.totals. These totals change no debt. */
#pragma once
#include "app/litigation/history/ledger_cash.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/docket_to_loan_events.h"

#define TOTALS_KIND "case.totals"

struct suit_totals {
    struct optional_amount claimed;
    struct optional_amount recovered; /* from the filing up to and including `recovered_until` */
    struct date            recovered_until;
    struct ledger_cash     ledger;
    struct dated_sums      book_falls; /* book_falls.h */
    bool        has_unknown_cash; /* Any suit's notes have fallen by more than the known money. */
    /* Any suit's write-off (核销), from its loan's status. add_recovered_payments_to_history sets
     * both. The day is absent if none is recorded, and the evidence number is not cached. */
    struct date written_off_on;
    const char *write_off_record;
};

/* What reports need to know of a suit that shares its case (shared_case.h). */
struct place_in_case {
    const char *first;      /* the reference of the case's first loan; NULL or "" if it is alone */
    bool        is_further; /* Reports count the case with its first loan. */
    bool        lacks_totals;    /* Some loan of the case lacks one of the two sums. */
    bool        are_others_over; /* finished_suits.h */
};

struct loan_history;
struct suit_in_history;
/* The debts need the claims, for their fees. The other totals need the receipts. */
void suit_totals_add_claims(const struct loan_facts *f, struct loan_history *h);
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
