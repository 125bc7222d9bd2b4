#include "store/litigation/customer_evidence_queued_for_court.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

enum gz_err customer_evidence_queue_for_court(struct db *db, const char *evidence_number,
                                              int64_t matter_id)
{
    return DB_RUN(db, "INSERT INTO kept_evidence (uuid, matter_id) VALUES (?, ?)", evidence_number,
                  matter_id);
}

enum gz_err customer_evidence_mark_sent(struct db *db, const struct customer_evidence_to_send *d)
{
    return DB_RUN(db, "INSERT INTO kept_delivery (uuid, suit_id) VALUES (?, ?)", d->evidence_number,
                  d->suit_id);
}

enum gz_err customer_evidence_next_to_send(struct db *db, struct customer_evidence_to_send *d)
{
    // clang-format off
    static const char sql[] =
        "SELECT k.uuid, s.id FROM kept_evidence k"
        " JOIN suit s ON s.matter_id = " LOAN_OF("k.matter_id")
        " WHERE k.uuid >= ?1 AND (k.uuid > ?1 OR s.id > ?2) AND NOT EXISTS"
        " (SELECT 1 FROM kept_delivery d WHERE d.uuid = k.uuid AND d.suit_id = s.id)"
        " ORDER BY k.uuid, s.id LIMIT 1";
    // clang-format on
    const struct customer_evidence_to_send last = *d;
    DB_FIRST_ROW(q, db, sql, last.evidence_number, last.suit_id);
    d->suit_id = column_i64(&q, 1);
    return column_text(&q, 0, d->evidence_number, sizeof d->evidence_number);
}
