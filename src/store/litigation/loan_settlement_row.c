#include "store/litigation/loan_settlement_row.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define LOAN_VERSION(loan)                                                                         \
    LOAN_REVISION(loan)                                                                            \
    " + coalesce((SELECT c.place FROM loan_change c WHERE c.matter_id = " loan "), 0)"

enum gz_err settlement_row_put(struct db *db, const struct settlement_row *r)
{
    static const char sql[] =
        "INSERT INTO settlement (matter_id, state, ended_day, checked_day, checked_version, sealed)"
        " VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (matter_id) DO UPDATE SET state = excluded.state,"
        " ended_day = excluded.ended_day, checked_day = excluded.checked_day,"
        " checked_version = excluded.checked_version, sealed = excluded.sealed";
    return DB_RUN(db, sql, r->loan_id, r->state, r->ended_day, r->checked_day,
                  r->checked_change_counter, BLOB(r->encrypted_settlement));
}

enum gz_err settlement_row_set_last_checked(struct db *db, int64_t loan_id, int64_t day,
                                            int64_t change_counter)
{
    static const char sql[] =
        "UPDATE settlement SET checked_day = ?, checked_version = ? WHERE matter_id = ?";
    return DB_RUN(db, sql, day, change_counter, loan_id);
}

enum gz_err settlement_row_remove(struct db *db, int64_t loan_id)
{
    return DB_RUN(db, "DELETE FROM settlement WHERE matter_id = ?", loan_id);
}

enum gz_err settlement_row_read_encrypted(struct db *db, int64_t loan_id, struct buf *out)
{
    DB_FIRST_ROW(q, db, "SELECT sealed FROM settlement WHERE matter_id = ?", loan_id);
    return buf_add(out, column_bytes(&q, 0));
}

enum gz_err settlement_row_get_state(struct db *db, int64_t loan_id, enum settlement_state *out)
{
    DB_QUERY(q, db, "SELECT state FROM settlement WHERE matter_id = ?", loan_id);
    const enum gz_err e = statement_row(&q);
    *out = e == GZ_OK ? (enum settlement_state)column_i64(&q, 0) : SETTLEMENT_NONE;
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err settlement_get_loan_change_counter(struct db *db, int64_t loan_id, int64_t *out)
{
    return DB_VALUE(out, db, "SELECT " LOAN_VERSION("m.id") " FROM matter m WHERE m.id = ?",
                    loan_id);
}

enum gz_err settlement_rows_visit_not_ended_before(struct db *db, int64_t day,
                                                   settlement_row_visitor visit, void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT matter_id, ended_day, sealed FROM settlement WHERE ended_day >= ?",
             day);
    while ((e = statement_row(&q)) == GZ_OK)
        TRY(visit(ctx, &(struct settlement_row){.loan_id = column_i64(&q, 0),
                                                .ended_day = column_i64(&q, 1),
                                                .encrypted_settlement = column_bytes(&q, 2)}));
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err settlement_list_offers_to_recheck(struct db *db, int64_t day, struct buf *loan_ids)
{
    static const char sql[] =
        "SELECT s.matter_id FROM settlement s WHERE s.ended_day = ? AND s.state IN (?, ?, ?)"
        " AND (s.checked_day < ? OR s.checked_version <> " LOAN_VERSION(
            "s.matter_id") ") ORDER BY s.matter_id LIMIT 50";
    enum gz_err e;
    DB_QUERY(q, db, sql, SETTLEMENT_NOT_ENDED, SETTLEMENT_OFFERED, SETTLEMENT_REFUSED,
             SETTLEMENT_CHANGING, day);
    while ((e = statement_row(&q)) == GZ_OK) {
        const int64_t id = column_i64(&q, 0);
        TRY(buf_add(loan_ids, (struct bytes){(const uint8_t *)&id, sizeof id}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
