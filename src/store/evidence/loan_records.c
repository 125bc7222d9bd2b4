#include "store/evidence/loan_records.h"

#include "store/db/sql_query_helpers.h"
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

enum gz_err loan_records_visit(struct db *db, int64_t loan_id, const char *const *kinds,
                               loan_record_visitor visit, void *ctx)
{
    DEFER(buf_fini) struct buf listed = {0};
    int64_t                    after = 0;
    for (; kinds != NULL && *kinds != NULL; kinds++) TRY(buf_add_all(&listed, " ", *kinds, " "));
    for (size_t n = SEARCH_PAGE; n == SEARCH_PAGE;) {
        DB_QUERY(q, db, select_page, loan_id, after, SEARCH_PAGE, buf_bytes(&listed));
        n = 0;
        DB_EACH_ROW(q) {
            struct loan_record_row row = {.source = column_bytes(&q, COLUMN_SOURCE),
                                          .event_number = column_bytes(&q, COLUMN_NUMBER),
                                          .has_corrections =
                                              column_i64(&q, COLUMN_HAS_CORRECTIONS) != 0,
                                          .query = &q};
            TRY(record_read_head(&q, &row.head));
            TRY(visit(ctx, &row));
            after = row.head.id;
            n++;
        }
    }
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
