#include "store/litigation/hearing_goer.h"

#include "store/db/sql_query_helpers.h"

enum gz_err hearing_goer_put(struct db *db, int64_t loan_id, const char *suit,
                             const struct hearing_goer *g)
{
    static const char sql[] =
        "INSERT INTO hearing_goer (loan_id, suit, account_id, agent, chosen_for)"
        " VALUES (?, ?, nullif(?, 0), ?, ?) ON CONFLICT (loan_id, suit) DO UPDATE SET"
        " account_id = excluded.account_id, agent = excluded.agent,"
        " chosen_for = excluded.chosen_for";
    return DB_RUN(db, sql, loan_id, suit, g->account, g->account == 0 ? g->person : "",
                  date_to_days(g->chosen_for));
}

enum gz_err hearing_attendee_replace(struct db *db, int64_t loan_id, const char *suit_reference,
                                     int64_t from_account, int64_t to_account, struct date today)
{
    static const char sql[] = "UPDATE hearing_goer SET account_id = ? WHERE loan_id = ?"
                              " AND suit = ? AND account_id = ? AND chosen_for >= ?";
    return DB_CHANGE_ONE(db, sql, to_account, loan_id, suit_reference, from_account,
                         date_to_days(today));
}

enum gz_err hearing_goer_get(struct db *db, int64_t loan_id, const char *suit,
                             struct hearing_goer *out)
{
    static const char sql[] =
        "SELECT coalesce(a.id, 0), coalesce(a.person, g.agent), g.chosen_for FROM hearing_goer g"
        " LEFT JOIN account a ON a.id = g.account_id AND a.disabled = 0"
        " WHERE g.loan_id = ? AND g.suit = ?";
    DB_QUERY(q, db, sql, loan_id, suit);
    *out = (struct hearing_goer){0};
    const enum gz_err e = statement_row(&q);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    out->account = column_i64(&q, 0);
    out->chosen_for = date_of_days(column_i64(&q, 2));
    return column_text(&q, 1, out->person, sizeof out->person);
}
