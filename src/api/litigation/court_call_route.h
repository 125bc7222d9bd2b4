/* The court's call-backs: POST /court-calls with a signed status. They only save waiting, since the
 * list says the same; so they may come twice, late and in any order. */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "host/http_server.h"
#include "store/db/db_pool.h"

enum { COURT_CALL_MAX = 4 * 1024 * 1024 };

struct court_call_site {
    const struct court *court;
    const char         *base; /* of the address that the court has: "https://bank.example" */
    struct db_pool     *pool;
};
/* Handler for http_route "/court-calls", ctx = struct court_call_site *. 200 once it is stored; 401
 * where the signature fails, which changes nothing. */
enum gz_err court_call_handle(void *ctx, const struct http_request *r, struct http_reply *reply);
