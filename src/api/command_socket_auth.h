/* Authenticates and authorises every request on a command socket. If staff must use real-name
 * accounts (setting `people: named`), a request needs a session in the header X-Session and the
 * permission for its route. Otherwise it needs a session only if its `user` has a second factor.
 *
 * POST /control/session {"user","password","code"} → {"session","person"}
 * POST /control/session/end: ends the session named in X-Session */
#pragma once
#include "api/page_site.h"

enum { COMMAND_ROUTES_MAX = 32 };

struct command_auth_middleware {
    enum route_listener listener;
    struct db_pool     *pool;
    struct page_house   organisation;

    struct http_options wrapped_options;
    struct http_route   routes[COMMAND_ROUTES_MAX];
};
/* Opens an HTTP server that authenticates and authorises every command before its handler runs. The
 * caller first sets g->listener, g->pool and g->organisation. Both `g` and o->routes must outlive
 * the server. */
enum gz_err command_auth_open_server(struct command_auth_middleware *g,
                                     const struct http_options *o, struct http_server **out);

/* Returns the signed-in person whose request this thread is handling, or NULL if the request needed
 * no session. */
const struct account                 *command_auth_signed_in_account(void);
/* Returns the authentication middleware of the command socket on which this thread's current
 * request arrived. */
const struct command_auth_middleware *command_auth_current_middleware(void);
/* Returns the permit that the pages would give this user for the action. */
struct permission_request             command_auth_permit(const struct account *who, enum act act);
