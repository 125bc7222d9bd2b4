#include "store/robot/scanned_document.h"

#include "store/db/sql_query_helpers.h"

#define COLUMNS "id, matter_id, state, percent, changed_ms, coalesce(account_id, 0), sealed"

const char *scan_processing_state_name(enum scan_processing_state s)
{
    static const char *const names[] = {
#define SCANNED_STATE_WORD(name, number, word) [number] = word,
        SCANNED_STATES(SCANNED_STATE_WORD)
#undef SCANNED_STATE_WORD
    };
    return names[s];
}

void scanned_document_row_fini(struct scanned_document_row *p)
{
    buf_fini(&p->encrypted_data);
}

static enum gz_err read_scanned_document_row(const struct statement      *q,
                                             struct scanned_document_row *out)
{
    struct scanned_document_row p = {.id = column_i64(q, 0),
                                     .matter_id = column_i64(q, 1),
                                     .state = (enum scan_processing_state)column_i64(q, 2),
                                     .ocr_confidence = (unsigned)column_i64(q, 3),
                                     .changed_ms = column_i64(q, 4),
                                     .decided_by = column_i64(q, 5)};
    TRY(buf_add(&p.encrypted_data, column_bytes(q, 6)));
    scanned_document_row_fini(out);
    *out = p;
    return GZ_OK;
}

enum gz_err scanned_document_add(struct db *db, struct scanned_document_row *p,
                                 struct bytes encrypted_file)
{
    static const char sql[] =
        "INSERT INTO scanned_paper (matter_id, state, percent, changed_ms, sealed, file)"
        " VALUES (?, ?, ?, ?, ?, ?)";
    return DB_INSERT(&p->id, db, sql, p->matter_id, p->state, p->ocr_confidence, p->changed_ms,
                     BLOB(buf_bytes(&p->encrypted_data)), BLOB(encrypted_file));
}

enum gz_err scanned_document_update(struct db *db, const struct scanned_document_row *p)
{
    static const char sql[] = "UPDATE scanned_paper SET state = ?1, percent = ?2, changed_ms = ?3,"
                              " account_id = nullif(?4, 0), sealed = ?5,"
                              " file = CASE WHEN ?1 < 3 THEN file ELSE x'' END WHERE id = ?6";
    return DB_RUN(db, sql, p->state, p->ocr_confidence, p->changed_ms, p->decided_by,
                  BLOB(buf_bytes(&p->encrypted_data)), p->id);
}

enum gz_err scanned_document_get(struct db *db, int64_t id, struct scanned_document_row *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM scanned_paper WHERE id = ?", id);
    return read_scanned_document_row(&q, out);
}

enum gz_err scanned_document_read_file(struct db *db, int64_t id, struct buf *encrypted_file)
{
    DB_FIRST_ROW(q, db, "SELECT file FROM scanned_paper WHERE id = ? AND length(file) > 0", id);
    return buf_add(encrypted_file, column_bytes(&q, 0));
}

enum gz_err scanned_document_get_least_confident(struct db *db, enum scan_processing_state state,
                                                 int64_t                      skipped_id,
                                                 struct scanned_document_row *out)
{
    static const char sql[] = "SELECT " COLUMNS " FROM scanned_paper WHERE state = ? AND id <> ?"
                              " ORDER BY percent, id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, state, skipped_id);
    return read_scanned_document_row(&q, out);
}

static enum gz_err visit_scanned_documents(struct statement *q, scanned_document_visitor visit,
                                           void *ctx)
{
    for (enum gz_err e; (e = statement_row(q)) != GZ_MISSING;) {
        DEFER(scanned_document_row_fini) struct scanned_document_row p = {0};
        TRY(e);
        TRY(read_scanned_document_row(q, &p));
        TRY(visit(ctx, &p));
    }
    return GZ_OK;
}

enum gz_err scanned_document_list_in_state(struct db *db, enum scan_processing_state state,
                                           size_t max, scanned_document_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT " COLUMNS " FROM scanned_paper WHERE state = ? ORDER BY percent, id LIMIT ?";
    DB_QUERY(q, db, sql, state, (int64_t)max);
    return visit_scanned_documents(&q, visit, ctx);
}

enum gz_err scanned_document_count_in_state(struct db *db, int64_t matter_id,
                                            enum scan_processing_state state, uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT count(*) FROM scanned_paper WHERE state = ? AND matter_id = ?",
                    state, matter_id);
}

enum gz_err scanned_document_list_of_loan(struct db *db, int64_t matter_id,
                                          scanned_document_visitor visit, void *ctx)
{
    DB_QUERY(q, db, "SELECT " COLUMNS " FROM scanned_paper WHERE matter_id = ? ORDER BY id",
             matter_id);
    return visit_scanned_documents(&q, visit, ctx);
}

enum gz_err scanned_document_list_finished_since(struct db *db, int64_t since_ms, size_t max,
                                                 scanned_document_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT " COLUMNS " FROM scanned_paper WHERE changed_ms >= ? AND state > 2"
        " ORDER BY changed_ms DESC, id DESC LIMIT ?";
    DB_QUERY(q, db, sql, since_ms, (int64_t)max);
    return visit_scanned_documents(&q, visit, ctx);
}
