#include "store/litigation/loan_and_suit_list_cache.h"

#include "litigation/filing_state_machine.h"
#include "litigation/suit_draft_state.h"
#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

void cached_list_entry_fini(struct cached_list_entry *o)
{
    buf_fini(&o->encrypted_entry);
}

static struct row_sum cached_list_entry_checksum(const struct cached_list_entry *o)
{
    struct row_sum sum;
    row_sum_init(&sum, "overview");
    row_sum_u64(&sum, (uint64_t)o->matter_id);
    row_sum_u64(&sum, (uint64_t)o->suit_id);
    row_sum_u64(&sum, o->change_number);
    row_sum_u64(&sum, o->source_version);
    row_sum_u64(&sum, o->filing_version);
    row_sum_bytes(&sum, buf_bytes(&o->encrypted_entry));
    return sum;
}

static enum gz_err read_next_cache_change_number(struct db *db, uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT coalesce(max(place), 0) + 1 FROM overview");
}

/* Deletes a cached list entry before it is stored again. An UPDATE would not do, because the
 * trigger that marks the loan as changed (overview_forgotten) fires only on INSERT. */
static enum gz_err delete_cached_list_entry(struct db *db, const struct cached_list_entry *o)
{
    return DB_RUN(db, "DELETE FROM overview WHERE matter_id = ? AND suit_id = ?", o->matter_id,
                  o->suit_id);
}

enum gz_err list_cache_put(struct db *db, struct cached_list_entry *o)
{
    static const char sql[] = "INSERT INTO overview (matter_id, suit_id, place, basis,"
                              " round, sealed, row_sum) VALUES (?, ?, ?, ?, ?, ?, ?)";
    TRY(read_next_cache_change_number(db, &o->change_number));
    TRY(delete_cached_list_entry(db, o));
    struct row_sum    sum = cached_list_entry_checksum(o);
    const struct hash end = row_sum_end(&sum);
    return DB_RUN(db, sql, o->matter_id, o->suit_id, o->change_number, o->source_version,
                  o->filing_version, BLOB(buf_bytes(&o->encrypted_entry)), BLOB(BYTES_OF(end.b)));
}

enum gz_err list_cache_put_unless_concurrently_updated(struct db *db, struct cached_list_entry *o)
{
    static const char sql[] = "SELECT coalesce(max(place), 0) = ? FROM overview"
                              " WHERE matter_id = ? AND suit_id = ?";
    DB_FIRST_ROW(q, db, sql, o->change_number, o->matter_id, o->suit_id);
    return column_u64(&q, 0) == 1 ? list_cache_put(db, o) : GZ_OK;
}

/* Invalidates the row instead of deleting it. After a deletion its change number could be reused,
 * and readers that follow change numbers would miss that change. */
static enum gz_err invalidate_cached_list_entry(struct db *db, int64_t matter_id, int64_t suit_id)
{
    DEFER(cached_list_entry_fini) struct cached_list_entry o = {0};
    const enum gz_err e = list_cache_get(db, matter_id, suit_id, &o);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    /* A source_version of 0 marks the cached entry as invalid, because no valid entry has that
     * value. */
    o.source_version = 0;
    return list_cache_put(db, &o);
}

enum gz_err list_cache_invalidate_loan(struct db *db, int64_t matter_id)
{
    return invalidate_cached_list_entry(db, matter_id, 0);
}

enum gz_err list_cache_invalidate_suits_awaiting_filing(struct db *db)
{
    static const char sql[] =
        "SELECT matter_id, id FROM suit s WHERE state <> ? AND (NOT EXISTS"
        " (SELECT 1 FROM filing f WHERE f.suit_id = s.id AND f.state = ?) OR EXISTS"
        " (SELECT 1 FROM filing f JOIN filing_task t ON t.filing_id = f.id"
        "  WHERE f.suit_id = s.id AND t.code = ?))";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_write(db, sql, &q));
    DB_BIND(&q, SUIT_DROPPED, FILING_FILED, FILING_TASK_SUPPLEMENT_DUE);
    while ((e = statement_row(&q)) == GZ_OK)
        TRY(invalidate_cached_list_entry(db, column_i64(&q, 0), column_i64(&q, 1)));
    return e == GZ_MISSING ? GZ_OK : e;
}

#define COLUMNS "matter_id, suit_id, place, basis, round, sealed, row_sum"
enum { SEALED = 5, SUM = 6 };

static enum gz_err read_cached_list_entry(const struct statement *q, struct cached_list_entry *out)
{
    DEFER(cached_list_entry_fini) struct cached_list_entry o = {.matter_id = column_i64(q, 0),
                                                                .suit_id = column_i64(q, 1),
                                                                .change_number = column_u64(q, 2),
                                                                .source_version = column_u64(q, 3),
                                                                .filing_version = column_u64(q, 4)};
    TRY(buf_add(&o.encrypted_entry, column_bytes(q, SEALED)));
    struct row_sum sum = cached_list_entry_checksum(&o);
    TRY(row_sum_check(&sum, q, SUM));
    cached_list_entry_fini(out);
    *out = o;
    o.encrypted_entry = (struct buf){0};
    return GZ_OK;
}

enum gz_err list_cache_get(struct db *db, int64_t matter_id, int64_t suit_id,
                           struct cached_list_entry *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM overview WHERE matter_id = ? AND suit_id = ?",
                 matter_id, suit_id);
    return read_cached_list_entry(&q, out);
}

