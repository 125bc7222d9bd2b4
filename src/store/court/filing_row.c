#include "store/court/filing_row.h"

#include "store/court/case_file_documents.h"
#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"

#define COLUMNS                                                                                    \
    "id, filer_id, coalesce(about_id, 0), reference, kind, court, receipt_id, sm3, state,"         \
    " version, place, received_ms, accept_by, status, row_sum"
enum { STATUS = 13, SUM = 14 };

void filing_row_fini(struct filing_row *f)
{
    buf_fini(&f->status);
}

static struct row_sum court_filing_checksum(const struct filing_row *f)
{
    struct row_sum sum;
    row_sum_init(&sum, "filed");
    row_sum_u64(&sum, (uint64_t)f->filer_id);
    row_sum_u64(&sum, (uint64_t)f->parent_filing_id);
    row_sum_bytes(&sum, bytes_str(f->reference));
    row_sum_bytes(&sum, bytes_str(f->kind));
    row_sum_bytes(&sum, bytes_str(f->court));
    row_sum_bytes(&sum, bytes_str(f->receipt_id));
    row_sum_bytes(&sum, BYTES_OF(f->sm3.b));
    row_sum_u64(&sum, f->state);
    row_sum_u64(&sum, f->version);
    row_sum_u64(&sum, f->change_number);
    row_sum_u64(&sum, (uint64_t)f->received_ms);
    row_sum_u64(&sum, (uint64_t)f->review_deadline_day);
    row_sum_bytes(&sum, buf_bytes(&f->status));
    return sum;
}

static enum gz_err read_filing_text_columns(const struct statement *q, struct filing_row *f)
{
    TRY(column_text(q, 3, f->reference, sizeof f->reference));
    TRY(column_text(q, 4, f->kind, sizeof f->kind));
    TRY(column_text(q, 5, f->court, sizeof f->court));
    TRY(column_text(q, 6, f->receipt_id, sizeof f->receipt_id));
    TRY(column_hash(q, 7, f->sm3.b));
    return buf_add(&f->status, column_bytes(q, STATUS));
}

static enum gz_err read_filing_row(const struct statement *q, struct filing_row *out)
{
    DEFER(filing_row_fini) struct filing_row f = {.id = column_i64(q, 0),
                                                  .filer_id = column_i64(q, 1),
                                                  .parent_filing_id = column_i64(q, 2),
                                                  .state =
                                                      (enum court_filing_state)column_i64(q, 8),
                                                  .version = column_u64(q, 9),
                                                  .change_number = column_u64(q, 10),
                                                  .received_ms = column_i64(q, 11),
                                                  .review_deadline_day = column_i64(q, 12)};
    TRY(read_filing_text_columns(q, &f));
    struct row_sum sum = court_filing_checksum(&f);
    TRY(row_sum_check(&sum, q, SUM));
    filing_row_fini(out);
    *out = f;
    f.status = (struct buf){0};
    return GZ_OK;
}

enum gz_err filing_row_max_change_number(struct db *db, uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT coalesce(max(place), 0) FROM filed");
}

/* Assigns the next change number. Only one transaction writes at a time, so change numbers follow
 * the order of commits. */
static enum gz_err assign_next_change_number(struct db *db, struct filing_row *f)
{
    uint64_t last = 0;
    TRY(filing_row_max_change_number(db, &last));
    if (f->change_number <= last) f->change_number = last + 1;
    return GZ_OK;
}

static void bind_updatable_filing_fields(struct statement *q, const struct filing_row *f,
                                         const struct hash *sum)
{
    DB_BIND(q, f->court, f->state, f->version, f->change_number, f->review_deadline_day,
            buf_bytes(&f->status), BLOB(BYTES_OF(sum->b)));
}

enum gz_err filing_row_add(struct db *db, struct filing_row *f, struct bytes encrypted_json)
{
    static const char sql[] =
        "INSERT INTO filed (court, state, version, place, accept_by, status, row_sum, filer_id,"
        " about_id, reference, kind, receipt_id, sm3, received_ms, line)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(assign_next_change_number(db, f));
    struct row_sum    sum = court_filing_checksum(f);
    const struct hash end = row_sum_end(&sum);
    TRY(statement_write(db, sql, &q));
    bind_updatable_filing_fields(&q, f, &end);
    bind_i64(&q, f->filer_id);
    if (f->parent_filing_id == 0) bind_null(&q);
    else bind_i64(&q, f->parent_filing_id);
    DB_BIND(&q, f->reference, f->kind, f->receipt_id, BLOB(BYTES_OF(f->sm3.b)), f->received_ms,
            BLOB(encrypted_json));
    return statement_insert(&q, &f->id);
}

enum gz_err filing_row_update_keeping_files(struct db *db, struct filing_row *f)
{
    static const char sql[] = "UPDATE filed SET court = ?, state = ?, version = ?, place = ?,"
                              " accept_by = ?, status = ?, row_sum = ? WHERE id = ?";
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              changed = 0;
    TRY(assign_next_change_number(db, f));
    struct row_sum    sum = court_filing_checksum(f);
    const struct hash end = row_sum_end(&sum);
    TRY(statement_write(db, sql, &q));
    bind_updatable_filing_fields(&q, f, &end);
    bind_i64(&q, f->id);
    TRY(statement_run(&q, &changed));
    return changed == 1 ? GZ_OK : GZ_MISSING;
}

enum gz_err filing_row_update(struct db *db, struct filing_row *f)
{
    TRY(filing_row_update_keeping_files(db, f));
    return case_file_list_mark_outdated(db, f->parent_filing_id != 0 ? f->parent_filing_id : f->id);
}

