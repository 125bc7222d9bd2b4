#include "store/evidence/stray.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

enum gz_err unmatched_record_add(struct db *db, struct bytes uuid, int64_t loan_id,
                                 enum unmatched_reason reason)
{
    static const char sql[] =
        "INSERT OR IGNORE INTO stray (record_id, loan_id, reason) SELECT r.id, ?2, ?3 FROM record r"
        " WHERE r.uuid = ?1 AND NOT EXISTS (SELECT 1 FROM annotation a WHERE a.about = r.id)"
        " AND NOT EXISTS (SELECT 1 FROM erasure e WHERE e.matter_id = ?2)";
    return DB_RUN(db, sql, uuid, loan_id, reason);
}

enum gz_err stray_remove_loan(struct db *db, int64_t loan_id)
{
    return DB_RUN(db, "DELETE FROM stray WHERE loan_id = ?", loan_id);
}

enum gz_err unmatched_record_dismiss_by_annotation(struct db *db, int64_t annotation_id)
{
    static const char sql[] =
        "DELETE FROM stray WHERE record_id = (SELECT about FROM annotation WHERE record_id = ?)";
    return DB_RUN(db, sql, annotation_id);
}

enum gz_err loan_has_unmatched_records(struct db *db, int64_t loan_id, bool *out)
{
    return DB_VALUE(out, db, "SELECT EXISTS (SELECT 1 FROM stray WHERE loan_id = ?)", loan_id);
}

enum gz_err unmatched_record_next(struct db *db, const struct unmatched_record_filter *query,
                                  struct unmatched_loan_record *out)
{
    static const char sql[] =
        "SELECT s.record_id, s.loan_id, r.received_ms, s.reason, r.uuid, r.kind FROM stray s"
        " CROSS JOIN record r ON r.id = s.record_id WHERE s.record_id > ?1 AND +r.received_ms < ?2"
        " AND (?3 = 0 OR r.batch_id = ?3) AND (length(?4) = 0 OR r.source = ?4)"
        " ORDER BY s.record_id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, query->after_id, query->until_ms, query->batch_id,
                 query->source.n > 0 ? query->source : BYTES_LIT(""));
    struct unmatched_loan_record s = {.record_id = column_i64(&q, 0),
                                      .loan_id = column_i64(&q, 1),
                                      .received_ms = column_i64(&q, 2),
                                      .reason = column_i64(&q, 3) == UNMATCHED_LOAN_NOTE
                                                    ? UNMATCHED_LOAN_NOTE
                                                    : UNMATCHED_CONTRACT};
    TRY(column_text(&q, 4, s.uuid, sizeof s.uuid));
    TRY(column_text(&q, 5, s.kind, sizeof s.kind));
    TRY(search_origin(db, &(struct record){.id = s.record_id}, &s.origin));
    *out = s;
    return GZ_OK;
}

/* --- records not yet checked for naming an unknown contract or loan note ---------------------- */

enum gz_err read_records_to_check_for_unknown_contract(
    struct db *db, struct record_to_check_for_unknown_contract out[UNMATCHED_BATCH], size_t *n)
{
    // clang-format off
    static const char sql[] =
        "SELECT r.id, " LOAN_OF("r.matter_id") ", r.received_ms, r.uuid, r.kind FROM record r"
        " WHERE r.id > (SELECT after_record FROM stray_feed) ORDER BY r.id LIMIT ?";
    // clang-format on
    enum gz_err e;
    DB_QUERY(q, db, sql, UNMATCHED_BATCH);
    for (*n = 0; (e = statement_row(&q)) == GZ_OK; (*n)++) {
        struct record_to_check_for_unknown_contract *r = &out[*n];
        r->id = column_i64(&q, 0);
        r->loan_id = column_i64(&q, 1);
        r->received_ms = column_i64(&q, 2);
        TRY(column_text(&q, 3, r->uuid, sizeof r->uuid));
        TRY(column_text(&q, 4, r->kind, sizeof r->kind));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err set_last_record_checked_for_unknown_contract(struct db *db, int64_t last_record_id)
{
    return DB_RUN(db, "UPDATE stray_feed SET after_record = ?", last_record_id);
}

enum gz_err loan_count_drawdowns(struct db *db, int64_t loan_id, int64_t *out)
{
    // clang-format off
    static const char sql[] =
        "SELECT count(*) FROM record r WHERE r.matter_id IN " MATTERS_OF("?1")
        " AND r.kind = 'loan.drawdown'";
    // clang-format on
    return DB_VALUE(out, db, sql, loan_id);
}

enum gz_err loan_previous_uncorrected_drawdown(struct db *db, int64_t loan_id, int64_t *record_id)
{
    // clang-format off
    static const char sql[] =
        "SELECT r.id FROM record r WHERE r.matter_id IN " MATTERS_OF("?1")
        " AND +r.id < ?2 AND r.kind = 'loan.drawdown'"
        " AND NOT EXISTS (SELECT 1 FROM correction c WHERE c.corrects = r.id)"
        " ORDER BY +r.id DESC LIMIT 1";
    // clang-format on
    return DB_VALUE(record_id, db, sql, loan_id, *record_id);
}
