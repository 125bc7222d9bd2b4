#include "store/court/defendant_case_data.h"

#include "litigation/court_filing_state.h"
#include "store/court/upload_columns.h"
#include "store/db/sql_query_helpers.h"

#define OF_PARTY " WHERE filed_id = ? AND place = ?"

enum { CONSENT_BITS = 2, CONSENT_MASK = 3 };

static struct date read_date_column(const struct statement *q, int column)
{
    return column_i64(q, column) == 0 ? (struct date){0} : date_of_days(column_i64(q, column));
}

enum gz_err defendant_state_get(struct db *db, struct defendant_row_key key,
                                struct defendant_litigation_status *out)
{
    DB_FIRST_ROW(q, db, "SELECT proof_by, ways, begun FROM party_state" OF_PARTY, key.filed_id,
                 key.participant_position);
    out->evidence_by = read_date_column(&q, 0);
    for (unsigned i = 0; i < ONLINE_STEPS; i++) {
        out->online_consents[i] = (enum online_litigation_consent)(
            column_u64(&q, 1) >> (i * CONSENT_BITS) & CONSENT_MASK);
        out->has_begun[i] = (column_u64(&q, 2) >> i & 1U) != 0;
    }
    return GZ_OK;
}

enum gz_err defendant_state_set(struct db *db, struct defendant_row_key key,
                                const struct defendant_litigation_status *d)
{
    static const char sql[] =
        "INSERT INTO party_state (filed_id, place, proof_by, ways, begun, changes)"
        " VALUES (?, ?, 0, ?, ?, 1) ON CONFLICT (filed_id, place) DO UPDATE SET"
        " ways = excluded.ways, begun = excluded.begun, changes = party_state.changes + 1";
    uint64_t consent_bits = 0, begun = 0;
    for (unsigned i = 0; i < ONLINE_STEPS; i++) {
        consent_bits |= (uint64_t)d->online_consents[i] << (i * CONSENT_BITS);
        begun |= (uint64_t)d->has_begun[i] << i;
    }
    return DB_RUN(db, sql, key.filed_id, key.participant_position, consent_bits, begun);
}

enum gz_err defendant_set_evidence_deadline(struct db *db, struct defendant_row_key key,
                                            struct date until)
{
    return DB_RUN(db, "UPDATE party_state SET proof_by = ?" OF_PARTY, date_to_days(until),
                  key.filed_id, key.participant_position);
}

enum gz_err count_changes_to_defendants_of_suit(struct db *db, int64_t filed_id, int64_t *out)
{
    DB_QUERY(q, db, "SELECT changes FROM party_state WHERE filed_id = ?", filed_id);
    *out = 0;
    DB_EACH_ROW(q) *out += column_i64(&q, 0);
    return GZ_OK;
}

enum gz_err list_defendant_change_counts_for_court(struct db *db, struct bytes court,
                                                   struct buf *out)
{
    static const char sql[] =
        "SELECT p.filed_id, p.changes FROM filed f INDEXED BY filed_listed CROSS JOIN party_state p"
        " WHERE f.court = ? AND f.state IN (?, ?) AND f.about_id IS NULL"
        " AND p.filed_id = f.id ORDER BY f.id, p.place";
    DB_QUERY(q, db, sql, court, COURT_ACCEPTED, COURT_CONCLUDED);
    DB_EACH_ROW(q) {
        const struct defendant_change_count one = {column_i64(&q, 0), column_i64(&q, 1)};
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&one, sizeof one}));
    }
    return GZ_OK;
}

#define PAPER_COLUMNS                                                                              \
    "number, kind, came_on, is_late, is_after_answer, ruling, upload_id, received_ms, sent_ms,"    \
    " removed_ms, sealed, is_address, is_settlement, is_appeal"

