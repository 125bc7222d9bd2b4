#include "store/evidence/loan_records.h"

#include "store/db/db_bulk.h"
#include "store/db/sql_query_helpers.h"
#include "store/evidence/correction.h"
#include "store/evidence/identity.h"
#include "store/evidence/matter.h"
#include "store/evidence/record_head.h"
#include "store/evidence/search.h"

enum { COLUMN_HAS_CORRECTIONS = COLUMN_SUM + 1 };

/* ?4 lists the kinds, each between spaces. It is empty for all kinds. */
#define IS_OF_KINDS " AND (length(?4) = 0 OR instr(?4, ' ' || kind || ' ') > 0)"

// clang-format off
static const char select_page[] =
    "SELECT " RECORD_HEAD RECORD_BODY ", EXISTS (SELECT 1 FROM correction WHERE record_id = r.id)"
    " OR EXISTS (SELECT 1 FROM correction WHERE corrects = r.id)" RECORD_FROM
    "WHERE r.id IN " LOAN_PAGE_IDS(IS_OF_KINDS) " ORDER BY r.id";
// clang-format on

struct record_page {
    struct db          *db;
    int64_t             loan_id, after;
    struct bytes        kinds;
    loan_record_visitor visit;
    void               *ctx;
    size_t              n; /* rows visited */
};

static enum gz_err visit_page(void *ctx, size_t)
{
    struct record_page *p = ctx;
    DB_QUERY(q, p->db, select_page, p->loan_id, p->after, SEARCH_PAGE, p->kinds);
    p->n = 0;
    DB_EACH_ROW(q) {
        struct loan_record_row row = {.source = column_bytes(&q, COLUMN_SOURCE),
                                      .event_number = column_bytes(&q, COLUMN_NUMBER),
                                      .has_corrections =
                                          column_i64(&q, COLUMN_HAS_CORRECTIONS) != 0,
                                      .query = &q};
        TRY(record_read_head(&q, &row.head));
        TRY(p->visit(p->ctx, &row));
        p->after = row.head.id;
        p->n++;
    }
    return GZ_OK;
}

static enum gz_err foresee_related_rows(void *db, const struct loan_record_row *row)
{
    DEFER(buf_fini) struct buf sealed = {0};
    if (row->head.has_identity) (void)!identity_get_part(db, &row->head.identity, &sealed);
    if (!row->has_corrections) return GZ_OK;
    DEFER(record_fini) struct record whole = {0};
    (void)!record_get_id(db, row->head.id, &whole);
    (void)!record_get_head(db, row->head.id, &(struct record){0});
    (void)!correction_get(db, row->head.id, &(int64_t){0});
    (void)!correction_latest(db, row->head.id, &(int64_t){0});
    return GZ_OK;
}

static enum gz_err foresee_page(void *ctx, size_t step)
{
    struct record_page p = *(const struct record_page *)ctx;
    p.visit = foresee_related_rows;
    p.ctx = p.db;
    (void)!matter_get_id(p.db, p.loan_id, &(struct matter){0});
    (void)!identity_rehearse_key(p.db, p.loan_id);
    return visit_page(&p, step);
}

enum gz_err loan_records_visit(struct db *db, int64_t loan_id, const char *const *kinds,
                               loan_record_visitor visit, void *ctx)
{
    DEFER(buf_fini) struct buf listed = {0};
    for (; kinds != NULL && *kinds != NULL; kinds++) TRY(buf_add_all(&listed, " ", *kinds, " "));
    struct record_page p = {db, loan_id, 0, buf_bytes(&listed), visit, ctx, SEARCH_PAGE};
    while (p.n == SEARCH_PAGE) TRY(db_read_many(db, 1, foresee_page, visit_page, &p));
    return GZ_OK;
}

enum gz_err loan_record_row_content(const struct loan_record_row *row, struct bytes *entry,
                                    struct bytes *sealed)
{
    TRY(record_check_sum(row->query, &row->head));
    *entry = column_bytes(row->query, COLUMN_ENTRY);
    *sealed = column_bytes(row->query, COLUMN_SEALED);
    return GZ_OK;
}
