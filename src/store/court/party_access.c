#include "store/court/party_access.h"

#include "store/db/statement.h"

#define OF_PERSON " WHERE filed_id = ? AND person = ?"

static void bind_person(struct statement *q, const struct case_person *of)
{
    bind_i64(q, of->filed_id);
    bind_blob(q, BYTES_OF(of->person.b));
}

enum gz_err party_person_suits(struct db *db, const struct hash *person, person_suit_visitor visit,
                               void *ctx)
{
    static const char sql[] = "SELECT filed_id FROM suit_mark WHERE hash = ?1 AND role = 2"
                              " UNION ALL SELECT filed_id FROM party_agent WHERE person = ?1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_blob(&q, BYTES_OF(person->b));
    for (enum gz_err e; (e = statement_row(&q)) != GZ_MISSING;) {
        TRY(e);
        TRY(visit(ctx, column_i64(&q, 0)));
    }
    return GZ_OK;
}

enum gz_err party_ticket_add(struct db *db, const struct hash *ticket, int64_t issued_ms,
                             struct bytes sealed)
{
    static const char sql[] = "INSERT INTO party_ticket (hash, issued_ms, sealed) VALUES (?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_blob(&q, BYTES_OF(ticket->b));
    bind_i64(&q, issued_ms);
    bind_blob(&q, sealed);
    return statement_run(&q, NULL);
}

enum gz_err party_ticket_get(struct db *db, const struct hash *ticket, int64_t *issued_ms,
                             struct buf *sealed)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT issued_ms, sealed FROM party_ticket WHERE hash = ?", &q));
    bind_blob(&q, BYTES_OF(ticket->b));
    TRY(statement_row(&q));
    *issued_ms = column_i64(&q, 0);
    return buf_add(sealed, column_bytes(&q, 1));
}

enum gz_err party_ticket_use(struct db *db, const struct hash *ticket)
{
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              removed = 0;
    TRY(statement_write(db, "DELETE FROM party_ticket WHERE hash = ?", &q));
    bind_blob(&q, BYTES_OF(ticket->b));
    TRY(statement_run(&q, &removed));
    return removed == 0 ? GZ_MISSING : GZ_OK;
}

enum gz_err party_tickets_expire(struct db *db, int64_t before_ms)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM party_ticket WHERE issued_ms < ?", &q));
    bind_i64(&q, before_ms);
    return statement_run(&q, NULL);
}

enum gz_err party_code_get(struct db *db, const struct case_person *of, struct party_code *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT hash, wrong_codes FROM party_code" OF_PERSON, &q));
    bind_person(&q, of);
    TRY(statement_row(&q));
    out->wrong_codes = (int)column_i64(&q, 1);
    return column_hash(&q, 0, out->hash.b);
}

enum gz_err party_code_set(struct db *db, const struct case_person *of,
                           const struct party_code *code)
{
    static const char sql[] =
        "INSERT INTO party_code (filed_id, person, hash, wrong_codes) VALUES (?, ?, ?, ?)"
        " ON CONFLICT (filed_id, person) DO UPDATE SET hash = excluded.hash,"
        " wrong_codes = excluded.wrong_codes";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_person(&q, of);
    bind_blob(&q, BYTES_OF(code->hash.b));
    bind_i64(&q, code->wrong_codes);
    return statement_run(&q, NULL);
}

enum gz_err party_visit_set(struct db *db, const struct case_person *of, int64_t visit,
                            struct bytes sealed)
{
    static const char sql[] =
        "INSERT INTO party_visit (filed_id, person, visit, sealed) VALUES (?, ?, ?, ?)"
        " ON CONFLICT (filed_id, person) DO UPDATE SET visit = excluded.visit,"
        " sealed = excluded.sealed";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_person(&q, of);
    bind_i64(&q, visit);
    bind_blob(&q, sealed);
    return statement_run(&q, NULL);
}

enum gz_err party_visit_get(struct db *db, int64_t visit, int64_t *filed_id, struct buf *sealed)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT filed_id, sealed FROM party_visit WHERE visit = ?", &q));
    bind_i64(&q, visit);
    TRY(statement_row(&q));
    *filed_id = column_i64(&q, 0);
    return buf_add(sealed, column_bytes(&q, 1));
}

enum gz_err party_visit_end(struct db *db, const struct case_person *of)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM party_visit" OF_PERSON, &q));
    bind_person(&q, of);
    return statement_run(&q, NULL);
}
