#include "store/litigation/website_filing.h"

#include "store/db/sql_query_helpers.h"

#define COLUMNS                                                                                    \
    "s.filing_id, s.system, s.receipt, s.login, s.task_id, s.task_state, s.look_ms FROM"           \
    " site_filing s"

static enum gz_err read_website_filing_row(struct statement *q, struct website_filing_row *out)
{
    TRY(statement_row(q));
    struct website_filing_row s = {.filing_id = column_i64(q, 0),
                                   .task_id = column_i64(q, 4),
                                   .task_state = column_i64(q, 5),
                                   .next_poll_ms = column_i64(q, 6)};
    TRY(column_text(q, 1, s.website, sizeof s.website));
    TRY(column_text(q, 2, s.receipt_number, sizeof s.receipt_number));
    TRY(column_text(q, 3, s.login, sizeof s.login));
    *out = s;
    return GZ_OK;
}

/* Checks that no other filing has this receipt number. A violated unique constraint would make
 * PostgreSQL abort the transaction, which the caller needs to continue after GZ_CONFLICT. */
static enum gz_err check_receipt_number_unused(struct db *db, const struct website_filing_row *s)
{
    static const char sql[] = "SELECT 1 FROM site_filing WHERE system = ? AND receipt = ?"
                              " AND receipt <> '' AND filing_id <> ?";
    DB_QUERY(q, db, sql, s->website, s->receipt_number, s->filing_id);
    const enum gz_err e = statement_row(&q);
    if (e == GZ_OK) return GZ_CONFLICT;
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err website_filing_put(struct db *db, const struct website_filing_row *s)
{
    static const char sql[] =
        "INSERT INTO site_filing (filing_id, system, receipt, login, task_id, task_state, look_ms)"
        " VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (filing_id) DO UPDATE SET"
        " receipt = excluded.receipt, login = excluded.login, task_id = excluded.task_id,"
        " task_state = excluded.task_state, look_ms = excluded.look_ms";
    TRY(check_receipt_number_unused(db, s));
    return DB_RUN(db, sql, s->filing_id, s->website, s->receipt_number, s->login, s->task_id,
                  s->task_state, s->next_poll_ms);
}

enum gz_err website_filing_get(struct db *db, int64_t filing_id, struct website_filing_row *out)
{
    DB_QUERY(q, db, "SELECT " COLUMNS " WHERE s.filing_id = ?", filing_id);
    return read_website_filing_row(&q, out);
}

enum gz_err website_filing_of_robot_task(struct db *db, int64_t task_id,
                                         struct website_filing_row *out)
{
    DB_QUERY(q, db, "SELECT " COLUMNS " WHERE s.task_id = ?", task_id);
    return read_website_filing_row(&q, out);
}

enum gz_err next_website_filing_whose_robot_task_changed(struct db                 *db,
                                                         struct website_filing_row *out)
{
    static const char sql[] = "SELECT " COLUMNS " JOIN robot_task t ON t.id = s.task_id"
                              " WHERE t.state <> s.task_state ORDER BY s.filing_id LIMIT 1";
    DB_QUERY(q, db, sql);
    return read_website_filing_row(&q, out);
}

enum gz_err website_filing_next_to_poll(struct db *db, int64_t now_ms,
                                        struct website_filing_row *out)
{
    static const char sql[] =
        "SELECT " COLUMNS " LEFT JOIN robot_task t ON t.id = s.task_id WHERE s.look_ms > 0"
        " AND s.look_ms <= ? AND coalesce(t.state, 0) NOT IN (1, 2, 6) ORDER BY s.look_ms LIMIT 1";
    DB_QUERY(q, db, sql, now_ms);
    return read_website_filing_row(&q, out);
}

enum gz_err list_website_receipts_of_other_filings(
    struct db *db, const struct filter_for_other_filings_on_same_website *query,
    website_receipt_visitor visit, void *ctx)
{
    /* In the query, robot task state 3 means done. */
    static const char sql[] =
        "SELECT " COLUMNS " LEFT JOIN robot_task t ON t.id = s.task_id WHERE s.system = ?"
        " AND s.task_id <> ? AND (s.receipt <> '' OR (t.state = 3 AND s.task_state <> 3))"
        " ORDER BY s.receipt <> '', s.filing_id DESC LIMIT ?";
    struct website_filing_row s;
    enum gz_err               e;
    DB_QUERY(q, db, sql, query->website, query->task_id, SITE_RECEIPTS_MAX);
    while ((e = read_website_filing_row(&q, &s)) == GZ_OK) {
        if (s.receipt_number[0] == 0) return GZ_BUSY;
        TRY(visit(ctx, s.receipt_number));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err list_website_receipts_of_duplicate_filings(struct db *db, struct bytes website,
                                                       website_receipt_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT o.value FROM site_filing s JOIN filing f ON f.id = s.filing_id,"
        " json_each(CASE WHEN length(f.status) = 0 THEN '{}' ELSE CAST(f.status AS TEXT) END,"
        " '$.site.others') o WHERE s.system = ? AND s.receipt <> '' ORDER BY f.id DESC LIMIT ?";
    char        receipt[SITE_NAME_MAX + 1];
    enum gz_err e;
    DB_QUERY(q, db, sql, website, SITE_RECEIPTS_MAX);
    while ((e = statement_row(&q)) == GZ_OK) {
        TRY(column_text(&q, 0, receipt, sizeof receipt));
        TRY(visit(ctx, receipt));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err list_other_robot_tasks_without_receipt(
    struct db *db, const struct filter_for_other_filings_on_same_website *query,
    website_filing_task_visitor visit, void *ctx)
{
    /* In the query, robot task state 3 means done, and 7 means replaced by another task. */
    static const char sql[] =
        "SELECT t.id FROM site_filing s JOIN robot_task t ON t.id = s.task_id WHERE s.system = ?1"
        " AND s.receipt = '' AND t.id <> ?2 AND t.begun_ms > 0 AND t.state NOT IN (3, 7)"
        " AND (?3 = '' OR t.login = ?3) ORDER BY t.id";
    enum gz_err e;
    DB_QUERY(q, db, sql, query->website, query->task_id, query->login);
    while ((e = statement_row(&q)) == GZ_OK) TRY(visit(ctx, column_i64(&q, 0)));
    return e == GZ_MISSING ? GZ_OK : e;
}
