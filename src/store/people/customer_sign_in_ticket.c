#include "store/people/customer_sign_in_ticket.h"

#include "store/db/sql_query_helpers.h"

enum { FIRM_SIZE = 8, VISIT_KEPT_S = 24 * 3600 };

static enum gz_err remove_ticket_and_expired_ones(struct db *db, struct hash ticket_hash,
                                                  int64_t now_ms)
{
    return DB_RUN(db, "DELETE FROM customer_ticket WHERE digest = ? OR until_ms < ?",
                  BLOB(BYTES_OF(ticket_hash.b)), now_ms);
}

/* Binds a customer's sign-in data as the statement's last three parameters, and runs the
 * statement. */
static enum gz_err run_statement_with_sign_in_data(struct statement                   *q,
                                                   const struct customer_sign_in_data *v)
{
    uint8_t firms[sizeof v->firm_hashes];
    for (size_t i = 0; i < v->firms_n; i++)
        write_be64(firms + i * FIRM_SIZE, (uint64_t)v->firm_hashes[i]);
    DB_BIND(q, BLOB(BYTES_OF(v->person_hash)), v->identity_verified_s,
            BLOB((struct bytes){firms, v->firms_n * FIRM_SIZE}));
    return statement_run(q, NULL);
}

static enum gz_err read_customer_sign_in(struct statement *q, struct customer_sign_in_data *out)
{
    TRY(statement_row(q));
    const struct bytes person = column_bytes(q, 0), firms = column_bytes(q, 2);
    if (person.n != PERSON_HASH_SIZE || firms.n > sizeof out->firm_hashes) return GZ_CORRUPT;
    memcpy(out->person_hash, person.p, person.n);
    out->identity_verified_s = column_i64(q, 1);
    out->firms_n = firms.n / FIRM_SIZE;
    for (size_t i = 0; i < out->firms_n; i++)
        out->firm_hashes[i] = (int64_t)read_be64(firms.p + i * FIRM_SIZE);
    return GZ_OK;
}

enum gz_err customer_ticket_add(struct db *db, struct hash ticket_hash,
                                const struct customer_sign_in_data *v, int64_t now_ms,
                                int64_t expires_ms)
{
    static const char sql[] = "INSERT INTO customer_ticket (digest, until_ms, person, checked_s,"
                              " firms) VALUES (?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(remove_ticket_and_expired_ones(db, ticket_hash, now_ms));
    TRY(statement_write(db, sql, &q));
    DB_BIND(&q, BLOB(BYTES_OF(ticket_hash.b)), expires_ms);
    return run_statement_with_sign_in_data(&q, v);
}

enum gz_err customer_ticket_get(struct db *db, struct hash ticket_hash, int64_t now_ms,
                                struct customer_sign_in_data *out)
{
    static const char sql[] =
        "SELECT person, checked_s, firms FROM customer_ticket WHERE digest = ? AND until_ms >= ?";
    DB_QUERY(q, db, sql, BLOB(BYTES_OF(ticket_hash.b)), now_ms);
    return read_customer_sign_in(&q, out);
}

enum gz_err customer_ticket_redeem(struct db *db, struct hash ticket_hash, int64_t now_ms,
                                   struct customer_sign_in_data *out)
{
    TRY(customer_ticket_get(db, ticket_hash, now_ms, out));
    return remove_ticket_and_expired_ones(db, ticket_hash, now_ms);
}

static enum gz_err remove_old_sign_ins(struct db *db, const struct customer_sign_in_data *v)
{
    return DB_RUN(db, "DELETE FROM customer_visit WHERE person = ? OR checked_s < ?",
                  BLOB(BYTES_OF(v->person_hash)), v->identity_verified_s - VISIT_KEPT_S);
}

enum gz_err customer_last_sign_in_put(struct db *db, const struct customer_sign_in_data *v)
{
    static const char sql[] =
        "INSERT INTO customer_visit (person, checked_s, firms) VALUES (?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(remove_old_sign_ins(db, v));
    TRY(statement_write(db, sql, &q));
    return run_statement_with_sign_in_data(&q, v);
}

enum gz_err customer_last_sign_in_get(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                      struct customer_sign_in_data *out)
{
    *out = (struct customer_sign_in_data){0};
    memcpy(out->person_hash, person, sizeof out->person_hash);
    DB_QUERY(q, db, "SELECT person, checked_s, firms FROM customer_visit WHERE person = ?",
             BLOB((struct bytes){person, PERSON_HASH_SIZE}));
    const enum gz_err e = read_customer_sign_in(&q, out);
    return e == GZ_MISSING ? GZ_OK : e;
}
