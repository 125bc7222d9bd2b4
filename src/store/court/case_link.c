#include "store/court/case_link.h"

#include "store/db/statement.h"

enum { TO_SEND = 1, TAKEN = 2 };

enum gz_err case_link_set(struct db *db, const struct case_link *l)
{
    static const char sql[] =
        "INSERT INTO case_link (filed_id, state, tries, next_ms, told_event) VALUES (?, ?, ?, ?, ?)"
        " ON CONFLICT (filed_id) DO UPDATE SET state = excluded.state, tries = excluded.tries,"
        " next_ms = excluded.next_ms, told_event = excluded.told_event";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, l->filed_id);
    bind_i64(&q, l->is_taken ? TAKEN : TO_SEND);
    bind_u64(&q, l->tries);
    bind_i64(&q, l->next_ms);
    bind_u64(&q, l->told_event);
    return statement_run(&q, NULL);
}

enum gz_err case_link_end(struct db *db, int64_t filed_id)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM case_link WHERE filed_id = ?", &q));
    bind_i64(&q, filed_id);
    return statement_run(&q, NULL);
}

enum gz_err case_link_get(struct db *db, int64_t filed_id, struct case_link *out)
{
    static const char sql[] =
        "SELECT state, tries, next_ms, told_event FROM case_link WHERE filed_id = ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, filed_id);
    TRY(statement_row(&q));
    *out = (struct case_link){.filed_id = filed_id,
                              .is_taken = column_i64(&q, 0) == TAKEN,
                              .tries = column_u64(&q, 1),
                              .next_ms = column_i64(&q, 2),
                              .told_event = column_u64(&q, 3)};
    return GZ_OK;
}

enum gz_err case_link_first(struct db *db, bool is_taken, struct case_link *out)
{
    static const char sql[] = "SELECT filed_id, tries, next_ms, told_event FROM case_link"
                              " WHERE state = ? ORDER BY next_ms, filed_id LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, is_taken ? TAKEN : TO_SEND);
    TRY(statement_row(&q));
    *out = (struct case_link){.filed_id = column_i64(&q, 0),
                              .is_taken = is_taken,
                              .tries = column_u64(&q, 1),
                              .next_ms = column_i64(&q, 2),
                              .told_event = column_u64(&q, 3)};
    return GZ_OK;
}

enum gz_err case_feed_get(struct db *db, uint64_t *after)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT after_event FROM case_feed WHERE id = 1", &q));
    TRY(statement_row(&q));
    *after = column_u64(&q, 0);
    return GZ_OK;
}

enum gz_err case_feed_set(struct db *db, uint64_t after)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "UPDATE case_feed SET after_event = ? WHERE id = 1", &q));
    bind_u64(&q, after);
    return statement_run(&q, NULL);
}
