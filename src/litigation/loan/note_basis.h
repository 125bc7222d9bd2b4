/* The steps that calculate one note on its basis (loan_basis.h). Private to this folder. Pure. */
#pragma once
#include "litigation/loan/loan_calculation_state.h"

/* Lets an imported contract or drawdown count although it lacks terms, if the loan has a balance to
 * start from. Call it before the entries are indexed. */
void        note_basis_admit_incomplete_terms(struct loan_calculation *c);
/* Finds the note's default and claim, from its records or from a balance. It compares the records
 * with the books only if the note has a balance record. */
enum gz_err note_basis_calculate(struct loan_calculation *c, struct loan_note *n);

/* Returns the newest whole balance that counts, or NULL. */
const struct loan_entry *note_basis_find_start(const struct loan_calculation *c,
                                               const struct loan_note        *n);

/* The state of the calculation before one note's steps, and what its records gave. */
struct basis_choice {
    struct loan_calculation *c;
    struct loan_note        *n;
    size_t                   first_problem;
    bool                     was_undecided, is_calculable;
};
/* Calculates the note anew from a balance, whose figures it adds to `books`. */
enum gz_err note_basis_start_from_balance(const struct basis_choice *x, const struct loan_entry *e,
                                          struct note_books books);
/* Calculates the note under LOAN_BASIS_OF_SUIT or LOAN_BASIS_OF_EXHIBIT. */
enum gz_err suit_basis_keep(const struct basis_choice *x);

/* Sets n->balances. The note's repayments, rates and acceleration are loaded already. */
enum gz_err note_balances_judge(struct loan_calculation *c, struct loan_note *n);
/* Whether no balance of that day counts. */
bool        note_balances_pass_over(const struct loan_note *n, int32_t day);
/* Whether a claim can start from the balance, because it leaves out no part of its interest. */
bool        note_balances_is_whole(const struct loan_note *n, const struct loan_entry *e);

/* Replaces the note's default and claim by those that follow from n->books. Its repayments, plans
 * and rates are loaded already. */
enum gz_err         note_books_calculate(struct loan_calculation *c, struct loan_note *n);
struct note_arrears note_books_arrears_on_day(const struct loan_note *n, int32_t day);
enum stated_arrears note_books_stated_arrears(const struct loan_calculation *c,
                                              const struct loan_note        *n,
                                              const struct book_balance     *b);

/* --- the parts of the calculation from records that both bases use ---------------------------- */

/* Sets the terms and rates in n->claim_input, for a claim whose interest begins on `from`. */
enum gz_err note_set_claim_terms(struct loan_calculation *c, struct loan_note *n, int32_t from);
/* Calculates n->claim_input, and decides whether to sue on the note. */
enum gz_err note_decide_on_claim(struct loan_calculation *c, struct loan_note *n);
void        note_find_reminder_since_default(struct loan_calculation *c, struct loan_note *n);
/* Calculates what the note owes at the end of `day`, and by how much the books' interest may differ
 * from that. */
enum gz_err note_balance_on_day(struct loan_calculation *c, const struct loan_note *n, int32_t day,
                                struct loan_sums *out);
int64_t     note_interest_tolerance(const struct loan_calculation *c, const struct loan_note *n,
                                    int32_t day, int64_t principal);
/* Compares the records with the balance that a record states, as the books calculate on its day.
 * They know of no complaint, and so of no acceleration by one. Nothing is reported or changed. */
enum gz_err note_compare_as_booked(struct loan_calculation *c, struct loan_note *n,
                                   const struct loan_entry *e, struct bank_balance_comparison *out);
/* Whether that comparison leaves no room for a repayment that the balance lacks. */
enum gz_err note_records_equal_balance(struct loan_calculation *c, struct loan_note *n,
                                       const struct loan_entry *e, bool *out);
static inline bool note_is_due_by_served_complaint(const struct loan_note *n)
{
    return n->accelerated_on != LOAN_NEVER && n->acceleration == NULL;
}
/* Returns the newest repayment that states the principal left, or NULL. */
const struct loan_entry *note_last_repayment_with_balance(const struct loan_note *n);

/* Whether a problem that was reported after the first `first` ones passes the test. The other
 * function withdraws those of them that pass it. */
typedef bool (*loan_problem_test)(const struct loan_note *n, enum screening_finding_code code,
                                  const struct loan_entry *record);
bool loan_problems_include(const struct loan_calculation *c, size_t first, loan_problem_test test,
                           const struct loan_note *n);
void loan_problems_withdraw(struct loan_calculation *c, size_t first, loan_problem_test test,
                            const struct loan_note *n);
