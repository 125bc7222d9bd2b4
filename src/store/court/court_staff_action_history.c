#include "store/court/court_staff_action_history.h"

#include "store/db/sql_query_helpers.h"

enum gz_err clerk_correction_add(struct db *db, int64_t filed_id, int64_t at_ms,
                                 struct bytes encrypted_corrections)
{
    return DB_RUN(db, "INSERT INTO filed_correction (filed_id, at_ms, sealed) VALUES (?, ?, ?)",
                  filed_id, at_ms, BLOB(encrypted_corrections));
}

enum gz_err clerk_correction_list(struct db *db, int64_t filed_id, clerk_correction_visitor visit,
                                  void *ctx)
{
    DB_QUERY(q, db, "SELECT at_ms, sealed FROM filed_correction WHERE filed_id = ? ORDER BY id",
             filed_id);
    DB_EACH_ROW(q) TRY(visit(ctx, column_i64(&q, 0), column_bytes(&q, 1)));
    return GZ_OK;
}

#define TRANSFER_COLUMNS "filed_id, at_ms, from_court, to_court"

enum gz_err filing_transfer_add(struct db *db, const struct filing_transfer *t)
{
    return DB_RUN(db, "INSERT INTO filed_transfer (" TRANSFER_COLUMNS ") VALUES (?, ?, ?, ?)",
                  t->filed_id, t->at_ms, t->from_court, t->to_court);
}

static enum gz_err visit_transfers(struct statement *q, filing_transfer_visitor visit, void *ctx)
{
    for (enum gz_err e; (e = statement_row(q)) != GZ_MISSING;) {
        TRY(e);
        const struct filing_transfer t = {column_i64(q, 0), column_i64(q, 1), column_bytes(q, 2),
                                          column_bytes(q, 3)};
        TRY(visit(ctx, &t));
    }
    return GZ_OK;
}

enum gz_err filing_transfer_list(struct db *db, int64_t filed_id, filing_transfer_visitor visit,
                                 void *ctx)
{
    static const char sql[] =
        "SELECT " TRANSFER_COLUMNS " FROM filed_transfer WHERE filed_id = ? ORDER BY id";
    DB_QUERY(q, db, sql, filed_id);
    return visit_transfers(&q, visit, ctx);
}

enum gz_err filing_transfer_list_from_court(struct db *db, struct bytes court,
                                            filing_transfer_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT " TRANSFER_COLUMNS " FROM filed_transfer WHERE from_court = ? ORDER BY id DESC";
    DB_QUERY(q, db, sql, court);
    return visit_transfers(&q, visit, ctx);
}

enum gz_err filing_transfer_list_since(struct db *db, int64_t since_ms,
                                       filing_transfer_visitor visit, void *ctx)
{
    DB_QUERY(q, db, "SELECT " TRANSFER_COLUMNS " FROM filed_transfer WHERE at_ms >= ?", since_ms);
    return visit_transfers(&q, visit, ctx);
}

enum gz_err filing_set_last_handling_clerk(struct db *db, int64_t filed_id, struct bytes court,
                                           struct bytes account)
{
    static const char sql[] =
        "INSERT INTO filed_reader (filed_id, court, account) VALUES (?, ?, ?)"
        " ON CONFLICT (filed_id, court) DO UPDATE SET account = excluded.account";
    return DB_RUN(db, sql, filed_id, court, account);
}

enum gz_err filing_get_last_handling_clerk(struct db *db, int64_t filed_id, struct bytes court,
                                           struct buf *clerk_name)
{
    static const char sql[] = "SELECT a.person FROM filed_reader r JOIN account a"
                              " ON a.name = r.account WHERE r.filed_id = ? AND r.court = ?";
    DB_FIRST_ROW(q, db, sql, filed_id, court);
    return buf_add(clerk_name, column_bytes(&q, 0));
}

enum gz_err court_action_find_actor_name(struct db *db, struct bytes filing_reference,
                                         int64_t at_ms, struct buf *actor_name)
{
    static const char sql[] = "SELECT person FROM audit JOIN account ON account.name = audit.who"
                              " WHERE at_ms = ? AND action IN ('court_act', 'court_told')"
                              " ORDER BY instr(detail, ? || ' ') = 1 DESC LIMIT 1";
    DB_FIRST_ROW(q, db, sql, at_ms, filing_reference);
    return buf_add(actor_name, column_bytes(&q, 0));
}
