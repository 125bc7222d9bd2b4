#include "store/litigation/debtor_notice_letter_table.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define LETTERS                                                                                    \
    "SELECT n.matter_id, " LOAN_OF(                                                                \
        "n.matter_id") ", n.number, n.sealed, n.state, n.since_day,"                               \
                       " n.seen, " LOAN_REVISION(                                                  \
                           LOAN_OF("n.matter_id")) " FROM notice_letter n WHERE "

enum gz_err notice_letter_add(struct db *db, const struct stored_debtor_notice_letter *n)
{
    static const char sql[] = "INSERT INTO notice_letter (matter_id, number, state, since_day,"
                              " seen, sealed) VALUES (?, ?, ?, ?, ?, ?)";
    return DB_RUN(db, sql, n->matter_id, n->number, n->state, n->state_since_day,
                  n->state_records_n, BLOB(n->encrypted_text));
}

enum gz_err notice_letter_set_delivery_state(struct db                                *db,
                                             const struct stored_debtor_notice_letter *n)
{
    static const char sql[] = "UPDATE notice_letter SET state = ?, since_day = ?, seen = ?"
                              " WHERE number = ? AND state <> ?";
    return DB_RUN(db, sql, n->state, n->state_since_day, n->state_records_n, n->number,
                  LETTER_DROPPED);
}

static enum gz_err visit_notice_letter_rows(struct statement *q, notice_letter_visitor visit,
                                            void *ctx)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        const struct stored_debtor_notice_letter n = {
            .matter_id = column_i64(q, 0),
            .loan_id = column_i64(q, 1),
            .number = column_bytes(q, 2),
            .encrypted_text = column_bytes(q, 3),
            .state = (enum letter_delivery_status)column_i64(q, 4),
            .state_since_day = column_i64(q, 5),
            .state_records_n = column_i64(q, 6),
            .records_n = column_i64(q, 7)};
        if (n.state != LETTER_DROPPED) TRY(visit(ctx, &n));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err notice_letter_visit_by_number(struct db *db, struct bytes number,
                                          notice_letter_visitor visit, void *ctx)
{
    DB_QUERY(q, db, LETTERS "n.number = ?", number);
    return visit_notice_letter_rows(&q, visit, ctx);
}

enum gz_err notice_letter_list_of_loan(struct db *db, int64_t loan_id, notice_letter_visitor visit,
                                       void *ctx)
{
    DB_QUERY(q, db, LETTERS "n.matter_id IN " MATTERS_OF("?1") " ORDER BY n.id", loan_id);
    return visit_notice_letter_rows(&q, visit, ctx);
}

enum gz_err notice_letter_list_pending_or_recent(struct db *db, int64_t arrived_since_day,
                                                 notice_letter_visitor visit, void *ctx)
{
    static const char sql[] =
        LETTERS "n.id IN (SELECT id FROM notice_letter WHERE state < ?1 UNION ALL"
                " SELECT id FROM notice_letter WHERE state = ?1 AND since_day >= ?2) ORDER BY n.id";
    DB_QUERY(q, db, sql, LETTER_ARRIVED, arrived_since_day);
    return visit_notice_letter_rows(&q, visit, ctx);
}
