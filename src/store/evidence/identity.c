#include "store/evidence/identity.h"

#include <string.h>

#include "store/db/db_bulk.h"
#include "store/db/row_sum.h"

/* --- rows ------------------------------------------------------------------------------------- */

static struct row_sum sum_of_link(int64_t matter_id, const struct identity_link *at)
{
    struct row_sum s;
    row_sum_init(&s, "matter_identity");
    row_sum_u64(&s, (uint64_t)matter_id);
    row_sum_u64(&s, (uint64_t)at->id);
    row_sum_bytes(&s, BYTES_OF(at->link));
    return s;
}

static struct row_sum sum_of_part(const char *table, const uint8_t link[IDENTITY_LINK_SIZE],
                                  struct bytes content)
{
    struct row_sum s;
    row_sum_init(&s, table);
    row_sum_bytes(&s, (struct bytes){link, IDENTITY_LINK_SIZE});
    row_sum_bytes(&s, content);
    return s;
}

/* sql: link, content, row_sum of a table of the identity store. */
static enum gz_err add_part(struct db *identity, const char *sql, const char *table,
                            struct bytes content, struct identity_link *at)
{
    DEFER(statement_end) struct statement q = {0};
    struct row_sum                        sum = sum_of_part(table, at->link, content);
    const struct hash                     h = row_sum_end(&sum);
    TRY(statement_write(identity, sql, &q));
    bind_blob(&q, BYTES_OF(at->link));
    bind_blob(&q, content);
    bind_blob(&q, BYTES_OF(h.b));
    return statement_insert(&q, &at->id);
}

/* A row of another link has taken the number: ours is not there. */
static enum gz_err get_part(struct db *identity, const char *sql, const char *table,
                            const struct identity_link *at, struct buf *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(identity, sql, &q));
    db_mark_keyed(&q);
    bind_i64(&q, at->id);
    TRY(statement_row(&q));
    if (!bytes_eq(column_bytes(&q, 0), BYTES_OF(at->link))) return GZ_MISSING;
    const struct bytes content = column_bytes(&q, 1);
    struct row_sum     sum = sum_of_part(table, at->link, content);
    TRY(row_sum_check(&sum, &q, 2));
    return buf_add(out, content);
}

/* The next row, which begins with number and link. */
static enum gz_err read_link(struct statement *q, struct identity_link *out)
{
    TRY(statement_row(q));
    const struct bytes link = column_bytes(q, 1);
    if (link.n != sizeof out->link) return GZ_CORRUPT;
    out->id = column_i64(q, 0);
    memcpy(out->link, link.p, link.n);
    return GZ_OK;
}

/* --- adding ----------------------------------------------------------------------------------- */

static enum gz_err add_link(struct db *db, int64_t matter_id, const struct identity_link *at)
{
    static const char sql[] = "INSERT INTO matter_identity (matter_id, identity_id, link, row_sum)"
                              " VALUES (?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    struct row_sum                        sum = sum_of_link(matter_id, at);
    const struct hash                     h = row_sum_end(&sum);
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, matter_id);
    bind_i64(&q, at->id);
    bind_blob(&q, BYTES_OF(at->link));
    bind_blob(&q, BYTES_OF(h.b));
    return statement_run(&q, NULL);
}

/* Rows are numbered one after another. Behind a gap, which another process or a commit that failed
 * between the two has left, nothing is settled until the next start has looked. */
static void settle(int64_t *last, int64_t id)
{
    if (id == *last + 1) *last = id;
}

enum gz_err identity_add_matter(struct db *db, int64_t matter_id, struct identity_matter *m)
{
    static const char sql[] =
        "INSERT INTO identity_matter (link, wrapped_key, row_sum) VALUES (?, ?, ?)";
    const struct bytes wrapped = {m->wrapped_key, m->wrapped_key_n};
    assert(db->identity != NULL && m->wrapped_key_n <= sizeof m->wrapped_key);
    TRY(add_part(db->identity, sql, "identity_matter", wrapped, &m->at));
    settle(&db->settled.matter, m->at.id);
    return add_link(db, matter_id, &m->at);
}

enum gz_err identity_add_part(struct db *db, struct identity_link *at, struct bytes sealed)
{
    static const char sql[] = "INSERT INTO identity_part (link, sealed, row_sum) VALUES (?, ?, ?)";
    assert(db->identity != NULL);
    TRY(add_part(db->identity, sql, "identity_part", sealed, at));
    settle(&db->settled.part, at->id);
    return at->id % IDENTITY_MARK_EVERY == 0 ? identity_mark(db) : GZ_OK;
}

