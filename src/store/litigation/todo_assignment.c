#include "store/litigation/todo_assignment.h"

#include "store/db/sql_query_helpers.h"

enum gz_err todo_assignment_put(struct db *db, const struct todo_assignment *h)
{
    static const char sql[] = "INSERT INTO duty_handover (loan_id, code, account_id)"
                              " VALUES (?, ?, nullif(?, 0)) ON CONFLICT (loan_id, code)"
                              " DO UPDATE SET account_id = excluded.account_id";
    return DB_RUN(db, sql, h->loan_id, h->code, h->assignee_id);
}

enum gz_err todo_assignment_get(struct db *db, int64_t loan_id, const char *code, int64_t *account)
{
    static const char sql[] =
        "SELECT coalesce(account_id, 0) FROM duty_handover WHERE loan_id = ? AND code = ?";
    return DB_VALUE(account, db, sql, loan_id, code);
}

enum gz_err todo_assignments_revert_to_suit_officer(struct db *db, int64_t loan_id, int64_t account)
{
    static const char sql[] =
        "DELETE FROM duty_handover WHERE loan_id = ? AND NOT EXISTS (SELECT 1 FROM account a"
        " WHERE a.id = duty_handover.account_id AND a.id <> ? AND a.disabled = 0)";
    return DB_RUN(db, sql, loan_id, account);
}

enum gz_err todo_assignments_transfer(struct db *db, int64_t from_account, int64_t to_account)
{
    return DB_RUN(db, "UPDATE duty_handover SET account_id = ? WHERE account_id = ?", to_account,
                  from_account);
}

enum gz_err todo_assignment_list(struct db *db, struct buf *out)
{
    static const char sql[] =
        "SELECT loan_id, code, coalesce(account_id, 0) FROM duty_handover ORDER BY loan_id, code";
    enum gz_err e;
    DB_QUERY(q, db, sql);
    while ((e = statement_row(&q)) == GZ_OK) {
        struct todo_assignment h = {.loan_id = column_i64(&q, 0), .assignee_id = column_i64(&q, 2)};
        TRY(column_text(&q, 1, h.code, sizeof h.code));
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&h, sizeof h}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err todo_item_mark_seen(struct db *db, const struct todo_item_seen_by_account *view)
{
    static const char sql[] = "INSERT OR IGNORE INTO duty_look"
                              " (loan_id, code, last_day, urgency, account_id)"
                              " VALUES (?, ?, ?, ?, ?)";
    return DB_RUN(db, sql, view->loan_id, view->code, date_to_days(view->deadline), view->urgency,
                  view->account);
}

enum gz_err todo_item_was_seen(struct db *db, const struct todo_item_seen_by_account *view,
                               bool *was_seen)
{
    static const char sql[] = "SELECT EXISTS (SELECT 1 FROM duty_look WHERE loan_id = ?1"
                              " AND code = ?2 AND last_day = ?3 AND urgency = ?4"
                              " AND ?5 IN (0, account_id))";
    return DB_VALUE(was_seen, db, sql, view->loan_id, view->code, date_to_days(view->deadline),
                    view->urgency, view->account);
}
