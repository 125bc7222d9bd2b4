#include "store/litigation/kept_status.h"

#include "store/db/sql_query_helpers.h"

void kept_status_fini(struct kept_status *k)
{
    buf_fini(&k->status);
}

enum gz_err kept_status_put(struct db *db, const struct kept_status *k)
{
    static const char sql[] =
        "INSERT INTO kept_status (filing_id, kept_ms, status) VALUES (?, ?, ?)"
        " ON CONFLICT (filing_id) DO UPDATE SET kept_ms = excluded.kept_ms,"
        " status = excluded.status";
    return DB_RUN(db, sql, k->filing_id, k->kept_ms, buf_bytes(&k->status));
}

enum gz_err kept_status_get(struct db *db, int64_t filing_id, struct kept_status *out)
{
    DB_FIRST_ROW(q, db, "SELECT kept_ms, status FROM kept_status WHERE filing_id = ?", filing_id);
    out->filing_id = filing_id;
    out->kept_ms = column_i64(&q, 0);
    out->status.n = 0;
    return buf_add(&out->status, column_bytes(&q, 1));
}
