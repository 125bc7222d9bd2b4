#include "store/people/data_request_row.h"

#include "store/db/sql_query_helpers.h"

#define SELECT_REQUESTS                                                                            \
    "SELECT id, matter_id, person, what, outcome, asked_s, answered_s, sealed"                     \
    " FROM data_request WHERE sealed IS NOT NULL AND "

void personal_data_request_rows_fini(struct personal_data_request_rows *rows)
{
    pool_fini(&rows->pool);
}

enum gz_err personal_data_requests_read(struct db *db, enum personal_data_request_filter filter,
                                        int64_t                            filter_value,
                                        struct personal_data_request_rows *out)
{
    static const char by_id[] = SELECT_REQUESTS "id = ?";
    static const char by_loan[] = SELECT_REQUESTS "matter_id = ? ORDER BY id DESC";
    static const char since[] = SELECT_REQUESTS "answered_s >= ? ORDER BY answered_s, id";
    const char *const queries[] = {by_id, by_loan, since};
    enum gz_err       e;
    DB_QUERY(q, db, queries[filter], filter_value);
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct bytes person = column_bytes(&q, 2), sealed = column_bytes(&q, 7);
        if (person.n != PERSON_HASH_SIZE || column_u64(&q, 3) > DATA_REQUEST_EXPLAIN ||
            column_u64(&q, 4) > DATA_REQUEST_REFUSED)
            return GZ_CORRUPT;
        struct personal_data_request_row r = {
            .id = column_i64(&q, 0),
            .loan_id = column_i64(&q, 1),
            .type = (enum personal_data_request_type)column_i64(&q, 3),
            .outcome = (enum personal_data_request_outcome)column_i64(&q, 4),
            .requested_s = column_i64(&q, 5),
            .answered_s = column_i64(&q, 6),
            .encrypted_texts = {(const uint8_t *)pool_copy_string(&out->pool, sealed), sealed.n}};
        memcpy(r.person_hash, person.p, person.n);
        POOL_APPEND(&out->pool, *out, &r);
    }
    return e == GZ_MISSING ? pool_check_for_failed_allocation(&out->pool) : e;
}

enum gz_err personal_data_request_insert(struct db *db, struct personal_data_request_row *r)
{
    static const char sql[] = "INSERT INTO data_request (matter_id, person, what, asked_s,"
                              " answered_s, sealed, is_open) VALUES (?, ?, ?, ?, ?, ?, 1)";
    return DB_INSERT(&r->id, db, sql, r->loan_id, BLOB(BYTES_OF(r->person_hash)), r->type,
                     r->requested_s, DATA_REQUEST_OPEN, BLOB(r->encrypted_texts));
}

enum gz_err personal_data_request_store_answer(struct db                              *db,
                                               const struct personal_data_request_row *r)
{
    static const char sql[] = "UPDATE data_request SET outcome = ?, answered_s = ?, sealed = ?,"
                              " is_open = NULL WHERE id = ? AND is_open = 1";
    uint64_t          changed = 0;
    TRY(DB_CHANGE(&changed, db, sql, r->outcome, r->answered_s, BLOB(r->encrypted_texts), r->id));
    return changed == 0 ? GZ_CONFLICT : GZ_OK;
}

enum gz_err data_request_rows_forget(struct db *db, int64_t loan_id)
{
    static const char sql[] = "UPDATE data_request SET person = NULL, sealed = NULL,"
                              " is_open = NULL WHERE matter_id = ?";
    static const char deadlines[] =
        "DELETE FROM work_due WHERE list = '" DATA_REQUEST_LIST "' AND matter_id = ?";
    DEFER(statement_end) struct statement q = {0}, due = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, loan_id);
    TRY(statement_run(&q, NULL));
    TRY(statement_write(db, deadlines, &due));
    bind_i64(&due, loan_id);
    return statement_run(&due, NULL);
}
