#include "store/people/data_export_request.h"

#include "store/db/sql_query_helpers.h"

#define EXPORT_COLUMNS                                                                             \
    "id, kind, state, purpose, loans_n, rows_n, asked_by, asked_s,"                                \
    " decided_by, decided_s, ended_s, unit"

enum gz_err export_request_add(struct db *db, struct export_request *x, struct bytes selection)
{
    static const char sql[] =
        "INSERT INTO export_request (kind, state, purpose, loans_n, rows_n, asked_by, asked_s,"
        " unit, selection) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)";
    return DB_INSERT(&x->id, db, sql, x->kind, x->state, x->purpose, x->loans_n, x->rows_n,
                     x->requested_by, x->requested_s, x->sub_branch, selection);
}

enum gz_err export_request_update_decision(struct db *db, const struct export_request *x)
{
    static const char sql[] = "UPDATE export_request SET state = ?, decided_by = ?,"
                              " decided_s = ?, ended_s = ? WHERE id = ?";
    return DB_RUN(db, sql, x->state, x->decided_by, x->decided_s, x->ended_s, x->id);
}

static enum gz_err read_export_request(const struct statement *q, struct export_request *out)
{
    *out = (struct export_request){.id = column_i64(q, 0),
                                   .kind = (enum export_kind)column_i64(q, 1),
                                   .state = (enum export_state)column_i64(q, 2),
                                   .purpose = column_i64(q, 3),
                                   .loans_n = column_i64(q, 4),
                                   .rows_n = column_i64(q, 5),
                                   .requested_by = column_i64(q, 6),
                                   .requested_s = column_i64(q, 7),
                                   .decided_by = column_i64(q, 8),
                                   .decided_s = column_i64(q, 9),
                                   .ended_s = column_i64(q, 10)};
    if (out->state >= EXPORT_EXPIRED) return GZ_CORRUPT;
    return column_text(q, 11, out->sub_branch, sizeof out->sub_branch);
}

/* Reads one export request. A request of a kind that only a newer program version knows counts as
 * missing. */
enum gz_err export_request_get(struct db *db, int64_t id, struct export_request *out,
                               struct buf *selection)
{
    static const char sql[] =
        "SELECT " EXPORT_COLUMNS ", selection FROM export_request WHERE id = ? AND kind < ?";
    DB_FIRST_ROW(q, db, sql, id, EXPORT_KINDS);
    TRY(read_export_request(&q, out));
    return selection == NULL ? GZ_OK : buf_add(selection, column_bytes(&q, 12));
}

enum gz_err export_requests_list_since(struct db *db, int64_t since_s, struct buf *out)
{
    static const char sql[] = "SELECT " EXPORT_COLUMNS " FROM export_request"
                              " WHERE asked_s >= ? AND kind < ?"
                              " ORDER BY asked_s DESC, id DESC";
    enum gz_err       e;
    DB_QUERY(q, db, sql, since_s, EXPORT_KINDS);
    while ((e = statement_row(&q)) == GZ_OK) {
        struct export_request x;
        TRY(read_export_request(&q, &x));
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&x, sizeof x}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
