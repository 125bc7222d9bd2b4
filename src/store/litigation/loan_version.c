#include "store/litigation/loan_version.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

enum gz_err loan_version_get(struct db *db, int64_t loan_id, struct loan_version *out)
{
    // clang-format off
    static const char sql[] =
        "SELECT " LOAN_REVISION("v.id") ","
        " coalesce((SELECT c.place FROM loan_change c WHERE c.matter_id = v.id), 0),"
        " (SELECT count(*) + count(*) FILTER (WHERE m.sealed IS NULL) FROM loan_memo m"
        "  WHERE m.matter_id IN " MATTERS_OF("v.id") ")"
        " FROM matter v WHERE v.id = ? AND NOT " IS_JOINED("v.id") " AND NOT EXISTS"
        " (SELECT 1 FROM case_number a JOIN case_number b ON b.number = a.number"
        "  WHERE a.loan_id = v.id AND b.loan_id <> v.id)";
    // clang-format on
    *out = (struct loan_version){0};
    DB_QUERY(q, db, sql, loan_id);
    DB_EACH_ROW(q) {
        *out =
            (struct loan_version){loan_id, column_i64(&q, 0), column_i64(&q, 1), column_i64(&q, 2)};
    }
    return GZ_OK;
}

enum gz_err loan_version_is_current(struct db *db, struct loan_version version, bool *out)
{
    struct loan_version now = {0};
    if (version.loan_id != 0) TRY(loan_version_get(db, version.loan_id, &now));
    *out = now.loan_id != 0 && now.records == version.records &&
           now.change_position == version.change_position && now.memo_writes == version.memo_writes;
    return GZ_OK;
}
