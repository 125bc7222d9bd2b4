#include <stdlib.h>
#include <string.h>

#include "store/db/db_bulk.h"
#include "store/evidence/outbox_inside.h"

enum gz_err outbox_add_answer(struct db *db, uint64_t seq, uint64_t index, int64_t now_ms)
{
    static const char sql[] =
        "INSERT INTO submission_answer (seq, log_index, answered_ms) VALUES (?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_u64(&q, seq);
    bind_u64(&q, index);
    bind_i64(&q, now_ms);
    return statement_run(&q, NULL);
}

static enum gz_err place_run(struct db *db, int64_t first, size_t n, uint64_t index, int64_t now_ms)
{
    static const char sql[] =
        "INSERT INTO place (record_id, count, log_index, sequenced_ms) VALUES (?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, first);
    bind_u64(&q, n);
    bind_u64(&q, index);
    bind_i64(&q, now_ms);
    return statement_run(&q, NULL);
}

/* GZ_CONFLICT: one of the n indexes from this one on is another record's. */
static enum gz_err check_free(struct db *db, uint64_t index, size_t n)
{
    static const char sql[] = "SELECT 1 FROM place WHERE log_index > ?1 - " RUN_MAX
                              " AND log_index < ?1 + ?2 AND log_index + count > ?1 LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_u64(&q, index);
    bind_u64(&q, n);
    const enum gz_err e = statement_row(&q);
    if (e == GZ_OK) return GZ_CONFLICT;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* What search_by_fingerprint looks in. */
struct front {
    int64_t front, record_id;
};
struct fronts {
    struct db   *db;
    size_t       n;
    struct front list[OUTBOX_IDS_MAX];
};

static void free_fronts(struct fronts **f)
{
    free(*f);
}

static int front_cmp(const void *a, const void *b)
{
    return outbox_id_cmp(&((const struct front *)a)->front, &((const struct front *)b)->front);
}

static enum gz_err add_front(void *ctx, size_t i)
{
    static const char sql[] =
        "INSERT INTO fingerprint (part, front, record_id) VALUES (?2 >> 16, ?1, ?2)";
    DEFER(statement_end) struct statement q = {0};
    const struct fronts                  *f = ctx;
    TRY(statement_write(f->db, sql, &q));
    bind_i64(&q, f->list[i].front);
    bind_i64(&q, f->list[i].record_id);
    return statement_run(&q, NULL);
}

/* In their order, so that neighbours meet in one page. */
static enum gz_err add_fronts(struct db *db, struct fronts *f)
{
    qsort(f->list, f->n, sizeof f->list[0], front_cmp);
    f->db = db;
    return db_write_many(db, f->n, add_front, f);
}

/* What a row held besides the records that leave, before and behind them. */
struct rest {
    struct outbox_run before, behind;
};

static enum gz_err take_out(struct db *db, const struct statement *q, int64_t first, int64_t last,
                            struct rest *rest, struct fronts *out)
{
    const struct bytes all = column_bytes(q, 1);
    int64_t            id = column_i64(q, 0);
    for (size_t at = 0; at + HASH_SIZE <= all.n; at += HASH_SIZE, id++) {
        struct hash h;
        memcpy(h.b, all.p + at, HASH_SIZE);
        if (id < first) TRY(outbox_run_add(db, &rest->before, id, h));
        else if (id > last) TRY(outbox_run_add(db, &rest->behind, id, h));
        else if (out->n == OUTBOX_IDS_MAX) return GZ_CORRUPT; /* rows that overlap */
        else out->list[out->n++] = (struct front){fingerprint_front(h.b), id};
    }
    return GZ_OK;
}

static enum gz_err delete_rows(struct db *db, int64_t first, int64_t last)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE" HOLDING, &q));
    bind_i64(&q, first);
    bind_i64(&q, last);
    return statement_run(&q, NULL);
}

/* Records first..last, which all wait, leave the outbox. */
static enum gz_err leave(struct db *db, int64_t first, int64_t last, struct fronts *out)
{
    DEFER(statement_end) struct statement q = {0};
    struct rest                           rest = {0};
    const size_t                          before = out->n;
    enum gz_err                           e;
    TRY(statement_read(db, "SELECT record_id, fingerprints" HOLDING " ORDER BY record_id", &q));
    bind_i64(&q, first);
    bind_i64(&q, last);
    while ((e = statement_row(&q)) == GZ_OK) TRY(take_out(db, &q, first, last, &rest, out));
    if (e != GZ_MISSING) return e;
    TRY(delete_rows(db, first, last));
    TRY(outbox_run_end(db, &rest.before));
    TRY(outbox_run_end(db, &rest.behind));
    return out->n - before == (size_t)(last - first + 1) ? GZ_OK : GZ_CORRUPT;
}

/* Records of the list from i on whose numbers follow one another. */
static size_t count_ids(const struct outbox_ids *ids, size_t i)
{
    size_t k = 1;
    while (i + k < ids->n && ids->list[i + k] == ids->list[i] + (int64_t)k) k++;
    return k;
}

enum gz_err outbox_take_places(struct db *db, const struct outbox_ids *ids, uint64_t index,
                               int64_t now_ms)
{
    DEFER(free_fronts) struct fronts *fronts = calloc(1, sizeof *fronts);
    if (fronts == NULL) return GZ_MEMORY;
    TRY(check_free(db, index, ids->n));
    for (size_t i = 0, n; i < ids->n; i += n) {
        const int64_t first = ids->list[i];
        n = count_ids(ids, i);
        TRY(leave(db, first, first + (int64_t)n - 1, fronts));
        TRY(place_run(db, first, n, index + i, now_ms));
    }
    return add_fronts(db, fronts);
}

enum gz_err outbox_answered(struct db *db, uint64_t seq, uint64_t index, uint32_t count,
                            int64_t now_ms)
{
    DEFER(outbox_ids_free) struct outbox_ids              *ids = calloc(1, sizeof *ids);
    DEFER(outbox_submission_fini) struct outbox_submission s = {0};
    bool                                                   is_carried = false;
    if (ids == NULL) return GZ_MEMORY;
    if (index > INT64_MAX - (uint64_t)count) return GZ_LIMIT;
    TRY(outbox_get_with(db, seq, &s, ids));
    if (s.count != count) return GZ_CORRUPT;
    TRY(outbox_add_answer(db, seq, index, now_ms));
    if (ids->n == count) return outbox_take_places(db, ids, index, now_ms);
    TRY(outbox_is_carried(db, seq, &is_carried));
    return is_carried ? GZ_OK : GZ_CORRUPT;
}

enum gz_err outbox_last_answer(struct db *db, int64_t *answered_ms)
{
    static const char sql[] = "SELECT answered_ms FROM submission_answer ORDER BY seq DESC LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    const enum gz_err e = statement_row(&q);
    *answered_ms = e == GZ_OK ? column_i64(&q, 0) : 0;
    return e == GZ_MISSING ? GZ_OK : e;
}
