/* Sessions of the web UI and of commands. They are stored in the database, so they survive a
 * restart. */
#pragma once
#include "api/route.h"
#include "app/people/assurance.h"
#include "store/people/user_account.h"
#include "store/people/sign_in_session.h"

enum {
    PAGE_SECRET_SIZE = 32,
    PAGE_COOKIE_SIZE = 2 * PAGE_SECRET_SIZE + 1, /* The hex cookie, including the NUL. */
    PAGE_SEEN_EVERY_S = 30, /* A session's last activity is stored at most this often. */
};

struct login_session {
    struct session_row row;
    char csrf[2 * HASH_SIZE + 1]; /* The CSRF token, which the page sends with each action. */
};
/* Begins a session for somebody who has just signed in, and ends the one that old_cookie names. */
enum gz_err login_session_begin(struct db *db, enum route_listener listener,
                                const struct account *who, struct bytes old_cookie, struct time now,
                                char cookie[PAGE_COOKIE_SIZE], struct login_session *out);
/* Finds the session that the cookie names. GZ_MISSING: the session is unknown or over. GZ_CONFLICT:
 * a later sign-in has ended it. */
enum gz_err login_session_find(struct db *db, enum route_listener listener, struct bytes cookie,
                               struct time now, struct login_session *out);
/* Finds a session by the token that the database stores for it, and leaves out->csrf empty.
 * GZ_MISSING: the session is unknown or over. GZ_CONFLICT: a later sign-in has ended it. */
enum gz_err login_session_find_by_token(struct db *db, enum route_listener listener,
                                        struct hash token, struct time now,
                                        struct login_session *out);
/* Records activity, to postpone the idle timeout. A failed write does not fail the request. */
void login_session_record_activity(struct db *db, const struct login_session *s, struct time now);
enum gz_err login_session_end(struct db *db, struct bytes cookie);
enum gz_err login_session_read_security_state(struct db *db, const struct login_session *s,
                                              const struct account       *who,
                                              struct user_security_state *out);

/* Returns the client's IP address: the last entry of X-Forwarded-For, which the reverse proxy
 * writes. Empty without a proxy. */
struct bytes request_client_ip_address(const struct http_request *r);
