#include "store/litigation/progress_of_sending_records_to_court.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define COLUMNS                                                                                    \
    "version, loan_size, due_s, delivered_id, delivered_s, tally_id, audited, failing_s, fault"

enum gz_err get_progress_of_sending_records_to_court(
    struct db *db, int64_t filing_id, struct progress_of_sending_records_to_court *out)
{
    DB_QUERY(q, db, "SELECT " COLUMNS " FROM record_delivery WHERE filing_id = ?", filing_id);
    const enum gz_err e = statement_row(&q);
    *out = (struct progress_of_sending_records_to_court){.filing_id = filing_id};
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    out->filing_version = column_u64(&q, 0);
    out->loan_record_count = column_u64(&q, 1);
    out->due_s = column_i64(&q, 2);
    out->delivered_tally_id = column_i64(&q, 3);
    out->delivered_s = column_i64(&q, 4);
    out->pending_tally_id = column_i64(&q, 5);
    TRY(column_text(&q, 6, out->audited_zip_hash, sizeof out->audited_zip_hash));
    out->failing_since_s = column_i64(&q, 7);
    return column_text(&q, 8, out->last_error, sizeof out->last_error);
}

enum gz_err put_progress_of_sending_records_to_court(
    struct db *db, const struct progress_of_sending_records_to_court *d)
{
    static const char sql[] = "INSERT INTO record_delivery (filing_id, " COLUMNS
                              ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    TRY(DB_RUN(db, "DELETE FROM record_delivery WHERE filing_id = ?", d->filing_id));
    return DB_RUN(db, sql, d->filing_id, d->filing_version, d->loan_record_count, d->due_s,
                  d->delivered_tally_id, d->delivered_s, d->pending_tally_id, d->audited_zip_hash,
                  d->failing_since_s, d->last_error);
}

enum gz_err next_suit_with_records_to_send_to_court(struct db *db, int64_t now_s,
                                                    int64_t *filing_id)
{
    // clang-format off
    static const char sql[] =
        "SELECT f.id FROM filing f LEFT JOIN record_delivery d ON d.filing_id = f.id"
        " WHERE f.id > ?1 AND +f.state = ?2 AND f.kind || '' = 'first_instance'"
        " AND (d.filing_id IS NULL OR d.version <> f.version OR (d.due_s <> 0"
        " AND (d.due_s BETWEEN 1 AND ?3"
        " OR (d.due_s > 0 AND d.failing_s = 0 AND f.sent_s > d.delivered_s)"
        " OR d.loan_size <> " LOAN_SIZE(LOAN_OF("f.matter_id")) ")))"
        " AND NOT EXISTS (SELECT 1 FROM site_filing s WHERE s.filing_id = f.id)"
        " ORDER BY f.id LIMIT 1";
    // clang-format on
    return DB_VALUE(filing_id, db, sql, *filing_id, FILING_FILED, now_s);
}

enum gz_err find_suit_whose_records_fail_to_reach_court(struct db *db, int64_t failing_since_s,
                                                        char reference[FILING_REFERENCE_MAX + 1])
{
    static const char sql[] =
        "SELECT f.reference FROM record_delivery d JOIN filing f ON f.id = d.filing_id"
        " WHERE d.failing_s > 0 AND d.failing_s <= ? AND +f.state = ?"
        " ORDER BY d.failing_s LIMIT 1";
    DB_FIRST_ROW(q, db, sql, failing_since_s, FILING_FILED);
    return column_text(&q, 0, reference, FILING_REFERENCE_MAX + 1);
}

enum gz_err filings_count_sent_in_period(struct db *db, int64_t from_s, int64_t to_s, int64_t *n,
                                         int64_t *last_sent_s)
{
    static const char sql[] = "SELECT count(*), coalesce(max(sent_s), 0) FROM filing"
                              " WHERE id > (SELECT max(id) - 1000 FROM filing)"
                              " AND sent_s BETWEEN ? AND ?";
    DB_FIRST_ROW(q, db, sql, from_s, to_s);
    *n = column_i64(&q, 0);
    *last_sent_s = column_i64(&q, 1);
    return GZ_OK;
}

enum gz_err loan_count_records(struct db *db, int64_t loan_id, uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT " LOAN_SIZE("?1"), loan_id);
}

enum gz_err loan_sequence_number_as_of_record_id(struct db *db, int64_t matter_id,
                                                 int64_t record_id, uint64_t *out)
{
    static const char sql[] =
        "SELECT coalesce(max(seq), 0) FROM record WHERE matter_id = ? AND +id <= ?";
    return DB_VALUE(out, db, sql, matter_id, record_id);
}

enum gz_err find_record_id_by_position_in_loan(struct db *db, int64_t matter_id, uint64_t seq,
                                               int64_t *out)
{
    return DB_VALUE(out, db, "SELECT id FROM record WHERE matter_id = ? AND seq = ?", matter_id,
                    seq);
}
