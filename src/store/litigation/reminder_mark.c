#include "store/litigation/reminder_mark.h"

#include "store/db/statement.h"

enum gz_err reminder_mark_put(struct db *db, const struct reminder_mark *m)
{
    static const char sql[] =
        "INSERT OR REPLACE INTO reminder_mark (reader, duty, at_s) VALUES (?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_text(&q, bytes_str(m->reader));
    bind_text(&q, bytes_str(m->duty));
    bind_i64(&q, m->at_s);
    return statement_run(&q, NULL);
}

enum gz_err reminder_marks_forget(struct db *db, const char *reader, int64_t before_s)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM reminder_mark WHERE reader = ? AND at_s < ?", &q));
    bind_text(&q, bytes_str(reader));
    bind_i64(&q, before_s);
    return statement_run(&q, NULL);
}

enum gz_err reminder_marks_list(struct db *db, const char *reader, reminder_mark_visitor visit,
                                void *ctx)
{
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, "SELECT duty, at_s FROM reminder_mark WHERE reader = ?", &q));
    bind_text(&q, bytes_str(reader));
    while ((e = statement_row(&q)) == GZ_OK) {
        char duty[REMINDER_DUTY_SIZE];
        TRY(column_text(&q, 0, duty, sizeof duty));
        TRY(visit(ctx, &(struct reminder_mark){reader, duty, column_i64(&q, 1)}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
