#include "store/people/loan_index.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"
#include "store/people/loan_index_branches.h"
#include "store/people/loan_index_progress.h"

static_assert(LOAN_INDEX_PART == 256, "as the statements below have it");

/* --- adding and removing a loan's search index entries ---------------------------------------- */

/* Reads the newest record ID that the loan's search index entries reflect, or 0 if the loan is not
 * indexed. */
static enum gz_err read_last_indexed_record_id(struct db *db, int64_t loan_id, int64_t *out)
{
    return DB_VALUE(out, db, "SELECT coalesce(max(as_of), 0) FROM loan_label WHERE loan_id = ?",
                    loan_id);
}

static enum gz_err put_lender_and_template(struct db *db, const struct indexed_loan *loan)
{
    static const char sql[] =
        "INSERT OR REPLACE INTO loan_label (loan_id, as_of, has_contract, lender, sub_branch,"
        " template_id, template_version) VALUES (?, ?, ?, ?, ?, ?, ?)";
    const struct loan_lender_and_template *l = &loan->label;
    const struct bytes texts[] = {l->lender, l->sub_branch, l->template_id, l->template_version};
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    DB_BIND(&q, loan->id, loan->as_of, l->has_contract);
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        bind_text(&q, texts[i].n == 0 ? BYTES_LIT("") : texts[i]);
    return statement_run(&q, NULL);
}

static enum gz_err insert_loan_search_key(struct db *db, int64_t loan_id, int64_t key)
{
    static const char sql[] = "INSERT INTO loan_key (part, key, loan_id) VALUES (?1 / 256, ?2, ?1)"
                              " ON CONFLICT DO NOTHING";
    return DB_RUN(db, sql, loan_id, key);
}

enum gz_err loan_index_put(struct db *db, const struct indexed_loan *loan)
{
    int64_t had = 0;
    TRY(read_last_indexed_record_id(db, loan->id, &had));
    if (had > loan->as_of) return GZ_OK;
    if (had != 0)
        TRY(DB_RUN(db, "DELETE FROM loan_key WHERE part = ?1 / 256 AND loan_id = ?1", loan->id));
    for (size_t i = 0; i < loan->keys_n; i++)
        TRY(insert_loan_search_key(db, loan->id, loan->keys[i]));
    return put_lender_and_template(db, loan);
}

enum gz_err loan_index_remove(struct db *db, int64_t matter_id)
{
    TRY(DB_RUN(db, "DELETE FROM loan_key WHERE loan_id IN " MATTERS_OF(LOAN_OF("?1")), matter_id));
    return DB_RUN(db, "DELETE FROM loan_label WHERE loan_id IN " MATTERS_OF(LOAN_OF("?1")),
                  matter_id);
}

/* --- searching the loan index ----------------------------------------------------------------- */

