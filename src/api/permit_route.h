/* Handles POST /control/permit {"act","reason","order"} -> {"user"}. A command that works directly
 * on the database or a file calls this route first, so that the server checks the user's permission
 * as for any other action. */
#pragma once
#include "host/http_server.h"
#include "store/db/db.h"

/* Handles the command line's query whether the signed-in user may perform an action. If the action
 * is ordering a loan's data to be destroyed, also records that the user has signed the order. */
enum gz_err permit_route_answer(struct db *db, const struct http_request *r,
                                struct http_reply *reply);
/* Checks the signers of an order to destroy a loan's data. If staff must use real-name accounts
 * (setting `people: named`), two signed-in people must have signed the order, and the current user
 * must be a third. GZ_DENIED: *why gives the reason. */
enum gz_err permit_check_order(struct db *db, struct bytes order, struct buf *why);
