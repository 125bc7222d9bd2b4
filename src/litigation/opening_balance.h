/* What is unpaid on all notes of a claim on the day of the bank's books, in fen. Pure. */
#pragma once
#include "litigation/loan_claim_calculation.h"

/* Interest in one sum is BALANCE_INTEREST. */
enum balance_part { BALANCE_PRINCIPAL, BALANCE_INTEREST, BALANCE_PENALTY, BALANCE_COMPOUND };
enum { BALANCE_PARTS = BALANCE_COMPOUND + 1, BALANCE_AS_BOOKED = -1 };
struct opening_balance {
    struct date on; /* year 0: there is none */
    int64_t     parts[BALANCE_PARTS];
};
int64_t opening_balance_all_interest(struct opening_balance b);

/* Adds up the notes' balances. There is none unless all notes start from the books of one day. */
struct opening_balance opening_balance_of_notes(struct claim_loan_note *notes, size_t n);
/* Lowers the notes until they add up to `found`, of which no part may exceed theirs. */
enum gz_err opening_balance_lower_notes(struct opening_balance found, struct claim_loan_note *notes,
                                        size_t n, struct arena *arena);