static enum gz_err visit_list_entry_rows(struct statement *q, cached_list_entry_visitor visit,
                                         void *ctx)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        DEFER(cached_list_entry_fini) struct cached_list_entry o = {0};
        TRY(read_cached_list_entry(q, &o));
        TRY(visit(ctx, &o));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err list_cache_visit_changed_entries(struct db *db, uint64_t after_change_number,
                                             cached_list_entry_visitor visit, void *ctx)
{
    enum { PAGE = 200 };
    static const char sql[] =
        "SELECT " COLUMNS " FROM overview WHERE place > ? ORDER BY place LIMIT ?";
    DB_QUERY(q, db, sql, after_change_number, PAGE);
    return visit_list_entry_rows(&q, visit, ctx);
}

/* Selects the cached list entries of loans that have no active suit. Bind SUIT_DROPPED and
 * SUIT_DRAFTING, the two inactive states, as its parameters. */
#define UNSUED                                                                                     \
    "SELECT " COLUMNS " FROM overview o WHERE suit_id = 0 AND length(sealed) > 0 AND NOT EXISTS"   \
    " (SELECT 1 FROM suit s WHERE s.matter_id = o.matter_id AND s.state NOT IN (?, ?))"

enum gz_err list_cache_visit_unsued_loans(struct db *db, cached_list_entry_visitor visit, void *ctx)
{
    DB_QUERY(q, db, UNSUED " ORDER BY matter_id", SUIT_DROPPED, SUIT_DRAFTING);
    return visit_list_entry_rows(&q, visit, ctx);
}

enum gz_err list_cache_visit_loans_needing_robot_data(struct db *db, size_t max,
                                                      cached_list_entry_visitor visit, void *ctx)
{
    static const char sql[] =
        UNSUED " AND NOT EXISTS (SELECT 1 FROM robot_collection c WHERE c.matter_id = o.matter_id)"
               " AND EXISTS (SELECT 1 FROM record r WHERE r.kind = 'loan.notice'"
               "  AND r.matter_id IN " MATTERS_OF("o.matter_id") ") ORDER BY place LIMIT ?";
    DB_QUERY(q, db, sql, SUIT_DROPPED, SUIT_DRAFTING, max);
    return visit_list_entry_rows(&q, visit, ctx);
}

/* --- finding the suits whose cached list entry is out of date --------------------------------- */

/* A cached entry stores the cache's format version and the progress of the suit's filings in one
 * number: format version * form_step + progress. A change to either makes the entry stale. */
static const uint64_t form_step = UINT64_C(1) << 40;

static enum gz_err visit_stale_suit_rows(struct statement *q, cached_list_entry_visitor visit,
                                         void *ctx, size_t *total)
{
    enum gz_err e;
    *total = 0;
    while ((e = statement_row(q)) == GZ_OK) {
        const struct cached_list_entry o = {.matter_id = column_i64(q, 0),
                                            .suit_id = column_i64(q, 1),
                                            .source_version = column_u64(q, 2),
                                            .filing_version = column_u64(q, 3),
                                            .change_number = column_u64(q, 5)};
        *total = (size_t)column_u64(q, 4);
        TRY(visit(ctx, &o));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

/* The SQL that selects the suits whose cached list entry is missing or stale. Its parameters:
 * - ?1: the cache's format version, multiplied by form_step;
 * - ?2: a row limit or a loan ID, depending on the caller;
 * - ?3: the suit state SUIT_DRAFTING.
 * A loan's stored key is only one byte long once its data was destroyed. */
// clang-format off
#define STALE_SUITS(which, end)                                                                    \
    "SELECT s.matter_id, s.id, s.basis, s.filed, count(*) OVER (), coalesce(o.place, 0) FROM"      \
    " (SELECT id, matter_id, drafted_ms + " LOAN_REVISION(LOAN_OF("suit.matter_id")) " +"          \
    "   (SELECT count(*) FROM loan_mending n WHERE n.matter_id = suit.matter_id) AS basis,"        \
    "   (SELECT ?1 + coalesce(sum(f.version * 16 + f.state), 0) FROM filing f"                     \
    "    WHERE f.suit_id = suit.id) AS filed FROM suit WHERE state <> ?3" which ") s"              \
    " JOIN matter m ON m.id = s.matter_id"                                                         \
    " LEFT JOIN overview o ON o.matter_id = s.matter_id AND o.suit_id = s.id"                      \
    " WHERE CASE WHEN length(m.wrapped_key) = 1 THEN coalesce(length(o.sealed), 0) > 0"            \
    "  ELSE o.basis IS NOT s.basis OR o.round IS NOT s.filed END" end
// clang-format on

static enum gz_err query_suits_with_stale_cache_entry(struct db *db, const char *sql,
                                                      uint64_t          limit_or_loan_id,
                                                      struct statement *q)
{
    TRY(statement_read(db, sql, q));
    DB_BIND(q, OVERVIEW_FORM * form_step, limit_or_loan_id, SUIT_DRAFTING);
    return GZ_OK;
}

enum gz_err list_cache_visit_stale_suits(struct db *db, size_t max, cached_list_entry_visitor visit,
                                         void *ctx, size_t *total)
{
    static const char sql[] = STALE_SUITS("", " ORDER BY coalesce(o.place, 0), s.id LIMIT ?2");
    DEFER(statement_end) struct statement q = {0};
    TRY(query_suits_with_stale_cache_entry(db, sql, max, &q));
    return visit_stale_suit_rows(&q, visit, ctx, total);
}

enum gz_err list_cache_visit_stale_suits_of_loan(struct db *db, int64_t loan_id,
                                                 cached_list_entry_visitor visit, void *ctx)
{
    static const char sql[] = STALE_SUITS(" AND matter_id IN " MATTERS_OF("?2"), "");
    DEFER(statement_end) struct statement q = {0};
    size_t                                all;
    TRY(query_suits_with_stale_cache_entry(db, sql, (uint64_t)loan_id, &q));
    return visit_stale_suit_rows(&q, visit, ctx, &all);
}
