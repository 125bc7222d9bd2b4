#include "store/db/db_bulk.h"

#include <stdio.h>
#include <stdlib.h>

#include "store/db/pg_statement_batch.h"
#include "store/db/pg_bulk_write_and_prefetch.h"
#include "store/db/sql_tokenizer.h"
#include "store/db/statement.h"

enum { BATCHES_MAX = 24, QUERIES_MAX = 2048, QUERY_BUCKETS = 1024, SQL_SIZE = 128 };

/* A group of queries with the same SQL text that were collected for prefetching, and are sent to
 * PostgreSQL together. */
struct prefetch_query_batch {
    struct pg_batch batch;
    PGresult       *answer; /* NULL until the batch has run. */
    bool            is_stale;
};
struct prefetched_query {
    struct prefetch_query_batch *batch;
    int64_t                      index; /* The query's index in its batch. */
    /* The offset and length of this query's parameter values in the buffer that all prefetched
     * queries share. */
    size_t                       key_offset, key_length;
    struct pg_result_row_range   rows;
    struct prefetched_query     *next; /* The next query in the same hash bucket. */
};

struct pg_bulk_state {
    struct pg_link *link;
    bool            buffers_writes, is_dry_run;
    size_t          write_batches_n, query_batches_n, queries_n;
    struct buf      keys;

    struct pg_batch             write_batches[BATCHES_MAX];
    struct prefetch_query_batch query_batches[BATCHES_MAX];
    struct prefetched_query    *buckets[QUERY_BUCKETS];
    struct prefetched_query     queries[QUERIES_MAX];
};

static enum gz_err get_or_create_bulk_state(struct pg_link *link, struct pg_bulk_state **out)
{
    if (link->bulk == NULL) link->bulk = calloc(1, sizeof *link->bulk);
    if (link->bulk == NULL) return GZ_MEMORY;
    assert(!link->bulk->buffers_writes && !link->bulk->is_dry_run);
    link->bulk->link = link;
    *out = link->bulk;
    return GZ_OK;
}

/* --- Buffering writes to send them together --------------------------------------------------- */

static void discard_buffered_writes(struct pg_bulk_state **b)
{
    if (*b == NULL) return;
    while ((*b)->write_batches_n > 0) pg_batch_fini(&(*b)->write_batches[--(*b)->write_batches_n]);
    (*b)->buffers_writes = false;
}

static enum gz_err flush_buffered_writes(struct pg_bulk_state *bulk)
{
    DEFER(discard_buffered_writes) struct pg_bulk_state *b = bulk;
    for (size_t i = 0; i < b->write_batches_n; i++) {
        DEFER(pg_result_free) PGresult *r = NULL;
        b->link->has_written = true;
        TRY(pg_batch_run(&b->write_batches[i], b->link, &r));
        if (strtoull(PQcmdTuples(r), NULL, 10) != b->write_batches[i].n) return GZ_CONFLICT;
    }
    return GZ_OK;
}

/* Starts a batch of buffered writes. This transaction holds the database's only write lock, so the
 * IDs of the new rows can be predicted. */
static enum gz_err begin_write_batch(struct pg_bulk_state *b, struct pg_plan *plan)
{
    DEFER(pg_result_free) PGresult *next = NULL;
    char                            sql[SQL_SIZE];
    (void)snprintf(sql, sizeof sql, "SELECT %s.next_%.*s()", plan->schema, (int)plan->table.n,
                   (const char *)plan->table.p);
    if (plan->wants_id) TRY(pg_link_run_sql(b->link, sql, &next));
    b->write_batches[b->write_batches_n++] =
        (struct pg_batch){.plan = plan, .first_number = pg_result_first_int64(next)};
    return GZ_OK;
}

static void invalidate_prefetched_table(struct pg_bulk_state *b, struct bytes table)
{
    for (struct prefetch_query_batch *a = b->query_batches;
         a < b->query_batches + b->query_batches_n; a++)
        a->is_stale = a->is_stale || sql_has_word(buf_bytes(&a->batch.plan->text), table);
}

