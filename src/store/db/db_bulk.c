#include "store/db/db_bulk.h"

#include <stdlib.h>

#include "store/db/pg_bulk_write_and_prefetch.h"
#include "store/db/pg_statement_batch.h"
#include "store/db/pg_transaction.h"
#include "store/db/sql_tokenizer.h"
#include "store/db/statement.h"

enum { BATCHES_MAX = 24, STEPS_MAX = 2048, QUERY_BUCKETS = 1024, KEPT_SIZE_MAX = 8 << 20 };

/* Queries with the same SQL text, which are sent to PostgreSQL as one statement. */
struct query_batch {
    struct pg_batch          batch;
    PGresult                *answer;
    bool                     is_stale;
    struct prefetched_query *newest;
    struct query_batch      *older;
};
struct prefetched_query {
    struct query_batch        *batch;
    struct prefetched_query   *older;         /* in its batch */
    struct prefetched_query  **bucket, *next; /* in the hash table */
    struct pg_result_row_range rows;          /* without a result until the batch has run */
    bool                       is_stale;
    struct bytes               values; /* in the same allocation */
};

struct pg_bulk_state {
    struct pg_link *link;
    bool            buffers_writes, is_dry_run;
    size_t          write_batches_n;
    struct pg_batch write_batches[BATCHES_MAX];
    int64_t         next_ids[PG_NUMBERED_TABLES_MAX]; /* for link->numbered; 0 if unknown */
    PGresult       *next_ids_answer;

    size_t  keepers, readers; /* How many calls of db_keep_reads and db_read_many are open. */
    int64_t commits;          /* The process's last commit before the kept reads, or -1. */
    size_t  size;             /* The bytes of all results so far. */
    struct query_batch      *newest, *answered; /* The batches from `answered` on have run. */
    struct prefetched_query *buckets[QUERY_BUCKETS];
};

static enum gz_err get_or_create_bulk_state(struct pg_link *link, struct pg_bulk_state **out)
{
    if (link->bulk == NULL) link->bulk = calloc(1, sizeof *link->bulk);
    if (link->bulk == NULL) return GZ_MEMORY;
    link->bulk->link = link;
    *out = link->bulk;
    return GZ_OK;
}

/* --- Prefetching query results ---------------------------------------------------------------- */

static void discard_batches_after(struct pg_bulk_state *b, struct query_batch *last_kept)
{
    for (struct query_batch *a; (a = b->newest) != last_kept; free(a)) {
        for (struct prefetched_query *q; (q = a->newest) != NULL; free(q)) {
            while (*q->bucket != q) q->bucket = &(*q->bucket)->next;
            *q->bucket = q->next;
            a->newest = q->older;
        }
        pg_batch_fini(&a->batch);
        pg_result_free(&a->answer);
        b->newest = a->older;
    }
    b->answered = last_kept;
}

static struct prefetched_query **bucket_of_query(const struct pg_statement *s)
{
    const struct buf *key = &s->values.encoded_values;
    size_t            sum = s->plan->text.n;
    for (size_t i = 0; i < key->n; i++) sum = sum * 31 + key->p[i];
    return &s->link->bulk->buckets[sum % QUERY_BUCKETS];
}

static struct prefetched_query *find_query(const struct pg_statement *s)
{
    for (struct prefetched_query *q = *bucket_of_query(s); q != NULL; q = q->next)
        if (q->batch->batch.plan == s->plan &&
            bytes_eq(q->values, buf_bytes(&s->values.encoded_values)))
            return q->is_stale || q->batch->is_stale ? NULL : q;
    return NULL;
}

static enum gz_err add_query(struct pg_bulk_state *b, const struct pg_statement *s)
{
    const struct buf   *key = &s->values.encoded_values;
    struct query_batch *a = b->newest;
    while (a != b->answered && (a->batch.plan != s->plan || a->is_stale)) a = a->older;
    if (a == b->answered) {
        a = malloc(sizeof *a);
        if (a == NULL) return GZ_MEMORY;
        *a = (struct query_batch){.batch.plan = s->plan, .older = b->newest};
        b->newest = a;
    }
    struct prefetched_query **bucket = bucket_of_query(s);
    struct prefetched_query  *q =
        pg_batch_add(&a->batch, &s->values) == GZ_OK ? malloc(sizeof *q + key->n) : NULL;
    a->is_stale = q == NULL;
    if (q == NULL) return GZ_MEMORY;
    *q = (struct prefetched_query){a, a->newest, bucket, *bucket,
                                   .values = {(uint8_t *)(q + 1), key->n}};
    if (key->n > 0) memcpy(q + 1, key->p, key->n);
    *bucket = a->newest = q;
    return GZ_OK;
}

