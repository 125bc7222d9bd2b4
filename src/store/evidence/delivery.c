#include "store/evidence/delivery.h"

#include <assert.h>
#include <string.h>

#include "store/db/sql_query_helpers.h"

const char *batch_file_delivery_channel_name(enum delivery_door d)
{
    static const char *const names[] = {"unknown", "command", "inbox", "page"};
    assert(d <= DOOR_PAGE);
    return names[d];
}

const char *batch_file_delivery_state_name(enum delivery_state s)
{
    static const char *const names[] = {"",           "waiting",    "running",   "read",
                                        "read_again", "unreadable", "broken_off"};
    assert(s >= DELIVERY_WAITING && s <= DELIVERY_BROKEN_OFF);
    return names[s];
}

/* --- storing and reading one submitted batch file's row --------------------------------------- */

#define SELECT                                                                                     \
    "SELECT d.id, d.name, d.door, d.person, d.state, d.given_ms, d.ended_ms, d.mends, d.folder,"   \
    " d.file, d.lines, d.reason, d.batch_id, b.rows, b.accepted, b.repeated, b.conflicts,"         \
    " b.refused FROM delivery d LEFT JOIN batch b ON b.id = d.batch_id"

static enum gz_err read_batch_import_result_counts(const struct statement *q, struct batch *out)
{
    if (column_is_null(q, 12)) return GZ_OK;
    out->id = column_i64(q, 12);
    out->rows = column_u64(q, 13);
    out->accepted = column_u64(q, 14);
    out->repeated = column_u64(q, 15);
    out->conflicts = column_u64(q, 16);
    out->refused = column_u64(q, 17);
    return GZ_OK;
}

static enum gz_err read_batch_file_delivery_row(const struct statement *q, struct delivery *out)
{
    struct delivery d = {.id = column_i64(q, 0),
                         .door = (enum delivery_door)column_i64(q, 2),
                         .state = (enum delivery_state)column_i64(q, 4),
                         .given_ms = column_i64(q, 5),
                         .ended_ms = column_i64(q, 6),
                         .mends = column_i64(q, 7),
                         .file = column_u64(q, 9),
                         .lines = column_u64(q, 10)};
    TRY(column_text(q, 1, d.name, sizeof d.name));
    TRY(column_text(q, 3, d.person, sizeof d.person));
    TRY(column_text(q, 8, d.folder, sizeof d.folder));
    TRY(column_text(q, 11, d.reason, sizeof d.reason));
    TRY(read_batch_import_result_counts(q, &d.batch));
    *out = d;
    return GZ_OK;
}

/* Binds the columns that hold a batch file's import progress, for an INSERT or an UPDATE. */
static void bind_batch_file_progress_columns(struct statement *q, const struct delivery *d)
{
    DB_BIND(q, d->state, d->ended_ms, d->folder, d->file, d->lines, d->reason);
    if (d->batch.id == 0) bind_null(q);
    else bind_i64(q, d->batch.id);
}

enum gz_err delivery_add(struct db *db, struct delivery *d)
{
    static const char sql[] =
        "INSERT INTO delivery (state, ended_ms, folder, file, lines, reason, batch_id, name, door,"
        " person, given_ms, mends) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_batch_file_progress_columns(&q, d);
    DB_BIND(&q, d->name, d->door, d->person, d->given_ms, d->mends);
    return statement_insert(&q, &d->id);
}

enum gz_err delivery_set(struct db *db, const struct delivery *d)
{
    static const char sql[] = "UPDATE delivery SET state = ?, ended_ms = ?, folder = ?, file = ?,"
                              " lines = ?, reason = ?, batch_id = ? WHERE id = ?";
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              changed = 0;
    TRY(statement_write(db, sql, &q));
    bind_batch_file_progress_columns(&q, d);
    bind_i64(&q, d->id);
    TRY(statement_run(&q, &changed));
    return changed == 1 ? GZ_OK : GZ_MISSING;
}

enum gz_err batch_file_delivery_get(struct db *db, int64_t id, struct delivery *out)
{
    DB_FIRST_ROW(q, db, SELECT " WHERE d.id = ?", id);
    return read_batch_file_delivery_row(&q, out);
}

enum gz_err delivery_origin(struct db *db, const struct delivery *d, struct delivery *out)
{
    struct delivery first = *d;
    while (first.mends != 0) {
        /* A file can only correct an earlier file. Otherwise this loop might never end. */
        if (first.mends >= first.id && first.id != 0) return GZ_CORRUPT;
        TRY(batch_file_delivery_get(db, first.mends, &first));
    }
    *out = first;
    return GZ_OK;
}

enum gz_err batch_file_delivery_oldest_waiting(struct db *db, struct delivery *out)
{
    DB_FIRST_ROW(q, db, SELECT " WHERE d.state <= 2 AND d.state = 1 ORDER BY d.id LIMIT 1");
    return read_batch_file_delivery_row(&q, out);
}

enum gz_err any_older_batch_file_is_unfinished(struct db *db, int64_t before_ms, bool *out)
{
    return DB_VALUE(out, db,
                    "SELECT EXISTS (SELECT 1 FROM delivery WHERE state <= 2 AND given_ms < ?)",
                    before_ms);
}

