#include "store/operation/metric_queries.h"

#include <stdio.h>

#include "litigation/filing_state_machine.h"
#include "store/db/sql_query_helpers.h"

#define PUBLISHED_SIZE "(SELECT coalesce(max(size), 0) FROM publication)"

enum gz_err metrics_count_cosigned_log_entries(struct db *db, uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT " PUBLISHED_SIZE);
}

enum gz_err metrics_visit_cosigned_record_ranges(
    struct db *db, uint64_t                                                  from_log_index,
    void (*visit)(void *ctx, const struct cosigned_record_range *run), void *ctx)
{
    static const char sql[] =
        "SELECT p.log_index + p.count, p.count, (SELECT u.published_ms FROM publication u"
        " WHERE u.size >= p.log_index + p.count ORDER BY u.size LIMIT 1) - r.received_ms"
        " FROM place p JOIN record r ON r.id = p.record_id WHERE p.log_index >= ?"
        " AND p.log_index + p.count <= " PUBLISHED_SIZE " ORDER BY p.log_index";
    enum gz_err e;
    DB_QUERY(q, db, sql, from_log_index);
    while ((e = statement_row(&q)) == GZ_OK)
        visit(ctx, &(struct cosigned_record_range){column_u64(&q, 0), column_u64(&q, 1),
                                                   column_i64(&q, 2)});
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Returns when the oldest record without cosignatures was received. Only two records need checking:
 * the first that waits to be submitted, and the first in the log after the cosigned part. A
 * submitted batch is never partly cosigned. */
enum gz_err metrics_time_of_oldest_record_not_cosigned(struct db *db, int64_t *received_ms)
{
    static const char sql[] = "SELECT coalesce(min(received_ms), 0) FROM record WHERE id IN ("
                              "(SELECT min(record_id) FROM outbox), (SELECT record_id FROM place"
                              " WHERE log_index >= " PUBLISHED_SIZE " ORDER BY log_index LIMIT 1))";
    return DB_VALUE(received_ms, db, sql);
}

enum gz_err metrics_count_accounts_and_suits(struct db *db, int64_t suits_since_s,
                                             struct account_and_suit_counts *out)
{
    static const char sql[] =
        "SELECT (SELECT count(*) FROM account WHERE disabled = 0), count(*) FROM filing"
        " WHERE kind = 'first_instance' AND state = ? AND sent_s >= ?";
    DB_FIRST_ROW(q, db, sql, FILING_FILED, suits_since_s);
    *out = (struct account_and_suit_counts){column_u64(&q, 0), column_u64(&q, 1)};
    return GZ_OK;
}

enum gz_err last_daily_report_date(struct db *db, struct date until, struct date *out)
{
    static const char sql[] =
        "SELECT number FROM record WHERE source = 'guzheng' AND number > '" WORK_DAY_NUMBER "'"
        " AND number <= '" WORK_DAY_NUMBER "' || ? AND kind = 'operation.report'"
        " ORDER BY number DESC LIMIT 1";
    char day[DATE_TEXT_SIZE];
    DB_FIRST_ROW(q, db, sql, date_encode(until, day));
    const struct bytes number = column_bytes(&q, 0);
    return date_decode(bytes_slice(number, strlen(WORK_DAY_NUMBER), number.n), out);
}

/* Builds the identifier of an emergency drill's report. The end time is padded to twelve digits, so
 * that the identifiers of one drill sort by time. */
void format_emergency_drill_report_id(const char *drill_name, enum emergency_drill_outcome outcome,
                                      int64_t ended_s, char out[WORK_DRILL_NUMBER_SIZE])
{
    (void)snprintf(out, WORK_DRILL_NUMBER_SIZE, "drill:%s:%.32s:%012lld",
                   outcome == DRILL_PASSED ? "passed" : "failed", drill_name, (long long)ended_s);
}

enum gz_err last_emergency_drill_time(struct db *db, const char *drill_name,
                                      enum emergency_drill_outcome outcome, int64_t *ended_s)
{
    static const char sql[] =
        "SELECT coalesce(max(CAST(substr(number, length(number) - 11) AS BIGINT)), 0) FROM record"
        " WHERE source = 'guzheng' AND number BETWEEN ? AND ? AND kind = 'operation.report'";
    char first[WORK_DRILL_NUMBER_SIZE], last[WORK_DRILL_NUMBER_SIZE];
    format_emergency_drill_report_id(drill_name, outcome, 0, first);
    format_emergency_drill_report_id(drill_name, outcome, INT64_C(999999999999), last);
    return DB_VALUE(ended_s, db, sql, first, last);
}
