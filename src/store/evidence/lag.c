#include "store/evidence/lag.h"

#include "store/db/sql_query_helpers.h"
#include "store/evidence/record_head.h"

/* Of the records received in [?, ?) that have got so far. */
#define SEQUENCED                                                                                  \
    " FROM record r JOIN " RECORD_PLACE " WHERE r.received_ms >= ? AND r.received_ms < ?"
#define PUBLISHED SEQUENCED " AND " RECORD_INDEX " < (SELECT max(size) FROM publication)"

static const char *const counts[] = {
    [LAG_SEQUENCED] = "SELECT count(*), coalesce(max(p.sequenced_ms - r.received_ms), 0)" SEQUENCED,
    [LAG_PUBLISHED] =
        "SELECT count(*), coalesce(max(" RECORD_PUBLISHED " - r.received_ms), 0)" PUBLISHED,
};
static const char *const ranks[] = {
    [LAG_SEQUENCED] =
        "SELECT p.sequenced_ms - r.received_ms AS lag" SEQUENCED " ORDER BY lag LIMIT 1 OFFSET ?",
    [LAG_PUBLISHED] = "SELECT " RECORD_PUBLISHED " - r.received_ms AS lag" PUBLISHED
                      " ORDER BY lag LIMIT 1 OFFSET ?",
};

static enum gz_err read_rank(struct db *db, enum lag_step step, int64_t from_ms, int64_t to_ms,
                             uint64_t rank, int64_t *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, ranks[step], &q));
    bind_i64(&q, from_ms);
    bind_i64(&q, to_ms);
    bind_u64(&q, rank);
    const enum gz_err e = statement_row(&q);
    if (e == GZ_MISSING) return GZ_OK; /* another has just been first */
    TRY(e);
    *out = column_i64(&q, 0);
    return GZ_OK;
}

static enum gz_err count(struct db *db, enum lag_step step, int64_t from_ms, int64_t to_ms,
                         struct lag *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, counts[step], &q));
    bind_i64(&q, from_ms);
    bind_i64(&q, to_ms);
    TRY(statement_row(&q));
    out->records = column_u64(&q, 0);
    out->max_ms = column_i64(&q, 1);
    return GZ_OK;
}

enum gz_err lag_get(struct db *db, enum lag_step step, int64_t from_ms, int64_t to_ms,
                    struct lag *out)
{
    struct lag l = {0};
    TRY(count(db, step, from_ms, to_ms, &l));
    if (l.records > 0) {
        TRY(read_rank(db, step, from_ms, to_ms, (l.records - 1) / 2, &l.p50_ms));
        TRY(read_rank(db, step, from_ms, to_ms, (l.records - 1) * 99 / 100, &l.p99_ms));
    }
    *out = l;
    return GZ_OK;
}

enum gz_err lag_newest(struct db *db, uint64_t n, int64_t *received_ms)
{
    static const char sql[] =
        "SELECT received_ms FROM record ORDER BY received_ms DESC LIMIT 1 OFFSET ?";
    DEFER(statement_end) struct statement q = {0};
    assert(n > 0);
    TRY(statement_read(db, sql, &q));
    bind_u64(&q, n - 1);
    const enum gz_err e = statement_row(&q);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    *received_ms = e == GZ_OK ? column_i64(&q, 0) : 0;
    return GZ_OK;
}

/* Those that wait, and those in the log behind the last size that was published. The condition on
 * the outbox and the unary plus make PostgreSQL begin with these few, and not with all records. */
enum gz_err lag_overdue(struct db *db, int64_t before_ms, uint64_t *n, int64_t *oldest_ms)
{
    static const char sql[] =
        "WITH u AS (SELECT coalesce(max(size), 0) AS size FROM publication),"
        " w AS (SELECT record_id AS first, record_id + length(fingerprints) / 32 AS beyond"
        "  FROM outbox WHERE record_id > 0"
        "  UNION ALL SELECT record_id + max(0, u.size - log_index), record_id + count"
        "  FROM u JOIN place ON log_index > u.size - " RUN_MAX " AND log_index + count > u.size)"
        "SELECT count(*), coalesce(min(r.received_ms), 0)"
        " FROM w JOIN record r ON r.id >= w.first AND r.id < w.beyond WHERE +r.received_ms < ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, before_ms);
    TRY(statement_row(&q));
    *n = column_u64(&q, 0);
    *oldest_ms = column_i64(&q, 1);
    return GZ_OK;
}

#define COUNT_AND_NEWEST "SELECT count(*), (SELECT coalesce(max(id), 0) FROM record) FROM record"

enum gz_err lag_received(struct db *db, int64_t from_ms, struct received_records *count)
{
    static const char all[] = COUNT_AND_NEWEST " WHERE received_ms >= ?";
    static const char newer[] = COUNT_AND_NEWEST " WHERE +received_ms >= ? AND id > ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, count->newest_id == 0 ? all : newer, &q));
    bind_i64(&q, from_ms);
    if (count->newest_id != 0) bind_i64(&q, count->newest_id);
    TRY(statement_row(&q));
    count->n += column_u64(&q, 0);
    count->newest_id = column_i64(&q, 1);
    return GZ_OK;
}

enum gz_err lag_published_size(struct db *db, uint64_t *size)
{
    DB_FIRST_ROW(q, db, "SELECT coalesce(max(size), 0) FROM publication");
    *size = column_u64(&q, 0);
    return GZ_OK;
}
