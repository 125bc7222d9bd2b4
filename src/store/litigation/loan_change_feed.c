#include "store/litigation/loan_change_feed.h"

#include "store/db/sql_query_helpers.h"

enum gz_err loan_change_feed_last_position(struct db *db, int64_t *position)
{
    return DB_VALUE(position, db, "SELECT max(place) FROM loan_change");
}

enum gz_err loan_mark_changed(struct db *db, int64_t matter_id)
{
    return DB_RUN(db,
                  "INSERT INTO loan_change (place, matter_id)"
                  " VALUES ((SELECT coalesce(max(place), 0) + 1 FROM loan_change), ?)"
                  " ON CONFLICT (matter_id) DO UPDATE SET place = excluded.place",
                  matter_id);
}

enum gz_err loan_change_feed_visit_after(struct db *db, int64_t *position, matter_visitor visit,
                                         void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT matter_id, place FROM loan_change WHERE place > ? ORDER BY place",
             *position);
    while ((e = statement_row(&q)) == GZ_OK) {
        TRY(visit(ctx, column_i64(&q, 0)));
        *position = column_i64(&q, 1);
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err newest_record_id_get(struct db *db, int64_t *id)
{
    return DB_VALUE(id, db, "SELECT max(id) FROM record");
}
