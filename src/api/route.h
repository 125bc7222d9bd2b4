/* The route table: every operation of every listener, with the permission that it needs
 * (compliance/permission_table.h). All listeners route only through this table, so an operation
 * without a row cannot be reached. */
#pragma once
#include <jansson.h>

#include "compliance/request_rate_limits.h"
#include "compliance/permission_table.h"
#include "host/http_server.h"

enum route_listener {
    AT_BANK_PAGES = 1 << 0,
    AT_CUSTOMER_PAGES = 1 << 1,
    AT_COURT_PAGES = 1 << 2,
    AT_PUBLIC_PAGES = 1 << 3,
    AT_PUSH_API = 1 << 4,
    AT_COURT_CALLBACKS = 1 << 5,
    AT_FILING_API = 1 << 6,
    AT_BANK_SOCKET = 1 << 7,
    AT_COURT_SOCKET = 1 << 8,
    AT_ROBOT_SOCKET = 1 << 9,
    AT_PARTY_PAGES = 1 << 10,
    /* The API that issues one-time sign-in tickets for defendants. The court's identity service
     * calls it. It shares the filing API's port. */
    AT_TICKET_API = 1 << 11,
};

/* The access check that the router applies to a route's callers. */
enum route_access_rule {
    /* The caller's role must have the route's permission. Other callers get the error code `role`
     * and a generic message. */
    ASKS_ROLE,
    /* The caller's role must have the route's permission. Other callers get GZ_DENIED with an error
     * message specific to the action. */
    ASKS_ROLE_WORDS,
    ASKS_NOTHING /* No role is checked: anybody who can open the local socket is admitted. */
};

struct route {
    unsigned               doors;
    /* The method and path template, such as "GET /api/suits/{id}". {name} matches one segment and
     * {name*} any text. A suffix adds a condition on the JSON body: ":drop" requires its field
     * `act` to be "drop", and "(all)" requires a field `all`. The first matching route wins. */
    const char            *name;
    enum act               act;
    enum route_access_rule asks;
    /* The rate limit. Required if a customer or an anonymous caller can use the route. */
    enum budget_kind       budget;
};
extern const struct route route_table[];
extern const size_t       route_table_n;

enum { ROUTE_NAMES_MAX = 3 };
struct routed {
    const struct route *route;
    /* The path's values for the template's {placeholders}. */
    struct bytes        names[ROUTE_NAMES_MAX];
};
/* Finds the request's route on this listener. `body` may be NULL. GZ_MISSING: there is none. */
enum gz_err route_find(enum route_listener listener, const struct http_request *r,
                       const json_t *body, struct routed *out);
/* Returns whether the handler registered as `name` serves this route. A route's condition on the
 * body is ignored: the handler of "POST /x" also serves "POST /x:drop". */
bool        route_is(const struct route *route, const char *name);
/* Returns whether this role may call the route. */
bool        route_admits(const struct route *route, enum role role);
/* Finds the request's route and checks that `role` may call it, for a listener whose callers all
 * have one role. GZ_MISSING: no such route. GZ_DENIED: the role is not admitted. */
enum gz_err route_enter(enum route_listener listener, const struct http_request *r, enum role role,
                        struct routed *out);

/* Binds a route's name to a plain HTTP handler. */
struct route_handler {
    const char  *route;
    http_handler handler;
};
/* Returns the route's handler from the list. Asserts that there is one. */
http_handler route_handler_of(const struct route *route, const struct route_handler *list,
                              size_t n);
