#include "store/litigation/rights_waiver_request.h"

#include <stdio.h>

#include "store/db/sql_query_helpers.h"

#define SELECTED "SELECT record, matter_id, asked_by, state FROM waiver"

enum gz_err waiver_request_add(struct db *db, const struct waiver_request *w)
{
    return DB_RUN(db, "INSERT INTO waiver (record, matter_id, asked_by, state) VALUES (?, ?, ?, ?)",
                  w->evidence_number, w->matter_id, w->requested_by, w->state);
}

enum gz_err waiver_request_change_state(struct db *db, const struct waiver_request *w,
                                        enum waiver_state new_state)
{
    uint64_t changed = 0;
    TRY(DB_CHANGE(&changed, db, "UPDATE waiver SET state = ? WHERE record = ? AND state = ?",
                  new_state, w->evidence_number, w->state));
    return changed == 1 ? GZ_OK : GZ_CONFLICT;
}

static struct waiver_request read_waiver_request_row(struct statement *q)
{
    const struct bytes    record = column_bytes(q, 0);
    struct waiver_request w = {.matter_id = column_i64(q, 1),
                               .requested_by = column_i64(q, 2),
                               .state = (enum waiver_state)column_i64(q, 3)};
    (void)snprintf(w.evidence_number, sizeof w.evidence_number, "%.*s", (int)record.n,
                   (const char *)record.p);
    return w;
}

enum gz_err waiver_request_get(struct db *db, struct bytes evidence_number,
                               struct waiver_request *out)
{
    DB_FIRST_ROW(q, db, SELECTED " WHERE record = ?", evidence_number);
    *out = read_waiver_request_row(&q);
    return GZ_OK;
}

enum gz_err waiver_request_list_pending(struct db *db, struct buf *out)
{
    enum gz_err e;
    DB_QUERY(q, db, SELECTED " WHERE state = 1 ORDER BY id");
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct waiver_request w = read_waiver_request_row(&q);
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&w, sizeof w}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
