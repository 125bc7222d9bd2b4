/* POST /control/destroy {"order", "keys_to"}: the running bank carries out an order to destroy a
 * matter (app/evidence/destroy_matter.h), signed as it was written. */
#pragma once
#include "app/bank.h"
#include "app/evidence/destroy_order.h"
#include "host/http_server.h"

struct destroy_site {
    const struct bank *bank;
    size_t             operators_n;
    const struct key  *operators;
};
/* An error has its sentence in *why, Chinese; of one that has none *why stays empty. */
enum gz_err destroy_route(const struct destroy_site *s, struct bytes body, struct http_reply *reply,
                          struct buf *why);
