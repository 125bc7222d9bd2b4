#include "store/litigation/filing.h"

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"

#define COLUMNS                                                                                    \
    "id, matter_id, suit_id, reference, kind, state, version, fence_s, sent_s, tries, due_s,"      \
    " filed_by, approved, line, sealed, status, receipt, row_sum, batch"
enum { SEALED = 14, STATUS, RECEIPT, SUM, BATCH };

void filing_fini(struct filing *f)
{
    buf_fini(&f->sealed);
    buf_fini(&f->status);
    buf_fini(&f->receipt);
}

static struct row_sum filing_row_checksum(const struct filing *f)
{
    const struct filing_delivery_state *c = &f->context;
    struct row_sum                      sum;
    row_sum_init(&sum, "filing");
    row_sum_u64(&sum, (uint64_t)f->matter_id);
    row_sum_u64(&sum, (uint64_t)f->suit_id);
    row_sum_bytes(&sum, bytes_str(f->reference));
    row_sum_bytes(&sum, bytes_str(f->kind));
    row_sum_u64(&sum, (uint64_t)c->state << 32 | c->retry_count);
    row_sum_u64(&sum, c->version);
    row_sum_u64(&sum, (uint64_t)c->in_flight_until_s);
    row_sum_u64(&sum, (uint64_t)c->sent_s);
    row_sum_u64(&sum, (uint64_t)f->due_s);
    row_sum_u64(&sum, (uint64_t)f->filed_by);
    row_sum_bytes(&sum, BYTES_OF(f->approved.b));
    row_sum_bytes(&sum, BYTES_OF(f->line.b));
    row_sum_bytes(&sum, buf_bytes(&f->sealed));
    row_sum_bytes(&sum, buf_bytes(&f->status));
    row_sum_bytes(&sum, buf_bytes(&f->receipt));
    /* An empty batch name is not added to the checksum, so that rows written before the column
     * `batch` existed keep valid checksums. */
    if (f->batch[0] != 0) row_sum_bytes(&sum, bytes_str(f->batch));
    return sum;
}

static enum gz_err read_filing(const struct statement *q, struct filing *out)
{
    DEFER(filing_fini) struct filing f = {.id = column_i64(q, 0),
                                          .matter_id = column_i64(q, 1),
                                          .suit_id = column_i64(q, 2),
                                          .context = {.state = (enum filing_state)column_i64(q, 5),
                                                      .version = column_u64(q, 6),
                                                      .in_flight_until_s = column_i64(q, 7),
                                                      .sent_s = column_i64(q, 8),
                                                      .retry_count = (uint32_t)column_i64(q, 9)},
                                          .due_s = column_i64(q, 10),
                                          .filed_by = column_i64(q, 11)};
    TRY(column_text(q, 3, f.reference, sizeof f.reference));
    TRY(column_text(q, 4, f.kind, sizeof f.kind));
    TRY(column_hash(q, 12, f.approved.b));
    TRY(column_hash(q, 13, f.line.b));
    TRY(column_text(q, BATCH, f.batch, sizeof f.batch));
    TRY(buf_add(&f.sealed, column_bytes(q, SEALED)));
    TRY(buf_add(&f.status, column_bytes(q, STATUS)));
    TRY(buf_add(&f.receipt, column_bytes(q, RECEIPT)));
    struct row_sum sum = filing_row_checksum(&f);
    TRY(row_sum_check(&sum, q, SUM));
    if (filing_state_name(f.context.state)[0] == 0) return GZ_CORRUPT;
    filing_fini(out);
    *out = f;
    f = (struct filing){0};
    return GZ_OK;
}

static void bind_mutable_filing_columns(struct statement *q, const struct filing *f,
                                        const struct hash *sum)
{
    const struct filing_delivery_state *c = &f->context;
    DB_BIND(q, c->state, c->version, c->in_flight_until_s, c->sent_s, c->retry_count, f->due_s,
            f->filed_by, BLOB(BYTES_OF(f->approved.b)), BLOB(BYTES_OF(f->line.b)),
            BLOB(buf_bytes(&f->sealed)), buf_bytes(&f->status), buf_bytes(&f->receipt),
            BLOB(BYTES_OF(sum->b)), f->batch);
}

