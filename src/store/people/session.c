#include "store/people/session.h"

#include "store/db/statement.h"

static enum gz_err remove_expired(struct db *db, const char *sql, int64_t until_s)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, until_s);
    return statement_run(&q, NULL);
}

static enum gz_err change_sessions(struct db *db, const char *sql, int64_t first, int64_t second)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, first);
    bind_i64(&q, second);
    return statement_run(&q, NULL);
}

enum gz_err session_add(struct db *db, struct session_row *s)
{
    static const char sql[] = "INSERT INTO session (token, door, who, ends_s, seen_s, code_s,"
                              " is_replaced) VALUES (?, ?, ?, ?, ?, ?, 0)";
    DEFER(statement_end) struct statement q = {0};
    TRY(remove_expired(db, "DELETE FROM session WHERE ends_s <= ?", s->seen_s));
    TRY(statement_write(db, sql, &q));
    bind_blob(&q, BYTES_OF(s->token.b));
    bind_i64(&q, s->door);
    bind_i64(&q, s->who);
    bind_i64(&q, s->ends_s);
    bind_i64(&q, s->seen_s);
    bind_i64(&q, s->code_s);
    return statement_insert(&q, &s->id);
}

enum gz_err session_get(struct db *db, const struct hash *token, struct session_row *out)
{
    static const char sql[] =
        "SELECT id, door, who, ends_s, seen_s, code_s, is_replaced FROM session WHERE token = ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_blob(&q, BYTES_OF(token->b));
    TRY(statement_row(&q));
    *out = (struct session_row){.id = column_i64(&q, 0),
                                .token = *token,
                                .door = column_i64(&q, 1),
                                .who = column_i64(&q, 2),
                                .ends_s = column_i64(&q, 3),
                                .seen_s = column_i64(&q, 4),
                                .code_s = column_i64(&q, 5),
                                .is_replaced = column_i64(&q, 6) != 0};
    return GZ_OK;
}

bool session_store_is_busy(struct db *db)
{
    if (write_turn_take(db->turn, 0) != GZ_OK) return true;
    write_turn_give(db->turn);
    return false;
}

enum gz_err session_note_seen(struct db *db, int64_t id, int64_t now_s)
{
    return change_sessions(db, "UPDATE session SET seen_s = ? WHERE id = ?", now_s, id);
}

enum gz_err session_note_code(struct db *db, int64_t id, int64_t now_s)
{
    return change_sessions(db, "UPDATE session SET code_s = ? WHERE id = ?", now_s, id);
}

enum gz_err session_mark_replaced(struct db *db, int64_t door, int64_t who)
{
    return change_sessions(db, "UPDATE session SET is_replaced = 1 WHERE door = ? AND who = ?",
                           door, who);
}

enum gz_err session_end(struct db *db, const struct hash *token)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM session WHERE token = ?", &q));
    bind_blob(&q, BYTES_OF(token->b));
    return statement_run(&q, NULL);
}

enum gz_err session_end_others(struct db *db, int64_t who, int64_t kept_id)
{
    return change_sessions(db, "DELETE FROM session WHERE who = ? AND id <> ?", who, kept_id);
}

enum gz_err session_end_all(struct db *db, int64_t who)
{
    return session_end_others(db, who, 0);
}
