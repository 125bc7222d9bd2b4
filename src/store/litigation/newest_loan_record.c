#include "store/litigation/newest_loan_record.h"

#include "litigation/loan_chain.h"
#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define IS_NEWS(record) record ".kind <> '" LOAN_TALLY_KIND "'"
/* SQL for the IDs of the loan ?1 and of all duplicate loans that were merged with it. The
 * expression refers to no column of an outer query, so a subquery that uses it runs only once. */
#define ALL_MATTERS MATTERS_OF(LOAN_OF("?1"))
#define NEWEST(condition)                                                                          \
    "SELECT seq, received_ms FROM record r WHERE matter_id = ? AND " IS_NEWS(                      \
        "r") " AND " condition " ORDER BY seq DESC LIMIT 1"

static enum gz_err read_newest_record(struct db *db, const char *sql, int64_t matter_id,
                                      int64_t seq_or_time_bound, struct newest_loan_record *out)
{
    DB_QUERY(q, db, sql, matter_id, seq_or_time_bound);
    const enum gz_err e = statement_row(&q);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    *out = e == GZ_OK ? (struct newest_loan_record){column_u64(&q, 0), column_i64(&q, 1), false}
                      : (struct newest_loan_record){0};
    return GZ_OK;
}

enum gz_err newest_loan_record_received_by_time(struct db *db, int64_t matter_id, int64_t until_ms,
                                                struct newest_loan_record *out)
{
    static const char sql[] = NEWEST("+received_ms <= ?");
    return read_newest_record(db, sql, matter_id, until_ms, out);
}

enum gz_err newest_record_that_can_affect_suit(struct db *db, int64_t matter_id, uint64_t seq,
                                               struct newest_loan_record *out)
{
    static const char sql[] =
        NEWEST("seq > ? AND (substr(kind, 1, 5) = 'loan.'"
               " OR kind || '' IN ('identity.check', 'image.recognition', 'case.scan') OR EXISTS"
               " (SELECT 1 FROM correction c WHERE c.record_id = r.id))");
    // clang-format off
    static const char joined[] =
        "SELECT n.seq, 0 FROM (SELECT (SELECT count(*) FROM record a"
        "   WHERE a.matter_id IN " ALL_MATTERS " AND +a.id <= (SELECT max(+z.id)"
        "    FROM record z WHERE z.matter_id IN " ALL_MATTERS " AND " IS_NEWS("z") "))"
        "  AS seq FROM joined_matter j WHERE j.loan_id = " LOAN_OF("?1") " LIMIT 1) n"
        " WHERE n.seq > ?2";
    // clang-format on
    TRY(read_newest_record(db, joined, matter_id, (int64_t)seq, out));
    out->is_merged_loan = out->seq != 0;
    return out->is_merged_loan ? GZ_OK : read_newest_record(db, sql, matter_id, (int64_t)seq, out);
}

/* `kind || ''` hides the column from the planner. Otherwise SQLite would plan the query again at
 * each call, to consider the partial indexes on single kinds. */
enum gz_err loan_has_record_of_kind(struct db *db, int64_t matter_id, struct bytes kind, bool *out)
{
    static const char sql[] = "SELECT EXISTS (SELECT 1 FROM record WHERE matter_id IN " ALL_MATTERS
                              " AND kind || '' = ?2)";
    return DB_VALUE(out, db, sql, matter_id, kind);
}
