#include "store/litigation/files_attached_to_filing.h"

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"

void filing_file_fini(struct filing_file *f)
{
    buf_fini(&f->encrypted_content);
}

static struct row_sum filing_file_checksum(const struct filing_file *f)
{
    struct row_sum sum;
    row_sum_init(&sum, "filing_file");
    row_sum_u64(&sum, (uint64_t)f->filing_id);
    row_sum_bytes(&sum, BYTES_OF(f->sm3.b));
    row_sum_u64(&sum, f->size);
    row_sum_bytes(&sum, bytes_str(f->evidence_number));
    row_sum_bytes(&sum, buf_bytes(&f->encrypted_content));
    return sum;
}

enum gz_err filing_file_add(struct db *db, struct filing_file *f)
{
    static const char sql[] =
        "INSERT INTO filing_file (filing_id, content, size, record, sealed, uploaded_ms, row_sum)"
        " VALUES (?, ?, ?, ?, ?, 0, ?) ON CONFLICT (filing_id, content) DO NOTHING";
    struct row_sum    sum = filing_file_checksum(f);
    const struct hash end = row_sum_end(&sum);
    return DB_INSERT(&f->id, db, sql, f->filing_id, BLOB(BYTES_OF(f->sm3.b)), f->size,
                     f->evidence_number, BLOB(buf_bytes(&f->encrypted_content)),
                     BLOB(BYTES_OF(end.b)));
}

enum gz_err filing_file_set_uploaded(struct db *db, int64_t id, int64_t now_ms)
{
    return DB_RUN(db, "UPDATE filing_file SET uploaded_ms = ? WHERE id = ?", now_ms, id);
}

enum gz_err filing_file_remove_all(struct db *db, int64_t filing_id)
{
    return DB_RUN(db, "DELETE FROM filing_file WHERE filing_id = ?", filing_id);
}

enum gz_err filing_file_mark_all_not_uploaded(struct db *db, int64_t filing_id)
{
    return DB_RUN(db, "UPDATE filing_file SET uploaded_ms = 0 WHERE filing_id = ?", filing_id);
}

static enum gz_err read_filing_file(struct statement *q, int64_t filing_id, struct filing_file *out)
{
    DEFER(filing_file_fini) struct filing_file f = {.filing_id = filing_id};
    TRY(statement_row(q));
    f.id = column_i64(q, 0);
    f.size = column_u64(q, 2);
    f.uploaded_ms = column_i64(q, 5);
    TRY(column_hash(q, 1, f.sm3.b));
    TRY(column_text(q, 3, f.evidence_number, sizeof f.evidence_number));
    TRY(buf_add(&f.encrypted_content, column_bytes(q, 4)));
    struct row_sum sum = filing_file_checksum(&f);
    TRY(row_sum_check(&sum, q, 6));
    filing_file_fini(out);
    *out = f;
    f = (struct filing_file){0};
    return GZ_OK;
}

enum gz_err filing_file_next_to_upload(struct db *db, int64_t filing_id, int64_t uploaded_before_ms,
                                       int64_t after_id, struct filing_file *out)
{
    /* The subquery selects the IDs from a database index. Without it, SQLite would read every
     * stored file's content to sort the rows. */
    static const char sql[] =
        "SELECT id, content, size, record, sealed, uploaded_ms, row_sum FROM filing_file"
        " WHERE id IN (SELECT id FROM filing_file WHERE filing_id = ? AND id > ?)"
        " AND uploaded_ms < ? ORDER BY id LIMIT 1";
    DB_QUERY(q, db, sql, filing_id, after_id, uploaded_before_ms);
    return read_filing_file(&q, filing_id, out);
}

enum gz_err filing_file_get(struct db *db, int64_t filing_id, struct hash sm3,
                            struct filing_file *out)
{
    static const char sql[] = "SELECT id, content, size, record, sealed, uploaded_ms, row_sum"
                              " FROM filing_file WHERE filing_id = ? AND content = ?";
    DB_QUERY(q, db, sql, filing_id, BLOB(BYTES_OF(sm3.b)));
    return read_filing_file(&q, filing_id, out);
}

enum gz_err filing_file_was_ever_uploaded(struct db *db, struct hash sm3, bool *was_sent)
{
    return DB_HAS_ROW(was_sent, db,
                      "SELECT 1 FROM filing_file WHERE content = ? AND uploaded_ms > 0 LIMIT 1",
                      BLOB(BYTES_OF(sm3.b)));
}

enum gz_err filing_list_evidence_numbers(struct db *db, int64_t filing_id,
                                         evidence_number_visitor visit, void *ctx)
{
    struct filing_file f;
    enum gz_err        e;
    DB_QUERY(q, db, "SELECT record FROM filing_file WHERE filing_id = ? AND record <> ''",
             filing_id);
    while ((e = statement_row(&q)) == GZ_OK) {
        TRY(column_text(&q, 0, f.evidence_number, sizeof f.evidence_number));
        TRY(visit(ctx, f.evidence_number));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
