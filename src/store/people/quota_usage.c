#include "store/people/quota_usage.h"

#include "store/db/sql_query_helpers.h"

static enum gz_err sum_quota_usage(struct db *db, const struct quota_usage_key *key, int64_t days,
                                   struct quota_usage *out)
{
    static const char sql[] =
        "SELECT steps, bytes FROM spending WHERE spender = ? AND budget = ? AND spent_on > ?";
    DB_QUERY(q, db, sql, key->account_name, budget_of(key->kind)->name, key->day - days);
    *out = (struct quota_usage){0};
    DB_EACH_ROW(q) {
        out->steps += column_i64(&q, 0);
        out->bytes += column_i64(&q, 1);
    }
    return GZ_OK;
}

enum gz_err quota_usage_get(struct db *db, const struct quota_usage_key *key,
                            struct quota_usage *day, struct quota_usage *year)
{
    TRY(sum_quota_usage(db, key, 1, day));
    return sum_quota_usage(db, key, BUDGET_YEAR_DAYS, year);
}

static enum gz_err remove_old_quota_usage(struct db *db, int64_t today)
{
    return DB_RUN(db, "DELETE FROM spending WHERE spent_on <= ?", today - BUDGET_YEAR_DAYS);
}

enum gz_err quota_usage_add(struct db *db, const struct quota_usage_key *key, int64_t bytes)
{
    static const char sql[] =
        "INSERT INTO spending (spender, budget, spent_on, steps, bytes) VALUES (?, ?, ?, 1, ?)"
        " ON CONFLICT (spender, budget, spent_on) DO UPDATE SET steps = spending.steps + 1,"
        " bytes = spending.bytes + excluded.bytes";
    TRY(remove_old_quota_usage(db, key->day));
    return DB_RUN(db, sql, key->account_name, budget_of(key->kind)->name, key->day, bytes);
}
