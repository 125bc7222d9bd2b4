#include "store/court/party_rows.h"

#include "litigation/court_state.h"
#include "store/db/statement.h"

#define OF_PARTY " WHERE filed_id = ? AND place = ?"

enum { WAY_BITS = 2, WAY_MASK = 3 };

static void bind_party(struct statement *q, struct party_key key)
{
    bind_i64(q, key.filed_id);
    bind_i64(q, key.place);
}

static struct date column_day(const struct statement *q, int at)
{
    return column_i64(q, at) == 0 ? (struct date){0} : date_of_days(column_i64(q, at));
}

enum gz_err party_state_get(struct db *db, struct party_key key, struct defendant *out)
{
    static const char sql[] = "SELECT proof_by, ways, begun FROM party_state" OF_PARTY;
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_party(&q, key);
    TRY(statement_row(&q));
    out->proof_by = column_day(&q, 0);
    for (unsigned i = 0; i < ONLINE_STEPS; i++) {
        out->ways[i] = (enum online_way)(column_u64(&q, 1) >> (i * WAY_BITS) & WAY_MASK);
        out->has_begun[i] = (column_u64(&q, 2) >> i & 1U) != 0;
    }
    return GZ_OK;
}

enum gz_err party_state_set(struct db *db, struct party_key key, const struct defendant *d)
{
    static const char sql[] =
        "INSERT INTO party_state (filed_id, place, proof_by, ways, begun, changes)"
        " VALUES (?, ?, 0, ?, ?, 1) ON CONFLICT (filed_id, place) DO UPDATE SET"
        " ways = excluded.ways, begun = excluded.begun, changes = party_state.changes + 1";
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              ways = 0, begun = 0;
    for (unsigned i = 0; i < ONLINE_STEPS; i++) {
        ways |= (uint64_t)d->ways[i] << (i * WAY_BITS);
        begun |= (uint64_t)d->has_begun[i] << i;
    }
    TRY(statement_write(db, sql, &q));
    bind_party(&q, key);
    bind_u64(&q, ways);
    bind_u64(&q, begun);
    return statement_run(&q, NULL);
}

enum gz_err party_state_extend_proof(struct db *db, struct party_key key, struct date until)
{
    static const char                     sql[] = "UPDATE party_state SET proof_by = ?" OF_PARTY;
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, date_to_days(until));
    bind_party(&q, key);
    return statement_run(&q, NULL);
}

enum gz_err party_state_changes(struct db *db, int64_t filed_id, int64_t *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT changes FROM party_state WHERE filed_id = ?", &q));
    bind_i64(&q, filed_id);
    *out = 0;
    for (enum gz_err e; (e = statement_row(&q)) != GZ_MISSING;) {
        TRY(e);
        *out += column_i64(&q, 0);
    }
    return GZ_OK;
}

enum gz_err party_changes_list(struct db *db, struct bytes court, struct buf *out)
{
    static const char sql[] =
        "SELECT p.filed_id, p.changes FROM filed f INDEXED BY filed_listed CROSS JOIN party_state p"
        " WHERE f.court = ? AND f.state = ? AND f.about_id IS NULL AND p.filed_id = f.id"
        " ORDER BY f.id, p.place";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_text(&q, court);
    bind_i64(&q, COURT_ACCEPTED);
    for (enum gz_err e; (e = statement_row(&q)) != GZ_MISSING;) {
        TRY(e);
        const struct party_changes one = {column_i64(&q, 0), column_i64(&q, 1)};
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&one, sizeof one}));
    }
    return GZ_OK;
}

#define PAPER_COLUMNS                                                                              \
    "number, kind, came_on, is_late, is_after_answer, ruling, upload_id, received_ms, sent_ms,"    \
    " removed_ms, sealed, is_address"

enum gz_err party_paper_put(struct db *db, struct party_key key, const struct party_paper_row *row)
{
    static const char sql[] =
        "INSERT INTO party_paper (filed_id, place, " PAPER_COLUMNS ")"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (filed_id, place, number)"
        " DO UPDATE SET ruling = excluded.ruling, sent_ms = excluded.sent_ms,"
        " removed_ms = excluded.removed_ms, sealed = excluded.sealed";
    /* schema_party_addresses explains how an address is stored. */
    const bool                            is_address = row->paper.kind == PARTY_PAPER_ADDRESS;
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_party(&q, key);
    bind_i64(&q, row->paper.number);
    bind_i64(&q, is_address ? PARTY_PAPER_REQUEST : row->paper.kind);
    bind_i64(&q, date_to_days(row->paper.came_on));
    bind_i64(&q, row->paper.is_late);
    bind_i64(&q, row->paper.is_after_answer);
    bind_i64(&q, row->paper.ruling);
    bind_i64(&q, row->upload_id);
    bind_i64(&q, row->received_ms);
    bind_i64(&q, row->sent_ms);
    bind_i64(&q, is_address ? row->received_ms : row->removed_ms);
    bind_blob(&q, row->sealed);
    bind_i64(&q, is_address);
    return statement_run(&q, NULL);
}

