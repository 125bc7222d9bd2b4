#include "store/people/spending.h"

#include "store/db/sql.h"

static enum gz_err sum_spending(struct db *db, const struct spending_key *key, int64_t days,
                                struct spending *out)
{
    static const char sql[] =
        "SELECT steps, bytes FROM spending WHERE spender = ? AND budget = ? AND spent_on > ?";
    DB_QUERY(q, db, sql, key->spender, budget_of(key->kind)->name, key->day - days);
    *out = (struct spending){0};
    DB_EACH_ROW(q) {
        out->steps += column_i64(&q, 0);
        out->bytes += column_i64(&q, 1);
    }
    return GZ_OK;
}

enum gz_err spending_get(struct db *db, const struct spending_key *key, struct spending *day,
                         struct spending *year)
{
    TRY(sum_spending(db, key, 1, day));
    return sum_spending(db, key, BUDGET_YEAR_DAYS, year);
}

static enum gz_err remove_old_spending(struct db *db, int64_t today)
{
    return DB_RUN(db, "DELETE FROM spending WHERE spent_on <= ?", today - BUDGET_YEAR_DAYS);
}

enum gz_err spending_add(struct db *db, const struct spending_key *key, int64_t bytes)
{
    static const char sql[] =
        "INSERT INTO spending (spender, budget, spent_on, steps, bytes) VALUES (?, ?, ?, 1, ?)"
        " ON CONFLICT (spender, budget, spent_on) DO UPDATE SET steps = spending.steps + 1,"
        " bytes = spending.bytes + excluded.bytes";
    TRY(remove_old_spending(db, key->day));
    return DB_RUN(db, sql, key->spender, budget_of(key->kind)->name, key->day, bytes);
}
