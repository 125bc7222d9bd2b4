#include "store/litigation/stamped_document_pages.h"

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"

#define COLUMNS  "page, pages, state, sheet, made_by, made_ms"
#define OF_PAPER " FROM sealed_part WHERE suit_id = ? AND text = ?"
enum { SUM = 6, SEALED };

void stamped_pages_fini(struct stamped_document_or_page *p)
{
    buf_fini(&p->encrypted_file);
}

static struct row_sum stamped_pages_checksum(const struct stamped_document_or_page *p)
{
    struct row_sum sum;
    row_sum_init(&sum, "sealed_part");
    row_sum_u64(&sum, (uint64_t)p->suit_id);
    row_sum_bytes(&sum, BYTES_OF(p->text_hash.b));
    row_sum_u64(&sum, (uint64_t)p->page << 32 | p->page_count);
    row_sum_u64(&sum, (uint64_t)p->state << 32 | p->position_in_scan);
    row_sum_u64(&sum, (uint64_t)p->stamped_by);
    row_sum_u64(&sum, (uint64_t)p->stamped_ms);
    row_sum_bytes(&sum, buf_bytes(&p->encrypted_file));
    return sum;
}

static enum gz_err clear_old_pages_and_mark_suit_for_filing(
    struct db *db, const struct stamped_document_or_page *p)
{
    TRY(DB_RUN(db, "DELETE" OF_PAPER, p->suit_id, BLOB(BYTES_OF(p->text_hash.b))));
    if (p->belongs_to_motion) return GZ_OK;
    return DB_RUN(db, "INSERT OR IGNORE INTO unfiled_seal (suit_id) VALUES (?)", p->suit_id);
}

enum gz_err stamped_pages_put(struct db *db, const struct stamped_document_or_page *p)
{
    static const char sql[] =
        "INSERT INTO sealed_part (suit_id, text, " COLUMNS ", row_sum, sealed)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (suit_id, text, page) DO UPDATE"
        " SET (" COLUMNS ", row_sum, sealed) = (?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)";
    const struct row_sum sum = stamped_pages_checksum(p);
    const struct hash    end = row_sum_end(&sum);
    if (p->page == 0) TRY(clear_old_pages_and_mark_suit_for_filing(db, p));
    return DB_RUN(db, sql, p->suit_id, BLOB(BYTES_OF(p->text_hash.b)), p->page, p->page_count,
                  p->state, p->position_in_scan, p->stamped_by, p->stamped_ms,
                  BLOB(BYTES_OF(end.b)), BLOB(buf_bytes(&p->encrypted_file)));
}

static void read_stamped_pages_metadata(const struct statement          *q,
                                        struct stamped_document_or_page *p)
{
    p->page = (unsigned)column_u64(q, 0);
    p->page_count = (unsigned)column_u64(q, 1);
    p->state = (enum official_seal_check_state)column_i64(q, 2);
    p->position_in_scan = (unsigned)column_u64(q, 3);
    p->stamped_by = column_i64(q, 4);
    p->stamped_ms = column_i64(q, 5);
}

enum gz_err stamped_pages_get(struct db *db, struct stamped_document_or_page *p)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS ", row_sum, sealed" OF_PAPER " AND page = ?", p->suit_id,
                 BLOB(BYTES_OF(p->text_hash.b)), p->page);
    read_stamped_pages_metadata(&q, p);
    p->encrypted_file.n = 0;
    TRY(buf_add(&p->encrypted_file, column_bytes(&q, SEALED)));
    const struct row_sum sum = stamped_pages_checksum(p);
    return row_sum_check(&sum, &q, SUM);
}

enum gz_err stamped_pages_list(struct db *db, int64_t suit_id, struct hash text_hash,
                               stamped_pages_visitor visit, void *ctx)
{
    struct stamped_document_or_page p = {.suit_id = suit_id, .text_hash = text_hash};
    enum gz_err                     e;
    DB_QUERY(q, db, "SELECT " COLUMNS OF_PAPER " ORDER BY page", suit_id,
             BLOB(BYTES_OF(text_hash.b)));
    while ((e = statement_row(&q)) == GZ_OK) {
        read_stamped_pages_metadata(&q, &p);
        TRY(visit(ctx, &p));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err stamped_pages_mark_filed(struct db *db, int64_t suit_id)
{
    return DB_RUN(db, "DELETE FROM unfiled_seal WHERE suit_id = ?", suit_id);
}

enum gz_err suit_has_unfiled_stamped_documents(struct db *db, int64_t suit_id, bool *out)
{
    return DB_HAS_ROW(out, db, "SELECT 1 FROM unfiled_seal WHERE suit_id = ?", suit_id);
}
