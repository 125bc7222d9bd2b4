/* The notes of a complaint, as the input of its calculation. Days count from 1970. Pure. */
#pragma once
#include "litigation/judged/payment_target.h"
#include "litigation/loan_claim_calculation_input.h"
#include "litigation/memory_pool.h"

struct sued_note {
    const char            *number;
    struct claim_loan_note terms; /* with its own day of bankruptcy, and without cutoff or costs */
};
struct sued_notes {
    struct sued_note *all;
    size_t            n; /* 0: the calculation is unknown */
    struct claim_payments {
        struct claim_payment *all;
        size_t                n;
    } payments;     /* for all notes together */
    int32_t cutoff; /* the first day that the complaint does not count */
};

/* Copies a note's lists into the pool. */
struct sued_note   sued_note_of_terms(const char *number, struct claim_loan_note terms,
                                      struct memory_pool *pool);
/* Copies a claim's input into the pool. The caller sets the numbers, which are "". */
struct sued_notes  sued_notes_of_claim(const struct claim_input *in, struct memory_pool *pool);
/* Returns an input without costs. Its notes are in the pool, and the caller may change them. */
struct claim_input sued_notes_to_claim(struct sued_notes notes, struct memory_pool *pool);
/* Returns a copy whose notes can be changed. It shares their lists, which nobody changes. */
struct sued_notes  sued_notes_copy(struct sued_notes notes, struct memory_pool *pool);

/* Returns the day on which the whole note falls due, by maturity or acceleration. */
int32_t sued_note_due_day(const struct sued_note *note);
/* Lets each note that is still running on `day` fall due on it. */
void    sued_notes_fall_due(struct sued_notes notes, int32_t day);
/* Adds what the loan's records say about the days from `cutoff` on: pay days, instalments, rate
 * changes and a notice of acceleration. */
struct loan_note;
void sued_note_append_later_terms(struct sued_note *note, const struct loan_note *recorded,
                                  int32_t cutoff, struct memory_pool *pool);

/* Returns the index of the note that a payment stays on, or notes.n if it goes to all. */
size_t sued_notes_find_target(struct sued_notes notes, const struct payment_target *target);
/* Returns the part of a payment that keeps its stated split. Only a claim on the books has one. A
 * split above the amount belongs to a booking of which this debt got only a share. */
struct claim_split_payment sued_note_kept_split(const struct sued_note *note, struct dated_sum paid,
                                                const struct payment_target *target);
int64_t                    claim_split_payment_total(struct claim_split_payment split);

/* Adds a payment to the calculation, but not before its first day. */
void sued_notes_add_payment(struct sued_notes *notes, struct dated_sum paid,
                            const struct payment_target *target, struct memory_pool *pool);
/* Removes the payments after `day`, and appends them to `later`. */
void sued_notes_drop_payments_after(struct sued_notes *notes, int32_t day, struct memory_pool *pool,
                                    struct dated_sums *later);
