#include "store/people/sheet_presence.h"

#include "store/db/sql_query_helpers.h"

#define NEXT_PLACE "(SELECT coalesce(max(place), 0) + 1 FROM sheet_presence)"
#define SELECT_ROWS                                                                                \
    "SELECT loan_id, suit_id, lender, sub_branch, is_case, is_listed, first_day, last_day,"        \
    " newest_day, answered_day, written_day FROM sheet_presence WHERE last_day <> 0"

static enum gz_err empty_presence(struct db *db, int64_t loan_id)
{
    static const char sql[] =
        "UPDATE sheet_presence SET suit_id = 0, lender = '', sub_branch = '', is_listed = 0,"
        " first_day = 0, last_day = 0, newest_day = 0, answered_day = 0, written_day = 0,"
        " place = " NEXT_PLACE " WHERE loan_id = ? AND last_day <> 0";
    return DB_RUN(db, sql, loan_id);
}

enum gz_err sheet_presence_put(struct db *db, const struct sheet_presence *p)
{
    static const char sql[] =
        "INSERT INTO sheet_presence (loan_id, suit_id, lender, sub_branch, is_case, is_listed,"
        " first_day, last_day, newest_day, answered_day, place)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, 0, " NEXT_PLACE ") ON CONFLICT (loan_id) DO UPDATE SET"
        " suit_id = excluded.suit_id, lender = excluded.lender, sub_branch = excluded.sub_branch,"
        " is_case = excluded.is_case, is_listed = excluded.is_listed,"
        " first_day = excluded.first_day, last_day = excluded.last_day,"
        " newest_day = excluded.newest_day, place = excluded.place,"
        " written_day = CASE WHEN excluded.last_day < sheet_presence.written_day"
        " THEN sheet_presence.written_day ELSE 0 END"
        " WHERE sheet_presence.suit_id <> excluded.suit_id"
        " OR sheet_presence.lender <> excluded.lender"
        " OR sheet_presence.sub_branch <> excluded.sub_branch"
        " OR sheet_presence.is_case <> excluded.is_case"
        " OR sheet_presence.is_listed <> excluded.is_listed"
        " OR sheet_presence.first_day <> excluded.first_day"
        " OR sheet_presence.last_day <> excluded.last_day"
        " OR sheet_presence.newest_day <> excluded.newest_day"
        " OR sheet_presence.written_day BETWEEN 1 AND excluded.last_day";
    if (p->last_day == 0) return empty_presence(db, p->loan_id);
    return DB_RUN(db, sql, p->loan_id, p->undecided_suit_id, p->lent_by.lender,
                  p->lent_by.sub_branch, p->is_case, p->is_listed, p->first_day, p->last_day,
                  p->newest_day);
}

enum gz_err sheet_presence_note_balance(struct db *db, int64_t loan_id, bool is_case, int32_t day)
{
    static const char sql[] =
        "UPDATE sheet_presence SET written_day = ?1, place = " NEXT_PLACE
        " WHERE loan_id = ?2 AND is_case = ?3 AND last_day BETWEEN 1 AND ?1 AND written_day < ?1";
    return DB_RUN(db, sql, day, loan_id, is_case);
}

enum gz_err sheet_presence_answer(struct db *db, const struct sheet_presence *p)
{
    static const char sql[] =
        "UPDATE sheet_presence SET answered_day = ?, place = " NEXT_PLACE " WHERE loan_id = ?";
    return DB_CHANGE_ONE(db, sql, p->newest_day, p->loan_id);
}

static enum gz_err read_presence(const struct statement *q, struct sheet_presence *out)
{
    *out = (struct sheet_presence){.loan_id = column_i64(q, 0),
                                   .undecided_suit_id = column_i64(q, 1),
                                   .is_case = column_i64(q, 4) != 0,
                                   .is_listed = column_i64(q, 5) != 0,
                                   .first_day = (int32_t)column_i64(q, 6),
                                   .last_day = (int32_t)column_i64(q, 7),
                                   .newest_day = (int32_t)column_i64(q, 8),
                                   .answered_day = (int32_t)column_i64(q, 9)};
    const int32_t written_day = (int32_t)column_i64(q, 10);
    out->is_unscreened = written_day != 0;
    if (written_day > out->last_day) out->last_day = written_day;
    if (written_day > out->newest_day) out->newest_day = written_day;
    TRY(column_text(q, 2, out->lent_by.lender, sizeof out->lent_by.lender));
    return column_text(q, 3, out->lent_by.sub_branch, sizeof out->lent_by.sub_branch);
}

enum gz_err sheet_presence_get(struct db *db, int64_t loan_id, struct sheet_presence *out)
{
    DB_FIRST_ROW(q, db, SELECT_ROWS " AND loan_id = ?", loan_id);
    return read_presence(&q, out);
}

static enum gz_err append_presences(struct statement *q, struct buf *out)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        struct sheet_presence p;
        TRY(read_presence(q, &p));
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&p, sizeof p}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err sheet_presence_list(struct db *db, struct buf *out)
{
    DB_QUERY(q, db, SELECT_ROWS " ORDER BY lender, sub_branch, is_case, loan_id");
    return append_presences(&q, out);
}

enum gz_err sheet_presence_list_peers(struct db *db, const struct sheet_presence *p,
                                      struct buf *out)
{
    DB_QUERY(q, db, SELECT_ROWS " AND lender = ? AND sub_branch = ? AND is_case = ?",
             p->lent_by.lender, p->lent_by.sub_branch, p->is_case);
    return append_presences(&q, out);
}

enum gz_err sheet_presence_version(struct db *db, uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT coalesce(max(place), 0) FROM sheet_presence");
}