enum gz_err pg_bulk_buffer_write(struct pg_bulk_state *b, struct pg_plan *plan,
                                 const struct pg_parameter_values *values, int64_t *id)
{
    size_t i = 0;
    assert(!b->is_dry_run);
    while (i < b->write_batches_n && b->write_batches[i].plan != plan) i++;
    if (i == b->write_batches_n) invalidate_prefetched_table(b, plan->table);
    if (plan->verb == PG_OTHER_WRITE || i == BATCHES_MAX) TRY(flush_buffered_writes(b));
    if (!b->buffers_writes) return GZ_MISSING;
    if (i == b->write_batches_n) TRY(begin_write_batch(b, plan));
    *id = b->write_batches[i].first_number + (int64_t)b->write_batches[i].n;
    return pg_batch_add(&b->write_batches[i], values);
}

enum gz_err db_write_many(struct db *db, size_t n, db_bulk_step write, void *ctx)
{
    DEFER(discard_buffered_writes) struct pg_bulk_state *b = NULL;
    if (db_is_on_server(db) && n > 1) {
        assert(db->in_transaction);
        TRY(get_or_create_bulk_state(db->writer->link, &b));
        b->buffers_writes = true;
    }
    for (size_t i = 0; i < n; i++) TRY(write(ctx, i));
    return b == NULL ? GZ_OK : flush_buffered_writes(b);
}

/* --- Prefetching query results ---------------------------------------------------------------- */

static void discard_prefetched_results(struct pg_bulk_state *b)
{
    for (size_t i = 0; i < b->query_batches_n; i++) {
        pg_batch_fini(&b->query_batches[i].batch);
        pg_result_free(&b->query_batches[i].answer);
    }
    b->query_batches_n = b->queries_n = b->keys.n = 0;
    memset(b->buckets, 0, sizeof b->buckets);
}

/* Returns the hash table link that points to this query, or the empty link where it would be
 * added. */
static struct prefetched_query **find_prefetched_query_slot(struct pg_bulk_state *b,
                                                            const struct pg_plan *plan,
                                                            struct bytes          key)
{
    size_t sum = plan->text.n;
    for (size_t i = 0; i < key.n; i++) sum = sum * 31 + key.p[i];
    struct prefetched_query **q = &b->buckets[sum % QUERY_BUCKETS];
    for (; *q != NULL; q = &(*q)->next) {
        const size_t at = (*q)->key_offset;
        if ((*q)->batch->batch.plan == plan &&
            bytes_eq(key, bytes_slice(buf_bytes(&b->keys), at, at + (*q)->key_length)))
            break;
    }
    return q;
}

/* Adds a query to a batch for prefetching. If the limit on batches or queries is reached, the query
 * is skipped and later runs on its own. */
static enum gz_err add_query_to_prefetch_batch(struct pg_bulk_state *b, struct pg_plan *plan,
                                               const struct pg_parameter_values *values,
                                               struct prefetched_query         **bucket_link)
{
    size_t i = 0;
    while (i < b->query_batches_n &&
           (b->query_batches[i].batch.plan != plan || b->query_batches[i].answer != NULL))
        i++;
    if (i == BATCHES_MAX || b->queries_n == QUERIES_MAX) return GZ_OK;
    if (i == b->query_batches_n)
        b->query_batches[b->query_batches_n++] = (struct prefetch_query_batch){.batch.plan = plan};
    const struct prefetched_query q = {.batch = &b->query_batches[i],
                                       .index = (int64_t)b->query_batches[i].batch.n,
                                       .key_offset = b->keys.n,
                                       .key_length = values->encoded_values.n};
    TRY(buf_add(&b->keys, buf_bytes(&values->encoded_values)));
    TRY(pg_batch_add(&q.batch->batch, values));
    *bucket_link = &b->queries[b->queries_n++];
    **bucket_link = q;
    return GZ_OK;
}