/* --- keys that change ------------------------------------------------------------------------- */

enum gz_err identity_next_matter(struct db *db, int64_t after, struct identity_matter *out)
{
    static const char sql[] =
        "SELECT id, link FROM identity_matter WHERE id > ? ORDER BY id LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    struct identity_link                  at;
    TRY(statement_read(db->identity, sql, &q));
    bind_i64(&q, after);
    TRY(read_link(&q, &at));
    return identity_get_matter(db, &at, out);
}

enum gz_err identity_set_key(struct db *db, const struct identity_matter *m)
{
    static const char sql[] =
        "UPDATE identity_matter SET wrapped_key = ?, row_sum = ? WHERE id = ? AND link = ?";
    DEFER(statement_end) struct statement q = {0};
    const struct bytes                    wrapped = {m->wrapped_key, m->wrapped_key_n};
    struct row_sum                        sum = sum_of_part("identity_matter", m->at.link, wrapped);
    const struct hash                     h = row_sum_end(&sum);
    TRY(statement_write(db->identity, sql, &q));
    bind_blob(&q, wrapped);
    bind_blob(&q, BYTES_OF(h.b));
    bind_i64(&q, m->at.id);
    bind_blob(&q, BYTES_OF(m->at.link));
    return statement_run(&q, NULL);
}

enum gz_err identity_remove_key(struct db *db, const struct identity_link *at)
{
    static const char sql[] = "DELETE FROM identity_matter WHERE id = ? AND link = ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db->identity, sql, &q));
    bind_i64(&q, at->id);
    bind_blob(&q, BYTES_OF(at->link));
    TRY(statement_run(&q, NULL));
    return identity_unmark_matters(db);
}

/* --- reading ---------------------------------------------------------------------------------- */

enum gz_err identity_matter_link(struct db *db, int64_t matter_id, struct identity_link *out)
{
    static const char sql[] =
        "SELECT identity_id, link, row_sum FROM matter_identity WHERE matter_id = ?";
    DEFER(statement_end) struct statement q = {0};
    struct identity_link                  at;
    TRY(statement_read(db, sql, &q));
    db_mark_keyed(&q);
    bind_i64(&q, matter_id);
    TRY(read_link(&q, &at));
    struct row_sum sum = sum_of_link(matter_id, &at);
    TRY(row_sum_check(&sum, &q, 2));
    *out = at;
    return GZ_OK;
}

enum gz_err identity_get_matter(struct db *db, const struct identity_link *at,
                                struct identity_matter *out)
{
    static const char sql[] = "SELECT link, wrapped_key, row_sum FROM identity_matter WHERE id = ?";
    DEFER(buf_fini) struct buf wrapped = {0};
    out->at = *at;
    if (db->identity == NULL) return GZ_MISSING;
    TRY(get_part(db->identity, sql, "identity_matter", at, &wrapped));
    if (wrapped.n > sizeof out->wrapped_key) return GZ_CORRUPT;
    memcpy(out->wrapped_key, wrapped.p, wrapped.n);
    out->wrapped_key_n = wrapped.n;
    return GZ_OK;
}

enum gz_err identity_get_part(struct db *db, const struct identity_link *at, struct buf *sealed)
{
    static const char sql[] = "SELECT link, sealed, row_sum FROM identity_part WHERE id = ?";
    if (db->identity == NULL) return GZ_MISSING;
    return get_part(db->identity, sql, "identity_part", at, sealed);
}

enum gz_err identity_is_unused(struct db *db, bool *out)
{
    static const char sql[] =
        "SELECT EXISTS (SELECT 1 FROM matter) AND NOT EXISTS (SELECT 1 FROM matter_identity)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    TRY(statement_row(&q));
    *out = column_i64(&q, 0) != 0;
    return GZ_OK;
}

/* Both rows are added together and nearly always have the same ID. Guessing it saves a round. */
enum gz_err identity_rehearse_key(struct db *db, int64_t matter_id)
{
    struct identity_link   at = {.id = matter_id};
    struct identity_matter side;
    const enum gz_err      e = identity_matter_link(db, matter_id, &at);
    (void)!identity_get_matter(db, &at, &side);
    return e;
}
