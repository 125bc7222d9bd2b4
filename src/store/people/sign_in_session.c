#include "store/people/sign_in_session.h"

#include "store/db/sql_query_helpers.h"

enum gz_err session_add(struct db *db, struct session_row *s)
{
    static const char sql[] = "INSERT INTO session (token, door, who, ends_s, seen_s, code_s,"
                              " is_replaced) VALUES (?, ?, ?, ?, ?, ?, 0)";
    TRY(DB_RUN(db, "DELETE FROM session WHERE ends_s <= ?", s->last_seen_s));
    return DB_INSERT(&s->id, db, sql, BLOB(BYTES_OF(s->token_hash.b)), s->endpoint_id, s->user_id,
                     s->ends_s, s->last_seen_s, s->one_time_code_s);
}

enum gz_err session_get(struct db *db, const struct hash *token, struct session_row *out)
{
    static const char sql[] =
        "SELECT id, door, who, ends_s, seen_s, code_s, is_replaced FROM session WHERE token = ?";
    DB_FIRST_ROW(q, db, sql, BLOB(BYTES_OF(token->b)));
    *out = (struct session_row){.id = column_i64(&q, 0),
                                .token_hash = *token,
                                .endpoint_id = column_i64(&q, 1),
                                .user_id = column_i64(&q, 2),
                                .ends_s = column_i64(&q, 3),
                                .last_seen_s = column_i64(&q, 4),
                                .one_time_code_s = column_i64(&q, 5),
                                .is_replaced = column_i64(&q, 6) != 0};
    return GZ_OK;
}

bool session_write_would_block(struct db *db)
{
    if (write_turn_take(db->turn, 0) != GZ_OK) return true;
    write_turn_give(db->turn);
    return false;
}

enum gz_err session_set_last_seen(struct db *db, int64_t id, int64_t now_s)
{
    return DB_RUN(db, "UPDATE session SET seen_s = ? WHERE id = ?", now_s, id);
}

enum gz_err session_set_last_valid_totp_time(struct db *db, int64_t id, int64_t now_s)
{
    return DB_RUN(db, "UPDATE session SET code_s = ? WHERE id = ?", now_s, id);
}

enum gz_err session_mark_replaced_by_new_sign_in(struct db *db, int64_t endpoint_id,
                                                 int64_t user_id)
{
    return DB_RUN(db, "UPDATE session SET is_replaced = 1 WHERE door = ? AND who = ?", endpoint_id,
                  user_id);
}

enum gz_err session_end(struct db *db, const struct hash *token)
{
    return DB_RUN(db, "DELETE FROM session WHERE token = ?", BLOB(BYTES_OF(token->b)));
}

enum gz_err session_end_others(struct db *db, int64_t user_id, int64_t except_session_id)
{
    return DB_RUN(db, "DELETE FROM session WHERE who = ? AND id <> ?", user_id, except_session_id);
}

enum gz_err session_end_all_of_user(struct db *db, int64_t user_id)
{
    return session_end_others(db, user_id, 0);
}
