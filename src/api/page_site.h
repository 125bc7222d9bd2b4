/* The interface that pages ask, at one listener: people sign in, and each operation knows who asks.
 * data/api/pages/ describes the operations.
 *
 *   GET  PREFIXsession       who is signed in, and what he may do; 401: nobody
 *   POST PREFIXsession       {"user","password","code"} → the same, and the cookie
 *   POST PREFIXsession/end   signs out
 *
 * Whoever changes something says the session's csrf in X-Csrf-Token: a cookie alone also comes with
 * what another page has sent. */
#pragma once
#include <jansson.h>

#include "api/multipart.h"
#include "api/page_session.h"
#include "api/route.h"
#include "host/http_server.h"
#include "store/db/db_pool.h"
#include "store/people/account.h"

/* What the sign-in check has read about the caller, so that the handler need not read it again. */
struct page_reading {
    void *data; /* NULL: it has kept nothing */
    void (*free)(void *data);
};

/* An operation that somebody asks for. */
struct page_call {
    const struct http_request *request;
    struct account             who;    /* as the database has him now */
    struct permit              permit; /* he, with the route's act: his role may do it */
    struct assurance           assurance;
    struct page_reading        reading;
    struct time                now;
    const struct bytes        *names; /* what stands in the path for the braces of its template */
    const json_t              *body;  /* of a POST with JSON: the object; else NULL */
    struct multipart          *files; /* that came with it (page_form.h); else NULL */
    struct buf                 why;   /* of a refusal, for people */
    struct http_reply         *reply; /* for who answers with something else than JSON, and then
                                         sets its status */
};
/* *answer: the JSON of a 200; may stay NULL: {}. */
typedef enum gz_err (*page_handler)(void *ctx, struct page_call *call, json_t **answer);

struct page_route {
    const char  *route; /* as the route table names it */
    page_handler handler;
};
struct page_routes {
    void                    *ctx; /* of its handlers */
    size_t                   n;
    const struct page_route *list;
};

/* Who can sign in. */
struct page_people {
    void *ctx;
    /* Runs behind sign_in_gate.h. GZ_DENIED, GZ_BUSY: with *why for him. */
    enum gz_err (*sign_in)(void *ctx, const json_t *request, struct time now, struct account *who,
                           struct buf *why);
    /* Fills call->who, and may fill call->reading. GZ_MISSING: he cannot sign in any more. */
    enum gz_err (*get)(void *ctx, int64_t id, struct page_call *call);
};
/* Whose pages these are, for staff of this unit: the bank's branch, or that court. */
struct page_house {
    void *ctx;
    struct bytes (*name)(void *ctx, struct bytes unit);
};

enum { PAGE_PARTS_MAX = 48, PAGE_BODY_MAX = 1024 * 1024 };
struct page_site {
    enum route_door    door;
    const char        *prefix;             /* "/api/" */
    const char        *cookie;             /* "bank_session": cookies know no ports */
    bool               is_https;           /* the gateway's address: the cookie is for it alone */
    bool               takes_only_tickets; /* of /phone: passwords are switched off */
    struct page_people people;
    struct page_house  house;
    struct db_pool    *pool;
    size_t             form_max;       /* bytes of a form with files (page_form.h) */
    const char        *form_too_large; /* the refusal of a larger one */
    size_t             parts_n;
    struct page_routes parts[PAGE_PARTS_MAX];
};
/* http_handler for GET and POST of the prefix, ctx = struct page_site *. */
enum gz_err page_site_handle(void *ctx, const struct http_request *r, struct http_reply *reply);
/* The same for an operation of somebody who has signed in. files may be NULL. */
enum gz_err page_site_run(const struct page_site *s, const struct http_request *r,
                          struct multipart *files, struct http_reply *reply);
/* Fills call->who. GZ_DENIED: the reply is written. */
enum gz_err page_site_know_caller(const struct page_site *s, struct page_call *call);
/* Who asks, for an http_upload: its body is taken before the handler runs. Fills call->who and
 * call->permit. GZ_DENIED: the reply is written. */
enum gz_err page_site_admit(struct page_site *s, struct page_call *call);
/* NULL: none of its parts has one for this route. */
const struct page_route *page_site_handler(const struct page_site *s, const struct route *route,
                                           void **ctx);
/* For doors beside it. The answer is {} where it is NULL; an error is told as why, or where that
 * is empty by its own sentence. */
enum gz_err page_write_json(struct http_reply *reply, int status, const json_t *answer);
enum gz_err page_write_error(struct http_reply *reply, enum gz_err e, struct bytes why);
/* Writes a refusal as {"status", "code", "detail"}, followed by the members of `more`, which may be
 * NULL. */
enum gz_err page_write_problem(struct http_reply *reply, int status, const char *code,
                               struct bytes detail, json_t *more);
