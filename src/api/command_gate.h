/* Stands in front of all routes of a command socket. Under `people: named`, a request needs the
 * header X-Session and passes the permission table. Under `people: open` it passes unchecked,
 * unless its `user` has a second factor and so needs a session too.
 *
 *   POST /control/session       {"user","password","code"} → {"session","person"}
 *   POST /control/session/end   ends the session of X-Session */
#pragma once
#include "api/page_site.h"

enum { COMMAND_ROUTES_MAX = 32 };

struct command_gate {
    enum route_door   door;
    struct db_pool   *pool;
    struct page_house house;

    struct http_options inner;
    struct http_route   routes[COMMAND_ROUTES_MAX];
};
/* Opens the server behind the gate, whose first three members are set. The gate and o->routes must
 * outlive the server. */
enum gz_err                command_gate_open(struct command_gate *g, const struct http_options *o,
                                             struct http_server **out);
/* The person whose request this thread is handling, or NULL if the gate has not asked. */
const struct account      *command_gate_person(void);
/* The gate through which that request came. */
const struct command_gate *command_gate_passed(void);
