/* Stores how much of each daily quota a customer or defendant has used, for the quotas that must
 * survive a restart. */
#pragma once
#include "compliance/request_rate_limits.h"
#include "store/db/db.h"

struct quota_usage_key {
    struct bytes     account_name; /* The user's account name. */
    enum budget_kind kind;
    int64_t          day; /* The day of the usage, counted from 1970. */
};

/* Returns a user's quota usage on the day key->day, and in the year that ends with that day. */
enum gz_err quota_usage_get(struct db *db, const struct quota_usage_key *key,
                            struct quota_usage *day, struct quota_usage *year);
/* Counts one action and the bytes of its files against a user's quota, and deletes all users'
 * expired days. Requires a transaction. */
enum gz_err quota_usage_add(struct db *db, const struct quota_usage_key *key, int64_t bytes);
