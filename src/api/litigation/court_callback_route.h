/* Receives the court's callbacks: POST /court-calls with a filing's signed status. They only reduce
 * delay, because polling the court's list gives the same data. So they may arrive twice, late or
 * out of order. */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "host/http_server.h"
#include "store/db/db_pool.h"

enum { COURT_CALL_MAX = 4 * 1024 * 1024 };

struct court_callback_context {
    const struct court *court;
    /* The bank's base URL as the court uses it for callbacks, such as "https://bank.example". */
    const char         *base_url;
    struct db_pool     *pool;
};
/* Handler for http_route "/court-calls", ctx = struct court_callback_context *. Returns 200 once
 * the status is stored. A bad signature gets 401 and changes nothing. */
enum gz_err court_callback_handle(void *ctx, const struct http_request *r,
                                  struct http_reply *reply);
