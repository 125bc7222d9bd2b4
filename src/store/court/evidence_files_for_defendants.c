#include "store/court/evidence_files_for_defendants.h"

#include "store/db/sql_query_helpers.h"

enum gz_err evidence_file_for_defendants_add(struct db                                 *db,
                                             const struct evidence_file_for_defendants *k)
{
    static const char sql[] = "INSERT INTO kept_file (filed_id, file_id, certificate_id)"
                              " VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
    return DB_RUN(db, sql, k->filed_id, k->file_id, k->certificate_id);
}

enum gz_err evidence_file_for_defendants_get(struct db *db, int64_t id,
                                             struct evidence_file_for_defendants *out)
{
    DB_FIRST_ROW(q, db, "SELECT filed_id, file_id, certificate_id FROM kept_file WHERE id = ?", id);
    *out = (struct evidence_file_for_defendants){id, column_i64(&q, 0), column_i64(&q, 1),
                                                 column_i64(&q, 2)};
    return GZ_OK;
}

enum gz_err evidence_file_for_defendants_next_id(struct db *db, int64_t filed_id, int64_t *id)
{
    return DB_VALUE(id, db,
                    "SELECT id FROM kept_file WHERE filed_id = ? AND id > ? ORDER BY id LIMIT 1",
                    filed_id, *id);
}