enum gz_err defendant_document_put(struct db *db, struct defendant_row_key key,
                                   const struct defendant_document_row *row)
{
    static const char sql[] = "INSERT INTO party_paper (filed_id, place, " PAPER_COLUMNS ")"
                              " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
                              " ON CONFLICT (filed_id, place, number)"
                              " DO UPDATE SET ruling = excluded.ruling, sent_ms = excluded.sent_ms,"
                              " removed_ms = excluded.removed_ms, sealed = excluded.sealed,"
                              " is_late = excluded.is_late";
    /* The `kind` column has no values for address notices, settlement documents and appeals. They
     * are stored as "request", with a flag column for the real kind (see
     * schema_party_addresses). */
    const bool        is_address = row->document.kind == PARTY_PAPER_ADDRESS;
    const bool        is_settlement = row->document.kind == PARTY_PAPER_SETTLEMENT;
    const bool        is_appeal = row->document.kind == PARTY_PAPER_APPEAL;
    const bool        is_marked = is_address || is_settlement || is_appeal;
    return DB_RUN(db, sql, key.filed_id, key.participant_position, row->document.number,
                  is_marked ? PARTY_PAPER_REQUEST : row->document.kind,
                  date_to_days(row->document.received_on), row->document.is_late,
                  row->document.is_after_answer, row->document.ruling, row->upload_id,
                  row->received_ms, row->sent_ms, is_marked ? row->received_ms : row->removed_ms,
                  BLOB(row->encrypted_data), is_address, is_settlement, is_appeal);
}

static enum defendant_document_kind read_document_kind(const struct statement *q)
{
    if (column_i64(q, 11) != 0) return PARTY_PAPER_ADDRESS;
    if (column_i64(q, 12) != 0) return PARTY_PAPER_SETTLEMENT;
    return column_i64(q, 13) != 0 ? PARTY_PAPER_APPEAL
                                  : (enum defendant_document_kind)column_i64(q, 1);
}

enum gz_err defendant_document_list(struct db *db, struct defendant_row_key key,
                                    party_paper_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT " PAPER_COLUMNS ", " UPLOAD_COLUMNS
                              " FROM party_paper" JOIN_UPLOAD OF_PARTY " ORDER BY number";
    DB_QUERY(q, db, sql, key.filed_id, key.participant_position);
    DB_EACH_ROW(q) {
        const enum defendant_document_kind  kind = read_document_kind(&q);
        const struct defendant_document_row row = {
            .document = {.number = column_i64(&q, 0),
                         .kind = kind,
                         .received_on = read_date_column(&q, 2),
                         .is_late = column_i64(&q, 3) != 0,
                         .is_after_answer = column_i64(&q, 4) != 0,
                         .ruling = (enum judge_ruling)column_i64(&q, 5),
                         .is_sent = column_i64(&q, 8) != 0},
            .upload_id = column_i64(&q, 6),
            .received_ms = column_i64(&q, 7),
            .sent_ms = column_i64(&q, 8),
            .removed_ms = kind > PARTY_PAPER_REQUEST ? 0 : column_i64(&q, 9),
            .encrypted_data = column_bytes(&q, 10)};
        struct upload file;
        TRY(upload_columns_read(&q, 14, &file));
        TRY(visit(ctx, &row, &file));
    }
    return GZ_OK;
}

enum gz_err queue_evidence_certificate_for_plaintiff(
    struct db *db, const struct evidence_certificate_owed_to_plaintiff *due)
{
    static const char sql[] =
        "INSERT INTO party_certificate_due (record, filed_id, place, number) VALUES (?, ?, ?, ?)";
    return DB_RUN(db, sql, due->evidence_number, due->defendant.filed_id,
                  due->defendant.participant_position, due->document_number);
}

enum gz_err next_evidence_certificate_owed_to_plaintiff(
    struct db *db, struct evidence_certificate_owed_to_plaintiff *due)
{
    static const char sql[] = "SELECT record, filed_id, place, number FROM party_certificate_due"
                              " WHERE record > ? ORDER BY record LIMIT 1";
    const struct evidence_certificate_owed_to_plaintiff after = *due;
    DB_FIRST_ROW(q, db, sql, after.evidence_number);
    due->defendant = (struct defendant_row_key){column_i64(&q, 1), (int)column_i64(&q, 2)};
    due->document_number = column_i64(&q, 3);
    return column_text(&q, 0, due->evidence_number, sizeof due->evidence_number);
}

