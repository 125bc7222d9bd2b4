/* Allocates a claim's payments to loan notes and balances, in the order that the law or the
 * contract sets (民法典#560, 民法典#561). Pure. */
#pragma once
#include "litigation/loan_claim_calculation.h"
#include "litigation/claim_interest_account.h"

struct unpaid_recovery_cost {
    int64_t unpaid;
    int32_t incurred_day; /* the day on which the cost was incurred, in days since 1970 */
    bool    is_dated;
};

/* The accounts of all loan notes, with their shared costs and payments. */
struct claim_loan_note_accounts {
    const struct claim_input      *in;
    struct arena                  *arena;
    size_t                         accounts_n, costs_n;
    struct claim_interest_account *accounts;
    /* The costs of recovering the debt: those of the whole claim, then those of each loan note. */
    struct unpaid_recovery_cost   *costs;
    fen                            overpaid;
    bool                           has_paid_undated_cost;
    struct payment_share_of_note  *paid_first, *paid_last;
};

/* Opens every note's account and collects the costs. Each account has room for `later_payments_n`
 * payments besides those of the input. GZ_MEMORY: the arena is full. */
enum gz_err claim_loan_note_accounts_open(struct claim_loan_note_accounts *b,
                                          const struct claim_input *in, size_t later_payments_n,
                                          struct arena *arena);
/* Applies all payments in date order. GZ_MEMORY: the arena is full. */
enum gz_err claim_loan_note_accounts_apply_payments(struct claim_loan_note_accounts *b);
/* These apply one payment, which is not before the last one. Without an account, it goes to all
 * notes. GZ_MEMORY: the arena is full. */
enum gz_err claim_loan_note_accounts_pay(struct claim_loan_note_accounts *b,
                                         const struct claim_payment      *payment,
                                         struct claim_interest_account   *target_account);
enum gz_err claim_loan_note_accounts_pay_split(struct claim_loan_note_accounts  *b,
                                               const struct claim_split_payment *payment,
                                               struct claim_interest_account    *a);
/* Whether a payment for all notes goes to `a` before `b`. Ties keep the input order. */
bool        claim_account_is_paid_before(const struct claim_interest_account *a,
                                         const struct claim_interest_account *b);