/* A transaction holds the database's only write lock, so it can predict the IDs of its new rows. It
 * asks for them with its first prefetch. */
static enum gz_err queue_next_ids(struct pg_bulk_state *b)
{
    DEFER(buf_fini) struct buf sql = {0};
    bool                       knows_all = true;
    for (size_t i = 0; i < b->link->numbered_n; i++) {
        const struct pg_plan *p = b->link->numbered[i];
        knows_all &= b->next_ids[i] != 0;
        TRY(buf_addf(&sql, "%s %s.next_%.*s()", i == 0 ? "SELECT" : ",", p->schema, (int)p->table.n,
                     (const char *)p->table.p));
    }
    TRY(buf_add_byte(&sql, 0));
    return knows_all ? GZ_OK : pg_link_queue_sql(b->link, (char *)sql.p, &b->next_ids_answer);
}

/* The server runs the batches in the order in which they were first asked for. */
static enum gz_err queue_batches_up_to(struct pg_bulk_state *b, struct query_batch *a)
{
    if (a == b->answered) return GZ_OK;
    if (a->is_stale) return GZ_MEMORY; /* add_query has failed */
    TRY(queue_batches_up_to(b, a->older));
    if (a->batch.n > 1) return pg_batch_queue(&a->batch, b->link, &a->answer);
    return pg_plan_queue(a->batch.plan, b->link, a->newest->values, NULL, &a->answer);
}

static enum gz_err queue_prefetch(void *ctx)
{
    struct pg_bulk_state *b = ctx;
    if (b->link->in_transaction || b->link->is_begin_due) TRY(queue_next_ids(b));
    return queue_batches_up_to(b, b->newest);
}

static int64_t number_in_result(const PGresult *r, int row, int column)
{
    return (int64_t)read_be64((const uint8_t *)PQgetvalue(r, row, column));
}

static enum gz_err share_out_rows(const struct query_batch *a)
{
    const int last = PQnfields(a->answer) - 1;
    int       row = PQntuples(a->answer);
    int64_t   index = (int64_t)a->batch.n - 1;
    for (struct prefetched_query *q = a->newest; q != NULL; q = q->older, index--) {
        const int end = row;
        while (row > 0 && (a->batch.n == 1 || number_in_result(a->answer, row - 1, last) == index))
            row--;
        q->rows = (struct pg_result_row_range){a->answer, row, end};
    }
    return row == 0 ? GZ_OK : GZ_IO;
}

/* Runs all new batches in one round trip. */
static enum gz_err run_new_batches(struct pg_bulk_state *b)
{
    enum gz_err e = pg_transaction_exchange(b->link, queue_prefetch, b);
    for (int i = 0; e == GZ_OK && i < PQnfields(b->next_ids_answer); i++)
        if (b->next_ids[i] == 0) b->next_ids[i] = number_in_result(b->next_ids_answer, 0, i);
    pg_result_free(&b->next_ids_answer);
    for (const struct query_batch *a = b->newest; e == GZ_OK && a != b->answered; a = a->older) {
        b->size += PQresultMemorySize(a->answer);
        e = share_out_rows(a);
    }
    discard_batches_after(b, e == GZ_OK ? b->newest : b->answered);
    return e;
}

static enum gz_err prefetch_query_results(struct pg_bulk_state *b, size_t n, db_bulk_step read,
                                          void *ctx)
{
    bool is_done[STEPS_MAX] = {0};
    assert(!b->buffers_writes && !b->is_dry_run);
    for (;;) {
        b->is_dry_run = true;
        for (size_t i = 0; i < n && i < COUNT_OF(is_done); i++)
            is_done[i] = is_done[i] || read(ctx, i) != GZ_BUSY;
        b->is_dry_run = false;
        if (b->answered == b->newest) return GZ_OK;
        TRY(run_new_batches(b));
    }
}

enum gz_err db_read_ahead(struct db *db, size_t n, db_bulk_step read, void *ctx)
{
    struct pg_bulk_state *b = NULL;
    if (!db_is_on_server(db)) return GZ_OK;
    assert(db->in_transaction);
    TRY(get_or_create_bulk_state(db->writer->link, &b));
    discard_batches_after(b, NULL);
    return prefetch_query_results(b, n, read, ctx);
}

