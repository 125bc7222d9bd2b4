#include "store/litigation/found_filing.h"

#include "store/db/sql_query_helpers.h"

#define COLUMNS "reference, state, found_ms, due_ms, matter_id, status"

static const struct {
    enum state_of_filing_known_only_to_court number;
    const char                              *name, *label;
} states[] = {
#define FOUND_STATE_ROW(number, constant, name, label) {FOUND_##constant, name, label},
    FOUND_STATES(FOUND_STATE_ROW)
#undef FOUND_STATE_ROW
};

const char *filing_known_only_to_court_state_name(enum state_of_filing_known_only_to_court s)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (states[i].number == s) return states[i].name;
    return "";
}

const char *filing_known_only_to_court_state_label(enum state_of_filing_known_only_to_court s)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (states[i].number == s) return states[i].label;
    return "";
}

enum state_of_filing_known_only_to_court filing_known_only_to_court_parse_state(struct bytes name)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (bytes_eq(name, bytes_str(states[i].name))) return states[i].number;
    return 0;
}

bool filing_known_only_to_court_needs_staff(enum state_of_filing_known_only_to_court s)
{
    return s == FOUND_HOMELESS || s == FOUND_FOREIGN || s == FOUND_CLASHING || s == FOUND_WITHHELD;
}

void filing_known_only_to_court_fini(struct filing_known_only_to_court *f)
{
    buf_fini(&f->status_json);
}

enum gz_err filing_known_only_to_court_put(struct db                               *db,
                                           const struct filing_known_only_to_court *f)
{
    static const char sql[] =
        "INSERT INTO found_filing (" COLUMNS ") VALUES (?, ?, ?, ?, nullif(?, 0), ?)"
        " ON CONFLICT (reference) DO UPDATE SET state = excluded.state, due_ms = excluded.due_ms,"
        " matter_id = excluded.matter_id, status = excluded.status";
    return DB_RUN(db, sql, f->reference, f->state, f->found_ms, f->next_check_ms, f->matter_id,
                  buf_bytes(&f->status_json));
}

static enum gz_err read_row_of_filing_known_only_to_court(const struct statement            *q,
                                                          struct filing_known_only_to_court *out)
{
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {
        .state = (enum state_of_filing_known_only_to_court)column_i64(q, 1),
        .found_ms = column_i64(q, 2),
        .next_check_ms = column_i64(q, 3),
        .matter_id = column_i64(q, 4)};
    TRY(column_text(q, 0, f.reference, sizeof f.reference));
    TRY(buf_add(&f.status_json, column_bytes(q, 5)));
    filing_known_only_to_court_fini(out);
    *out = f;
    f = (struct filing_known_only_to_court){0};
    return GZ_OK;
}

enum gz_err filing_known_only_to_court_get(struct db *db, struct bytes reference,
                                           struct filing_known_only_to_court *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM found_filing WHERE reference = ?", reference);
    return read_row_of_filing_known_only_to_court(&q, out);
}

enum gz_err filing_known_only_to_court_next_to_check(struct db *db, int64_t now_ms,
                                                     struct filing_known_only_to_court *out)
{
    static const char sql[] = "SELECT " COLUMNS " FROM found_filing WHERE state NOT IN (?, ?)"
                              " AND due_ms <= ? ORDER BY due_ms, found_ms, reference LIMIT 1";
    DB_FIRST_ROW(q, db, sql, FOUND_TAKEN, FOUND_NOTED, now_ms);
    return read_row_of_filing_known_only_to_court(&q, out);
}

enum gz_err filings_known_only_to_court_recheck_soon(struct db *db)
{
    return DB_RUN(db, "UPDATE found_filing SET due_ms = 0");
}

enum gz_err filings_known_only_to_court_list_unresolved(struct db *db, found_filing_visitor visit,
                                                        void *ctx)
{
    static const char sql[] = "SELECT " COLUMNS " FROM found_filing WHERE state NOT IN (?, ?)"
                              " ORDER BY found_ms, reference";
    enum gz_err       e;
    DB_QUERY(q, db, sql, FOUND_TAKEN, FOUND_NOTED);
    while ((e = statement_row(&q)) == GZ_OK) {
        DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {0};
        TRY(read_row_of_filing_known_only_to_court(&q, &f));
        if (filing_known_only_to_court_needs_staff(f.state)) TRY(visit(ctx, &f));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err found_filing_count(struct db *db, uint64_t *open, uint64_t *foreign, uint64_t *taken)
{
    enum gz_err e;
    *open = *foreign = *taken = 0;
    DB_QUERY(q, db, "SELECT state, count(*) FROM found_filing GROUP BY state");
    while ((e = statement_row(&q)) == GZ_OK) {
        const enum state_of_filing_known_only_to_court state =
            (enum state_of_filing_known_only_to_court)column_i64(&q, 0);
        const uint64_t n = column_u64(&q, 1);
        if (filing_known_only_to_court_needs_staff(state)) *open += n;
        if (state == FOUND_FOREIGN) *foreign += n;
        if (state == FOUND_TAKEN) *taken += n;
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err filings_known_only_to_court_get_counts(struct db *db, uint64_t *total,
                                                   uint64_t *resolved)
{
    static const char sql[] =
        "SELECT count(*), count(CASE WHEN state IN (?, ?) THEN 1 END) FROM found_filing";
    DB_FIRST_ROW(q, db, sql, FOUND_TAKEN, FOUND_NOTED);
    *total = column_u64(&q, 0);
    *resolved = column_u64(&q, 1);
    return GZ_OK;
}
