/* Rates that a court sets side by side are debts side by side (LAW 民法典#560). Suppose that
 * 100,000 yuan bear 18 % and another 100,000 bear 3.6 %. A payment goes to the first row's interest
 * and principal, and only then to the second row's. Principal that no row covers is paid last.
 *
 * This module keeps what is unpaid of each row for judgment_debt.h, whose balances hold the totals.
 * The rows of a later day are no particular earlier rows, so a payment lowers their bases dearest
 * first too. Amounts are fen, and days count from 1970. Pure. */
#pragma once
#include "litigation/judged/judgment_debt.h"

struct row_account {
    const struct interest_stage *stage;
    int32_t                      until;    /* the first day of the next rows, or OWED_NEVER */
    int64_t                      base;     /* what is unpaid of it */
    int64_t                      interest; /* what it has borne, and is unpaid */
};
/* The rows on the principal, or those on the interest, in the order of their stages. */
struct row_accounts {
    struct row_account *all;
    size_t              n;
};

/* Opens an account for each stage in `room`. A stage without a base of its own has `whole`. */
struct row_accounts row_accounts_open(struct interest_stages stages, int64_t whole,
                                      struct row_account *room);
/* Returns the rows that run on `day`. */
struct row_accounts row_accounts_of_day(struct row_accounts rows, int32_t day);
/* Returns the row with the highest rate on `day` among those with anything unpaid, or NULL. */
struct row_account *row_accounts_dearest(struct row_accounts rows, int32_t day);
int64_t             row_accounts_total_base(struct row_accounts rows);
int64_t             row_accounts_total_interest(struct row_accounts rows);

/* Takes the amount off the bases of each set of rows that ends after `day`. */
void row_accounts_lower(struct row_accounts rows, int64_t amount, int32_t day);
/* Lowers each such set to a total of at most `limit`. */
void row_accounts_limit(struct row_accounts rows, int64_t limit, int32_t day);