enum gz_err dequeue_evidence_certificate_for_plaintiff(
    struct db *db, const struct evidence_certificate_owed_to_plaintiff *due)
{
    return DB_RUN(db, "DELETE FROM party_certificate_due WHERE record = ?", due->evidence_number);
}

enum gz_err defendant_draft_get(struct db *db, struct defendant_row_key key,
                                struct buf *encrypted_data)
{
    DB_FIRST_ROW(q, db, "SELECT sealed FROM party_draft" OF_PARTY, key.filed_id,
                 key.participant_position);
    return buf_add(encrypted_data, column_bytes(&q, 0));
}

enum gz_err defendant_draft_set(struct db *db, struct defendant_row_key key,
                                struct bytes encrypted_data)
{
    static const char sql[] =
        "INSERT INTO party_draft (filed_id, place, sealed) VALUES (?, ?, ?)"
        " ON CONFLICT (filed_id, place) DO UPDATE SET sealed = excluded.sealed";
    return DB_RUN(db, sql, key.filed_id, key.participant_position, BLOB(encrypted_data));
}

enum gz_err defendant_agent_add(struct db *db, struct defendant_row_key key,
                                const struct hash *identity_hash, struct bytes encrypted_data)
{
    static const char sql[] =
        "INSERT INTO party_agent (filed_id, place, person, allowed_ms, revoked_ms, sealed)"
        " VALUES (?, ?, ?, 0, 0, ?)";
    return DB_RUN(db, sql, key.filed_id, key.participant_position, BLOB(BYTES_OF(identity_hash->b)),
                  BLOB(encrypted_data));
}

enum gz_err defendant_agent_mark_approved(struct db *db, int64_t id, int64_t at_ms)
{
    return DB_RUN(db, "UPDATE party_agent SET allowed_ms = ? WHERE id = ?", at_ms, id);
}

enum gz_err defendant_agent_revoke(struct db *db, int64_t id, int64_t at_ms)
{
    return DB_RUN(db, "UPDATE party_agent SET revoked_ms = ? WHERE id = ?", at_ms, id);
}

enum gz_err defendant_agent_list(struct db *db, struct defendant_row_key key,
                                 party_agent_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT id, allowed_ms, sealed FROM party_agent" OF_PARTY " AND revoked_ms = 0 ORDER BY id";
    DB_QUERY(q, db, sql, key.filed_id, key.participant_position);
    DB_EACH_ROW(q) TRY(visit(ctx, column_i64(&q, 0), column_i64(&q, 1) != 0, column_bytes(&q, 2)));
    return GZ_OK;
}

enum gz_err defendant_reset_data_when_person_replaced(struct db *db, struct defendant_row_key key,
                                                      int64_t at_ms)
{
    static const struct {
        const char *sql;
        bool        has_time;
    } steps[] = {
        {"DELETE FROM party_draft" OF_PARTY, false},
        {"UPDATE party_paper SET removed_ms = ?" OF_PARTY " AND removed_ms = 0", true},
        {"UPDATE party_paper SET is_address = 0, is_settlement = 0, is_appeal = 0" OF_PARTY, false},
        {"UPDATE party_agent SET revoked_ms = ?" OF_PARTY " AND revoked_ms = 0", true},
        {"UPDATE party_state SET proof_by = 0, ways = 0, begun = 0, changes = changes + 1" OF_PARTY,
         false}};
    for (size_t i = 0; i < COUNT_OF(steps); i++) {
        DEFER(statement_end) struct statement q = {0};
        TRY(statement_write(db, steps[i].sql, &q));
        if (steps[i].has_time) bind_i64(&q, at_ms);
        DB_BIND(&q, key.filed_id, key.participant_position);
        TRY(statement_run(&q, NULL));
    }
    return GZ_OK;
}
