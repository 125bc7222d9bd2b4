#include "store/litigation/waiver.h"

#include <stdio.h>

#include "store/db/statement.h"

#define SELECTED "SELECT record, matter_id, asked_by, state FROM waiver"

enum gz_err waiver_add(struct db *db, const struct waiver *w)
{
    static const char sql[] =
        "INSERT INTO waiver (record, matter_id, asked_by, state) VALUES (?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_text(&q, bytes_str(w->record));
    bind_i64(&q, w->matter_id);
    bind_i64(&q, w->asked_by);
    bind_i64(&q, w->state);
    return statement_run(&q, NULL);
}

enum gz_err waiver_move(struct db *db, const struct waiver *w, enum waiver_state to)
{
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              changed = 0;
    TRY(statement_write(db, "UPDATE waiver SET state = ? WHERE record = ? AND state = ?", &q));
    bind_i64(&q, to);
    bind_text(&q, bytes_str(w->record));
    bind_i64(&q, w->state);
    TRY(statement_run(&q, &changed));
    return changed == 1 ? GZ_OK : GZ_CONFLICT;
}

static struct waiver waiver_of_row(struct statement *q)
{
    const struct bytes record = column_bytes(q, 0);
    struct waiver      w = {.matter_id = column_i64(q, 1),
                            .asked_by = column_i64(q, 2),
                            .state = (enum waiver_state)column_i64(q, 3)};
    (void)snprintf(w.record, sizeof w.record, "%.*s", (int)record.n, (const char *)record.p);
    return w;
}

enum gz_err waiver_get(struct db *db, struct bytes record, struct waiver *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, SELECTED " WHERE record = ?", &q));
    bind_text(&q, record);
    TRY(statement_row(&q));
    *out = waiver_of_row(&q);
    return GZ_OK;
}

enum gz_err waiver_list_waiting(struct db *db, struct buf *out)
{
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, SELECTED " WHERE state = 1 ORDER BY id", &q));
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct waiver w = waiver_of_row(&q);
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&w, sizeof w}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
