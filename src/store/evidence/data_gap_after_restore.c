#include "store/evidence/data_gap_after_restore.h"

#include "store/db/sql_query_helpers.h"

enum gz_err period_lost_in_db_restore_add(struct db *db, struct period_lost_in_db_restore *t)
{
    static const char sql[] = "INSERT INTO lost_time (since_ms, found_ms, imported_ms, submissions,"
                              " lost, listed_ms) VALUES (?, ?, ?, ?, ?, ?)";
    return DB_INSERT(&t->id, db, sql, t->start_ms, t->detected_ms, t->imported_ms, t->submissions,
                     t->lost_records, t->filings_reread_ms);
}

enum gz_err period_lost_in_db_restore_update(struct db                              *db,
                                             const struct period_lost_in_db_restore *t)
{
    static const char sql[] = "UPDATE lost_time SET imported_ms = ?, submissions = ?, lost = ?,"
                              " listed_ms = ? WHERE id = ?";
    return DB_RUN(db, sql, t->imported_ms, t->submissions, t->lost_records, t->filings_reread_ms,
                  t->id);
}

enum gz_err period_lost_in_db_restore_get_newest(struct db                        *db,
                                                 struct period_lost_in_db_restore *out)
{
    static const char sql[] = "SELECT id, since_ms, found_ms, imported_ms, submissions, lost,"
                              " listed_ms FROM lost_time ORDER BY id DESC LIMIT 1";
    DB_FIRST_ROW(q, db, sql);
    *out = (struct period_lost_in_db_restore){.id = column_i64(&q, 0),
                                              .start_ms = column_i64(&q, 1),
                                              .detected_ms = column_i64(&q, 2),
                                              .imported_ms = column_i64(&q, 3),
                                              .submissions = column_u64(&q, 4),
                                              .lost_records = column_u64(&q, 5),
                                              .filings_reread_ms = column_i64(&q, 6)};
    return GZ_OK;
}

enum gz_err mark_court_filings_reread_after_db_restore(struct db *db, int64_t reread_begun_ms)
{
    return DB_RUN(db, "UPDATE lost_time SET listed_ms = ?1 WHERE listed_ms = 0 AND found_ms <= ?1",
                  reread_begun_ms);
}

enum gz_err is_time_in_period_lost_in_db_restore(struct db *db, int64_t at_ms, int64_t grace_ms,
                                                 bool *covers)
{
    return DB_HAS_ROW(
        covers, db, "SELECT 1 FROM lost_time WHERE since_ms <= ?1 AND found_ms + ?2 >= ?1 LIMIT 1",
        at_ms, grace_ms);
}

enum gz_err lost_time_sum(struct db *db, uint64_t *lost, int64_t *since_ms)
{
    static const char sql[] =
        "SELECT coalesce(sum(lost), 0), coalesce(min(since_ms), 0) FROM lost_time WHERE lost > 0";
    DB_FIRST_ROW(q, db, sql);
    *lost = column_u64(&q, 0);
    *since_ms = column_i64(&q, 1);
    return GZ_OK;
}