enum gz_err party_paper_list(struct db *db, struct party_key key, party_paper_visitor visit,
                             void *ctx)
{
    static const char sql[] =
        "SELECT " PAPER_COLUMNS " FROM party_paper" OF_PARTY " ORDER BY number";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_party(&q, key);
    for (enum gz_err e; (e = statement_row(&q)) != GZ_MISSING;) {
        TRY(e);
        const bool                   is_address = column_i64(&q, 11) != 0;
        const struct party_paper_row row = {
            .paper = {.number = column_i64(&q, 0),
                      .kind = is_address ? PARTY_PAPER_ADDRESS
                                         : (enum party_paper_kind)column_i64(&q, 1),
                      .came_on = column_day(&q, 2),
                      .is_late = column_i64(&q, 3) != 0,
                      .is_after_answer = column_i64(&q, 4) != 0,
                      .ruling = (enum party_ruling)column_i64(&q, 5),
                      .is_sent = column_i64(&q, 8) != 0},
            .upload_id = column_i64(&q, 6),
            .received_ms = column_i64(&q, 7),
            .sent_ms = column_i64(&q, 8),
            .removed_ms = is_address ? 0 : column_i64(&q, 9),
            .sealed = column_bytes(&q, 10)};
        TRY(visit(ctx, &row));
    }
    return GZ_OK;
}

enum gz_err certificate_due_add(struct db *db, const struct certificate_due *due)
{
    static const char sql[] =
        "INSERT INTO party_certificate_due (record, filed_id, place, number) VALUES (?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_text(&q, bytes_str(due->record));
    bind_party(&q, due->party);
    bind_i64(&q, due->paper);
    return statement_run(&q, NULL);
}

enum gz_err certificate_due_next(struct db *db, struct certificate_due *due)
{
    static const char sql[] = "SELECT record, filed_id, place, number FROM party_certificate_due"
                              " WHERE record > ? ORDER BY record LIMIT 1";
    const struct certificate_due          after = *due;
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_text(&q, bytes_str(after.record));
    TRY(statement_row(&q));
    due->party = (struct party_key){column_i64(&q, 1), (int)column_i64(&q, 2)};
    due->paper = column_i64(&q, 3);
    return column_text(&q, 0, due->record, sizeof due->record);
}

enum gz_err certificate_due_end(struct db *db, const struct certificate_due *due)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM party_certificate_due WHERE record = ?", &q));
    bind_text(&q, bytes_str(due->record));
    return statement_run(&q, NULL);
}

enum gz_err party_draft_get(struct db *db, struct party_key key, struct buf *sealed)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT sealed FROM party_draft" OF_PARTY, &q));
    bind_party(&q, key);
    TRY(statement_row(&q));
    return buf_add(sealed, column_bytes(&q, 0));
}

enum gz_err party_draft_set(struct db *db, struct party_key key, struct bytes sealed)
{
    static const char sql[] =
        "INSERT INTO party_draft (filed_id, place, sealed) VALUES (?, ?, ?)"
        " ON CONFLICT (filed_id, place) DO UPDATE SET sealed = excluded.sealed";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_party(&q, key);
    bind_blob(&q, sealed);
    return statement_run(&q, NULL);
}

enum gz_err party_agent_add(struct db *db, struct party_key key, const struct hash *person,
                            struct bytes sealed)
{
    static const char sql[] =
        "INSERT INTO party_agent (filed_id, place, person, allowed_ms, revoked_ms, sealed)"
        " VALUES (?, ?, ?, 0, 0, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_party(&q, key);
    bind_blob(&q, BYTES_OF(person->b));
    bind_blob(&q, sealed);
    return statement_run(&q, NULL);
}

static enum gz_err set_agent_time(struct db *db, const char *sql, int64_t id, int64_t at_ms)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, at_ms);
    bind_i64(&q, id);
    return statement_run(&q, NULL);
}

enum gz_err party_agent_allow(struct db *db, int64_t id, int64_t at_ms)
{
    return set_agent_time(db, "UPDATE party_agent SET allowed_ms = ? WHERE id = ?", id, at_ms);
}

enum gz_err party_agent_revoke(struct db *db, int64_t id, int64_t at_ms)
{
    return set_agent_time(db, "UPDATE party_agent SET revoked_ms = ? WHERE id = ?", id, at_ms);
}

enum gz_err party_agent_list(struct db *db, struct party_key key, party_agent_visitor visit,
                             void *ctx)
{
    static const char sql[] =
        "SELECT id, allowed_ms, sealed FROM party_agent" OF_PARTY " AND revoked_ms = 0 ORDER BY id";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_party(&q, key);
    for (enum gz_err e; (e = statement_row(&q)) != GZ_MISSING;) {
        TRY(e);
        TRY(visit(ctx, column_i64(&q, 0), column_i64(&q, 1) != 0, column_bytes(&q, 2)));
    }
    return GZ_OK;
}

enum gz_err party_place_clear(struct db *db, struct party_key key, int64_t at_ms)
{
    static const struct {
        const char *sql;
        bool        has_time;
    } steps[] = {
        {"DELETE FROM party_draft" OF_PARTY, false},
        {"UPDATE party_paper SET removed_ms = ?" OF_PARTY " AND removed_ms = 0", true},
        {"UPDATE party_paper SET is_address = 0" OF_PARTY, false},
        {"UPDATE party_agent SET revoked_ms = ?" OF_PARTY " AND revoked_ms = 0", true},
        {"UPDATE party_state SET proof_by = 0, ways = 0, begun = 0, changes = changes + 1" OF_PARTY,
         false}};
    for (size_t i = 0; i < COUNT_OF(steps); i++) {
        DEFER(statement_end) struct statement q = {0};
        TRY(statement_write(db, steps[i].sql, &q));
        if (steps[i].has_time) bind_i64(&q, at_ms);
        bind_party(&q, key);
        TRY(statement_run(&q, NULL));
    }
    return GZ_OK;
}
