/* What each customer or defendant has used of the budgets that outlast a restart, by day. */
#pragma once
#include "compliance/budget.h"
#include "store/db/db.h"

struct spending_key {
    struct bytes     spender; /* the name of his account */
    enum budget_kind kind;
    int64_t          day; /* from 1970 */
};

/* Sums the key's day, and the BUDGET_YEAR_DAYS that end with it. */
enum gz_err spending_get(struct db *db, const struct spending_key *key, struct spending *day,
                         struct spending *year);
/* In a transaction. Adds one step, and removes everybody's days that no longer count. */
enum gz_err spending_add(struct db *db, const struct spending_key *key, int64_t bytes);
