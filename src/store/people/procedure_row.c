#include "store/people/procedure_row.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define PROCEDURE_COLUMNS "number, kind, matter_id, person, state, ended_s, stopped_s, fund_fen"

enum gz_err compliance_case_row_put(struct db *db, const struct procedure_row *r)
{
    static const char sql[] =
        "INSERT INTO procedure_case (" PROCEDURE_COLUMNS ") VALUES (?, ?, ?, ?, ?, ?, ?, ?)"
        " ON CONFLICT (number) DO UPDATE SET state = excluded.state, ended_s = excluded.ended_s,"
        " stopped_s = excluded.stopped_s, fund_fen = excluded.fund_fen";
    return DB_RUN(db, sql, r->number, r->kind, r->matter_id, r->person, r->state, r->ended_s,
                  r->stopped_s, r->fund_fen);
}

static enum gz_err read_compliance_case_row(struct statement *q, struct procedure_row *out)
{
    TRY(statement_row(q));
    if (column_i64(q, 1) < 0 || column_i64(q, 1) >= PROCEDURE_KINDS) return GZ_CORRUPT;
    *out = (struct procedure_row){.kind = (enum procedure_kind)column_i64(q, 1),
                                  .matter_id = column_i64(q, 2),
                                  .state = (unsigned)column_i64(q, 4),
                                  .ended_s = column_i64(q, 5),
                                  .stopped_s = column_i64(q, 6),
                                  .fund_fen = column_i64(q, 7)};
    TRY(column_text(q, 0, out->number, sizeof out->number));
    return column_text(q, 3, out->person, sizeof out->person);
}

enum gz_err compliance_case_row_get(struct db *db, struct bytes case_number,
                                    struct procedure_row *out)
{
    DB_QUERY(q, db, "SELECT " PROCEDURE_COLUMNS " FROM procedure_case WHERE number = ?",
             case_number);
    return read_compliance_case_row(&q, out);
}

static enum gz_err collect_compliance_case_rows(struct db *db, enum procedure_kind kind,
                                                int64_t since_s, struct buf *out)
{
    static const char sql[] = "SELECT " PROCEDURE_COLUMNS " FROM procedure_case"
                              " WHERE kind = ? AND ended_s >= ? ORDER BY ended_s, number";

    struct procedure_row row;
    enum gz_err          e;
    DB_QUERY(q, db, sql, kind, since_s);
    while ((e = read_compliance_case_row(&q, &row)) == GZ_OK)
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&row, sizeof row}));
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err compliance_case_rows_visit(struct db *db, enum procedure_kind kind, int64_t since_s,
                                       procedure_row_visitor visit, void *ctx)
{
    DEFER(buf_fini) struct buf rows = {0};
    TRY(collect_compliance_case_rows(db, kind, since_s, &rows));
    for (size_t at = 0; at < rows.n; at += sizeof(struct procedure_row))
        TRY(visit(ctx, (const void *)(rows.p + at)));
    return GZ_OK;
}

enum gz_err procedure_row_of_exit(struct db *db, struct procedure_row *out)
{
    static const char sql[] =
        "SELECT " PROCEDURE_COLUMNS " FROM procedure_case WHERE kind = ? AND state <> ?";
    DB_QUERY(q, db, sql, PROCEDURE_EXIT, EXIT_ABANDONED);
    return read_compliance_case_row(&q, out);
}

enum gz_err procedure_rows_forget(struct db *db, int64_t loan_id)
{
    static const char sql[] = "UPDATE procedure_case SET person = '', ended_s = -1"
                              " WHERE matter_id IN " MATTERS_OF("?1");
    return DB_RUN(db, sql, loan_id);
}

enum gz_err compliance_case_link_evidence_record(struct db *db, const char *case_number,
                                                 int64_t record_id)
{
    return DB_RUN(db, "INSERT INTO procedure_step (number, record_id) VALUES (?, ?)", case_number,
                  record_id);
}

static enum gz_err read_single_int64(struct statement *q, int64_t *out)
{
    TRY(statement_row(q));
    *out = column_i64(q, 0);
    return GZ_OK;
}

enum gz_err compliance_case_next_evidence_record_id(struct db *db, const char *case_number,
                                                    int64_t *record_id)
{
    static const char sql[] = "SELECT record_id FROM procedure_step"
                              " WHERE number = ? AND record_id > ? ORDER BY record_id LIMIT 1";

    DB_QUERY(q, db, sql, case_number, *record_id);
    return read_single_int64(&q, record_id);
}

enum gz_err compliance_case_totals_get(struct db *db, enum procedure_kind kind,
                                       struct compliance_case_totals *out)
{
    static const char sql[] =
        "SELECT count(CASE WHEN state <> 0 THEN 1 END), count(CASE WHEN ended_s = ? THEN 1 END),"
        " coalesce(sum(fund_fen), 0), coalesce(max(ended_s), 0) FROM procedure_case WHERE kind = ?";
    DB_FIRST_ROW(q, db, sql, PROCEDURE_NOT_ENDED, kind);
    *out = (struct compliance_case_totals){column_i64(&q, 0), column_i64(&q, 1), column_i64(&q, 2),
                                           column_i64(&q, 3)};
    return GZ_OK;
}

enum gz_err procedure_loan_ended(struct db *db, enum procedure_kind kind, int64_t loan_id,
                                 int64_t *ended_s)
{
    static const char sql[] = "SELECT coalesce(max(ended_s), 0) FROM procedure_case"
                              " WHERE kind = ?1 AND matter_id IN " MATTERS_OF("?2");
    DB_QUERY(q, db, sql, kind, loan_id);
    return read_single_int64(&q, ended_s);
}

enum gz_err new_business_stopped_since(struct db *db, int64_t *since_s)
{
    DB_QUERY(q, db, "SELECT coalesce(min(stopped_s), 0) FROM procedure_case WHERE stopped_s > 0");
    return read_single_int64(&q, since_s);
}
