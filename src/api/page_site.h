/* The web UI's API on one listener. It signs people in and tells each handler who is calling.
 * data/api/pages/ describes the operations. Below the site's path prefix, such as /api/:
 *
 *   GET session: returns the signed-in user and their permissions, or 401
 *   POST session {"user","password","code"}: signs in, and sets the cookie
 *   POST session/end: signs out
 *
 * Every change must send the session's CSRF token in X-Csrf-Token, because browsers also attach the
 * cookie to requests from other sites. */
#pragma once
#include <jansson.h>

#include "api/multipart.h"
#include "api/login_session.h"
#include "api/route.h"
#include "host/http_server.h"
#include "store/db/db_pool.h"
#include "store/people/user_account.h"

/* The data that was loaded while authenticating the caller, kept so that the handler need not read
 * it again. */
struct cached_caller_data {
    void *data; /* NULL if nothing about the caller is cached. */
    void (*free)(void *data);
};

/* One API request, as its handler sees it. */
struct page_call {
    const struct http_request *request;
    struct account             who; /* The caller, freshly read from the database. */
    /* Which data the caller may access in this request; the role is already checked. */
    struct permission_request  permit;
    struct user_security_state security_state;
    struct cached_caller_data  caller_data;
    struct time                now;
    const struct bytes        *path_values; /* The values of the route's {placeholders}. */
    const json_t              *body;        /* A POST's JSON object; otherwise NULL. */
    struct multipart          *files;       /* The uploaded files; NULL if the request has none. */
    /* The error message for the user, if the handler refuses the request. */
    struct buf                 why;
    /* A handler that does not return JSON writes its response here, including the HTTP status. */
    struct http_reply         *reply;
};
/* A handler sets *answer to the JSON of its 200 response. NULL gives {}. */
typedef enum gz_err (*page_handler)(void *ctx, struct page_call *call, json_t **answer);

struct page_route {
    const char  *route; /* The route's name in the route table. */
    page_handler handler;
};
struct page_route_list {
    void                    *ctx; /* The context passed to each route's handler. */
    size_t                   n;
    const struct page_route *list;
};

/* The callbacks that authenticate the users of one web UI. */
struct page_authenticator {
    void *ctx;
    /* Checks the credentials of a sign-in that has passed the rate limits. With GZ_DENIED and
     * GZ_BUSY, *why has a message for the user. */
    enum gz_err (*sign_in)(void *ctx, const json_t *request, struct time now, struct account *who,
                           struct buf *why);
    /* Loads the account with this ID into call->who, and may cache more about the user in
     * call->caller_data. GZ_MISSING: the user may no longer sign in. */
    enum gz_err (*load_account)(void *ctx, int64_t id, struct page_call *call);
};
/* A callback that returns the organisation name to display for a staff member's unit: the name of
 * the bank branch or of the court. */
struct page_house {
    void *ctx;
    struct bytes (*name)(void *ctx, struct bytes unit);
};

enum { PAGE_PARTS_MAX = 48, PAGE_BODY_MAX = 1024 * 1024 };
struct page_site {
    enum route_listener       listener;
    const char               *prefix; /* The path prefix, such as "/api/". */
    /* The session cookie's name. Each web UI needs its own, because browsers share cookies across
     * ports. */
    const char               *cookie_name;
    /* True if the reverse proxy serves the pages over HTTPS; the cookie is then marked Secure. */
    bool                      is_https;
    /* Disables password sign-in: customers enter only with a ticket from the bank's app. */
    bool                      is_ticket_sign_in_only;
    struct page_authenticator authenticator;
    struct page_house         house;
    struct db_pool           *pool;
    /* The most bytes in a submitted form with uploaded files. */
    size_t                    form_max;
    /* The error message for a form upload that exceeds `form_max`. */
    const char               *form_too_large_message;
    size_t                    route_lists_n;
    struct page_route_list    route_lists[PAGE_PARTS_MAX];
};
/* Handles the GET and POST requests below the web UI's API prefix. This is an http_handler whose
 * ctx is a struct page_site *. */
enum gz_err page_site_handle_request(void *ctx, const struct http_request *r,
                                     struct http_reply *reply);
/* Checks the caller of an API operation that needs a signed-in user, and runs its handler. `files`
 * has the uploaded files, or is NULL. */
enum gz_err page_site_run_request(const struct page_site *s, const struct http_request *r,
                                  struct multipart *files, struct http_reply *reply);
/* Checks the session and fills call->who. GZ_DENIED: the refusal is already in the reply. */
enum gz_err page_site_identify_caller(const struct page_site *s, struct page_call *call);
/* Authorises an http_upload before its body is received. Fills call->who and call->permit.
 * GZ_DENIED: the refusal is already in the reply. */
enum gz_err page_site_authorise_upload(struct page_site *s, struct page_call *call);
/* Finds a route's registered handler and the context to pass to it. NULL: there is none. */
const struct page_route *page_site_find_handler(const struct page_site *s,
                                                const struct route *route, void **ctx);
/* page_write_json writes a JSON response, where a NULL `answer` gives {}. page_write_error writes
 * an error response with the message `why`, or with the error's standard text if `why` is empty. */
enum gz_err page_write_json(struct http_reply *reply, int status, const json_t *answer);
enum gz_err page_write_error(struct http_reply *reply, enum gz_err e, struct bytes why);
/* Writes a JSON error response {"status", "code", "detail"}, followed by the members of
 * `extra_fields`, which may be NULL. */
enum gz_err page_write_problem(struct http_reply *reply, int status, const char *code,
                               struct bytes detail, json_t *extra_fields);
