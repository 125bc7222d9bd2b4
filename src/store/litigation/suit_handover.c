#include "store/litigation/suit_handover.h"

#include "store/db/sql_query_helpers.h"

enum gz_err suit_handover_add(struct db *db, const struct suit_handover *h)
{
    static const char sql[] = "INSERT INTO suit_handover (suit_id, from_account, to_account,"
                              " by_account, at_ms, reason) VALUES (?, ?, ?, ?, ?, ?)";
    return DB_RUN(db, sql, h->suit_id, h->from_account, h->to_account, h->by_account, h->at_ms,
                  h->reason);
}

#define HANDOVERS                                                                                  \
    "SELECT h.suit_id, h.from_account, h.to_account, h.by_account, h.at_ms, h.reason, f.person,"   \
    " t.person, b.person FROM suit_handover h JOIN account f ON f.id = h.from_account"             \
    " JOIN account t ON t.id = h.to_account JOIN account b ON b.id = h.by_account"

static struct suit_handover read_handover(const struct statement *q)
{
    return (struct suit_handover){.suit_id = column_i64(q, 0),
                                  .from_account = column_i64(q, 1),
                                  .to_account = column_i64(q, 2),
                                  .by_account = column_i64(q, 3),
                                  .at_ms = column_i64(q, 4),
                                  .reason = column_bytes(q, 5),
                                  .from_person = column_bytes(q, 6),
                                  .to_person = column_bytes(q, 7),
                                  .by_person = column_bytes(q, 8)};
}

static enum gz_err visit_handovers(struct statement *q, suit_handover_visitor visit, void *ctx)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        const struct suit_handover h = read_handover(q);
        TRY(visit(ctx, &h));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err suit_handovers_list_of_suit(struct db *db, int64_t suit_id, suit_handover_visitor visit,
                                        void *ctx)
{
    DB_QUERY(q, db, HANDOVERS " WHERE h.suit_id = ? ORDER BY h.id", suit_id);
    return visit_handovers(&q, visit, ctx);
}

enum gz_err suit_handovers_visit_all(struct db *db, suit_handover_visitor visit, void *ctx)
{
    DB_QUERY(q, db, HANDOVERS " ORDER BY h.suit_id, h.id");
    return visit_handovers(&q, visit, ctx);
}

enum gz_err suit_officer_get_by_reference(struct db *db, const char *reference, int64_t *account)
{
    return DB_VALUE(account, db,
                    "SELECT " OFFICER_OF_SUIT("s") " FROM suit s WHERE s.reference = ?", reference);
}

enum gz_err suit_officer_get(struct db *db, int64_t suit_id, int64_t *account)
{
    return DB_VALUE(account, db, "SELECT " OFFICER_OF_SUIT("s") " FROM suit s WHERE s.id = ?",
                    suit_id);
}
