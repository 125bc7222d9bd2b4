#include "store/people/staff_account_lifecycle.h"

#include "store/db/sql_query_helpers.h"

static_assert((int)STAFF_LOGIN_MAX == (int)ACCOUNT_NAME_MAX, "one name in two structs");

#define STAFF_COLUMNS                                                                              \
    "number, state, asked, asked_by, asked_role, asked_unit, asked_event, invited_until, used_on," \
    " trained_until, wrong, locked_until_s, invitation, seed, last_step, password_on"

static enum gz_err read_staff_columns(const struct statement *q, struct staff_member *s)
{
    TRY(column_text(q, 0, s->lifecycle.number, sizeof s->lifecycle.number));
    s->lifecycle.state = (enum account_state)column_i64(q, 1);
    s->lifecycle.pending_request = (enum account_change_request)column_i64(q, 2);
    TRY(column_text(q, 3, s->lifecycle.requested_by, sizeof s->lifecycle.requested_by));
    s->lifecycle.requested_post.role = (enum role)column_i64(q, 4);
    TRY(column_text(q, 5, s->lifecycle.requested_post.unit,
                    sizeof s->lifecycle.requested_post.unit));
    s->request_event_id = column_i64(q, 6);
    s->lifecycle.invited_until = column_i64(q, 7);
    s->lifecycle.last_used_on = column_i64(q, 8);
    s->lifecycle.trained_until = column_i64(q, 9);
    s->lifecycle.failed_sign_ins = column_i64(q, 10);
    s->lifecycle.locked_until_s = column_i64(q, 11);
    TRY(column_hash(q, 12, s->activation_code_hash.b));
    TRY(column_hash(q, 13, s->totp_seed.b));
    s->last_totp_step = column_i64(q, 14);
    s->password_changed_day = column_i64(q, 15);
    if (s->lifecycle.state > ACCOUNT_LEFT || s->lifecycle.pending_request > REQUESTED_RESET)
        return GZ_CORRUPT;
    if (s->lifecycle.state == ACCOUNT_REQUESTED) s->lifecycle.post = s->lifecycle.requested_post;
    return GZ_OK;
}

static struct staff_member init_staff_member_from_account(const struct account *a)
{
    struct staff_member s = {.account = *a, .lifecycle.post.role = a->role};
    memcpy(s.lifecycle.name, a->name, sizeof s.lifecycle.name);
    memcpy(s.lifecycle.post.unit, a->branch, sizeof s.lifecycle.post.unit);
    return s;
}

