#include "store/evidence/lost_time.h"

#include "store/db/statement.h"

enum gz_err lost_time_add(struct db *db, struct lost_time *t)
{
    static const char sql[] = "INSERT INTO lost_time (since_ms, found_ms, imported_ms, submissions,"
                              " lost, listed_ms) VALUES (?, ?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, t->since_ms);
    bind_i64(&q, t->found_ms);
    bind_i64(&q, t->imported_ms);
    bind_u64(&q, t->submissions);
    bind_u64(&q, t->lost);
    bind_i64(&q, t->listed_ms);
    return statement_insert(&q, &t->id);
}

enum gz_err lost_time_set(struct db *db, const struct lost_time *t)
{
    static const char sql[] = "UPDATE lost_time SET imported_ms = ?, submissions = ?, lost = ?,"
                              " listed_ms = ? WHERE id = ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, t->imported_ms);
    bind_u64(&q, t->submissions);
    bind_u64(&q, t->lost);
    bind_i64(&q, t->listed_ms);
    bind_i64(&q, t->id);
    return statement_run(&q, NULL);
}

enum gz_err lost_time_last(struct db *db, struct lost_time *out)
{
    static const char sql[] = "SELECT id, since_ms, found_ms, imported_ms, submissions, lost,"
                              " listed_ms FROM lost_time ORDER BY id DESC LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    TRY(statement_row(&q));
    *out = (struct lost_time){.id = column_i64(&q, 0),
                              .since_ms = column_i64(&q, 1),
                              .found_ms = column_i64(&q, 2),
                              .imported_ms = column_i64(&q, 3),
                              .submissions = column_u64(&q, 4),
                              .lost = column_u64(&q, 5),
                              .listed_ms = column_i64(&q, 6)};
    return GZ_OK;
}

enum gz_err lost_time_listed(struct db *db, int64_t begun_ms)
{
    static const char sql[] =
        "UPDATE lost_time SET listed_ms = ?1 WHERE listed_ms = 0 AND found_ms <= ?1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, begun_ms);
    return statement_run(&q, NULL);
}

enum gz_err lost_time_covers(struct db *db, int64_t at_ms, int64_t late_ms, bool *covers)
{
    static const char sql[] =
        "SELECT 1 FROM lost_time WHERE since_ms <= ?1 AND found_ms + ?2 >= ?1 LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, at_ms);
    bind_i64(&q, late_ms);
    const enum gz_err e = statement_row(&q);
    *covers = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err lost_time_sum(struct db *db, uint64_t *lost, int64_t *since_ms)
{
    static const char sql[] =
        "SELECT coalesce(sum(lost), 0), coalesce(min(since_ms), 0) FROM lost_time WHERE lost > 0";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    TRY(statement_row(&q));
    *lost = column_u64(&q, 0);
    *since_ms = column_i64(&q, 1);
    return GZ_OK;
}