/* --- Reading outside a transaction ------------------------------------------------------------ */

static bool keeps_reads(const struct pg_bulk_state *b)
{
    return b->keepers > 0 && b->size < KEPT_SIZE_MAX;
}

/* Stale results are not freed yet, because open statements may point into them. */
static void mark_all_stale(const struct pg_bulk_state *b)
{
    for (struct query_batch *a = b->newest; a != NULL && !a->is_stale; a = a->older)
        a->is_stale = true;
}

void db_discard_prefetched(struct db *db)
{
    if (db_is_on_server(db)) mark_all_stale(db->borrowed->link->bulk);
}

static void expire_reads_after_commit(struct pg_bulk_state *b)
{
    if (b->keepers == 0 || b->readers > 0) return;
    const struct pg_commit_counters *c = pg_primary_commit_counters(b->link->primary);
    const int64_t                    sent = c->last_sent;
    if (sent == b->commits) return;
    b->commits = c->pending_since_ms == 0 ? sent : -1;
    mark_all_stale(b);
}

static enum gz_err borrow_bulk_state(struct db *db, struct pg_bulk_state **out)
{
    struct db *connection = NULL;
    TRY(db_borrow(db, &connection));
    const enum gz_err e = get_or_create_bulk_state(connection->link, out);
    if (e != GZ_OK) db_give_back(db);
    return e;
}

static void give_back_bulk_state(struct db *db, const struct pg_bulk_state *b)
{
    if (b->keepers + b->readers == 0) pg_bulk_free(&b->link->bulk);
    db_give_back(db);
}

static enum gz_err run_each_step(size_t n, db_bulk_step step, void *ctx)
{
    for (size_t i = 0; step != NULL && i < n; i++) TRY(step(ctx, i));
    return GZ_OK;
}

enum gz_err db_read_many(struct db *db, size_t n, db_bulk_step foresee, db_bulk_step read,
                         void *ctx)
{
    struct pg_bulk_state *b = NULL;
    if (!db_is_on_server(db) || db->in_transaction) return run_each_step(n, read, ctx);
    TRY(borrow_bulk_state(db, &b));
    struct query_batch *const before = b->newest;
    expire_reads_after_commit(b);
    b->readers++;
    /* After a damaged row the individual reads still run, because they identify it. */
    enum gz_err e = prefetch_query_results(b, n, foresee, ctx);
    if (e == GZ_OK || e == GZ_CORRUPT) e = run_each_step(n, read, ctx);
    b->readers--;
    if (!keeps_reads(b)) discard_batches_after(b, before);
    give_back_bulk_state(db, b);
    return e;
}

struct db *db_keep_reads(struct db *db)
{
    struct pg_bulk_state *b = NULL;
    if (!db_is_on_server(db) || db->pool == NULL || borrow_bulk_state(db, &b) != GZ_OK) return NULL;
    b->keepers++;
    return db;
}

void db_forget_reads(struct db **db)
{
    if (*db == NULL) return;
    struct pg_bulk_state *b = (*db)->borrowed->link->bulk;
    b->keepers--;
    give_back_bulk_state(*db, b);
    *db = NULL;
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
        b->link->has_written = true;
        TRY(pg_batch_queue(&b->write_batches[i], b->link, NULL));
    }
    return b->link->is_pipelined ? GZ_OK : pg_link_flush(b->link);
}

/* Predicts the ID of the new row if the write is buffered and wants one. Any other write, except
 * for a plain UPDATE, makes its table's next ID unknown. */
static enum gz_err take_next_id(struct pg_bulk_state *b, const struct pg_plan *plan,
                                bool is_buffered, int64_t *id)
{
    struct pg_link *link = b->link;
    size_t          i = 0;
    while (i < link->numbered_n && !bytes_eq(link->numbered[i]->table, plan->table)) i++;
    *id = 0;
    if (!is_buffered || !plan->wants_id) {
        if (i < link->numbered_n && plan->verb != PG_SIMPLE_UPDATE) b->next_ids[i] = 0;
        return GZ_OK;
    }
    assert(i < PG_NUMBERED_TABLES_MAX);
    if (i == link->numbered_n) link->numbered[link->numbered_n++] = plan;
    if (b->next_ids[i] == 0) TRY(run_new_batches(b));
    *id = b->next_ids[i]++;
    return GZ_OK;
}

