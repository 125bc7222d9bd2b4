#include "store/litigation/replay_basis.h"

#include "litigation/suit_draft_state.h"
#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

enum gz_err replay_basis_get(struct db *db, int64_t loan_id, struct replay_basis *out)
{
    // clang-format off
    static const char sql[] =
        "SELECT s.id, s.version, (SELECT settings FROM look_feed WHERE id = 1),"
        " (SELECT policy FROM court_feed WHERE id = 1),"
        " (SELECT sealed FROM robot_collection WHERE matter_id = ?1),"
        " (SELECT sealed FROM kept_life WHERE loan_id = ?1 AND has_failed = 0)"
        " FROM suit s WHERE s.matter_id = ?1 AND s.state = ?2"
        " AND (SELECT count(*) FROM suit o WHERE o.matter_id IN " MATTERS_OF("?1") ") = 1"
        " AND NOT EXISTS (SELECT 1 FROM settlement WHERE matter_id = ?1)"
        " AND NOT EXISTS (SELECT 1 FROM filing f JOIN kept_status k ON k.filing_id = f.id"
        "  WHERE f.suit_id = s.id)";
    // clang-format on
    struct row_sum sum;
    DB_FIRST_ROW(q, db, sql, loan_id, SUIT_APPROVED);
    row_sum_init(&sum, "replay");
    for (int i = 0; i < 3; i++) row_sum_u64(&sum, column_u64(&q, i));
    for (int i = 3; i < 5; i++) row_sum_bytes(&sum, column_bytes(&q, i));
    out->suit_id = column_i64(&q, 0);
    out->digest = row_sum_end(&sum);
    return buf_add(&out->encrypted_history, column_bytes(&q, 5));
}
