#include "store/people/customer_message.h"

#include <stdio.h>
#include <string.h>

#include "store/db/sql_query_helpers.h"

enum { SENT_FOR_S = 7 * 86400, KEPT_FOR_S = 30 * 86400 };

#define INSERT_MESSAGE                                                                             \
    "INSERT OR IGNORE INTO customer_message (kind, link, once, made_s, next_s, until_s, person)"
#define FOR_EVERYBODY                                                                              \
    " SELECT ?1, ?2, ?3, ?4, ?4, ?5, p.person FROM (SELECT DISTINCT person FROM person_loan) p"

static struct customer_message make_message(enum customer_message_kind kind, const char *link,
                                            const char *dedup_key, struct time now)
{
    struct customer_message m = {.kind = kind, .created_s = now.s, .expires_s = now.s + SENT_FOR_S};
    (void)snprintf(m.link, sizeof m.link, "%s", link);
    (void)snprintf(m.dedup_key, sizeof m.dedup_key, "%s", dedup_key);
    return m;
}

static enum gz_err prepare_message_insert(struct db *db, const char *sql,
                                          const struct customer_message *m, struct statement *q)
{
    TRY(statement_write(db, sql, q));
    DB_BIND(q, m->kind, m->link, m->dedup_key, m->created_s, m->expires_s);
    return GZ_OK;
}

enum gz_err customer_message_insert(struct db *db, const struct customer_message *m)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(prepare_message_insert(db, INSERT_MESSAGE " VALUES (?1, ?2, ?3, ?4, ?4, ?5, ?6)", m, &q));
    bind_blob(&q, BYTES_OF(m->person_hash));
    return statement_run(&q, NULL);
}

enum gz_err customer_message_add(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                 enum customer_message_kind kind, const char *link,
                                 const char *dedup_key, struct time now)
{
    struct customer_message m = make_message(kind, link, dedup_key, now);
    memcpy(m.person_hash, person, sizeof m.person_hash);
    return customer_message_insert(db, &m);
}

enum gz_err customer_message_add_for_all_customers(struct db *db, enum customer_message_kind kind,
                                                   const char *link, const char *dedup_key,
                                                   struct time now)
{
    const struct customer_message         m = make_message(kind, link, dedup_key, now);
    DEFER(statement_end) struct statement q = {0};
    TRY(prepare_message_insert(db, INSERT_MESSAGE FOR_EVERYBODY, &m, &q));
    return statement_run(&q, NULL);
}

enum gz_err customer_message_next_due(struct db *db, struct time now, struct customer_message *out)
{
    static const char sql[] =
        "SELECT id, kind, made_s, until_s, tries, person, link, once FROM customer_message"
        " WHERE next_s > 0 AND next_s <= ? ORDER BY next_s, id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, now.s);
    *out = (struct customer_message){.id = column_i64(&q, 0),
                                     .kind = (enum customer_message_kind)column_i64(&q, 1),
                                     .created_s = column_i64(&q, 2),
                                     .expires_s = column_i64(&q, 3),
                                     .tries = column_i64(&q, 4)};
    const struct bytes person = column_bytes(&q, 5);
    if (person.n != sizeof out->person_hash) return GZ_CORRUPT;
    memcpy(out->person_hash, person.p, person.n);
    TRY(column_text(&q, 6, out->link, sizeof out->link));
    return column_text(&q, 7, out->dedup_key, sizeof out->dedup_key);
}

enum gz_err customer_message_check_exists(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                          enum customer_message_kind kind)
{
    DB_QUERY(q, db, "SELECT 1 FROM customer_message WHERE person = ? AND kind = ? LIMIT 1",
             BLOB((struct bytes){person, PERSON_HASH_SIZE}), kind);
    return statement_row(&q);
}

enum gz_err customer_message_record_attempt(struct db *db, int64_t id, int64_t next_attempt_s)
{
    return DB_RUN(db, "UPDATE customer_message SET tries = tries + 1, next_s = ? WHERE id = ?",
                  next_attempt_s, id);
}

enum gz_err customer_message_remove(struct db *db, int64_t id)
{
    return DB_RUN(db, "DELETE FROM customer_message WHERE id = ?", id);
}

static enum gz_err check_any_message_created_before(struct db *db, int64_t before_s)
{
    DB_QUERY(q, db, "SELECT 1 FROM customer_message WHERE made_s < ? LIMIT 1", before_s);
    return statement_row(&q);
}

enum gz_err customer_messages_delete_old(struct db *db, struct time now)
{
    const enum gz_err e = check_any_message_created_before(db, now.s - KEPT_FOR_S);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    DB_BEGIN(db);
    TRY(DB_RUN(db, "DELETE FROM customer_message WHERE made_s < ?", now.s - KEPT_FOR_S));
    return db_commit(db);
}

enum gz_err customer_messages_forget(struct db *db, int64_t matter_id)
{
    static const char sql[] =
        "DELETE FROM customer_message WHERE person IN (SELECT p.person FROM person_loan p"
        " WHERE p.matter_id = ?1 AND NOT EXISTS"
        " (SELECT 1 FROM person_loan o WHERE o.person = p.person AND o.matter_id <> ?1))";
    return DB_RUN(db, sql, matter_id);
}

enum gz_err next_loan_id_in_person_index(struct db *db, int64_t *matter_id)
{
    static const char sql[] =
        "SELECT matter_id FROM person_loan WHERE matter_id > ? ORDER BY matter_id LIMIT 1";
    return DB_VALUE(matter_id, db, sql, *matter_id);
}