enum gz_err pg_bulk_read_prefetched(struct pg_bulk_state *b, struct pg_plan *plan,
                                    const struct pg_parameter_values *values,
                                    struct pg_result_row_range       *out)
{
    TRY(flush_buffered_writes(b));
    struct prefetched_query **q =
        find_prefetched_query_slot(b, plan, buf_bytes(&values->encoded_values));
    if (*q != NULL && (*q)->rows.result != NULL && !(*q)->batch->is_stale) {
        *out = (*q)->rows;
        return GZ_OK;
    }
    if (!b->is_dry_run) return GZ_MISSING;
    if (*q == NULL) TRY(add_query_to_prefetch_batch(b, plan, values, q));
    return GZ_BUSY;
}

static int64_t query_index_of_result_row(const PGresult *r, int row)
{
    return (int64_t)read_be64((const uint8_t *)PQgetvalue(r, row, PQnfields(r) - 1));
}

static enum gz_err run_prefetch_batch(struct pg_bulk_state *b, struct prefetch_query_batch *a)
{
    int row = 0;
    TRY(pg_batch_run(&a->batch, b->link, &a->answer));
    for (struct prefetched_query *q = b->queries; q < b->queries + b->queries_n; q++) {
        if (q->batch != a) continue;
        q->rows = (struct pg_result_row_range){.result = a->answer, .first = row};
        while (row < PQntuples(a->answer) && query_index_of_result_row(a->answer, row) == q->index)
            row++;
        q->rows.end = row;
    }
    return row == PQntuples(a->answer) ? GZ_OK : GZ_IO;
}

static enum gz_err dry_run_reads_and_prefetch(struct pg_bulk_state *b, size_t n, db_bulk_step read,
                                              void *ctx)
{
    bool is_done[QUERIES_MAX] = {0};
    for (size_t answered = 0;;) {
        for (size_t i = 0; i < n && i < COUNT_OF(is_done); i++)
            is_done[i] = is_done[i] || read(ctx, i) != GZ_BUSY;
        if (answered == b->query_batches_n) return GZ_OK;
        while (answered < b->query_batches_n)
            TRY(run_prefetch_batch(b, &b->query_batches[answered++]));
    }
}

static enum gz_err prefetch_query_results(struct pg_link *link, size_t n, db_bulk_step read,
                                          void *ctx)
{
    struct pg_bulk_state *b = NULL;
    TRY(get_or_create_bulk_state(link, &b));
    discard_prefetched_results(b);
    b->is_dry_run = true;
    const enum gz_err e = dry_run_reads_and_prefetch(b, n, read, ctx);
    b->is_dry_run = false;
    if (e != GZ_OK) discard_prefetched_results(b);
    return e;
}

enum gz_err db_read_ahead(struct db *db, size_t n, db_bulk_step read, void *ctx)
{
    if (!db_is_on_server(db) || n < 2) return GZ_OK;
    assert(db->in_transaction);
    return prefetch_query_results(db->writer->link, n, read, ctx);
}

static enum gz_err run_read_callback_for_each_index(size_t n, db_bulk_step read, void *ctx)
{
    for (size_t i = 0; i < n; i++) TRY(read(ctx, i));
    return GZ_OK;
}

enum gz_err db_read_many(struct db *db, size_t n, db_bulk_step foresee, db_bulk_step read,
                         void *ctx)
{
    struct db *connection = NULL;
    if (!db_is_on_server(db) || db->in_transaction || n < 2)
        return run_read_callback_for_each_index(n, read, ctx);
    TRY(db_borrow(db, &connection));
    /* Prefetches the rows. If that fails through a lost connection or a damaged row, the individual
     * reads still run: they reconnect, and they identify the unreadable row. */
    enum gz_err e = prefetch_query_results(connection->link, n, foresee, ctx);
    if (e == GZ_OK || e == GZ_CORRUPT || connection->link->was_cut)
        e = run_read_callback_for_each_index(n, read, ctx);
    pg_bulk_free(&connection->link->bulk);
    db_give_back(db);
    return e;
}

void pg_bulk_free(struct pg_bulk_state **b)
{
    if (*b == NULL) return;
    discard_prefetched_results(*b);
    buf_fini(&(*b)->keys);
    free(*b);
    *b = NULL;
}
