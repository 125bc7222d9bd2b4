#include "store/court/case_lost_in_restore.h"

#include "store/db/sql_query_helpers.h"

#define SELECT_CASES "SELECT seq, receipt_id, number, day FROM case_event WHERE number IS NOT NULL"
/* SQL condition for the cases of one court. A case whose court is unknown (stored as '') matches
 * every court. */
#define OF_COURT " AND court IN (?, '')"

static enum gz_err visit_lost_case_rows(struct statement *q, lost_case_visitor visit, void *ctx)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        struct case_lost_in_restore c = {.event_seq = column_u64(q, 0)};
        TRY(column_text(q, 1, c.receipt_id, sizeof c.receipt_id));
        TRY(column_text(q, 2, c.case_number, sizeof c.case_number));
        TRY(column_text(q, 3, c.registration_day, sizeof c.registration_day));
        TRY(visit(ctx, &c));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err lost_case_visit_all_at_court(struct db *db, struct bytes court, lost_case_visitor visit,
                                         void *ctx)
{
    DB_QUERY(q, db, SELECT_CASES OF_COURT " ORDER BY seq", court);
    return visit_lost_case_rows(&q, visit, ctx);
}

/* Receipt IDs are UUIDv7 and grow with time, so comparing them excludes cases that were submitted
 * after this suit. */
enum gz_err lost_case_visit_possible_matches_for_suit(struct db *db, const struct filing_row *suit,
                                                      lost_case_visitor visit, void *ctx)
{
    DB_QUERY(q, db, SELECT_CASES OF_COURT " AND receipt_id < ? ORDER BY seq", suit->court,
             suit->receipt_id);
    return visit_lost_case_rows(&q, visit, ctx);
}

static enum gz_err clear_case_number_in_queued_events(struct db                         *db,
                                                      const struct case_lost_in_restore *c)
{
    return DB_RUN(db, "UPDATE case_event SET number = NULL WHERE receipt_id = ?", c->receipt_id);
}

enum gz_err lost_case_link_to_suit(struct db *db, const struct case_lost_in_restore *c,
                                   int64_t filed_id)
{
    TRY(clear_case_number_in_queued_events(db, c));
    return DB_RUN(db, "INSERT INTO adopted_case (receipt_id, filed_id) VALUES (?, ?)",
                  c->receipt_id, filed_id);
}

enum gz_err lost_case_get_original_receipt_id(struct db *db, int64_t filed_id,
                                              char receipt_id[ENTRY_ID_SIZE + 1])
{
    DB_QUERY(q, db, "SELECT receipt_id FROM adopted_case WHERE filed_id = ?", filed_id);
    DB_EACH_ROW(q) TRY(column_text(&q, 0, receipt_id, ENTRY_ID_SIZE + 1));
    return GZ_OK;
}

enum gz_err lost_case_find_suit(struct db *db, struct bytes receipt_id, int64_t *suit_id)
{
    static const char sql[] = "SELECT coalesce((SELECT id FROM filed WHERE receipt_id = ?),"
                              " (SELECT filed_id FROM adopted_case WHERE receipt_id = ?), 0)";
    return DB_VALUE(suit_id, db, sql, receipt_id, receipt_id);
}
