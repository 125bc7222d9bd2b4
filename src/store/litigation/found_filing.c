#include "store/litigation/found_filing.h"

#include "store/db/statement.h"

#define COLUMNS "reference, state, found_ms, due_ms, matter_id, status"

static const struct {
    enum found_state number;
    const char      *name, *label;
} states[] = {
#define FOUND_STATE_ROW(number, constant, name, label) {FOUND_##constant, name, label},
    FOUND_STATES(FOUND_STATE_ROW)
#undef FOUND_STATE_ROW
};

const char *found_state_name(enum found_state s)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (states[i].number == s) return states[i].name;
    return "";
}

const char *found_state_label(enum found_state s)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (states[i].number == s) return states[i].label;
    return "";
}

enum found_state found_state_named(struct bytes name)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (bytes_eq(name, bytes_str(states[i].name))) return states[i].number;
    return 0;
}

bool found_state_is_open(enum found_state s)
{
    return s == FOUND_HOMELESS || s == FOUND_FOREIGN || s == FOUND_CLASHING || s == FOUND_WITHHELD;
}

void found_filing_fini(struct found_filing *f)
{
    buf_fini(&f->status);
}

enum gz_err found_filing_put(struct db *db, const struct found_filing *f)
{
    static const char sql[] =
        "INSERT INTO found_filing (" COLUMNS ") VALUES (?, ?, ?, ?, nullif(?, 0), ?)"
        " ON CONFLICT (reference) DO UPDATE SET state = excluded.state, due_ms = excluded.due_ms,"
        " matter_id = excluded.matter_id, status = excluded.status";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_text(&q, bytes_str(f->reference));
    bind_i64(&q, f->state);
    bind_i64(&q, f->found_ms);
    bind_i64(&q, f->due_ms);
    bind_i64(&q, f->matter_id);
    bind_text(&q, buf_bytes(&f->status));
    return statement_run(&q, NULL);
}

static enum gz_err read_found(const struct statement *q, struct found_filing *out)
{
    DEFER(found_filing_fini)
    struct found_filing f = {.state = (enum found_state)column_i64(q, 1),
                             .found_ms = column_i64(q, 2),
                             .due_ms = column_i64(q, 3),
                             .matter_id = column_i64(q, 4)};
    TRY(column_text(q, 0, f.reference, sizeof f.reference));
    TRY(buf_add(&f.status, column_bytes(q, 5)));
    found_filing_fini(out);
    *out = f;
    f = (struct found_filing){0};
    return GZ_OK;
}

enum gz_err found_filing_get(struct db *db, struct bytes reference, struct found_filing *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT " COLUMNS " FROM found_filing WHERE reference = ?", &q));
    bind_text(&q, reference);
    TRY(statement_row(&q));
    return read_found(&q, out);
}

enum gz_err found_filing_next(struct db *db, int64_t now_ms, struct found_filing *out)
{
    static const char sql[] = "SELECT " COLUMNS " FROM found_filing WHERE state NOT IN (?, ?)"
                              " AND due_ms <= ? ORDER BY due_ms, found_ms, reference LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, FOUND_TAKEN);
    bind_i64(&q, FOUND_NOTED);
    bind_i64(&q, now_ms);
    TRY(statement_row(&q));
    return read_found(&q, out);
}

enum gz_err found_filing_call_all(struct db *db)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "UPDATE found_filing SET due_ms = 0", &q));
    return statement_run(&q, NULL);
}

enum gz_err found_filing_open(struct db *db, found_filing_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT " COLUMNS " FROM found_filing WHERE state NOT IN (?, ?)"
                              " ORDER BY found_ms, reference";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, FOUND_TAKEN);
    bind_i64(&q, FOUND_NOTED);
    while ((e = statement_row(&q)) == GZ_OK) {
        DEFER(found_filing_fini) struct found_filing f = {0};
        TRY(read_found(&q, &f));
        if (found_state_is_open(f.state)) TRY(visit(ctx, &f));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err found_filing_count(struct db *db, uint64_t *open, uint64_t *foreign, uint64_t *taken)
{
    static const char sql[] = "SELECT state, count(*) FROM found_filing GROUP BY state";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    *open = *foreign = *taken = 0;
    TRY(statement_read(db, sql, &q));
    while ((e = statement_row(&q)) == GZ_OK) {
        const enum found_state state = (enum found_state)column_i64(&q, 0);
        const uint64_t         n = column_u64(&q, 1);
        if (found_state_is_open(state)) *open += n;
        if (state == FOUND_FOREIGN) *foreign += n;
        if (state == FOUND_TAKEN) *taken += n;
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err found_filing_count_settled(struct db *db, uint64_t *all, uint64_t *settled)
{
    static const char sql[] =
        "SELECT count(*), count(CASE WHEN state IN (?, ?) THEN 1 END) FROM found_filing";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, FOUND_TAKEN);
    bind_i64(&q, FOUND_NOTED);
    TRY(statement_row(&q));
    *all = column_u64(&q, 0);
    *settled = column_u64(&q, 1);
    return GZ_OK;
}