enum gz_err loan_index_find(struct db *db, int64_t key, int64_t *ids, size_t max, size_t *n)
{
    static const char sql[] =
        "WITH RECURSIVE p (n) AS (SELECT max(loan_id) / 256 FROM loan_label"
        " UNION ALL SELECT n - 1 FROM p WHERE n > 0)"
        " SELECT k.loan_id FROM p CROSS JOIN loan_key k ON k.part = p.n AND k.key = ?"
        " ORDER BY k.loan_id DESC LIMIT ?";
    enum gz_err e;
    DB_QUERY(q, db, sql, key, max - *n);
    while ((e = statement_row(&q)) == GZ_OK) ids[(*n)++] = column_i64(&q, 0);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err loan_index_count_by_template(struct db *db, loan_template_count_visitor visit,
                                         void *ctx)
{
    static const char sql[] = "SELECT lender, sub_branch, template_id, template_version, count(*)"
                              " FROM loan_label WHERE has_contract GROUP BY 1, 2, 3, 4"
                              " ORDER BY 1, 2, 3, 4";
    enum gz_err       e;
    DB_QUERY(q, db, sql);
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct loan_lender_and_template l = {true, column_bytes(&q, 0), column_bytes(&q, 1),
                                                   column_bytes(&q, 2), column_bytes(&q, 3)};
        TRY(visit(ctx, &l, column_u64(&q, 4)));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err loan_index_visit_branches(struct db *db, loan_branch_visitor visit, void *ctx)
{
    DB_QUERY(q, db, "SELECT DISTINCT lender, sub_branch FROM loan_label");
    DB_EACH_ROW(q) TRY(visit(ctx, column_bytes(&q, 0), column_bytes(&q, 1)));
    return GZ_OK;
}

/* --- finding the loans to index --------------------------------------------------------------- */

/* Each row has an id and a loan. Sets *last to the id of the row that fills the batch. */
static enum gz_err add_loans_of_rows(struct statement *q, struct unindexed_loan_batch *out,
                                     int64_t *last)
{
    enum gz_err e = GZ_OK;
    while (out->n < LOAN_INDEX_BATCH && (e = statement_row(q)) == GZ_OK) {
        size_t at = 0;
        while (at < out->n && out->loan_ids[at] != column_i64(q, 1)) at++;
        if (at == out->n) out->loan_ids[out->n++] = column_i64(q, 1);
        if (out->n == LOAN_INDEX_BATCH) *last = column_i64(q, 0);
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err add_loans_with_new_records(struct db *db, struct unindexed_loan_batch *out)
{
    // clang-format off
    static const char sql[] =
        "SELECT r.id, " LOAN_OF("r.matter_id") " FROM record r WHERE r.id > ? AND r.id <= ?"
        " AND r.kind IN ('loan.contract', 'loan.party', 'loan.drawdown', 'evidence.correction',"
        " 'case.ledger')"
        " AND NOT EXISTS (SELECT 1 FROM loan_label l WHERE l.loan_id = " LOAN_OF("r.matter_id")
        " AND l.as_of >= r.id) ORDER BY r.id";
    // clang-format on
    const int64_t after = out->last_record_id;
    if (after >= out->newest_record_id) return GZ_OK;
    out->last_record_id = out->newest_record_id - after > LOAN_INDEX_RECORDS
                              ? after + LOAN_INDEX_RECORDS
                              : out->newest_record_id;
    DB_QUERY(q, db, sql, after, out->last_record_id);
    return add_loans_of_rows(&q, out, &out->last_record_id);
}

static enum gz_err add_edited_loans(struct db *db, struct unindexed_loan_batch *out)
{
    // clang-format off
    static const char sql[] =
        "SELECT e.id, " LOAN_OF("e.matter_id") " FROM loan_mending e"
        " WHERE e.id > ? AND e.id <= ? ORDER BY e.id LIMIT ?";
    // clang-format on
    const int64_t after = out->last_edit_id;
    if (after >= out->newest_edit_id || out->n == LOAN_INDEX_BATCH) return GZ_OK;
    out->last_edit_id = out->newest_edit_id - after > LOAN_INDEX_RECORDS
                            ? after + LOAN_INDEX_RECORDS
                            : out->newest_edit_id;
    DB_QUERY(q, db, sql, after, out->last_edit_id, (int64_t)LOAN_INDEX_RECORDS);
    return add_loans_of_rows(&q, out, &out->last_edit_id);
}

/* A loan has one ledger for each of its few imported suits, so the limit holds a whole batch. */
static enum gz_err add_earlier_ledgers(struct db *db, struct unindexed_loan_batch *out)
{
    // clang-format off
    static const char sql[] =
        "SELECT r.id, " LOAN_OF("r.matter_id") " FROM record r"
        " WHERE r.kind = 'case.ledger' AND r.id <= ? ORDER BY r.id DESC LIMIT ?";
    // clang-format on
    int64_t last = 1;
    if (out->ledgers_until == 0 || out->n == LOAN_INDEX_BATCH) return GZ_OK;
    DB_QUERY(q, db, sql, out->ledgers_until, (int64_t)LOAN_INDEX_RECORDS);
    TRY(add_loans_of_rows(&q, out, &last));
    out->ledgers_until = last - 1;
    return GZ_OK;
}

static enum gz_err read_position(struct db *db, struct unindexed_loan_batch *out)
{
    static const char sql[] = "SELECT (SELECT coalesce(max(id), 0) FROM record),"
                              " (SELECT coalesce(max(id), 0) FROM loan_mending),"
                              " after_record, after_edit, ledgers_until FROM label_feed";
    DB_FIRST_ROW(q, db, sql);
    *out = (struct unindexed_loan_batch){.newest_record_id = column_i64(&q, 0),
                                         .newest_edit_id = column_i64(&q, 1),
                                         .last_record_id = column_i64(&q, 2),
                                         .last_edit_id = column_i64(&q, 3),
                                         .ledgers_until = column_i64(&q, 4)};
    return GZ_OK;
}

enum gz_err loan_index_has_all_records(struct db *db, bool *out)
{
    struct unindexed_loan_batch now;
    TRY(read_position(db, &now));
    *out = now.last_record_id >= now.newest_record_id;
    return GZ_OK;
}

static bool is_behind(const struct unindexed_loan_batch *b)
{
    return b->last_record_id < b->newest_record_id || b->last_edit_id < b->newest_edit_id ||
           b->ledgers_until > 0;
}

enum gz_err loan_index_find_unindexed_loans(struct db *db, struct unindexed_loan_batch *out)
{
    TRY(read_position(db, out));
    out->moves_on = is_behind(out);
    TRY(add_loans_with_new_records(db, out));
    TRY(add_edited_loans(db, out));
    TRY(add_earlier_ledgers(db, out));
    out->is_more = is_behind(out);
    return GZ_OK;
}

enum gz_err loan_index_note_batch(struct db *db, const struct unindexed_loan_batch *batch)
{
    static const char sql[] =
        "UPDATE label_feed SET after_record = max(after_record, ?),"
        " after_edit = max(after_edit, ?), ledgers_until = min(ledgers_until, ?)";
    struct unindexed_loan_batch now;
    TRY(read_position(db, &now));
    if (now.newest_edit_id != batch->newest_edit_id) return GZ_CONFLICT;
    return DB_RUN(db, sql, batch->last_record_id, batch->last_edit_id, batch->ledgers_until);
}
