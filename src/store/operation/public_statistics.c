#include "store/operation/public_statistics.h"

#include "litigation/filing_state_machine.h"
#include "store/db/sql_query_helpers.h"

enum gz_err stats_count_cosigned_records(struct db *db, struct time from, struct time to,
                                         struct cosigned_record_counts *out)
{
    static const char sql[] =
        "SELECT p.count, (SELECT u.published_ms FROM publication u"
        " WHERE u.size >= p.log_index + p.count ORDER BY u.size LIMIT 1) - r.received_ms"
        " FROM record r CROSS JOIN place p ON p.record_id = r.id"
        " WHERE r.received_ms >= ? AND r.received_ms < ?";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    *out = (struct cosigned_record_counts){0};
    TRY(statement_read_long(db, sql, &q));
    DB_BIND(&q, time_to_ms(from), time_to_ms(to));
    while ((e = statement_row(&q)) == GZ_OK) {
        if (column_is_null(&q, 1)) continue;
        out->records += column_i64(&q, 0);
        if (column_i64(&q, 1) <= INT64_C(60000)) out->within_minute += column_i64(&q, 0);
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err stats_last_cosigning_time(struct db *db, struct time *out)
{
    DB_QUERY(q, db, "SELECT published_ms FROM publication ORDER BY size DESC LIMIT 1");
    const enum gz_err e = statement_row(&q);
    *out = (struct time){e == GZ_OK ? column_i64(&q, 0) / 1000 : 0, 0};
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err stats_last_filing_time(struct db *db, struct time *out)
{
    DB_FIRST_ROW(q, db, "SELECT coalesce(max(sent_s), 0) FROM filing WHERE state = ?",
                 FILING_FILED);
    *out = (struct time){column_i64(&q, 0), 0};
    return GZ_OK;
}

enum gz_err stats_last_record_received_time(struct db *db, struct time *out)
{
    DB_FIRST_ROW(q, db, "SELECT coalesce(max(received_ms), 0) FROM record");
    *out = (struct time){column_i64(&q, 0) / 1000, 0};
    return GZ_OK;
}

enum gz_err stats_last_consent_time(struct db *db, struct time *out)
{
    DB_FIRST_ROW(q, db,
                 "SELECT coalesce(max(received_ms), 0) FROM record"
                 " WHERE id = (SELECT max(record_id) FROM consent)");
    *out = (struct time){column_i64(&q, 0) / 1000, 0};
    return GZ_OK;
}

enum gz_err stats_find_newest_report_by_id_prefix(struct db *db, const char *report_id_prefix,
                                                  int64_t *record_id)
{
    static const char sql[] = "SELECT id FROM record WHERE source = 'guzheng' AND number >= ?1"
                              " AND number < ?1 || '~' ORDER BY +id DESC LIMIT 1";
    return DB_VALUE(record_id, db, sql, report_id_prefix);
}
