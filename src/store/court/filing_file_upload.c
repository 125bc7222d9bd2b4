#include "store/court/filing_file_upload.h"

#include "store/court/upload_columns.h"
#include "store/db/sql_query_helpers.h"

enum gz_err upload_columns_read(const struct statement *q, int first, struct upload *out)
{
    struct upload u = {.id = column_i64(q, first),
                       .filer_id = column_i64(q, first + 1),
                       .size = column_u64(q, first + 4),
                       .received_bytes = column_u64(q, first + 5),
                       .last_activity_ms = column_i64(q, first + 8)};
    TRY(column_hash(q, first + 2, u.sm3.b));
    TRY(column_hash(q, first + 3, u.sha256.b));
    TRY(column_text(q, first + 6, u.media_type, sizeof u.media_type));
    TRY(column_text(q, first + 7, u.vault_file_name, sizeof u.vault_file_name));
    *out = u;
    return GZ_OK;
}

enum gz_err upload_get(struct db *db, int64_t filer_id, const struct hash *sm3, struct upload *out)
{
    DB_FIRST_ROW(q, db, "SELECT " UPLOAD_COLUMNS " FROM upload WHERE filer_id = ? AND sm3 = ?",
                 filer_id, BLOB(BYTES_OF(sm3->b)));
    return upload_columns_read(&q, 0, out);
}

enum gz_err upload_get_by_id(struct db *db, int64_t id, struct upload *out)
{
    DB_FIRST_ROW(q, db, "SELECT " UPLOAD_COLUMNS " FROM upload WHERE id = ?", id);
    return upload_columns_read(&q, 0, out);
}

/* For speed, the query first finds the upload by its digest and only then checks its filing.
 * Reviewing one filing may run this query for thousands of certificates. */
enum gz_err upload_find_in_filing(struct db *db, int64_t filed_id, const struct hash *sm3,
                                  struct upload *out)
{
    static const char sql[] =
        "SELECT " UPLOAD_COLUMNS " FROM upload WHERE sm3 = ?1"
        " AND filer_id = (SELECT filer_id FROM filed WHERE id = ?2)"
        " AND EXISTS (SELECT 1 FROM filed f CROSS JOIN filed_upload u"
        "  WHERE (f.id = ?2 OR f.about_id = ?2) AND u.upload_id = upload.id AND u.filed_id = f.id)";
    DB_FIRST_ROW(q, db, sql, BLOB(BYTES_OF(sm3->b)), filed_id);
    return upload_columns_read(&q, 0, out);
}

enum gz_err upload_put(struct db *db, struct upload *u)
{
    static const char sql[] =
        "INSERT INTO upload (filer_id, sm3, sha256, size, received, media_type, blob, touched_ms)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (filer_id, sm3) DO UPDATE SET"
        " sha256 = excluded.sha256, size = excluded.size, received = excluded.received,"
        " media_type = excluded.media_type, blob = excluded.blob, touched_ms = excluded.touched_ms"
        " RETURNING id";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    DB_BIND(&q, u->filer_id, BLOB(BYTES_OF(u->sm3.b)), BLOB(BYTES_OF(u->sha256.b)), u->size,
            u->received_bytes, u->media_type);
    if (upload_is_complete(u)) bind_text(&q, bytes_str(u->vault_file_name));
    else bind_null(&q);
    bind_i64(&q, u->last_activity_ms);
    TRY(statement_row(&q));
    u->id = column_i64(&q, 0);
    /* Runs the statement to its end, which completes the write. */
    const enum gz_err e = statement_row(&q);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err upload_link_to_filing(struct db *db, int64_t upload_id, int64_t filed_id)
{
    static const char sql[] = "INSERT INTO filed_upload (upload_id, filed_id) VALUES (?, ?)"
                              " ON CONFLICT DO NOTHING";
    return DB_RUN(db, sql, upload_id, filed_id);
}

enum gz_err upload_uses_encrypted_file(struct db *db, const char *file_name, bool *is_used)
{
    return DB_HAS_ROW(is_used, db, "SELECT 1 FROM upload WHERE blob = ?", file_name);
}

static enum gz_err find_expired_upload(struct db *db, int64_t before_ms, struct upload *out)
{
    static const char sql[] =
        "SELECT " UPLOAD_COLUMNS " FROM upload WHERE touched_ms < ? AND NOT EXISTS"
        " (SELECT 1 FROM filed_upload f WHERE f.upload_id = upload.id) LIMIT 1";
    DB_FIRST_ROW(q, db, sql, before_ms);
    return upload_columns_read(&q, 0, out);
}

enum gz_err upload_delete_one_expired(struct db *db, int64_t before_ms, struct upload *out)
{
    TRY(find_expired_upload(db, before_ms, out));
    return DB_RUN(db, "DELETE FROM upload WHERE id = ?", out->id);
}
