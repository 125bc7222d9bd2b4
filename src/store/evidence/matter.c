#include "store/evidence/matter.h"

#include <string.h>

#include "store/db/db_bulk.h"
#include "store/db/row_sum.h"

#define SELECT_MATTER                                                                              \
    "SELECT id, reference, handle, wrapped_key, last_seq, last_fingerprint, row_sum FROM matter "

static struct row_sum sum_of(const struct matter *m)
{
    struct row_sum s;
    row_sum_init(&s, "matter");
    row_sum_bytes(&s, BYTES_OF(m->reference));
    row_sum_bytes(&s, bytes_str(m->handle));
    row_sum_bytes(&s, (struct bytes){m->wrapped_key, m->wrapped_key_n});
    row_sum_u64(&s, m->last_seq);
    row_sum_bytes(&s, BYTES_OF(m->last_fingerprint.b));
    return s;
}

/* The row of a statement that begins with SELECT_MATTER. */
static enum gz_err read_matter(struct statement *q, struct matter *out)
{
    struct matter m = {0};
    TRY(statement_row(q));
    m.id = column_i64(q, 0);
    m.last_seq = column_u64(q, 4);
    TRY(column_text(q, 2, m.handle, sizeof m.handle));
    TRY(column_hash(q, 5, m.last_fingerprint.b));
    const struct bytes wrapped = column_bytes(q, 3);
    if (wrapped.n == 0 || wrapped.n > sizeof m.wrapped_key) return GZ_CORRUPT;
    memcpy(m.wrapped_key, wrapped.p, wrapped.n);
    m.wrapped_key_n = wrapped.n;
    TRY(column_hash(q, 1, m.reference));
    TRY(column_hash(q, 6, m.sum.b));
    const struct row_sum sum = sum_of(&m);
    TRY(row_sum_check(&sum, q, 6));
    *out = m;
    return GZ_OK;
}

enum gz_err matter_get(struct db *db, const uint8_t reference[HASH_SIZE], struct matter *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, SELECT_MATTER "WHERE reference = ?", &q));
    db_mark_keyed(&q);
    bind_blob(&q, (struct bytes){reference, HASH_SIZE});
    return read_matter(&q, out);
}

enum gz_err matter_get_id(struct db *db, int64_t id, struct matter *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, SELECT_MATTER "WHERE id = ?", &q));
    db_mark_keyed(&q);
    bind_i64(&q, id);
    return read_matter(&q, out);
}

enum gz_err matter_add(struct db *db, const uint8_t reference[HASH_SIZE], struct matter *m)
{
    static const char sql[] =
        "INSERT INTO matter (reference, handle, wrapped_key, last_seq, last_fingerprint, row_sum)"
        " VALUES (?, ?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    assert(m->wrapped_key_n <= sizeof m->wrapped_key);
    memcpy(m->reference, reference, HASH_SIZE);
    const struct row_sum sum = sum_of(m);
    m->sum = row_sum_end(&sum);
    TRY(statement_write(db, sql, &q));
    bind_blob(&q, (struct bytes){reference, HASH_SIZE});
    bind_text(&q, bytes_str(m->handle));
    bind_blob(&q, (struct bytes){m->wrapped_key, m->wrapped_key_n});
    bind_u64(&q, m->last_seq);
    bind_blob(&q, BYTES_OF(m->last_fingerprint.b));
    bind_blob(&q, BYTES_OF(m->sum.b));
    return statement_insert(&q, &m->id);
}

/* Only from what the caller saw: two that advance from the same number would give one seq twice. */
static enum gz_err update(struct db *db, const struct matter *seen, const struct matter *next,
                          uint64_t *changed)
{
    static const char sql[] = "UPDATE matter SET last_seq = ?, last_fingerprint = ?, row_sum = ?"
                              " WHERE id = ? AND last_seq = ? AND last_fingerprint = ?"
                              " AND row_sum = ? AND handle = ? AND wrapped_key = ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_u64(&q, next->last_seq);
    bind_blob(&q, BYTES_OF(next->last_fingerprint.b));
    bind_blob(&q, BYTES_OF(next->sum.b));
    bind_i64(&q, seen->id);
    bind_u64(&q, seen->last_seq);
    bind_blob(&q, BYTES_OF(seen->last_fingerprint.b));
    bind_blob(&q, BYTES_OF(seen->sum.b));
    bind_text(&q, bytes_str(seen->handle));
    bind_blob(&q, (struct bytes){seen->wrapped_key, seen->wrapped_key_n});
    return statement_run(&q, changed);
}

enum gz_err matter_advance(struct db *db, struct matter *m, uint64_t n, struct hash fingerprint)
{
    struct matter kept, next = *m;
    uint64_t      changed = 0;
    next.last_seq += n;
    next.last_fingerprint = fingerprint;
    const struct row_sum sum = sum_of(&next);
    next.sum = row_sum_end(&sum);
    TRY(update(db, m, &next, &changed));
    if (changed == 0) {
        TRY(matter_get_id(db, m->id, &kept));
        return GZ_CONFLICT;
    }
    *m = next;
    return GZ_OK;
}

enum gz_err matter_next(struct db *db, int64_t after, struct matter *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, SELECT_MATTER "WHERE id > ? ORDER BY id LIMIT 1", &q));
    bind_i64(&q, after);
    return read_matter(&q, out);
}

enum gz_err matter_set_key(struct db *db, const struct matter *m)
{
    static const char sql[] = "UPDATE matter SET wrapped_key = ?, row_sum = ? WHERE id = ?";
    DEFER(statement_end) struct statement q = {0};
    struct matter                         kept;
    TRY(matter_get_id(db, m->id, &kept));
    memcpy(kept.wrapped_key, m->wrapped_key, m->wrapped_key_n);
    kept.wrapped_key_n = m->wrapped_key_n;
    const struct row_sum sum = sum_of(&kept);
    const struct hash    h = row_sum_end(&sum);
    TRY(statement_write(db, sql, &q));
    bind_blob(&q, (struct bytes){kept.wrapped_key, kept.wrapped_key_n});
    bind_blob(&q, BYTES_OF(h.b));
    bind_i64(&q, m->id);
    return statement_run(&q, NULL);
}
