/* What a suit's history holds about the principal that its judgment has left open
 * (judgment_remainder.h). Amounts are in fen, and a date in the year 0 is absent. */
#pragma once
#include "litigation/loan/loan_note.h"
#include "litigation/loan_event.h"

struct remainder_state {
    /* What is still owed under the contract and claimed by no later suit. Only these are cached. */
    int64_t     principal, next_amount;
    struct date next_due, overdue_since;

    struct identifier_list notes;        /* the loan notes that the suit claimed */
    struct identifier_list judged_notes; /* the keys of their judged parts */
    struct loan_remainder *terms;        /* NULL if the remainder cannot be calculated */
    /* For each of the loan's records, what it has repaid of the remainder; may be NULL. */
    struct loan_sums      *repaid;
};
