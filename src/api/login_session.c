#include "api/login_session.h"

#include "app/outage.h"
#include "app/people/second_factor.h"
#include "base/text.h"
#include "host/host.h"

enum { CLIENT_ADDRESS_MAX = 45, COMMAND_LISTENERS = AT_BANK_SOCKET | AT_COURT_SOCKET };

struct session_timeouts {
    int idle_s, lifetime_s;
};

static struct session_timeouts session_timeouts_of_listener(enum route_listener listener)
{
    if (((unsigned)listener & COMMAND_LISTENERS) != 0)
        return (struct session_timeouts){8 * 3600, 8 * 3600};
    if (listener == AT_PARTY_PAGES || (listener == AT_CUSTOMER_PAGES && people_are_named()))
        return (struct session_timeouts){10 * 60, 3600};
    return people_are_named() ? (struct session_timeouts){15 * 60, 8 * 3600}
                              : (struct session_timeouts){30 * 60, 12 * 3600};
}

/* Derives the stored session token and the CSRF token from a cookie. The first is the hash of the
 * cookie's hex text and the second the hash of its decoded bytes, so neither reveals the other.
 * Returns false if the cookie is malformed. */
static bool derive_session_and_csrf_tokens(struct bytes cookie, struct login_session *s)
{
    uint8_t secret[PAGE_SECRET_SIZE];
    if (text_from_hex(cookie, secret, sizeof secret) != GZ_OK) return false;
    const struct hash csrf = hash_of(SUITE_GM, BYTES_OF(secret));
    text_to_hex(BYTES_OF(csrf.b), s->csrf);
    s->row.token_hash = hash_of(SUITE_GM, cookie);
    return true;
}

enum gz_err login_session_begin(struct db *db, enum route_listener listener,
                                const struct account *who, struct bytes old_cookie, struct time now,
                                char cookie[PAGE_COOKIE_SIZE], struct login_session *out)
{
    uint8_t                    secret[PAGE_SECRET_SIZE];
    struct login_session       old;
    struct user_security_state known;
    TRY(user_security_state_read(db, who, &known));
    out->row =
        (struct session_row){.endpoint_id = listener,
                             .user_id = who->id,
                             .ends_s = now.s + session_timeouts_of_listener(listener).lifetime_s,
                             .last_seen_s = now.s,
                             .one_time_code_s = known.has_real_name_account ? now.s : 0};
    random_bytes(secret, sizeof secret);
    text_to_hex(BYTES_OF(secret), cookie);
    (void)derive_session_and_csrf_tokens(bytes_str(cookie), out);
    const bool is_only_one =
        listener == AT_CUSTOMER_PAGES
            ? people_are_named()
            : known.has_real_name_account && ((unsigned)listener & COMMAND_LISTENERS) == 0;
    DB_BEGIN(db);
    if (derive_session_and_csrf_tokens(old_cookie, &old)) TRY(session_end(db, &old.row.token_hash));
    if (is_only_one) TRY(session_mark_replaced_by_new_sign_in(db, listener, who->id));
    TRY(session_add(db, &out->row));
    return db_commit(db);
}

static enum gz_err read_unexpired_session(struct db *db, enum route_listener listener,
                                          struct time now, struct session_row *row)
{
    if (outage_stops_reading()) return GZ_BUSY;
    TRY(session_get(db, &row->token_hash, row));
    if (row->endpoint_id != listener || now.s >= row->ends_s ||
        now.s - row->last_seen_s >= session_timeouts_of_listener(listener).idle_s)
        return GZ_MISSING;
    return row->is_replaced ? GZ_CONFLICT : GZ_OK;
}

enum gz_err login_session_find(struct db *db, enum route_listener listener, struct bytes cookie,
                               struct time now, struct login_session *out)
{
    return derive_session_and_csrf_tokens(cookie, out)
               ? read_unexpired_session(db, listener, now, &out->row)
               : GZ_MISSING;
}

enum gz_err login_session_find_by_token(struct db *db, enum route_listener listener,
                                        struct hash token, struct time now,
                                        struct login_session *out)
{
    *out = (struct login_session){.row.token_hash = token};
    return read_unexpired_session(db, listener, now, &out->row);
}

/* Stores the time of activity without syncing. After a crash the session merely ends a little
 * sooner. */
static enum gz_err store_last_activity(struct db *db, int64_t id, struct time now)
{
    TRY(db_begin_early(db));
    DEFER(db_rollback) struct db *begun = db;
    TRY(session_set_last_seen(begun, id, now.s));
    return db_commit(begun);
}

void login_session_record_activity(struct db *db, const struct login_session *s, struct time now)
{
    /* While the database is busy, a session's last-activity time is written at most once in this
     * many seconds. */
    enum { PATIENT_S = 120 };
    const int64_t unseen_s = now.s - s->row.last_seen_s;
    if (unseen_s < PAGE_SEEN_EVERY_S || outage_is_on()) return;
    if (unseen_s < PATIENT_S && session_write_would_block(db)) return;
    const enum gz_err e = store_last_activity(db, s->row.id, now);
    if (e != GZ_OK) log_line(LOG_WARNING, "pages", "a session was not extended: %s", err_name(e));
}

enum gz_err login_session_end(struct db *db, struct bytes cookie)
{
    struct login_session s;
    if (!derive_session_and_csrf_tokens(cookie, &s)) return GZ_OK;
    const enum gz_err e = session_get(db, &s.row.token_hash, &s.row);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    DB_BEGIN(db);
    TRY(session_end(db, &s.row.token_hash));
    return db_commit(db);
}

/* Reads the user's security state, including when a one-time code was last entered in this session.
 * GZ_MISSING: the account now requires a one-time code, but this session has never had one. */
enum gz_err login_session_read_security_state(struct db *db, const struct login_session *s,
                                              const struct account       *who,
                                              struct user_security_state *out)
{
    TRY(user_security_state_read(db, who, out));
    out->session = s->row.id;
    out->last_totp_at = (struct time){s->row.one_time_code_s, 0};
    return out->has_real_name_account && s->row.one_time_code_s == 0 ? GZ_MISSING : GZ_OK;
}

struct bytes request_client_ip_address(const struct http_request *r)
{
    const char *list = http_header(r, "X-Forwarded-For");
    if (list == NULL) return BYTES_LIT("");
    const char *comma = strrchr(list, ','), *last = comma == NULL ? list : comma + 1;
    last += strspn(last, " \t");
    const size_t n = strspn(last, "0123456789abcdefABCDEF.:");
    return (struct bytes){(const uint8_t *)last, n < CLIENT_ADDRESS_MAX ? n : CLIENT_ADDRESS_MAX};
}
