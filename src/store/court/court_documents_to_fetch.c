#include "store/court/court_documents_to_fetch.h"

#include "store/db/sql_query_helpers.h"

#define COLUMNS "filed_id, entry_code, entry_ms, number, slot, name, kind, next_ms, refusal"

enum gz_err unfetched_document_add(struct db *db, const struct unfetched_document *p)
{
    return DB_RUN(db, "INSERT INTO owed_paper (" COLUMNS ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                  p->filed_id, p->entry_code, p->entry_ms, p->case_system_id, p->slot, p->name,
                  p->decision_kind, p->next_ms, p->refusal);
}

enum gz_err unfetched_document_postpone(struct db *db, const struct unfetched_document *p)
{
    return DB_RUN(db, "UPDATE owed_paper SET next_ms = ?, refusal = ? WHERE id = ?", p->next_ms,
                  p->refusal, p->id);
}

enum gz_err unfetched_document_remove(struct db *db, int64_t id)
{
    return DB_RUN(db, "DELETE FROM owed_paper WHERE id = ?", id);
}

static enum gz_err read_unfetched_document(struct statement *q, struct unfetched_document *out)
{
    *out = (struct unfetched_document){.id = column_i64(q, 9),
                                       .filed_id = column_i64(q, 0),
                                       .entry_ms = column_i64(q, 2),
                                       .next_ms = column_i64(q, 7)};
    TRY(column_text(q, 1, out->entry_code, sizeof out->entry_code));
    TRY(column_text(q, 3, out->case_system_id, sizeof out->case_system_id));
    TRY(column_text(q, 4, out->slot, sizeof out->slot));
    TRY(column_text(q, 5, out->name, sizeof out->name));
    TRY(column_text(q, 8, out->refusal, sizeof out->refusal));
    return column_text(q, 6, out->decision_kind, sizeof out->decision_kind);
}

enum gz_err unfetched_document_next_in_suit(struct db *db, int64_t filed_id, int64_t after,
                                            struct unfetched_document *out)
{
    DB_FIRST_ROW(q, db,
                 "SELECT " COLUMNS ", id FROM owed_paper WHERE filed_id = ? AND id > ?"
                 " ORDER BY id LIMIT 1",
                 filed_id, after);
    return read_unfetched_document(&q, out);
}

enum gz_err unfetched_document_next_due(struct db *db, int64_t now_ms,
                                        struct unfetched_document *out)
{
    DB_FIRST_ROW(q, db,
                 "SELECT " COLUMNS ", id FROM owed_paper WHERE next_ms <= ?"
                 " ORDER BY next_ms LIMIT 1",
                 now_ms);
    return read_unfetched_document(&q, out);
}