enum gz_err filing_add(struct db *db, struct filing *f)
{
    static const char sql[] =
        "INSERT INTO filing (matter_id, suit_id, reference, kind, state, version, fence_s, sent_s,"
        " tries, due_s, filed_by, approved, line, sealed, status, receipt, row_sum,"
        " batch) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    struct row_sum                        sum = filing_row_checksum(f);
    const struct hash                     end = row_sum_end(&sum);
    TRY(statement_write(db, sql, &q));
    DB_BIND(&q, f->matter_id, f->suit_id, f->reference, f->kind);
    bind_mutable_filing_columns(&q, f, &end);
    return statement_insert(&q, &f->id);
}

enum gz_err filing_update(struct db *db, const struct filing *f)
{
    static const char sql[] =
        "UPDATE filing SET state = ?, version = ?, fence_s = ?, sent_s = ?, tries = ?, due_s = ?,"
        " filed_by = ?, approved = ?, line = ?, sealed = ?, status = ?, receipt = ?, row_sum = ?,"
        " batch = ? WHERE id = ?";
    DEFER(statement_end) struct statement q = {0};
    struct row_sum                        sum = filing_row_checksum(f);
    const struct hash                     end = row_sum_end(&sum);
    uint64_t                              changed = 0;
    TRY(statement_write(db, sql, &q));
    bind_mutable_filing_columns(&q, f, &end);
    bind_i64(&q, f->id);
    TRY(statement_run(&q, &changed));
    return changed == 1 ? GZ_OK : GZ_MISSING;
}

enum filing_kind filing_kind_of(const struct filing *f)
{
    static const char *const names[FILING_OF_OTHER] = {"first_instance", "supplement", "amendment",
                                                       "withdrawal"};
    enum filing_kind         kind = FILING_OF_SUIT;
    while (kind < FILING_OF_OTHER && strcmp(f->kind, names[kind]) != 0) kind++;
    return kind;
}

enum gz_err filing_get(struct db *db, struct bytes reference, struct filing *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM filing WHERE reference = ?", reference);
    return read_filing(&q, out);
}

enum gz_err filing_get_by_id(struct db *db, int64_t id, struct filing *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM filing WHERE id = ?", id);
    return read_filing(&q, out);
}

static const char in_state[] = "SELECT " COLUMNS " FROM filing WHERE state = ? ORDER BY id";

static enum gz_err visit_filings(struct db *db, const char *sql, int64_t parameter,
                                 filing_visitor visit, void *ctx)
{
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(sql == in_state ? statement_read_long(db, sql, &q) : statement_read(db, sql, &q));
    bind_i64(&q, parameter);
    while ((e = statement_row(&q)) == GZ_OK) {
        DEFER(filing_fini) struct filing f = {0};
        TRY(read_filing(&q, &f));
        TRY(visit(ctx, &f));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err filing_list_of_suit(struct db *db, int64_t suit_id, filing_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT " COLUMNS " FROM filing WHERE suit_id = ? ORDER BY id";
    return visit_filings(db, sql, suit_id, visit, ctx);
}

enum gz_err filing_list_in_state(struct db *db, enum filing_state s, filing_visitor visit,
                                 void *ctx)
{
    return visit_filings(db, in_state, s, visit, ctx);
}

/* SQL for the filings that are due to be sent or polled through the court's API. Two kinds are
 * excluded:
 * - filings that robots submit on websites, because the API would report them as absent and they
 * could be filed twice;
 * - follow-up filings whose suit is being sent again (states 1 to 3: ready, sent, unknown). */
#define DUE                                                                                        \
    " FROM filing f WHERE due_s > 0 AND NOT EXISTS"                                                \
    " (SELECT 1 FROM site_filing s WHERE s.filing_id = f.id) AND NOT EXISTS"                       \
    " (SELECT 1 FROM filing s WHERE s.suit_id = f.suit_id AND s.id < f.id"                         \
    " AND s.kind = 'first_instance' AND s.state <= 3)"

enum gz_err filing_list_due_ids(struct db *db, int64_t now_s, int64_t *ids, size_t max, size_t *n)
{
    enum gz_err e = GZ_MISSING;
    DB_QUERY(q, db, "SELECT id" DUE " AND due_s <= ? ORDER BY id LIMIT ?", now_s, max);
    *n = 0;
    while (*n < max && (e = statement_row(&q)) == GZ_OK) ids[(*n)++] = column_i64(&q, 0);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err filing_next_due_time(struct db *db, int64_t *at_s)
{
    return DB_VALUE(at_s, db, "SELECT due_s" DUE " ORDER BY due_s LIMIT 1");
}
