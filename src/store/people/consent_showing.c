#include "store/people/consent_showing.h"

#include "store/db/sql_query_helpers.h"

#define ONE_SHOWING                                                                                \
    " FROM consent_showing WHERE matter_id = ? AND account_id = ? AND person = ?"                  \
    " AND agreement = ? AND of_effects = ?"

static void bind_key_of_shown_consent_text(struct statement                        *q,
                                           const struct consent_text_shown_to_user *s)
{
    DB_BIND(q, s->loan_id, s->account, BLOB((struct bytes){s->person_hash, PERSON_HASH_SIZE}),
            s->agreement, s->shows_withdrawal_effects);
}

enum gz_err consent_text_shown_to_user_get_latest(struct db                         *db,
                                                  struct consent_text_shown_to_user *s)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT at_s, version" ONE_SHOWING, &q));
    bind_key_of_shown_consent_text(&q, s);
    const enum gz_err e = statement_row(&q);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    s->at_s = column_i64(&q, 0);
    return column_text(&q, 1, s->version, sizeof s->version);
}

enum gz_err consent_text_shown_to_user_put(struct db                               *db,
                                           const struct consent_text_shown_to_user *s)
{
    static const char sql[] =
        "INSERT INTO consent_showing (matter_id, account_id, person, agreement, of_effects, at_s,"
        " version) VALUES (?, ?, ?, ?, ?, ?, ?)"
        " ON CONFLICT (matter_id, account_id, person, agreement, of_effects)"
        " DO UPDATE SET at_s = excluded.at_s, version = excluded.version";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_key_of_shown_consent_text(&q, s);
    DB_BIND(&q, s->at_s, s->version);
    return statement_run(&q, NULL);
}

enum gz_err consent_text_shown_to_user_delete(struct db                               *db,
                                              const struct consent_text_shown_to_user *s)
{
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              removed = 0;
    TRY(statement_write(db, "DELETE" ONE_SHOWING, &q));
    bind_key_of_shown_consent_text(&q, s);
    TRY(statement_run(&q, &removed));
    return removed == 0 ? GZ_MISSING : GZ_OK;
}

enum gz_err consent_showings_forget(struct db *db, int64_t loan_id)
{
    return DB_RUN(db, "DELETE FROM consent_showing WHERE matter_id = ?", loan_id);
}
