/* POST /control/permit {"act","reason","order"} -> {"user"}. A command that works on the database
 * or on a file asks here first, so that the socket's router checks it like any other action. */
#pragma once
#include "host/http_server.h"
#include "store/db/db.h"

/* With `order`, it remembers who signs this order to destroy a loan. */
enum gz_err permit_route_answer(struct db *db, const struct http_request *r,
                                struct http_reply *reply);
/* Under `people: named`, two people must have signed the order while signed in, and the person of
 * the current command must be a third. GZ_DENIED comes with *why. */
enum gz_err permit_check_order(struct db *db, struct bytes order, struct buf *why);
