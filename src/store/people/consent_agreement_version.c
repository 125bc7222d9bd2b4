#include "store/people/consent_agreement_version.h"

#include "store/db/sql_query_helpers.h"

#define AGREEMENT_COLUMNS                                                                          \
    "agreement, from_day, version, scope, receivers, body, needed, free, written_by, written_s"

enum gz_err agreement_versions_read_all(struct db *db, struct memory_pool *pool,
                                        struct consent_agreement_version_list *out)
{
    static const char sql[] = "SELECT " AGREEMENT_COLUMNS ", id, objection, published_by,"
                              " published_s FROM agreement_text WHERE id > 0 ORDER BY id";
    enum gz_err       e;
    DB_QUERY(q, db, sql);
    while ((e = statement_row(&q)) == GZ_OK) {
        if (column_u64(&q, 0) >= AGREEMENTS) return GZ_CORRUPT;
        const struct consent_agreement_version r = {
            .agreement = (enum agreement)column_i64(&q, 0),
            .effective_from = date_of_days(column_i64(&q, 1)),
            .version = pool_copy_string(pool, column_bytes(&q, 2)),
            .scope = pool_copy_string(pool, column_bytes(&q, 3)),
            .receivers = pool_copy_string(pool, column_bytes(&q, 4)),
            .body = pool_copy_string(pool, column_bytes(&q, 5)),
            .required_purposes = pool_copy_string(pool, column_bytes(&q, 6)),
            .optional_purposes = pool_copy_string(pool, column_bytes(&q, 7)),
            .written_by = column_i64(&q, 8),
            .written_s = column_i64(&q, 9),
            .id = column_i64(&q, 10),
            .objection = pool_copy_string(pool, column_bytes(&q, 11)),
            .published_by = column_i64(&q, 12),
            .published_s = column_i64(&q, 13)};
        POOL_APPEND(pool, *out, &r);
    }
    return e == GZ_MISSING ? pool_check_for_failed_allocation(pool) : e;
}

enum gz_err agreement_version_add(struct db *db, const struct consent_agreement_version *r)
{
    static const char sql[] =
        "INSERT INTO agreement_text (" AGREEMENT_COLUMNS ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    int64_t id;
    return DB_INSERT(&id, db, sql, r->agreement, date_to_days(r->effective_from), r->version,
                     r->scope, r->receivers, r->body, r->required_purposes, r->optional_purposes,
                     r->written_by, r->written_s);
}

enum gz_err agreement_version_remove_draft(struct db *db, int64_t id)
{
    return DB_RUN(db, "DELETE FROM agreement_text WHERE id = ? AND published_by = 0", id);
}

enum gz_err agreement_version_set_review_result(struct db                              *db,
                                                const struct consent_agreement_version *r)
{
    static const char sql[] = "UPDATE agreement_text SET objection = ?, published_by = ?,"
                              " published_s = ? WHERE id = ? AND published_by = 0";
    return DB_RUN(db, sql, r->objection, r->published_by, r->published_s, r->id);
}
