#include <stdlib.h>
#include <string.h>

#include "core/submission.h"
#include "store/evidence/outbox_inside.h"

/* --- what waits ------------------------------------------------------------------------------- */

struct waiting {
    struct hash fingerprint;
    int64_t     record_id; /* 0: it has got its index */
};
struct outbox_waiting {
    size_t         n, cap;
    struct waiting list[];
};

void outbox_waiting_free(struct outbox_waiting **w)
{
    free(*w);
}

static int waiting_cmp(const void *a, const void *b)
{
    return memcmp(((const struct waiting *)a)->fingerprint.b,
                  ((const struct waiting *)b)->fingerprint.b, HASH_SIZE);
}

static enum gz_err add_row(struct outbox_waiting *w, int64_t first, struct bytes fingerprints)
{
    if (fingerprints.n / HASH_SIZE > w->cap - w->n) return GZ_CORRUPT;
    for (size_t i = 0; i < fingerprints.n / HASH_SIZE; i++) {
        struct waiting *one = &w->list[w->n++];
        memcpy(one->fingerprint.b, fingerprints.p + i * HASH_SIZE, HASH_SIZE);
        one->record_id = first + (int64_t)i;
    }
    return GZ_OK;
}

enum gz_err outbox_waiting_load(struct db *db, struct outbox_waiting **out)
{
    DEFER(statement_end) struct statement             q = {0};
    DEFER(outbox_waiting_free) struct outbox_waiting *w = NULL;
    uint64_t                                          n;
    int64_t                                           oldest_ms;
    enum gz_err                                       e;
    TRY(outbox_count(db, &n, &oldest_ms));
    w = malloc(sizeof *w + (size_t)n * sizeof w->list[0]);
    if (w == NULL) return GZ_MEMORY;
    w->n = 0;
    w->cap = (size_t)n;
    TRY(statement_read(db, "SELECT record_id, fingerprints FROM outbox", &q));
    while ((e = statement_row(&q)) == GZ_OK)
        TRY(add_row(w, column_i64(&q, 0), column_bytes(&q, 1)));
    if (e != GZ_MISSING) return e;
    qsort(w->list, w->n, sizeof w->list[0], waiting_cmp);
    *out = w;
    w = NULL;
    return GZ_OK;
}

/* 0: none. Of several with this fingerprint, which is the same fact, each is given once. */
static int64_t take(struct outbox_waiting *w, const struct hash *fingerprint)
{
    const struct waiting wanted = {.fingerprint = *fingerprint};
    struct waiting      *at = bsearch(&wanted, w->list, w->n, sizeof wanted, waiting_cmp);
    if (at == NULL) return 0;
    while (at > w->list && waiting_cmp(at - 1, &wanted) == 0) at--;
    for (; at < w->list + w->n && waiting_cmp(at, &wanted) == 0; at++) {
        const int64_t id = at->record_id;
        at->record_id = 0;
        if (id != 0) return id;
    }
    return 0;
}

/* --- importing -------------------------------------------------------------------------------- */

/* What the backup had stored under this number: its records wait again. */
static enum gz_err forget_unanswered(struct db *db, uint64_t seq)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db,
                        "DELETE FROM submission WHERE seq = ? AND seq NOT IN"
                        " (SELECT seq FROM submission_answer)",
                        &q));
    bind_u64(&q, seq);
    return statement_run(&q, NULL);
}

/* Runs of items that are records here. */
static enum gz_err take_known(struct db *db, const struct outbox_submission *s,
                              const struct submission_item *items, uint64_t index, int64_t now_ms,
                              struct outbox_waiting *w, uint64_t *lost)
{
    DEFER(outbox_ids_free) struct outbox_ids *ids = calloc(1, sizeof *ids);
    if (ids == NULL) return GZ_MEMORY;
    *lost = 0;
    for (uint32_t i = 0; i < s->count; i++) {
        const int64_t id = take(w, &items[i].fingerprint);
        if (id != 0) ids->list[ids->n++] = id;
        *lost += id == 0;
        if ((id != 0 && i + 1 < s->count) || ids->n == 0) continue;
        TRY(outbox_take_places(db, ids, index + i + (id != 0) - ids->n, now_ms));
        ids->n = 0;
    }
    return GZ_OK;
}

enum gz_err outbox_import(struct db *db, const struct outbox_submission *s,
                          const struct submission_item *items, uint64_t index, int64_t now_ms,
                          struct outbox_waiting *w, uint64_t *lost)
{
    if (s->count > OUTBOX_IDS_MAX || index > INT64_MAX - (uint64_t)s->count) return GZ_LIMIT;
    TRY(forget_unanswered(db, s->seq));
    TRY(outbox_add_submission(db, s, BYTES_LIT(IMPORTED)));
    TRY(outbox_add_answer(db, s->seq, index, now_ms));
    return take_known(db, s, items, index, now_ms, w, lost);
}

enum gz_err outbox_is_imported(struct db *db, uint64_t seq, bool *is_imported)
{
    static const char sql[] = "SELECT 1 FROM submission WHERE seq = ? AND records = '" IMPORTED "'";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_u64(&q, seq);
    const enum gz_err e = statement_row(&q);
    *is_imported = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* A row of place stands for records that follow one another, all of one submission. */
enum gz_err outbox_lost(struct db *db, uint64_t *n, int64_t *since_ms)
{
    static const char sql[] =
        "SELECT l.n, coalesce((SELECT sequenced_ms FROM place WHERE log_index < l.first"
        "  ORDER BY log_index DESC LIMIT 1), 0) FROM"
        " (SELECT coalesce(sum(s.count - coalesce((SELECT sum(p.count) FROM place p WHERE"
        "   p.log_index >= a.log_index AND p.log_index < a.log_index + s.count), 0)), 0) AS n,"
        "  min(a.log_index) AS first FROM submission s JOIN submission_answer a ON a.seq = s.seq"
        "  WHERE s.records = '" IMPORTED "') l";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    TRY(statement_row(&q));
    *n = column_u64(&q, 0);
    *since_ms = column_i64(&q, 1);
    return GZ_OK;
}

enum gz_err outbox_last_import(struct db *db, int64_t *at_ms)
{
    static const char sql[] =
        "SELECT coalesce(max(answered_ms), 0) FROM submission_answer WHERE seq"
        " = (SELECT max(seq) FROM submission WHERE records = '" IMPORTED "')";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    TRY(statement_row(&q));
    *at_ms = column_i64(&q, 0);
    return GZ_OK;
}