enum gz_err filing_row_get_by_reference(struct db *db, int64_t filer_id, struct bytes reference,
                                        struct filing_row *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM filed WHERE filer_id = ? AND reference = ?",
                 filer_id, reference);
    return read_filing_row(&q, out);
}

enum gz_err filing_row_get_by_id(struct db *db, int64_t id, struct filing_row *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM filed WHERE id = ?", id);
    return read_filing_row(&q, out);
}

enum gz_err filing_row_get_submitted_json(struct db *db, int64_t id, struct buf *out)
{
    DB_FIRST_ROW(q, db, "SELECT line FROM filed WHERE id = ?", id);
    return buf_add(out, column_bytes(&q, 0));
}

enum gz_err filing_row_find_by_json_hash(struct db *db, int64_t filer_id, const struct hash *sm3,
                                         int64_t *id)
{
    return DB_VALUE(id, db, "SELECT id FROM filed WHERE filer_id = ? AND sm3 = ? LIMIT 1", filer_id,
                    BLOB(BYTES_OF(sm3->b)));
}

static enum gz_err visit_filing_rows(struct statement *q, filing_row_visitor visit, void *ctx)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        TRY(read_filing_row(q, &f));
        TRY(visit(ctx, &f));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err filing_row_list_changed_after(struct db *db, int64_t filer_id, uint64_t after,
                                          size_t limit, filing_row_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT " COLUMNS " FROM filed WHERE filer_id = ? AND place > ?"
                              " ORDER BY place LIMIT ?";
    DB_QUERY(q, db, sql, filer_id, after, limit);
    return visit_filing_rows(&q, visit, ctx);
}

enum gz_err filing_row_list_in_state(struct db *db, struct bytes court,
                                     enum court_filing_state state, filing_row_visitor visit,
                                     void *ctx)
{
    static const char of_court[] =
        "SELECT " COLUMNS " FROM filed WHERE court = ? AND state = ? ORDER BY id";
    static const char of_all[] = "SELECT " COLUMNS " FROM filed WHERE state = ? ORDER BY id";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read_long(db, court.n > 0 ? of_court : of_all, &q));
    if (court.n > 0) bind_text(&q, court);
    bind_i64(&q, state);
    return visit_filing_rows(&q, visit, ctx);
}

enum gz_err filing_row_list_referred_to_judge(struct db *db, struct bytes court,
                                              filing_row_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT " COLUMNS " FROM filed INDEXED BY filed_referred WHERE court = ?"
        " AND instr(status, '\"result\":\"referred\"') > 0";
    DB_QUERY(q, db, sql, court);
    return visit_filing_rows(&q, visit, ctx);
}

enum gz_err filing_row_list_follow_ups(struct db *db, int64_t id, filing_row_visitor visit,
                                       void *ctx)
{
    DB_QUERY(q, db, "SELECT " COLUMNS " FROM filed WHERE about_id = ? ORDER BY id", id);
    return visit_filing_rows(&q, visit, ctx);
}

enum gz_err filing_row_oldest_pending_follow_up(struct db *db, int64_t parent_filing_id,
                                                struct bytes kind, struct filing_row *out)
{
    static const char sql[] = "SELECT " COLUMNS " FROM filed WHERE about_id = ?1"
                              " AND kind = coalesce(?2, kind) AND state = 1 ORDER BY id LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, parent_filing_id);
    if (kind.n == 0) bind_null(&q);
    else bind_text(&q, kind);
    TRY(statement_row(&q));
    return read_filing_row(&q, out);
}

enum gz_err filing_row_list_by_reference(struct db *db, struct bytes reference,
                                         filing_row_visitor visit, void *ctx)
{
    DB_QUERY(q, db, "SELECT " COLUMNS " FROM filed WHERE reference = ? ORDER BY id", reference);
    return visit_filing_rows(&q, visit, ctx);
}

enum gz_err filing_row_get_by_receipt_id(struct db *db, struct bytes receipt_id,
                                         struct filing_row *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM filed WHERE receipt_id = ?", receipt_id);
    return read_filing_row(&q, out);
}

enum gz_err filing_row_find_past_review_deadline(struct db *db, int64_t day, struct filing_row *out)
{
    static const char sql[] =
        "SELECT " COLUMNS " FROM filed WHERE state = 1 AND about_id IS NULL AND accept_by > 0"
        " AND accept_by <= ? AND NOT EXISTS (SELECT 1 FROM case_link l WHERE l.filed_id = filed.id)"
        " AND id NOT IN (SELECT filed_id FROM told_entry WHERE state = 1)"
        " AND NOT EXISTS (SELECT 1 FROM case_event e WHERE e.number IS NOT NULL"
        "  AND e.court IN (filed.court, '') AND e.receipt_id < filed.receipt_id) LIMIT 1";
    DB_FIRST_ROW(q, db, sql, day);
    return read_filing_row(&q, out);
}

enum gz_err filing_row_newest_received_before(struct db *db, int64_t before_ms,
                                              struct filing_row *out)
{
    DB_FIRST_ROW(q, db,
                 "SELECT " COLUMNS " FROM filed WHERE received_ms < ? ORDER BY id DESC LIMIT 1",
                 before_ms);
    return read_filing_row(&q, out);
}

/* The query's instr() condition must repeat that of the partial index filed_pending exactly, or the
 * index is not used. */
enum gz_err filing_row_next_with_evidence_to_verify(struct db *db, int64_t after,
                                                    struct filing_row *out)
{
    static const char sql[] =
        "SELECT " COLUMNS " FROM filed WHERE instr(status, '\"result\":\"pending\"') > 0 AND id > ?"
        " ORDER BY id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, after);
    return read_filing_row(&q, out);
}

enum gz_err filing_row_touch(struct db *db, int64_t id)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    TRY(filing_row_get_by_id(db, id, &f));
    return filing_row_update(db, &f);
}