enum gz_err batch_file_next_ready_to_import(struct db *db, int64_t after_id, struct delivery *out)
{
    static const char sql[] =
        SELECT " WHERE d.id IN (SELECT min(id) FROM delivery WHERE state <= 2 GROUP BY folder)"
               " AND d.state = 1 AND +d.id > ? ORDER BY d.id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, after_id);
    return read_batch_file_delivery_row(&q, out);
}

/* --- listing and counting submitted batch files ----------------------------------------------- */

enum gz_err batch_file_delivery_list(struct db *db, struct bytes folder_prefix, int64_t before_id,
                                     delivery_visitor visit, void *ctx)
{
    static const char sql[] = SELECT " WHERE d.id < ? AND substr(d.folder, 1, ?) = ?"
                                     " ORDER BY d.id DESC LIMIT ?";
    DB_QUERY(q, db, sql, before_id == 0 ? INT64_MAX : before_id, (int64_t)folder_prefix.n,
             folder_prefix, DELIVERY_PAGE);
    for (;;) {
        struct delivery   d;
        const enum gz_err e = statement_row(&q);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        TRY(read_batch_file_delivery_row(&q, &d));
        TRY(visit(ctx, &d));
    }
}

static enum gz_err run_exists_query_on_upload_folder(struct db *db, const char *sql,
                                                     struct bytes folder, bool *out)
{
    return DB_HAS_ROW(out, db, sql, folder);
}

enum gz_err upload_folder_has_unfinished_batch_file(struct db *db, struct bytes folder, bool *out)
{
    static const char sql[] = "SELECT 1 FROM delivery WHERE state <= 2 AND folder = ? LIMIT 1";
    return run_exists_query_on_upload_folder(db, sql, folder, out);
}

enum gz_err upload_folder_has_any_batch_file(struct db *db, struct bytes folder, bool *out)
{
    return run_exists_query_on_upload_folder(db, "SELECT 1 FROM delivery WHERE folder = ? LIMIT 1",
                                             folder, out);
}

enum gz_err batch_file_delivery_reset_interrupted(struct db *db)
{
    static const char sql[] = "UPDATE delivery SET state = CASE door WHEN 3 THEN 1 ELSE 6 END"
                              " WHERE state <= 2 AND state = 2";
    return DB_RUN(db, sql);
}

/* Counts a batch's records that the courts have not cosigned yet: those that wait to be submitted
 * (table `outbox`), and those whose log position (table `place`) is beyond the cosigned part of the
 * log. A row of either table covers a range of consecutive records. */
enum gz_err batch_count_records_not_cosigned(struct db *db, int64_t batch_id, uint64_t *n)
{
    static const char sql[] =
        "WITH u AS (SELECT coalesce(max(size), 0) AS size FROM publication),"
        " run AS (SELECT record_id AS a, record_id + length(fingerprints) / 32 - 1 AS z FROM outbox"
        "  UNION ALL SELECT record_id + max(0, u.size - log_index), record_id + count - 1"
        "  FROM u, place WHERE log_index > u.size - 4096 AND log_index + count > u.size)"
        " SELECT count(*) FROM run JOIN record r ON r.id BETWEEN run.a AND run.z"
        /* The unary + stops SQLite from building a temporary index of all records for this
         * condition. */
        " WHERE +r.batch_id = ?";
    return DB_VALUE(n, db, sql, batch_id);
}

/* --- error reports of submitted batch files --------------------------------------------------- */

enum gz_err batch_file_delivery_add_error_report(struct db                            *db,
                                                 const struct batch_file_error_report *r)
{
    static const char sql[] =
        "INSERT OR REPLACE INTO delivery_report (delivery_id, until_ms, wrapped_key, text, file)"
        " VALUES (?, ?, ?, ?, ?)";
    return DB_RUN(db, sql, r->delivery_id, r->expires_ms, BLOB(r->wrapped_key), BLOB(r->text),
                  BLOB(r->bad_rows_file));
}

enum gz_err batch_file_delivery_get_error_report(struct db *db, int64_t id,
                                                 struct batch_file_error_report *out,
                                                 uint8_t     wrapped_key[DELIVERY_KEY_MAX],
                                                 struct buf *text, struct buf *bad_rows_file)
{
    static const char sql[] =
        "SELECT until_ms, wrapped_key, text, file FROM delivery_report WHERE delivery_id = ?";
    DB_FIRST_ROW(q, db, sql, id);
    const struct bytes wrapped = column_bytes(&q, 1);
    if (wrapped.n > DELIVERY_KEY_MAX) return GZ_CORRUPT;
    memcpy(wrapped_key, wrapped.p, wrapped.n);
    *out = (struct batch_file_error_report){.delivery_id = id,
                                            .expires_ms = column_i64(&q, 0),
                                            .wrapped_key = {wrapped_key, wrapped.n}};
    if (text != NULL) TRY(buf_add(text, column_bytes(&q, 2)));
    if (bad_rows_file != NULL) TRY(buf_add(bad_rows_file, column_bytes(&q, 3)));
    return GZ_OK;
}

enum gz_err delivery_forget_reports(struct db *db, int64_t now_ms)
{
    return DB_RUN(db, "DELETE FROM delivery_report WHERE until_ms <= ?", now_ms);
}
