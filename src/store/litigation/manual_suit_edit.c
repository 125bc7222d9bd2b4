#include "store/litigation/manual_suit_edit.h"

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define OF_LOAN " FROM loan_mending WHERE matter_id IN " MATTERS_OF(LOAN_OF("?1"))

static struct row_sum manual_suit_edit_checksum(const struct manual_suit_edit *m)
{
    struct row_sum sum;
    row_sum_init(&sum, "loan_mending");
    row_sum_u64(&sum, (uint64_t)m->matter_id);
    row_sum_u64(&sum, (uint64_t)m->editor_id);
    row_sum_u64(&sum, (uint64_t)m->at_ms);
    row_sum_bytes(&sum, m->encrypted_edit);
    return sum;
}

enum gz_err manual_suit_edit_add(struct db *db, const struct manual_suit_edit *m)
{
    static const char sql[] = "INSERT INTO loan_mending (matter_id, mended_by, mended_ms, sealed,"
                              " row_sum) VALUES (?, ?, ?, ?, ?)";
    const struct row_sum sum = manual_suit_edit_checksum(m);
    const struct hash    end = row_sum_end(&sum);
    return DB_RUN(db, sql, m->matter_id, m->editor_id, m->at_ms, BLOB(m->encrypted_edit),
                  BLOB(BYTES_OF(end.b)));
}

enum gz_err manual_suit_edit_list(struct db *db, int64_t matter_id, manual_suit_edit_visitor visit,
                                  void *ctx)
{
    static const char sql[] =
        "SELECT id, matter_id, mended_by, mended_ms, sealed, row_sum" OF_LOAN " ORDER BY id";
    enum gz_err e;
    DB_QUERY(q, db, sql, matter_id);
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct manual_suit_edit m = {.id = column_i64(&q, 0),
                                           .matter_id = column_i64(&q, 1),
                                           .editor_id = column_i64(&q, 2),
                                           .at_ms = column_i64(&q, 3),
                                           .encrypted_edit = column_bytes(&q, 4)};
        const struct row_sum          sum = manual_suit_edit_checksum(&m);
        TRY(row_sum_check(&sum, &q, 5));
        TRY(visit(ctx, &m));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err manual_suit_edit_newest_id(struct db *db, int64_t matter_id, int64_t *id)
{
    return DB_VALUE(id, db, "SELECT coalesce(max(id), 0)" OF_LOAN, matter_id);
}
