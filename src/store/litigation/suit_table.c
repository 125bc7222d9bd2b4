#include "store/litigation/suit_table.h"

#include <string.h>

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"
#include "store/litigation/suit_handover.h"
#include "store/loan_matters.h"

#define COLUMNS                                                                                    \
    "id, matter_id, reference, state, version, drafted_by, drafted_ms, coalesce(approved_by, 0),"  \
    " coalesce(approved_ms, 0), content, note, sealed, row_sum"
#define OF_LOAN "SELECT " COLUMNS " FROM suit WHERE matter_id IN " MATTERS_OF(LOAN_OF("?1"))
enum { SEALED = 11, SUM = 12 };

void suit_fini(struct suit *s)
{
    buf_fini(&s->encrypted_draft);
}

static struct row_sum suit_row_checksum(const struct suit *s)
{
    struct row_sum sum;
    row_sum_init(&sum, "suit");
    row_sum_u64(&sum, (uint64_t)s->matter_id);
    row_sum_bytes(&sum, bytes_str(s->reference));
    row_sum_u64(&sum, (uint64_t)s->state);
    row_sum_u64(&sum, s->version);
    row_sum_u64(&sum, (uint64_t)s->drafted_by);
    row_sum_u64(&sum, (uint64_t)s->drafted_ms);
    row_sum_u64(&sum, (uint64_t)s->approved_by);
    row_sum_u64(&sum, (uint64_t)s->approved_ms);
    row_sum_bytes(&sum, BYTES_OF(s->content_hash.b));
    row_sum_bytes(&sum, bytes_str(s->note));
    row_sum_bytes(&sum, buf_bytes(&s->encrypted_draft));
    return sum;
}

static enum gz_err read_suit(const struct statement *q, struct suit *out)
{
    DEFER(suit_fini) struct suit s = {.id = column_i64(q, 0),
                                      .matter_id = column_i64(q, 1),
                                      .state = (enum suit_draft_state)column_i64(q, 3),
                                      .version = column_u64(q, 4),
                                      .drafted_by = column_i64(q, 5),
                                      .drafted_ms = column_i64(q, 6),
                                      .approved_by = column_i64(q, 7),
                                      .approved_ms = column_i64(q, 8)};
    TRY(column_text(q, 2, s.reference, sizeof s.reference));
    TRY(column_hash(q, 9, s.content_hash.b));
    TRY(column_text(q, 10, s.note, sizeof s.note));
    TRY(buf_add(&s.encrypted_draft, column_bytes(q, SEALED)));
    struct row_sum sum = suit_row_checksum(&s);
    TRY(row_sum_check(&sum, q, SUM));
    suit_fini(out);
    *out = s;
    s.encrypted_draft = (struct buf){0};
    return GZ_OK;
}

static void bind_mutable_suit_columns(struct statement *q, const struct suit *s,
                                      const struct hash *sum)
{
    DB_BIND(q, s->state, s->version, s->drafted_by, s->drafted_ms);
    if (s->approved_by == 0) bind_null(q);
    else bind_i64(q, s->approved_by);
    if (s->approved_by == 0) bind_null(q);
    else bind_i64(q, s->approved_ms);
    DB_BIND(q, BLOB(BYTES_OF(s->content_hash.b)), s->note, BLOB(buf_bytes(&s->encrypted_draft)),
            BLOB(BYTES_OF(sum->b)));
}

enum gz_err suit_add(struct db *db, struct suit *s)
{
    static const char sql[] =
        "INSERT INTO suit (matter_id, reference, state, version, drafted_by, drafted_ms,"
        " approved_by, approved_ms, content, note, sealed, row_sum)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    struct row_sum                        sum = suit_row_checksum(s);
    const struct hash                     end = row_sum_end(&sum);
    TRY(statement_write(db, sql, &q));
    DB_BIND(&q, s->matter_id, s->reference);
    bind_mutable_suit_columns(&q, s, &end);
    return statement_insert(&q, &s->id);
}

enum gz_err suit_update(struct db *db, const struct suit *s)
{
    static const char sql[] = "UPDATE suit SET state = ?, version = ?, drafted_by = ?,"
                              " drafted_ms = ?, approved_by = ?, approved_ms = ?, content = ?,"
                              " note = ?, sealed = ?, row_sum = ?,"
                              " former_approved_ms = coalesce(approved_ms, former_approved_ms)"
                              " WHERE id = ?";
    DEFER(statement_end) struct statement q = {0};
    struct row_sum                        sum = suit_row_checksum(s);
    const struct hash                     end = row_sum_end(&sum);
    uint64_t                              changed = 0;
    TRY(statement_write(db, sql, &q));
    bind_mutable_suit_columns(&q, s, &end);
    bind_i64(&q, s->id);
    TRY(statement_run(&q, &changed));
    return changed == 1 ? GZ_OK : GZ_MISSING;
}

enum gz_err suit_get(struct db *db, struct bytes reference, struct suit *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM suit WHERE reference = ?", reference);
    return read_suit(&q, out);
}

