/* The part of a loan note that a judgment has left open because it was not yet due. With these
 * terms, the loan's calculation gives that part alone. Amounts are in fen, and days are counted
 * since 1970. Pure. */
#pragma once
#include "base/buf.h"
#include "litigation/loan/loan_note.h"

enum { REMAINDER_PAYMENTS_MAX = 120, REMAINDER_NOTE_SIZE = 256 };

struct loan_remainder {
    char    note[REMAINDER_NOTE_SIZE]; /* the note's number as recorded */
    int64_t principal, awarded;        /* the principal left open, and the principal awarded */
    int32_t due_until;                 /* the instalments due up to this day were judged */
    int32_t deducted_until;            /* the judgment allows for the repayments up to this day */
    int32_t decided_on;                /* no notice up to this day has accelerated the note */
    /* How much of each day's recorded repayments has paid a judgment. */
    struct remainder_payment {
        int32_t day;
        int64_t amount;
    } judged[REMAINDER_PAYMENTS_MAX];
    size_t judged_n;
};

/* Returns the principal that the note's plan makes due after `day`. */
int64_t loan_remainder_planned_after(const struct loan_note *n, int32_t day);
/* Sets r->due_until for a judgment that awards `interest` up to `counted_until`. Returns false if
 * the note's plan leaves another principal open then, or makes less interest due. */
bool    loan_remainder_fit_to_plan(struct loan_remainder *r, const struct loan_note *n,
                                   int32_t counted_until, int64_t interest);

/* The text in which an interest calculation states the terms to a court (docs/dev/claims.md). */
enum gz_err loan_remainder_encode(const struct loan_remainder *r, struct buf *out);
enum gz_err loan_remainder_decode(struct bytes text, struct loan_remainder *out);

/* A step of the loan's calculation, after the note's repayments and plans are loaded. It reduces
 * the note and its repayments to the input's remainder, if that is of this note. */
struct loan_calculation;
enum gz_err loan_remainder_apply(struct loan_calculation *c, struct loan_note *n);
