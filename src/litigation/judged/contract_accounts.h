/* The accounts of the claim's calculator under a decision that follows the contract. They count the
 * general interest and divide the payments for judgment_debt.h. They are never rounded or reopened
 * on the sums' day: only what the award differs by is booked, on the next morning. Amounts are fen,
 * and days count from 1970. Pure. */
#pragma once
#include "litigation/claim_payment_allocation.h"
#include "litigation/judged/continued_claim.h"
#include "litigation/judged/debt_calculation_steps.h"

struct contract_accounts {
    const struct continued_claim   *claim;
    struct claim_input              input;
    struct claim_loan_note_accounts notes;
    struct note_limits             *limits; /* one for each note */
    /* Liquidated damages are part of this account's penalty interest, and are paid last of it. */
    struct claim_interest_account  *damaged;
    int64_t                         damages;
    struct {
        struct bearing_cut *all;
        size_t              n;
    } bearing;
    struct arena       arena;
    struct memory_pool pool;
};
void contract_accounts_fini(struct contract_accounts *c); /* Use with DEFER. */

struct contract_position {
    int64_t principal, interest; /* all interest, of which the next two are parts */
    int64_t compounding, compound;
};
/* Calculates the claim up to the sums' day, as a complaint of that day would. */
enum gz_err contract_accounts_calculate(const struct continued_claim *claim,
                                        struct contract_position     *out);

/* How far the accounts will be used. */
struct contract_horizon {
    int32_t day;          /* the last day that they reach */
    int32_t ends_on;      /* the first day without interest; 0: none */
    size_t  bookings_max; /* the calls that pay or rebook */
};
/* Opens the accounts on the morning after the sums' day. *c must be zeroed, and must not move. */
enum gz_err contract_accounts_open(struct contract_accounts *c, const struct continued_claim *claim,
                                   struct contract_horizon horizon);

struct contract_position contract_accounts_position(const struct contract_accounts *c);
struct contract_position contract_accounts_position_of_note(const struct claim_interest_account *a);
/* Sets the principal, the two balances of interest and the damages, and leaves the others. */
void    contract_accounts_read(const struct contract_accounts *c, int64_t balances[OWED_BALANCES]);
int64_t contract_accounts_daily_interest(const struct contract_accounts *c);
/* Returns how much of OWED_PRINCIPAL or OWED_INTEREST bears this rate, or any rate if it is 0. */
int64_t contract_accounts_base_at_rate(const struct contract_accounts *c,
                                       enum judgment_debt_component component, int64_t rate);
/* Replaces the notes' order of payment for the later payments. */
void    contract_accounts_set_allocation(struct contract_accounts          *c,
                                         enum claim_payment_allocation_rule allocation);

/* Counts the interest for the days before `day`. `steps` may be NULL. */
void    contract_accounts_accrue(struct contract_accounts *c, int32_t day,
                                 struct debt_calculation_steps *steps);
/* Pays the accounts, the court fee and the costs on the accounts' day, and updates `balances`.
 * Returns what is left once all of them are paid. `target` may be NULL. */
int64_t contract_accounts_pay(struct contract_accounts *c, int64_t amount,
                              const struct payment_target *target, int64_t balances[OWED_BALANCES]);
/* Books what a confirmed balance differs by, as for an award. */
void contract_accounts_rebook(struct contract_accounts *c, const int64_t balances[OWED_BALANCES]);
