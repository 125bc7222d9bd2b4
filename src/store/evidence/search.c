#include "store/evidence/search.h"

#include "store/evidence/record_head.h"

/* Runs to the end of the page. */
static enum gz_err visit_all(struct statement *q, record_visitor visit, void *ctx)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        struct record r;
        TRY(record_read_head(q, &r));
        TRY(visit(ctx, &r));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

/* A plus keeps the planner from going through all records in the order of their ids. */
#define PAGE " AND +r.id > ? ORDER BY +r.id LIMIT ?"

static void bind_page(struct statement *q, int64_t after)
{
    bind_i64(q, after);
    bind_i64(q, SEARCH_PAGE);
}

/* Those in the log by the first bytes (fingerprint_front) in each part of the index, those that
 * wait one by one: an index over random bytes that every record entered at once would cost more
 * than the record. */
static const char select_by_fingerprint[] = SELECT_HEAD
    "WHERE r.fingerprint = ?1 AND r.id IN (WITH RECURSIVE p(part) AS (SELECT 0 UNION ALL SELECT"
    "  part + 1 FROM p WHERE part < (SELECT max(part) FROM fingerprint))"
    " SELECT record_id FROM p CROSS JOIN fingerprint f ON f.part = p.part AND f.front = ?2"
    " UNION ALL SELECT record_id + instr(fingerprints, ?1) / 32 FROM outbox"
    "  WHERE instr(fingerprints, ?1) > 0) AND +r.id > ?3"
    " ORDER BY +r.id LIMIT ?4";

enum gz_err search_by_fingerprint(struct db *db, struct hash fingerprint, int64_t after,
                                  record_visitor visit, void *ctx)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, select_by_fingerprint, &q));
    bind_blob(&q, BYTES_OF(fingerprint.b));
    bind_i64(&q, fingerprint_front(fingerprint.b));
    bind_page(&q, after);
    return visit_all(&q, visit, ctx);
}

enum gz_err search_by_index(struct db *db, uint64_t index, record_visitor visit, void *ctx)
{
    static const char sql[] = SELECT_HEAD
        "WHERE r.id = (SELECT record_id + ?1 - log_index FROM place WHERE log_index <= ?1"
        " ORDER BY log_index DESC LIMIT 1) AND " RECORD_INDEX " = ?1";
    DEFER(statement_end) struct statement q = {0};
    if (index > INT64_MAX / 2) return GZ_OK; /* a server would refuse to add to it */
    TRY(statement_read(db, sql, &q));
    bind_u64(&q, index);
    return visit_all(&q, visit, ctx);
}

enum gz_err search_by_uuid(struct db *db, struct bytes uuid, record_visitor visit, void *ctx)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, SELECT_HEAD "WHERE r.uuid = ?", &q));
    bind_text(&q, uuid);
    return visit_all(&q, visit, ctx);
}

enum gz_err search_by_event(struct db *db, struct bytes source, struct bytes number,
                            record_visitor visit, void *ctx)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, SELECT_HEAD "WHERE r.source = ? AND r.number = ?", &q));
    bind_text(&q, source);
    bind_text(&q, number);
    return visit_all(&q, visit, ctx);
}

enum gz_err search_next_source(struct db *db, char source[EVENT_SOURCE_MAX + 1])
{
    static const char sql[] = "SELECT source FROM record WHERE source > ? ORDER BY source LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_text(&q, bytes_str(source));
    TRY(statement_row(&q));
    return column_text(&q, 0, source, EVENT_SOURCE_MAX + 1);
}

enum gz_err search_by_matter(struct db *db, int64_t matter_id, int64_t after, record_visitor visit,
                             void *ctx)
{
    static const char sql[] = SELECT_HEAD "WHERE r.id IN " MATTER_PAGE_IDS("") " ORDER BY +r.id";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, matter_id);
    bind_page(&q, after);
    return visit_all(&q, visit, ctx);
}

enum gz_err search_by_loan(struct db *db, int64_t loan_id, int64_t after, record_visitor visit,
                           void *ctx)
{
    /* PostgreSQL would join all records of the loan before it takes the page. */
    static const char sql[] = SELECT_HEAD "WHERE r.id IN " LOAN_PAGE_IDS("") " ORDER BY +r.id";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, loan_id);
    bind_page(&q, after);
    return visit_all(&q, visit, ctx);
}

