#include "store/court/clerk_case_file_downloads.h"

#include "store/db/sql_query_helpers.h"

#define SELECT_DOWNLOADS "SELECT id, token, made_ms, is_whole, state FROM file_download d"

enum gz_err clerk_download_add(struct db *db, struct clerk_download *r, const char *account)
{
    static const char sql[] = "INSERT INTO file_download (token, account, made_ms, is_whole, state)"
                              " VALUES (?, ?, ?, ?, ?)";
    return DB_INSERT(&r->id, db, sql, r->token, account, r->created_ms, r->has_all_documents,
                     r->state);
}

enum gz_err clerk_download_add_document(struct db *db, int64_t download_id, int64_t filed_id,
                                        int document_number)
{
    return DB_RUN(db,
                  "INSERT INTO file_download_item (download_id, filed_id, number) VALUES (?, ?, ?)",
                  download_id, filed_id, document_number);
}

enum gz_err clerk_download_advance_state(struct db *db, int64_t id, enum clerk_download_state state)
{
    return DB_RUN(db, "UPDATE file_download SET state = ?1 WHERE id = ?2 AND state < ?1", state,
                  id);
}

enum gz_err clerk_downloads_delete_older_than(struct db *db, int64_t before_ms)
{
    return DB_RUN(db, "DELETE FROM file_download WHERE made_ms < ?", before_ms);
}

static enum gz_err read_clerk_download(const struct statement *q, struct clerk_download *out)
{
    *out = (struct clerk_download){.id = column_i64(q, 0),
                                   .created_ms = column_i64(q, 2),
                                   .has_all_documents = column_i64(q, 3) != 0,
                                   .state = (enum clerk_download_state)column_i64(q, 4)};
    return column_text(q, 1, out->token, sizeof out->token);
}

enum gz_err clerk_download_get_by_token(struct db *db, struct bytes token, const char *account,
                                        struct clerk_download *out)
{
    DB_FIRST_ROW(q, db, SELECT_DOWNLOADS " WHERE token = ? AND account = ?", token, account);
    return read_clerk_download(&q, out);
}

enum gz_err clerk_downloads_list_not_imported(struct db *db, const char *account,
                                              struct bytes court, int64_t filed_id, struct buf *out)
{
    static const char sql[] = SELECT_DOWNLOADS
        " WHERE account = ?1 AND state = 2 AND EXISTS (SELECT 1 FROM file_download_item x"
        " CROSS JOIN file_item i CROSS JOIN filed f WHERE x.download_id = d.id"
        " AND (x.filed_id = ?3 OR ?3 = 0) AND i.filed_id = x.filed_id AND i.number = x.number"
        " AND i.state IN (1, 3, 4) AND i.is_struck = 0 AND f.id = x.filed_id AND f.court = ?2)"
        " ORDER BY id DESC LIMIT 50";
    DB_QUERY(q, db, sql, account, court, filed_id);
    DB_EACH_ROW(q) {
        struct clerk_download row;
        TRY(read_clerk_download(&q, &row));
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&row, sizeof row}));
    }
    return GZ_OK;
}

enum gz_err clerk_download_list_totals_per_suit(struct db *db, int64_t download_id, struct buf *out)
{
    static const char sql[] =
        "SELECT x.filed_id, count(*), CAST(sum(u.size) AS INTEGER) FROM file_download_item x"
        " CROSS JOIN file_item i CROSS JOIN upload u WHERE x.download_id = ?"
        " AND i.filed_id = x.filed_id AND i.number = x.number AND u.id = i.upload_id"
        " GROUP BY x.filed_id ORDER BY x.filed_id";
    DB_QUERY(q, db, sql, download_id);
    DB_EACH_ROW(q) {
        const struct clerk_download_totals_per_suit part = {column_i64(&q, 0), column_i64(&q, 1),
                                                            column_i64(&q, 2)};
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&part, sizeof part}));
    }
    return GZ_OK;
}

enum gz_err clerk_download_has_document(struct db *db, int64_t download_id, int64_t filed_id,
                                        int document_number, bool *out)
{
    static const char sql[] =
        "SELECT 1 FROM file_download_item WHERE download_id = ? AND filed_id = ? AND number = ?";
    return DB_HAS_ROW(out, db, sql, download_id, filed_id, document_number);
}

enum gz_err clerk_download_mark_imported_to_case_system(struct db *db, int64_t download_id,
                                                        int64_t filed_id, int64_t now_ms,
                                                        uint64_t *marked_count)
{
    static const char sql[] =
        "UPDATE file_item SET state = 5, changed_ms = ?1, note = NULL WHERE filed_id = ?2"
        " AND state IN (1, 3, 4) AND is_struck = 0 AND number IN"
        " (SELECT number FROM file_download_item WHERE download_id = ?3 AND filed_id = ?2)";
    return DB_CHANGE(marked_count, db, sql, now_ms, filed_id, download_id);
}