enum gz_err staff_read_lifecycle(struct db *db, struct staff_member *s)
{
    *s = init_staff_member_from_account(&s->account);
    DB_QUERY(q, db, "SELECT " STAFF_COLUMNS " FROM staff WHERE account_id = ?", s->account.id);
    const enum gz_err e = statement_row(&q);
    if (e == GZ_OK) return read_staff_columns(&q, s);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err staff_account_get(struct db *db, struct bytes name, struct staff_member *out)
{
    TRY(account_get(db, name, &out->account));
    return staff_read_lifecycle(db, out);
}

static enum gz_err append_staff_to_list(void *list, const struct account *a)
{
    const struct staff_member s = init_staff_member_from_account(a);
    return buf_add(list, (struct bytes){(const uint8_t *)&s, sizeof s});
}

enum gz_err staff_account_list(struct db *db, struct buf *out)
{
    enum { ACCOUNT_ID_COLUMN = 16 };
    TRY(account_list_staff(db, append_staff_to_list, out));
    struct staff_member *all = (void *)out->p;
    const size_t         n = out->n / sizeof *all;
    size_t               next = 0;
    /* This query and the list of accounts are both sorted by name, so one pass can match them. A
     * row of an account that was created after the list was read is skipped. */
    DB_QUERY(q, db,
             "SELECT " STAFF_COLUMNS ", account_id FROM staff JOIN account a ON a.id = account_id"
             " WHERE a.role <> ? ORDER BY a.name",
             ROLE_BORROWER);
    DB_EACH_ROW(q) {
        size_t at = next;
        while (at < n && all[at].account.id != column_i64(&q, ACCOUNT_ID_COLUMN)) at++;
        if (at == n) continue;
        TRY(read_staff_columns(&q, &all[at]));
        next = at + 1;
    }
    return GZ_OK;
}

enum gz_err staff_account_put_lifecycle(struct db *db, const struct staff_member *s)
{
    static const char sql[] = "INSERT INTO staff (account_id, " STAFF_COLUMNS ")"
                              " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    TRY(DB_RUN(db, "DELETE FROM staff WHERE account_id = ?", s->account.id));
    if (s->lifecycle.state == ACCOUNT_NONE) return GZ_OK;
    return DB_RUN(db, sql, s->account.id, s->lifecycle.number, s->lifecycle.state,
                  s->lifecycle.pending_request, s->lifecycle.requested_by,
                  s->lifecycle.requested_post.role, s->lifecycle.requested_post.unit,
                  s->request_event_id, s->lifecycle.invited_until, s->lifecycle.last_used_on,
                  s->lifecycle.trained_until, s->lifecycle.failed_sign_ins,
                  s->lifecycle.locked_until_s, BLOB(BYTES_OF(s->activation_code_hash.b)),
                  BLOB(BYTES_OF(s->totp_seed.b)), s->last_totp_step, s->password_changed_day);
}

enum gz_err staff_count_pending_and_locked_accounts(struct db *db, int64_t now_s,
                                                    struct staff_account_counts *out)
{
    static const char sql[] =
        "SELECT count(CASE WHEN asked <> 0 THEN 1 END),"
        " count(CASE WHEN state = ? AND locked_until_s > ? THEN 1 END) FROM staff";
    DB_FIRST_ROW(q, db, sql, ACCOUNT_LOCKED, now_s);
    *out = (struct staff_account_counts){column_i64(&q, 0), column_i64(&q, 1)};
    return GZ_OK;
}

enum gz_err staff_event_add(struct db *db, struct staff_account_event *e)
{
    static const char sql[] =
        "INSERT INTO staff_event (account_id, at_s, kind, actor, detail) VALUES (?, ?, ?, ?, ?)";
    return DB_INSERT(&e->id, db, sql, e->account, e->at_s, e->kind, e->actor, e->detail);
}

static enum gz_err visit_staff_events(struct statement *q, staff_event_visitor visit, void *ctx)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        const struct staff_account_event event = {.id = column_i64(q, 0),
                                                  .account = column_i64(q, 1),
                                                  .at_s = column_i64(q, 2),
                                                  .kind = (enum account_event_kind)column_i64(q, 3),
                                                  .actor = column_bytes(q, 4),
                                                  .detail = column_bytes(q, 5)};
        if (event.kind <= ACCOUNT_LEAVE) TRY(visit(ctx, &event));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err staff_events_visit_all(struct db *db, staff_event_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT id, account_id, at_s, kind, actor, detail FROM staff_event ORDER BY id DESC";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read_long(db, sql, &q));
    return visit_staff_events(&q, visit, ctx);
}

enum gz_err staff_visit_emergency_resets_since(struct db *db, int64_t since_s,
                                               staff_event_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT id, account_id, at_s, kind, actor, detail FROM staff_event"
                              " WHERE kind = ? AND at_s > ? ORDER BY at_s DESC, id DESC LIMIT 20";
    DB_QUERY(q, db, sql, ACCOUNT_EMERGENCY_RESET, since_s);
    return visit_staff_events(&q, visit, ctx);
}

static enum gz_err was_first_admin_account_created(struct db *db, bool *out)
{
    DB_FIRST_ROW(q, db, "SELECT count(*) FROM staff_event WHERE kind = ?", ACCOUNT_CREATE_FIRST);
    *out = column_i64(&q, 0) > 0;
    return GZ_OK;
}

/* Returns whether staff must sign in with personal accounts. This may run for every request, so the
 * accounts' history is read only when it can affect the result. */
enum gz_err staff_sign_in_mode_get(struct db *db, enum staff_sign_in_mode *out)
{
    static const char sql[] =
        "SELECT (SELECT count(*) FROM staff_sweep),"
        " (SELECT count(DISTINCT a.role) FROM staff s JOIN account a ON a.id = s.account_id"
        " WHERE s.used_on <> 0 AND a.role IN (?, ?, ?)),"
        " (SELECT count(*) FROM staff WHERE state > ?)";
    DB_FIRST_ROW(q, db, sql, ROLE_OPERATOR, ROLE_SECURITY, ROLE_AUDITOR, ACCOUNT_REQUESTED);
    const bool has_administrators = column_i64(&q, 1) == 3, has_factors = column_i64(&q, 2) > 0;
    bool       is_named = column_i64(&q, 0) > 0;
    if (!is_named && has_administrators) TRY(was_first_admin_account_created(db, &is_named));
    if (is_named) *out = SIGN_IN_NAMED_ACCOUNTS;
    else *out = has_factors ? SIGN_IN_OPEN_WITH_TOTP : SIGN_IN_OPEN;
    return GZ_OK;
}

enum gz_err dormant_account_check_get_dates(struct db *db, struct dormant_account_check_dates *out)
{
    *out = (struct dormant_account_check_dates){0};
    DB_QUERY(q, db, "SELECT first_day, last_day FROM staff_sweep WHERE id = 1");
    const enum gz_err e = statement_row(&q);
    if (e == GZ_OK)
        *out = (struct dormant_account_check_dates){column_i64(&q, 0), column_i64(&q, 1)};
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err dormant_account_check_set_start_day(struct db *db, int64_t today)
{
    static const char sql[] = "INSERT INTO staff_sweep (id, first_day, last_day) VALUES (1, ?, 0)"
                              " ON CONFLICT (id) DO NOTHING";
    return DB_RUN(db, sql, today);
}

enum gz_err dormant_account_check_set_last_run_day(struct db *db, int64_t today)
{
    static const char sql[] = "INSERT INTO staff_sweep (id, first_day, last_day) VALUES (1, ?1, ?1)"
                              " ON CONFLICT (id) DO UPDATE SET last_day = excluded.last_day";
    return DB_RUN(db, sql, today);
}

enum gz_err former_password_add(struct db *db, const struct account *a)
{
    static const char forget[] =
        "DELETE FROM former_password WHERE account_id = ?1 AND id NOT IN"
        " (SELECT id FROM former_password WHERE account_id = ?1 ORDER BY id DESC LIMIT 3)";
    static_assert(FORMER_PASSWORDS_MAX == 3 + 1, "the statement leaves room for one");
    TRY(DB_RUN(db, forget, a->id));
    return DB_RUN(db, "INSERT INTO former_password (account_id, hash) VALUES (?, ?)", a->id,
                  a->password);
}

enum gz_err former_passwords_get(struct db *db, int64_t account, struct former_passwords *out)
{
    enum gz_err e = GZ_OK;
    DB_QUERY(q, db, "SELECT hash FROM former_password WHERE account_id = ?", account);
    for (out->n = 0; out->n < FORMER_PASSWORDS_MAX && (e = statement_row(&q)) == GZ_OK; out->n++)
        TRY(column_text(&q, 0, out->hash[out->n], PASSWORD_HASH_SIZE));
    return e == GZ_MISSING ? GZ_OK : e;
}
