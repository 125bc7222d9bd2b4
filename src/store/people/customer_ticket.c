#include "store/people/customer_ticket.h"

#include "store/db/statement.h"

static enum gz_err remove_tickets(struct db *db, struct hash digest, int64_t now_ms)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM customer_ticket WHERE digest = ? OR until_ms < ?", &q));
    bind_blob(&q, BYTES_OF(digest.b));
    bind_i64(&q, now_ms);
    return statement_run(&q, NULL);
}

enum gz_err customer_ticket_add(struct db *db, struct hash digest,
                                const uint8_t person[PERSON_HASH_SIZE], int64_t now_ms,
                                int64_t until_ms)
{
    static const char sql[] =
        "INSERT INTO customer_ticket (digest, person, until_ms) VALUES (?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(remove_tickets(db, digest, now_ms));
    TRY(statement_write(db, sql, &q));
    bind_blob(&q, BYTES_OF(digest.b));
    bind_blob(&q, (struct bytes){person, PERSON_HASH_SIZE});
    bind_i64(&q, until_ms);
    return statement_run(&q, NULL);
}

enum gz_err customer_ticket_take(struct db *db, struct hash digest, int64_t now_ms,
                                 uint8_t person[PERSON_HASH_SIZE])
{
    static const char sql[] =
        "SELECT person FROM customer_ticket WHERE digest = ? AND until_ms >= ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_blob(&q, BYTES_OF(digest.b));
    bind_i64(&q, now_ms);
    TRY(statement_row(&q));
    const struct bytes stored = column_bytes(&q, 0);
    if (stored.n != PERSON_HASH_SIZE) return GZ_CORRUPT;
    memcpy(person, stored.p, stored.n);
    return remove_tickets(db, digest, now_ms);
}
