#include "store/litigation/court_document.h"

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"

void court_document_fini(struct court_document *p)
{
    buf_fini(&p->encrypted_content);
}

static struct row_sum court_document_checksum(const struct court_document *p)
{
    struct row_sum sum;
    row_sum_init(&sum, "court_paper");
    row_sum_u64(&sum, (uint64_t)p->filing_id);
    row_sum_bytes(&sum, BYTES_OF(p->sm3.b));
    row_sum_bytes(&sum, bytes_str(p->slot));
    row_sum_bytes(&sum, bytes_str(p->name));
    row_sum_bytes(&sum, buf_bytes(&p->encrypted_content));
    return sum;
}

enum gz_err court_document_add(struct db *db, const struct court_document *p)
{
    static const char sql[] = "INSERT INTO court_paper (filing_id, content, slot, name, sealed,"
                              " row_sum) VALUES (?, ?, ?, ?, ?, ?)";
    struct row_sum    sum = court_document_checksum(p);
    const struct hash end = row_sum_end(&sum);
    return DB_RUN(db, sql, p->filing_id, BLOB(BYTES_OF(p->sm3.b)), p->slot, p->name,
                  BLOB(buf_bytes(&p->encrypted_content)), BLOB(BYTES_OF(end.b)));
}

static enum gz_err read_court_document_metadata(const struct statement *q, struct court_document *p)
{
    TRY(column_hash(q, 0, p->sm3.b));
    TRY(column_text(q, 1, p->slot, sizeof p->slot));
    return column_text(q, 2, p->name, sizeof p->name);
}

static enum gz_err read_court_document_row(const struct statement *q, struct court_document *p)
{
    TRY(read_court_document_metadata(q, p));
    TRY(buf_add(&p->encrypted_content, column_bytes(q, 3)));
    struct row_sum sum = court_document_checksum(p);
    return row_sum_check(&sum, q, 4);
}

enum gz_err court_document_list(struct db *db, int64_t filing_id, court_document_visitor visit,
                                void *ctx)
{
    static const char sql[] = "SELECT content, slot, name, sealed, row_sum FROM court_paper"
                              " WHERE filing_id = ? ORDER BY id";
    enum gz_err       e;
    DB_QUERY(q, db, sql, filing_id);
    while ((e = statement_row(&q)) == GZ_OK) {
        DEFER(court_document_fini) struct court_document p = {.filing_id = filing_id};
        TRY(read_court_document_row(&q, &p));
        TRY(visit(ctx, &p));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err court_document_list_metadata(struct db *db, int64_t filing_id,
                                         court_document_visitor visit, void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT content, slot, name FROM court_paper WHERE filing_id = ? ORDER BY id",
             filing_id);
    while ((e = statement_row(&q)) == GZ_OK) {
        struct court_document p = {.filing_id = filing_id};
        TRY(read_court_document_metadata(&q, &p));
        TRY(visit(ctx, &p));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err court_document_get(struct db *db, int64_t filing_id, struct hash sm3,
                               struct court_document *out)
{
    static const char sql[] = "SELECT content, slot, name, sealed, row_sum FROM court_paper"
                              " WHERE filing_id = ? AND content = ?";
    DB_FIRST_ROW(q, db, sql, filing_id, BLOB(BYTES_OF(sm3.b)));
    out->filing_id = filing_id;
    return read_court_document_row(&q, out);
}