void db_mark_keyed(struct statement *query)
{
    if (query->pg != NULL) query->pg->plan->is_keyed = true;
}

static bool new_row_has_key(const struct pg_statement *insert, int64_t id, struct bytes asked)
{
    const struct bytes key = pg_values_take_first(&asked);
    for (struct bytes rest = buf_bytes(&insert->values.encoded_values); rest.n > 0;)
        if (bytes_eq(pg_values_take_first(&rest), key)) return true;
    return key.n == sizeof(uint32_t) + sizeof id &&
           (int64_t)read_be64(key.p + sizeof(uint32_t)) == id;
}

static void invalidate_prefetched(const struct pg_statement *write, bool is_one_new_row, int64_t id)
{
    const struct bytes table = write->plan->table;
    for (struct query_batch *a = write->link->bulk->newest; a != NULL; a = a->older) {
        const struct pg_plan *read = a->batch.plan;
        if (a->is_stale || !sql_has_word(buf_bytes(&read->text), table)) continue;
        a->is_stale = !is_one_new_row || !read->is_keyed || !bytes_eq(read->table, table);
        for (struct prefetched_query *q = a->newest; q != NULL && !a->is_stale; q = q->older)
            q->is_stale |= new_row_has_key(write, id, q->values);
    }
}

enum gz_err db_write_many(struct db *db, size_t n, db_bulk_step write, void *ctx)
{
    DEFER(discard_buffered_writes) struct pg_bulk_state *b = NULL;
    if (db_is_on_server(db) && (n > 1 || db->writer->link->is_pipelined)) {
        assert(db->in_transaction);
        TRY(get_or_create_bulk_state(db->writer->link, &b));
        assert(!b->buffers_writes);
        b->buffers_writes = true;
    }
    TRY(run_each_step(n, write, ctx));
    return b == NULL ? GZ_OK : flush_buffered_writes(b);
}

/* --- What every statement passes through ------------------------------------------------------ */

enum gz_err pg_bulk_buffer_write(struct pg_statement *s, int64_t *id)
{
    struct pg_bulk_state *b = NULL;
    size_t                i = 0;
    if (s->link->bulk == NULL && !s->link->is_pipelined) return GZ_MISSING;
    TRY(get_or_create_bulk_state(s->link, &b));
    assert(!b->is_dry_run && b->readers == 0);
    while (i < b->write_batches_n && b->write_batches[i].plan != s->plan) i++;
    if (s->plan->verb == PG_OTHER_WRITE || i == BATCHES_MAX) {
        TRY(flush_buffered_writes(b));
        i = 0;
    }
    const bool is_lone_insert =
        !b->buffers_writes && s->link->is_pipelined && s->plan->verb == PG_SIMPLE_INSERT;
    TRY(take_next_id(b, s->plan, b->buffers_writes || is_lone_insert, id));
    if (i == b->write_batches_n) invalidate_prefetched(s, is_lone_insert, *id);
    if (!b->buffers_writes && !is_lone_insert) return GZ_MISSING;
    if (i == b->write_batches_n)
        b->write_batches[b->write_batches_n++] = (struct pg_batch){s->plan, .first_number = *id};
    TRY(pg_batch_add(&b->write_batches[i], &s->values));
    return is_lone_insert ? flush_buffered_writes(b) : GZ_OK;
}

enum gz_err pg_bulk_read_prefetched(struct pg_statement *s)
{
    struct pg_bulk_state *b = s->link->bulk;
    if (b == NULL) return GZ_MISSING;
    TRY(flush_buffered_writes(b));
    if (s->is_long) return GZ_MISSING;
    expire_reads_after_commit(b);
    const struct prefetched_query *q = find_query(s);
    if (q == NULL) {
        if (!b->is_dry_run && !keeps_reads(b)) return GZ_MISSING;
        TRY(add_query(b, s));
        if (b->is_dry_run) return GZ_BUSY;
        q = b->newest->newest;
        TRY(run_new_batches(b));
    }
    s->rows = q->rows;
    return q->rows.result == NULL ? GZ_BUSY : GZ_OK;
}

void pg_bulk_free(struct pg_bulk_state **state)
{
    struct pg_bulk_state *b = *state;
    if (b == NULL) return;
    *state = NULL;
    discard_buffered_writes(&b);
    discard_batches_after(b, NULL);
    free(b);
}
