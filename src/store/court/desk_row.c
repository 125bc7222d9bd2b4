#include "store/court/desk_row.h"

#include "store/db/statement.h"

/* States 1 and 2 wait, 3 and 4 are registered. The last condition is its index's, word for word. */
#define SELECT_ROWS                                                                                \
    "SELECT id, place, state, accept_by, about_id IS NOT NULL,"                                    \
    " CASE WHEN state <= 2 THEN id IN (SELECT filed_id FROM case_link) END,"                       \
    " CASE WHEN state IN (3, 4) THEN id IN (SELECT filed_id FROM notice_due) END,"                 \
    " EXISTS (SELECT 1 FROM filed r INDEXED BY filed_about"                                        \
    "  WHERE r.about_id = f.id AND r.state = 1),"                                                  \
    " id IN (SELECT id FROM filed INDEXED BY filed_referred"                                       \
    "  WHERE instr(status, '\"result\":\"referred\"') > 0) FROM filed f"

static struct desk_row read_desk_row(const struct statement *q)
{
    return (struct desk_row){.id = column_i64(q, 0),
                             .place = column_u64(q, 1),
                             .state = (enum court_state)column_i64(q, 2),
                             .accept_by = column_i64(q, 3),
                             .is_request = column_i64(q, 4) != 0,
                             .is_approved = column_i64(q, 5) != 0,
                             .owes_notice = column_i64(q, 6) != 0,
                             .has_request = column_i64(q, 7) != 0,
                             .was_referred = column_i64(q, 8) != 0};
}

enum gz_err desk_row_get(struct db *db, int64_t id, struct desk_row *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, SELECT_ROWS " WHERE id = ?", &q));
    bind_i64(&q, id);
    TRY(statement_row(&q));
    *out = read_desk_row(&q);
    return GZ_OK;
}

enum gz_err desk_row_each(struct db *db, struct bytes court, struct court_states states,
                          desk_row_visitor visit, void *ctx)
{
    static const char sql[] =
        SELECT_ROWS " INDEXED BY filed_listed WHERE court = ? AND state BETWEEN ? AND ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_text(&q, court);
    bind_i64(&q, states.first);
    bind_i64(&q, states.last);
    for (enum gz_err e; (e = statement_row(&q)) != GZ_MISSING;) {
        TRY(e);
        const struct desk_row r = read_desk_row(&q);
        TRY(visit(ctx, &r));
    }
    return GZ_OK;
}
