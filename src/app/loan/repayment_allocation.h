/* Splits a repayment on an overdue loan note into interest and principal, in the order that the
 * contract prescribes (docs/dev/claims.md). The bank's books may split it differently. */
#pragma once
#include "app/loan/loan_claim_calculation.h"

struct new_repayment {
    struct bytes note;
    struct date  day;
    int64_t      amount_fen;
};
/* Splits a repayment that is not recorded yet into principal and interest. `interest_rules` has the
 * lender's interest settings, or is NULL. GZ_CONFLICT: the loan note is not overdue on that day, or
 * the repayment exceeds the debt; *why says which. */
enum gz_err repayment_split_unrecorded_payment(const struct loan_facts *f,
                                               struct interest_rules    interest_rules,
                                               struct new_repayment paid, struct loan_sums *out,
                                               struct buf *why);

/* What the balances of an imported note, or of one on the books, mean for a new repayment. */
struct repayment_on_books {
    /* A debt that starts from a balance keeps a repayment's stated split. A calculated one must not
     * be stored then, because a payment or balance that comes later can outdate it. */
    bool                         is_left_unsplit;
    /* A balance is of its day or the next. The debt of that time starts from it, so no split can be
     * shown. */
    bool                         is_next_to_balance;
    /* The first balance, if the debt starts from the books and the repayment is dated up to its
     * day; else NULL. One between two balances is left to the verdict (balance_verdict.h). */
    const struct voucher_record *including_balance;
    struct date                  balance_day;
};
enum gz_err repayment_find_on_books(const struct loan_facts *f,
                                    struct interest_rules interest_rules, struct date today,
                                    struct new_repayment paid, struct repayment_on_books *out);

struct misallocated_repayment {
    /* The repayment's record, borrowed from the loan's records. */
    const struct voucher_record *record;
    struct date                  day;
    struct loan_sums             recorded, by_contract;
};
/* Appends a struct misallocated_repayment for each repayment on an overdue loan note, up to today,
 * that the bank's records split into principal and interest differently than the contract
 * prescribes. */
enum gz_err repayment_list_misallocated(const struct loan_facts *f,
                                        struct interest_rules interest_rules, struct date today,
                                        struct buf *out);

/* How much of a recorded repayment goes to principal and interest, in fen (0.01 yuan). `interest`
 * includes penalty and compound interest, and `excess` is the amount paid beyond the loan note's
 * debt. */
struct repayment_allocation {
    int64_t principal, interest, excess;
};
/* Splits each recorded repayment from `since_day` on into principal and interest. The recorded
 * split is replaced only for a defaulted loan note with a claim. `q` and `a` are the input and
 * result of the loan's calculation. `out` is a zeroed array with one element per entry of `a`. Only
 * the elements of valid repayments that are not waivers are set. */
enum gz_err repayment_split_all_recorded_payments(const struct loan_calc_input  *q,
                                                  const struct loan_calc_result *a,
                                                  int32_t                        since_day,
                                                  struct repayment_allocation   *out);
