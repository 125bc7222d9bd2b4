#include "store/court/loan_evidence_batches_held_by_court.h"

#include "store/db/sql_query_helpers.h"

enum gz_err loan_evidence_batch_add(struct db *db, const struct loan_evidence_batch *p)
{
    static const char sql[] = "INSERT INTO record_part (filed_id, upload_id, at_ms, sealed)"
                              " VALUES (?, nullif(?, 0), ?, ?) ON CONFLICT DO NOTHING";
    TRY(DB_RUN(db, sql, p->filed_id, p->upload_id, p->added_ms, BLOB(p->encrypted_entries)));
    return DB_RUN(db, "UPDATE record_watch SET place = 0 WHERE filed_id = ?", p->filed_id);
}

enum gz_err loan_evidence_batch_each(struct db *db, int64_t filed_id,
                                     enum gz_err (*visit)(void                             *ctx,
                                                          const struct loan_evidence_batch *p),
                                     void *ctx)
{
    DB_QUERY(q, db,
             "SELECT coalesce(upload_id, 0), at_ms, sealed FROM record_part WHERE filed_id = ?"
             " ORDER BY id",
             filed_id);
    DB_EACH_ROW(q) {
        const struct loan_evidence_batch p = {filed_id, column_i64(&q, 0), column_i64(&q, 1),
                                              column_bytes(&q, 2)};
        TRY(visit(ctx, &p));
    }
    return GZ_OK;
}

enum gz_err loan_evidence_batch_count(struct db *db, int64_t filed_id, int64_t *out)
{
    return DB_VALUE(out, db, "SELECT count(*) FROM record_part WHERE filed_id = ?", filed_id);
}

enum gz_err loan_evidence_batch_exists_for_zip(struct db *db, int64_t filed_id, int64_t upload_id,
                                               bool *out)
{
    return DB_HAS_ROW(out, db, "SELECT 1 FROM record_part WHERE upload_id = ? AND filed_id = ?",
                      upload_id, filed_id);
}

enum gz_err get_whether_suit_has_all_loan_records(struct db *db, int64_t filed_id,
                                                  struct loan_records_completeness_check *out)
{
    DB_FIRST_ROW(q, db, "SELECT result, place FROM record_watch WHERE filed_id = ?", filed_id);
    *out = (struct loan_records_completeness_check){filed_id, (int)column_i64(&q, 0),
                                                    column_u64(&q, 1)};
    return GZ_OK;
}

enum gz_err store_whether_suit_has_all_loan_records(struct db *db,
                                                    const struct loan_records_completeness_check *w)
{
    static const char sql[] =
        "INSERT INTO record_watch (filed_id, result, place) VALUES (?, ?, ?) ON CONFLICT (filed_id)"
        " DO UPDATE SET result = excluded.result, place = excluded.place";
    return DB_RUN(db, sql, w->filed_id, w->verdict, w->change_number);
}

enum gz_err loan_evidence_watch(struct db *db, int64_t filed_id)
{
    return DB_RUN(db,
                  "INSERT INTO record_watch (filed_id, result, place) VALUES (?, 0, 0)"
                  " ON CONFLICT DO NOTHING",
                  filed_id);
}

enum gz_err loan_evidence_is_held(struct db *db, int64_t filed_id, bool *out)
{
    return DB_HAS_ROW(out, db,
                      "SELECT 1 FROM record_watch WHERE filed_id = ?1"
                      " UNION ALL SELECT 1 FROM record_part WHERE filed_id = ?1",
                      filed_id);
}

enum gz_err next_suit_id_with_loan_records(struct db *db, int64_t *filed_id)
{
    return DB_VALUE(
        filed_id, db,
        "SELECT filed_id FROM record_watch WHERE filed_id > ? ORDER BY filed_id LIMIT 1",
        *filed_id);
}
