#include "store/litigation/suit_version_table.h"

#include <stdlib.h>
#include <string.h>

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"

#define COLUMNS                                                                                    \
    "version, state, drafted_by, drafted_ms, approved_by, approved_ms, downloaded_ms, content,"    \
    " note, sealed, row_sum"
enum { CONTENT = 7, NOTE, SEALED, SUM };

void suit_versions_fini(struct suit_versions *list)
{
    for (size_t i = 0; i < list->n; i++) suit_fini(&list->all[i].suit);
    free(list->all);
    *list = (struct suit_versions){0};
}

static struct row_sum version_checksum(const struct suit *s, int64_t downloaded_ms)
{
    struct row_sum sum;
    row_sum_init(&sum, "suit_version");
    row_sum_bytes(&sum, bytes_str(s->reference));
    row_sum_u64(&sum, s->version);
    row_sum_u64(&sum, (uint64_t)s->state);
    row_sum_u64(&sum, (uint64_t)s->drafted_by);
    row_sum_u64(&sum, (uint64_t)s->drafted_ms);
    row_sum_u64(&sum, (uint64_t)s->approved_by);
    row_sum_u64(&sum, (uint64_t)s->approved_ms);
    row_sum_u64(&sum, (uint64_t)downloaded_ms);
    row_sum_bytes(&sum, BYTES_OF(s->content_hash.b));
    row_sum_bytes(&sum, bytes_str(s->note));
    row_sum_bytes(&sum, buf_bytes(&s->encrypted_draft));
    return sum;
}

enum gz_err suit_version_is_downloaded(struct db *db, const struct suit *version, bool *out)
{
    uint64_t n = 0;
    TRY(DB_VALUE(&n, db,
                 "SELECT count(*) FROM suit_version"
                 " WHERE suit_id = ? AND version = ? AND downloaded_ms > 0",
                 version->id, version->version));
    *out = n > 0;
    return GZ_OK;
}

enum gz_err suit_version_put(struct db *db, const struct suit *version, int64_t downloaded_ms)
{
    static const char  sql[] = "INSERT OR REPLACE INTO suit_version (suit_id, " COLUMNS ")"
                               " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    const struct suit *s = version;
    struct row_sum     sum = version_checksum(s, downloaded_ms);
    const struct hash  end = row_sum_end(&sum);
    bool               is_downloaded;
    TRY(suit_version_is_downloaded(db, s, &is_downloaded));
    if (is_downloaded) return GZ_OK;
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    DB_BIND(&q, s->id, s->version, s->state, s->drafted_by, s->drafted_ms, s->approved_by,
            s->approved_ms, downloaded_ms);
    DB_BIND(&q, BLOB(BYTES_OF(s->content_hash.b)), s->note, BLOB(buf_bytes(&s->encrypted_draft)),
            BLOB(BYTES_OF(end.b)));
    uint64_t changed;
    return statement_run(&q, &changed);
}

static enum gz_err read_version(const struct statement *q, const struct suit *of,
                                struct suit_version *out)
{
    struct suit *s = &out->suit;
    *s = (struct suit){.id = of->id,
                       .matter_id = of->matter_id,
                       .version = column_u64(q, 0),
                       .state = (enum suit_draft_state)column_i64(q, 1),
                       .drafted_by = column_i64(q, 2),
                       .drafted_ms = column_i64(q, 3),
                       .approved_by = column_i64(q, 4),
                       .approved_ms = column_i64(q, 5)};
    out->downloaded_ms = column_i64(q, 6);
    memcpy(s->reference, of->reference, sizeof s->reference);
    TRY(column_hash(q, CONTENT, s->content_hash.b));
    TRY(column_text(q, NOTE, s->note, sizeof s->note));
    TRY(buf_add(&s->encrypted_draft, column_bytes(q, SEALED)));
    struct row_sum sum = version_checksum(s, out->downloaded_ms);
    return row_sum_check(&sum, q, SUM);
}

enum gz_err suit_version_list(struct db *db, const struct suit *s, struct suit_versions *out)
{
    DEFER(suit_versions_fini) struct suit_versions list = {0};
    enum gz_err                                    e;
    DB_QUERY(q, db, "SELECT " COLUMNS " FROM suit_version WHERE suit_id = ? ORDER BY version",
             s->id);
    while ((e = statement_row(&q)) == GZ_OK) {
        struct suit_version *all = reallocarray(list.all, list.n + 1, sizeof *all);
        if (all == NULL) return GZ_MEMORY;
        list.all = all;
        TRY(read_version(&q, s, &all[list.n++]));
    }
    if (e != GZ_MISSING) return e;
    *out = list;
    list = (struct suit_versions){0};
    return GZ_OK;
}

enum gz_err suit_version_next_number(struct db *db, const struct suit *s, uint64_t *out)
{
    uint64_t kept = 0;
    TRY(DB_VALUE(&kept, db, "SELECT coalesce(max(version), 0) FROM suit_version WHERE suit_id = ?",
                 s->id));
    *out = (kept > s->version ? kept : s->version) + 1;
    return GZ_OK;
}
