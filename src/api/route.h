/* Every operation of every door, with the act that it is (compliance/permission.h). A door finds
 * what it is asked for here and nowhere else, so an operation without a row cannot be reached. */
#pragma once
#include <jansson.h>

#include "compliance/budget.h"
#include "compliance/permission.h"
#include "host/http_server.h"

enum route_door {
    AT_BANK_PAGES = 1 << 0,
    AT_PHONE = 1 << 1,
    AT_COURT_PAGES = 1 << 2,
    AT_OPEN_PAGES = 1 << 3,
    AT_PUSH_API = 1 << 4,
    AT_COURT_CALLS = 1 << 5,
    AT_FILING_API = 1 << 6,
    AT_BANK_SOCKET = 1 << 7,
    AT_COURT_SOCKET = 1 << 8,
    AT_ROBOT_SOCKET = 1 << 9,
    AT_PARTY_PAGES = 1 << 10,
    AT_TICKET_API = 1 << 11, /* on the filing listener, for the court's identity service */
};

/* What the router asks. Released commands refuse nobody whom they once admitted. */
enum route_asks {
    ASKS_ROLE,       /* a page refuses with the code `role` and the same words for all acts */
    ASKS_ROLE_WORDS, /* and says the act's own words, as GZ_DENIED */
    ASKS_NAME,       /* any account will do, of the roles that there were then */
    ASKS_NOTHING     /* whoever may open the socket */
};

struct route {
    unsigned         doors;
    /* Method and template: "GET /api/suits/{id}". {name} stands for one segment, {name*} for any
     * text. ":drop" behind it: only where the body's `act` says so; "(all)": only where the body
     * has this member. Of several that fit, the first counts. */
    const char      *name;
    enum act         act;
    enum route_asks  asks;
    enum budget_kind budget; /* every route that a customer or a stranger can call has one */
};
extern const struct route route_table[];
extern const size_t       route_table_n;

enum { ROUTE_NAMES_MAX = 3 };
struct routed {
    const struct route *route;
    struct bytes        names[ROUTE_NAMES_MAX]; /* what stands for the template's braces */
};
/* body may be NULL. GZ_MISSING: this door has no such operation. */
enum gz_err route_find(enum route_door door, const struct http_request *r, const json_t *body,
                       struct routed *out);
/* Is it the one for which a handler was named so? That of "POST /x" serves "POST /x:drop" too. */
bool        route_is(const struct route *route, const char *name);
/* May this role come here? */
bool        route_admits(const struct route *route, enum role role);
/* Both, for a door whose callers all have one role. GZ_MISSING; GZ_DENIED. */
enum gz_err route_enter(enum route_door door, const struct http_request *r, enum role role,
                        struct routed *out);

/* The handlers of a door that answer in plain HTTP. */
struct route_handler {
    const char  *route;
    http_handler handler;
};
/* One of the n is for it (asserted). */
http_handler route_handler_of(const struct route *route, const struct route_handler *list,
                              size_t n);
