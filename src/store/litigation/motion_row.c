#include "store/litigation/motion_row.h"

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"

#define CHANGING                                                                                   \
    "state, version, turn, drafted_by, drafted_ms, changed_ms, content, row_sum, story, sealed"
#define PLACES "?, ?, ?, ?, ?, ?, ?, ?, ?, ?"
#define HEADS                                                                                      \
    "SELECT m.suit_id, m.reference, m.kind, m.state, coalesce(f.state, 0), m.drafted_by,"          \
    " m.changed_ms FROM motion m LEFT JOIN filing f ON f.reference = m.reference WHERE "
enum { CONTENT = 6, SUM, STORY, SEALED, ID, SUIT, REFERENCE, KIND };

void motion_row_fini(struct motion_row *r)
{
    buf_fini(&r->story);
    buf_fini(&r->sealed);
}

static struct row_sum motion_row_checksum(const struct motion_row *r)
{
    struct row_sum sum;
    const int64_t  numbers[] = {r->suit_id,           r->state,      (int64_t)r->version,
                                (int64_t)r->revision, r->drafted_by, r->drafted_ms,
                                r->changed_ms};
    row_sum_init(&sum, "motion");
    for (size_t i = 0; i < COUNT_OF(numbers); i++) row_sum_u64(&sum, (uint64_t)numbers[i]);
    row_sum_bytes(&sum, bytes_str(r->reference));
    row_sum_bytes(&sum, bytes_str(r->kind));
    row_sum_bytes(&sum, BYTES_OF(r->content.b));
    row_sum_bytes(&sum, buf_bytes(&r->story));
    row_sum_bytes(&sum, buf_bytes(&r->sealed));
    return sum;
}

enum gz_err motion_row_put(struct db *db, struct motion_row *r)
{
    static const char add[] =
        "INSERT INTO motion (" CHANGING ", suit_id, reference, kind) VALUES (" PLACES ", ?, ?, ?)";
    static const char set[] =
        "UPDATE motion SET (" CHANGING ") = (" PLACES ") WHERE id = ? AND turn = ?";
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              changed = 1;
    r->revision++;
    const struct row_sum sum = motion_row_checksum(r);
    const struct hash    end = row_sum_end(&sum);
    TRY(statement_write(db, r->id == 0 ? add : set, &q));
    DB_BIND(&q, r->state, r->version, r->revision, r->drafted_by, r->drafted_ms, r->changed_ms,
            BLOB(BYTES_OF(r->content.b)), BLOB(BYTES_OF(end.b)), BLOB(buf_bytes(&r->story)),
            BLOB(buf_bytes(&r->sealed)));
    if (r->id == 0) {
        DB_BIND(&q, r->suit_id, r->reference, r->kind);
    } else {
        DB_BIND(&q, r->id, r->revision - 1);
    }
    TRY(r->id == 0 ? statement_insert(&q, &r->id) : statement_run(&q, &changed));
    return changed == 0 ? GZ_CONFLICT : GZ_OK;
}

enum gz_err motion_row_get(struct db *db, struct bytes reference, struct motion_row *out)
{
    static const char sql[] =
        "SELECT " CHANGING ", id, suit_id, reference, kind FROM motion WHERE reference = ?";
    DB_FIRST_ROW(q, db, sql, reference);
    out->state = (enum motion_state)column_i64(&q, 0);
    out->version = column_u64(&q, 1);
    out->revision = column_u64(&q, 2);
    out->drafted_by = column_i64(&q, 3);
    out->drafted_ms = column_i64(&q, 4);
    out->changed_ms = column_i64(&q, 5);
    out->id = column_i64(&q, ID);
    out->suit_id = column_i64(&q, SUIT);
    out->story.n = out->sealed.n = 0;
    TRY(column_hash(&q, CONTENT, out->content.b));
    TRY(buf_add(&out->story, column_bytes(&q, STORY)));
    TRY(buf_add(&out->sealed, column_bytes(&q, SEALED)));
    TRY(column_text(&q, REFERENCE, out->reference, sizeof out->reference));
    TRY(column_text(&q, KIND, out->kind, sizeof out->kind));
    const struct row_sum sum = motion_row_checksum(out);
    return row_sum_check(&sum, &q, SUM);
}

enum gz_err motion_row_exists(struct db *db, struct bytes reference, bool *out)
{
    return DB_HAS_ROW(out, db, "SELECT 1 FROM motion WHERE reference = ?", reference);
}

static enum gz_err append_motion_summary_rows(struct statement *q, struct buf *out)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        const int64_t stored = column_i64(q, 3);
        if (stored < MOTION_DRAFT || stored > MOTION_DROPPED) return GZ_CORRUPT;
        struct motion_head h = {
            .suit_id = column_i64(q, 0),
            .state = motion_derive_current_state(
                (enum motion_state)stored, (enum filing_state)column_i64(q, 4), BYTES_LIT("")),
            .drafted_by = column_i64(q, 5),
            .changed_ms = column_i64(q, 6)};
        TRY(column_text(q, 1, h.reference, sizeof h.reference));
        TRY(column_text(q, 2, h.kind, sizeof h.kind));
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&h, sizeof h}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err motion_heads_of_suit(struct db *db, int64_t suit_id, struct buf *out)
{
    DB_QUERY(q, db, HEADS "m.suit_id = ? ORDER BY m.id", suit_id);
    return append_motion_summary_rows(&q, out);
}

enum gz_err motion_heads_waiting(struct db *db, struct buf *out)
{
    static const char sql[] =
        HEADS "f.state IS NOT ? AND m.id IN (SELECT id FROM motion WHERE state <= 4 UNION ALL"
              " SELECT n.id FROM filing h JOIN motion n ON n.reference = h.reference"
              " WHERE h.state = ? AND n.state = ?) ORDER BY m.id";
    DB_QUERY(q, db, sql, FILING_FILED, FILING_HELD, MOTION_SENDING);
    return append_motion_summary_rows(&q, out);
}
