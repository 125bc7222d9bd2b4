#include "store/litigation/tally_plan.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define INSERT_PLAN "INSERT INTO tally_plan (loan_id, default_day, due_day, last_day, tallies)"

enum gz_err tally_plan_set_default(struct db *db, int64_t loan_id, int64_t in_default_since_day)
{
    static const char start[] =
        INSERT_PLAN " VALUES (?1, ?2, ?2, 0, 0) ON CONFLICT (loan_id) DO UPDATE SET"
                    " default_day = excluded.default_day, due_day = excluded.due_day"
                    " WHERE tally_plan.default_day <> excluded.default_day";
    static const char end[] =
        "UPDATE tally_plan SET default_day = 0, due_day = 0 WHERE loan_id = ? AND default_day <> 0";
    return in_default_since_day == 0 ? DB_RUN(db, end, loan_id)
                                     : DB_RUN(db, start, loan_id, in_default_since_day);
}

enum gz_err tally_plan_postpone(struct db *db, int64_t loan_id, int64_t next_due_day)
{
    return DB_RUN(db, "UPDATE tally_plan SET due_day = ? WHERE loan_id = ?", next_due_day, loan_id);
}

enum gz_err tally_plan_count(struct db *db, int64_t loan_id, int64_t tally_day)
{
    static const char sql[] =
        INSERT_PLAN " VALUES (?, 0, 0, ?, 1) ON CONFLICT (loan_id) DO UPDATE SET"
                    " last_day = excluded.last_day, tallies = tally_plan.tallies + 1";
    return DB_RUN(db, sql, loan_id, tally_day);
}

enum gz_err tally_plan_list_due(struct db *db, int64_t day, int64_t now_ms, struct tally_plan *list,
                                size_t max, size_t *n)
{
    static const char sql[] =
        "SELECT t.loan_id, t.default_day, t.last_day FROM tally_plan t"
        " WHERE t.due_day BETWEEN 1 AND ? AND NOT EXISTS"
        " (SELECT 1 FROM loan_look k WHERE k.loan_id = t.loan_id AND +k.due_ms <= ?)"
        " ORDER BY t.due_day, t.loan_id LIMIT ?";
    DB_QUERY(q, db, sql, day, now_ms, max);
    *n = 0;
    DB_EACH_ROW(q)
        list[(*n)++] = (struct tally_plan){column_i64(&q, 0), column_i64(&q, 1), column_i64(&q, 2)};
    return GZ_OK;
}

enum gz_err tally_plan_get_arrivals(struct db *db, int64_t matter_id,
                                    struct tally_plan_arrivals *out)
{
    static const char sql[] =
        "SELECT a.received_ms, z.received_ms,"
        " (SELECT count(*) FROM matter j WHERE j.id IN " MATTERS_OF(
            "?1") ") FROM matter m"
                  " JOIN record a ON a.matter_id = m.id AND a.seq = 1"
                  " JOIN record z ON z.matter_id = m.id AND z.seq = m.last_seq"
                  " WHERE m.id = ?1";
    DB_FIRST_ROW(q, db, sql, matter_id);
    *out =
        (struct tally_plan_arrivals){column_i64(&q, 0), column_i64(&q, 1), column_i64(&q, 2) > 1};
    return GZ_OK;
}
