#include "store/evidence/outbox.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "store/db/row_sum.h"
#include "store/evidence/outbox_inside.h"

enum { ID_TEXT_MAX = 2 * TEXT_U64_SIZE };

void outbox_ids_free(struct outbox_ids **ids)
{
    free(*ids);
}

/* --- lists of records ------------------------------------------------------------------------- */

/* Rows from i on whose numbers follow one another. */
static size_t count_run(const struct outbox_row *rows, size_t i, size_t n)
{
    size_t k = 1;
    while (i + k < n && rows[i + k].record_id == rows[i].record_id + (int64_t)k) k++;
    return k;
}

static enum gz_err write_ids(const struct outbox_row *rows, size_t n, struct buf *out)
{
    for (size_t i = 0, run; i < n; i += run) {
        run = count_run(rows, i, n);
        if (i > 0) TRY(buf_add_byte(out, ' '));
        TRY(buf_addf(out, "%lld", (long long)rows[i].record_id));
        if (run > 1) TRY(buf_addf(out, "-%lld", (long long)rows[i + run - 1].record_id));
    }
    return GZ_OK;
}

static enum gz_err read_run(struct bytes text, struct outbox_ids *ids)
{
    const size_t dash = bytes_find(text, '-');
    uint64_t     first, last;
    TRY(text_to_u64(bytes_slice(text, 0, dash), INT64_MAX, &first));
    last = first;
    if (dash < text.n) TRY(text_to_u64(bytes_slice(text, dash + 1, text.n), INT64_MAX, &last));
    if (last < first || last - first >= OUTBOX_IDS_MAX - ids->n) return GZ_CORRUPT;
    for (uint64_t id = first; id <= last; id++) ids->list[ids->n++] = (int64_t)id;
    return GZ_OK;
}

static enum gz_err read_ids(struct bytes text, struct outbox_ids *ids)
{
    if (bytes_eq(text, BYTES_LIT(CARRIED))) return GZ_OK;
    while (text.n > 0) {
        const size_t end = bytes_find(text, ' ');
        if (read_run(bytes_slice(text, 0, end), ids) != GZ_OK) return GZ_CORRUPT;
        text = bytes_slice(text, end < text.n ? end + 1 : end, text.n);
    }
    return GZ_OK;
}

/* --- rows that wait --------------------------------------------------------------------------- */

static enum gz_err add_run(struct db *db, int64_t first, const struct hash *fingerprints, size_t n)
{
    static const char sql[] = "INSERT INTO outbox (record_id, fingerprints) VALUES (?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, first);
    bind_blob(&q, (struct bytes){fingerprints->b, n * HASH_SIZE});
    return statement_run(&q, NULL);
}

enum gz_err outbox_add(struct db *db, int64_t record_id, struct hash fingerprint)
{
    return add_run(db, record_id, &fingerprint, 1);
}

enum gz_err outbox_run_end(struct db *db, struct outbox_run *run)
{
    const size_t n = run->n;
    run->n = 0;
    return n == 0 ? GZ_OK : add_run(db, run->first, run->fingerprints, n);
}

enum gz_err outbox_run_add(struct db *db, struct outbox_run *run, int64_t record_id,
                           struct hash fingerprint)
{
    if (run->n == OUTBOX_RUN_MAX || record_id != run->first + (int64_t)run->n)
        TRY(outbox_run_end(db, run));
    if (run->n == 0) run->first = record_id;
    run->fingerprints[run->n++] = fingerprint;
    return GZ_OK;
}

#define UNANSWERED "s.seq > (SELECT coalesce(max(seq), 0) FROM submission_answer)"

int outbox_id_cmp(const void *a, const void *b)
{
    const int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;
    return x < y ? -1 : x > y;
}

/* The numbers of the records that stand in a submission already, ascending. Nearly always none; on
 * the chain those of several full ones. */
static enum gz_err read_bound(struct db *db, struct buf *out)
{
    static const char sql[] = "SELECT s.records FROM submission s WHERE " UNANSWERED;
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, sql, &q));
    while ((e = statement_row(&q)) == GZ_OK) {
        DEFER(outbox_ids_free) struct outbox_ids *ids = calloc(1, sizeof *ids);
        if (ids == NULL) return GZ_MEMORY;
        TRY(read_ids(column_bytes(&q, 0), ids));
        TRY(buf_add(out, (struct bytes){(const uint8_t *)ids->list, ids->n * sizeof ids->list[0]}));
    }
    if (e != GZ_MISSING) return e;
    if (out->n > 0) qsort(out->p, out->n / sizeof(int64_t), sizeof(int64_t), outbox_id_cmp);
    return GZ_OK;
}

