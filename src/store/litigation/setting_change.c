#include "store/litigation/setting_change.h"

#include "store/db/sql_query_helpers.h"

void setting_change_fini(struct setting_change *c)
{
    buf_fini(&c->sealed);
}

enum gz_err setting_change_add(struct db *db, const struct setting_change *c)
{
    return DB_RUN(db, "INSERT INTO setting_change (number, wrapped_key, sealed) VALUES (?, ?, ?)",
                  c->number, BLOB((struct bytes){c->key, c->key_n}), BLOB(buf_bytes(&c->sealed)));
}

enum gz_err setting_change_next(struct db *db, struct setting_change *c)
{
    static const char sql[] = "SELECT number, wrapped_key, sealed FROM setting_change"
                              " WHERE number > ? ORDER BY number LIMIT 1";
    DB_FIRST_ROW(q, db, sql, c->number);
    const struct bytes key = column_bytes(&q, 1);
    if (key.n == 0 || key.n > sizeof c->key) return GZ_CORRUPT;
    memcpy(c->key, key.p, key.n);
    c->key_n = key.n;
    c->number = column_i64(&q, 0);
    c->sealed.n = 0;
    return buf_add(&c->sealed, column_bytes(&q, 2));
}

enum gz_err setting_change_set_key(struct db *db, const struct setting_change *c)
{
    return DB_RUN(db, "UPDATE setting_change SET wrapped_key = ? WHERE number = ?",
                  BLOB((struct bytes){c->key, c->key_n}), c->number);
}
