#include "store/litigation/sent_reminder.h"

#include "store/db/sql_query_helpers.h"

enum gz_err sent_reminder_put(struct db *db, const struct sent_reminder *m)
{
    return DB_RUN(db, "INSERT OR REPLACE INTO reminder_mark (reader, duty, at_s) VALUES (?, ?, ?)",
                  m->recipient, m->todo_key, m->at_s);
}

enum gz_err sent_reminders_delete_before(struct db *db, const char *recipient, int64_t before_s)
{
    return DB_RUN(db, "DELETE FROM reminder_mark WHERE reader = ? AND at_s < ?", recipient,
                  before_s);
}

enum gz_err sent_reminders_list(struct db *db, const char *recipient, sent_reminder_visitor visit,
                                void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT duty, at_s FROM reminder_mark WHERE reader = ?", recipient);
    while ((e = statement_row(&q)) == GZ_OK) {
        char todo_key[REMINDER_TODO_SIZE];
        TRY(column_text(&q, 0, todo_key, sizeof todo_key));
        TRY(visit(ctx, &(struct sent_reminder){recipient, todo_key, column_i64(&q, 1)}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