static bool is_bound(const struct buf *bound, int64_t id)
{
    return bound->n > 0 &&
           bsearch(&id, bound->p, bound->n / sizeof id, sizeof id, outbox_id_cmp) != NULL;
}

/* A correction waits alone, and until the log has what it corrects. */
#define CORRECTED_PLACE PLACE_OF("c.corrects")
#define CORRECTED_INDEX INDEX_OF("c.corrects")
static const char select_waiting[] =
    "SELECT o.record_id, o.fingerprints, " CORRECTED_INDEX
    " FROM outbox o LEFT JOIN correction c ON c.record_id = o.record_id"
    " LEFT JOIN " CORRECTED_PLACE
    " WHERE c.record_id IS NULL OR p.log_index IS NOT NULL ORDER BY o.record_id LIMIT ?";

/* The records of a row of select_waiting that stand in no submission, to rows[*n…max). */
static enum gz_err read_waiting(const struct statement *q, const struct buf *bound,
                                struct outbox_row *rows, size_t max, size_t *n)
{
    const int64_t first = column_i64(q, 0);
    struct bytes  rest = column_bytes(q, 1);
    for (int64_t id = first; rest.n >= HASH_SIZE && *n < max; id++) {
        struct outbox_row *row = &rows[*n];
        *row = (struct outbox_row){.record_id = id,
                                   .has_supersedes = !column_is_null(q, 2),
                                   .supersedes_index = column_u64(q, 2)};
        memcpy(row->fingerprint.b, rest.p, HASH_SIZE);
        rest = bytes_slice(rest, HASH_SIZE, rest.n);
        *n += !is_bound(bound, id);
    }
    return rest.n % HASH_SIZE == 0 ? GZ_OK : GZ_CORRUPT;
}

enum gz_err outbox_next(struct db *db, struct outbox_row *rows, size_t max, size_t *n)
{
    DEFER(buf_fini) struct buf            bound = {0};
    DEFER(statement_end) struct statement q = {0};
    size_t                                got = 0;
    enum gz_err                           e = GZ_MISSING;
    TRY(read_bound(db, &bound));
    TRY(statement_read(db, select_waiting, &q));
    bind_u64(&q, max + bound.n / sizeof(int64_t)); /* a row has one record at least */
    while (got < max && (e = statement_row(&q)) == GZ_OK)
        TRY(read_waiting(&q, &bound, rows, max, &got));
    if (e != GZ_OK && e != GZ_MISSING) return e;
    *n = got;
    return GZ_OK;
}

/* --- submissions ------------------------------------------------------------------------------ */

void outbox_submission_fini(struct outbox_submission *s)
{
    buf_fini(&s->wire);
}

enum gz_err outbox_last_seq(struct db *db, uint64_t *seq)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT coalesce(max(seq), 0) FROM submission", &q));
    TRY(statement_row(&q));
    *seq = column_u64(&q, 0);
    return GZ_OK;
}

/* records: empty where the log had answered before they were listed. */
static struct row_sum sum_of(uint64_t seq, uint32_t count, struct bytes wire, struct bytes records)
{
    struct row_sum s;
    row_sum_init(&s, "submission");
    row_sum_u64(&s, seq);
    row_sum_u64(&s, count);
    row_sum_bytes(&s, wire);
    if (records.n > 0) row_sum_bytes(&s, records);
    return s;
}

enum gz_err outbox_add_submission(struct db *db, const struct outbox_submission *s,
                                  struct bytes records)
{
    static const char sql[] =
        "INSERT INTO submission (seq, count, wire, records, row_sum) VALUES (?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    struct row_sum    sum = sum_of(s->seq, s->count, buf_bytes(&s->wire), records);
    const struct hash h = row_sum_end(&sum);
    TRY(statement_write(db, sql, &q));
    bind_u64(&q, s->seq);
    bind_u64(&q, s->count);
    bind_blob(&q, buf_bytes(&s->wire));
    bind_text(&q, records);
    bind_blob(&q, BYTES_OF(h.b));
    return statement_run(&q, NULL);
}

