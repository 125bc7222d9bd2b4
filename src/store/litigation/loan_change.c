#include "store/litigation/loan_change.h"

#include "store/db/sql.h"

static enum gz_err read_last(struct db *db, const char *sql, int64_t *out)
{
    DB_FIRST_ROW(q, db, sql);
    *out = column_i64(&q, 0);
    return GZ_OK;
}

enum gz_err loan_changes_last(struct db *db, int64_t *place)
{
    return read_last(db, "SELECT max(place) FROM loan_change", place);
}

enum gz_err loan_changes_after(struct db *db, int64_t *place, matter_visitor visit, void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT matter_id, place FROM loan_change WHERE place > ? ORDER BY place",
             *place);
    while ((e = statement_row(&q)) == GZ_OK) {
        TRY(visit(ctx, column_i64(&q, 0)));
        *place = column_i64(&q, 1);
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err loan_records_last(struct db *db, int64_t *id)
{
    return read_last(db, "SELECT max(id) FROM record", id);
}