enum gz_err suit_get_by_id(struct db *db, int64_t id, struct suit *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM suit WHERE id = ?", id);
    return read_suit(&q, out);
}

static enum gz_err get_newest_suit(struct db *db, int64_t matter_id, struct suit *out,
                                   enum suit_draft_state except)
{
    static const char sql[] = OF_LOAN
        " AND state NOT IN (?2, ?3) ORDER BY " IS_JOINED("suit.matter_id") ", id DESC LIMIT 1";
    DB_FIRST_ROW(q, db, sql, matter_id, SUIT_DROPPED, except);
    return read_suit(&q, out);
}

enum gz_err suit_get_newest_of_loan(struct db *db, int64_t matter_id, struct suit *out)
{
    return get_newest_suit(db, matter_id, out, SUIT_ENTERED);
}

enum gz_err suit_get_shown_for_loan(struct db *db, int64_t matter_id, struct suit *out)
{
    return get_newest_suit(db, matter_id, out, SUIT_DRAFTING);
}

enum gz_err suit_save_copy_of_reviewed_draft(struct db *db, int64_t id)
{
    static const char sql[] =
        "INSERT OR REPLACE INTO suit_former (suit_id, state, version, content, sealed)"
        " SELECT id, state, version, content, sealed FROM suit WHERE id = ? AND state IN (?, ?)";
    return DB_RUN(db, sql, id, SUIT_APPROVED, SUIT_RETURNED);
}

enum gz_err suit_get_last_reviewed_draft(struct db *db, const struct suit *s, struct suit *out)
{
    DB_FIRST_ROW(q, db, "SELECT state, version, content, sealed FROM suit_former WHERE suit_id = ?",
                 s->id);
    struct suit former = {.id = s->id,
                          .matter_id = s->matter_id,
                          .state = (enum suit_draft_state)column_i64(&q, 0),
                          .version = column_u64(&q, 1)};
    memcpy(former.reference, s->reference, sizeof former.reference);
    TRY(column_hash(&q, 2, former.content_hash.b));
    TRY(buf_add(&former.encrypted_draft, column_bytes(&q, 3)));
    suit_fini(out);
    *out = former;
    return GZ_OK;
}

enum gz_err suit_count_by_reference_prefix(struct db *db, struct bytes prefix, uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT count(*) FROM suit WHERE substr(reference, 1, ?) = ?",
                    prefix.n, prefix);
}

static enum gz_err visit_suits(struct statement *q, suit_visitor visit, void *ctx)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        DEFER(suit_fini) struct suit s = {0};
        TRY(read_suit(q, &s));
        TRY(visit(ctx, &s));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err suit_list(struct db *db, suit_visitor visit, void *ctx)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read_long(db, "SELECT " COLUMNS " FROM suit ORDER BY id DESC", &q));
    return visit_suits(&q, visit, ctx);
}

enum gz_err suit_list_of_loan(struct db *db, int64_t matter_id, suit_visitor visit, void *ctx)
{
    DB_QUERY(q, db, OF_LOAN " ORDER BY +id DESC", matter_id);
    return visit_suits(&q, visit, ctx);
}

#define HEADS                                                                                      \
    "SELECT s.id, s.matter_id, s.reference, s.state, s.drafted_by, s.drafted_ms,"                  \
    " coalesce(s.approved_ms, s.former_approved_ms, 0), a.person, o.id, o.person"                  \
    " FROM suit s JOIN account a ON a.id = s.drafted_by"                                           \
    " JOIN account o ON o.id = " OFFICER_OF_SUIT("s")

static enum gz_err visit_suit_metadata_rows(struct statement *q, suit_metadata_visitor visit,
                                            void *ctx)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        struct suit_metadata s = {.id = column_i64(q, 0),
                                  .matter_id = column_i64(q, 1),
                                  .state = (enum suit_draft_state)column_i64(q, 3),
                                  .drafted_by = column_i64(q, 4),
                                  .drafted_ms = column_i64(q, 5),
                                  .approved_ms = column_i64(q, 6),
                                  .drafter = column_bytes(q, 7),
                                  .officer_id = column_i64(q, 8),
                                  .officer = column_bytes(q, 9)};
        TRY(column_text(q, 2, s.reference, sizeof s.reference));
        TRY(visit(ctx, &s));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err suit_list_metadata(struct db *db, suit_metadata_visitor visit, void *ctx)
{
    DB_QUERY(q, db, HEADS " ORDER BY s.id DESC");
    return visit_suit_metadata_rows(&q, visit, ctx);
}

enum gz_err suit_list_metadata_of_loan(struct db *db, int64_t matter_id,
                                       suit_metadata_visitor visit, void *ctx)
{
    DB_QUERY(q, db, HEADS " WHERE s.matter_id = ? ORDER BY s.id DESC", matter_id);
    return visit_suit_metadata_rows(&q, visit, ctx);
}