/* GZ_CONFLICT: one of them does not wait, or stands in a submission. */
static enum gz_err check_waiting(struct db *db, const struct outbox_row *rows, size_t n)
{
    static const char sql[] =
        "SELECT coalesce(sum(min(record_id + length(fingerprints) / 32, ?2 + 1)"
        " - max(record_id, ?1)), 0)" HOLDING;
    DEFER(buf_fini) struct buf bound = {0};
    TRY(read_bound(db, &bound));
    for (size_t i = 0, run; i < n; i += run) {
        DEFER(statement_end) struct statement q = {0};
        run = count_run(rows, i, n);
        TRY(statement_read(db, sql, &q));
        bind_i64(&q, rows[i].record_id);
        bind_i64(&q, rows[i + run - 1].record_id);
        TRY(statement_row(&q));
        if (column_u64(&q, 0) != run) return GZ_CONFLICT;
        for (size_t k = i; k < i + run; k++)
            if (is_bound(&bound, rows[k].record_id)) return GZ_CONFLICT;
    }
    return GZ_OK;
}

enum gz_err outbox_store(struct db *db, const struct outbox_submission *s,
                         const struct outbox_row *rows)
{
    DEFER(buf_fini) struct buf records = {0};
    TRY(check_waiting(db, rows, s->count));
    TRY(write_ids(rows, s->count, &records));
    return outbox_add_submission(db, s, buf_bytes(&records));
}

static enum gz_err get_records(struct db *db, uint64_t seq, struct buf *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT records FROM submission WHERE seq = ?", &q));
    bind_u64(&q, seq);
    TRY(statement_row(&q));
    return buf_add(out, column_bytes(&q, 0));
}

enum gz_err outbox_sign_anew(struct db *db, const struct outbox_submission *s)
{
    static const char sql[] =
        "UPDATE submission SET wire = ?, row_sum = ? WHERE seq = ? AND count = ?"
        " AND seq NOT IN (SELECT seq FROM submission_answer)";
    DEFER(statement_end) struct statement q = {0};
    DEFER(buf_fini) struct buf            records = {0};
    uint64_t                              changed = 0;
    TRY(get_records(db, s->seq, &records));
    struct row_sum    sum = sum_of(s->seq, s->count, buf_bytes(&s->wire), buf_bytes(&records));
    const struct hash h = row_sum_end(&sum);
    TRY(statement_write(db, sql, &q));
    bind_blob(&q, buf_bytes(&s->wire));
    bind_blob(&q, BYTES_OF(h.b));
    bind_u64(&q, s->seq);
    bind_u64(&q, s->count);
    TRY(statement_run(&q, &changed));
    return changed == 1 ? GZ_OK : GZ_CONFLICT;
}

#define SELECT_SUBMISSION "SELECT s.seq, s.count, s.wire, s.records, s.row_sum FROM submission s "

static enum gz_err read_submission(struct statement *q, struct outbox_submission *out,
                                   struct outbox_ids *ids)
{
    struct outbox_submission s = {0};
    TRY(statement_row(q));
    s.seq = column_u64(q, 0);
    const uint64_t     count = column_u64(q, 1);
    const struct bytes wire = column_bytes(q, 2), records = column_bytes(q, 3);
    if (count > UINT32_MAX) return GZ_CORRUPT;
    s.count = (uint32_t)count;
    struct row_sum sum = sum_of(s.seq, s.count, wire, records);
    TRY(row_sum_check(&sum, q, 4));
    if (ids != NULL) TRY(read_ids(records, ids));
    TRY(buf_add(&s.wire, wire));
    *out = s;
    return GZ_OK;
}

enum gz_err outbox_unanswered(struct db *db, struct outbox_submission *out)
{
    static const char sql[] = SELECT_SUBMISSION "WHERE " UNANSWERED " ORDER BY s.seq LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    return read_submission(&q, out, NULL);
}

enum gz_err outbox_get_with(struct db *db, uint64_t seq, struct outbox_submission *out,
                            struct outbox_ids *ids)
{
    DEFER(statement_end) struct statement q = {0};
    if (seq > INT64_MAX) return GZ_MISSING;
    TRY(statement_read(db, SELECT_SUBMISSION "WHERE s.seq = ?", &q));
    bind_u64(&q, seq);
    return read_submission(&q, out, ids);
}

enum gz_err outbox_get(struct db *db, uint64_t seq, struct outbox_submission *out)
{
    return outbox_get_with(db, seq, out, NULL);
}

enum gz_err outbox_count(struct db *db, uint64_t *waiting, int64_t *oldest_ms)
{
    static const char sql[] =
        "SELECT (SELECT coalesce(sum(length(fingerprints)), 0) / 32 FROM outbox), coalesce((SELECT"
        " received_ms FROM record WHERE id = (SELECT min(record_id) FROM outbox)), 0)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    TRY(statement_row(&q));
    *waiting = column_u64(&q, 0);
    *oldest_ms = column_i64(&q, 1);
    return GZ_OK;
}