enum gz_err search_contract(struct db *db, int64_t loan_id, int64_t *record_id)
{
    static const char sql[] = "SELECT id FROM record INDEXED BY record_loan_contract"
                              " WHERE kind = 'loan.contract' AND matter_id = ? ORDER BY id LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, loan_id);
    TRY(statement_row(&q));
    *record_id = column_i64(&q, 0);
    return GZ_OK;
}

enum gz_err search_loan_source(struct db *db, int64_t loan_id, char source[EVENT_SOURCE_MAX + 1])
{
    static const char                     sql[] = "SELECT source FROM record WHERE matter_id = ?"
                                                  " ORDER BY kind <> 'loan.contract', seq LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, loan_id);
    TRY(statement_row(&q));
    return column_text(&q, 0, source, EVENT_SOURCE_MAX + 1);
}

enum gz_err search_by_file(struct db *db, const uint8_t digest[HASH_SIZE], int64_t after,
                           record_visitor visit, void *ctx)
{
    static const char sql[] =
        SELECT_HEAD "WHERE r.id IN (SELECT d.record_id FROM file_digest d WHERE d.digest = ?)" PAGE;
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_blob(&q, (struct bytes){digest, HASH_SIZE});
    bind_page(&q, after);
    return visit_all(&q, visit, ctx);
}

enum gz_err search_all(struct db *db, int64_t after, record_visitor visit, void *ctx)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, SELECT_HEAD "WHERE r.id > ? ORDER BY r.id LIMIT ?", &q));
    bind_page(&q, after);
    return visit_all(&q, visit, ctx);
}

enum gz_err search_by_time(struct db *db, int64_t from_ms, int64_t to_ms, struct bytes kind,
                           int64_t after, record_visitor visit, void *ctx)
{
    /* Ids follow the times as far as clocks do; the index narrows, the order is that of ids. */
    static const char sql[] = SELECT_HEAD
        "WHERE r.id IN (SELECT id FROM record WHERE received_ms >= ? AND received_ms < ?"
        " AND (length(?3) = 0 OR kind = ?3) AND id > ?4 ORDER BY id LIMIT ?5) ORDER BY r.id";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, from_ms);
    bind_i64(&q, to_ms);
    bind_text(&q, kind);
    bind_page(&q, after);
    return visit_all(&q, visit, ctx);
}

enum gz_err file_digest_add(struct db *db, const uint8_t digest[HASH_SIZE], int64_t record_id,
                            unsigned n)
{
    static const char sql[] = "INSERT INTO file_digest (digest, record_id, n) VALUES (?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_blob(&q, (struct bytes){digest, HASH_SIZE});
    bind_i64(&q, record_id);
    bind_u64(&q, n);
    return statement_run(&q, NULL);
}

enum gz_err search_origin(struct db *db, const struct record *r, struct record_origin *out)
{
    static const char sql[] = "SELECT r.source, r.number, coalesce(b.name, ''),"
                              " EXISTS (SELECT 1 FROM correction WHERE record_id = ?1) OR"
                              " EXISTS (SELECT 1 FROM correction WHERE corrects = ?1) OR"
                              " EXISTS (SELECT 1 FROM annotation WHERE record_id = ?1) OR"
                              " EXISTS (SELECT 1 FROM annotation WHERE about = ?1) FROM record r"
                              " LEFT JOIN batch b ON b.id = r.batch_id WHERE r.id = ?1";
    DEFER(statement_end) struct statement q = {0};
    struct record_origin                  o;
    char                                  batch[BATCH_NAME_MAX + 1];
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, r->id);
    TRY(statement_row(&q));
    TRY(column_text(&q, 0, o.source, sizeof o.source));
    TRY(column_text(&q, 1, o.number, sizeof o.number));
    TRY(column_text(&q, 2, batch, sizeof batch));
    o.has_relatives = column_i64(&q, 3) != 0;
    path_text(batch, o.batch, sizeof o.batch);
    *out = o;
    return GZ_OK;
}

enum gz_err search_matter(struct db *db, struct bytes handle, int64_t *matter_id)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT id FROM matter WHERE handle = ?", &q));
    bind_text(&q, handle);
    TRY(statement_row(&q));
    *matter_id = column_i64(&q, 0);
    return GZ_OK;
}
