#include "store/court/batch_member.h"

#include "store/db/statement.h"

#define MEMBER_COLUMNS "filed_id, batch, drawn_ms, place, is_sample"

enum gz_err batch_member_add(struct db *db, const struct batch_member *m)
{
    static const char sql[] =
        "INSERT INTO batch_member (" MEMBER_COLUMNS ") VALUES (?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, m->filed_id);
    bind_i64(&q, m->batch);
    bind_i64(&q, m->drawn_ms);
    bind_u64(&q, m->place);
    bind_i64(&q, m->is_sample);
    return statement_run(&q, NULL);
}

static struct batch_member read_batch_member(const struct statement *q)
{
    return (struct batch_member){column_i64(q, 0), column_i64(q, 1), column_i64(q, 2),
                                 column_u64(q, 3), column_i64(q, 4) != 0};
}

enum gz_err batch_member_get(struct db *db, int64_t filed_id, struct batch_member *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT " MEMBER_COLUMNS " FROM batch_member WHERE filed_id = ?", &q));
    bind_i64(&q, filed_id);
    TRY(statement_row(&q));
    *out = read_batch_member(&q);
    return GZ_OK;
}

enum gz_err batch_member_list(struct db *db, int64_t batch,
                              struct batch_member out[BATCH_MEMBERS_MAX], size_t *n)
{
    static const char sql[] =
        "SELECT " MEMBER_COLUMNS " FROM batch_member WHERE batch = ? ORDER BY filed_id";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, batch);
    *n = 0;
    for (enum gz_err e; (e = statement_row(&q)) != GZ_MISSING;) {
        TRY(e);
        if (*n == BATCH_MEMBERS_MAX) return GZ_CORRUPT;
        out[(*n)++] = read_batch_member(&q);
    }
    return GZ_OK;
}
