/* Helpers for the commands that staff send over a local socket. A request is a JSON object with
 * `user`, `password` and the command's fields. */
#pragma once
#include <jansson.h>

#include "api/route.h"
#include "app/people/staff_sign_in.h"
#include "base/time.h"
#include "host/http_server.h"
#include "store/people/user_account.h"

/* Reads the user name, password and codes from a request. The result borrows from the request. */
struct credentials command_read_credentials(const json_t *request);

/* Returns a string field of the request; empty if it is absent. */
struct bytes command_request_string_field(const json_t *request, const char *name);
/* Authenticates the request's user. If that fails, *why has a message for the user. */
enum gz_err  command_authenticate_user(struct db *db, const json_t *request, struct time now,
                                       struct account *who, struct buf *why);
/* Authenticates the caller of a command and checks the caller's role. If the route needs no
 * permission, *who may have ROLE_NOBODY. GZ_DENIED: the caller is unknown, or the role may not take
 * this action. */
enum gz_err  command_authorise_user(struct db *db, const struct route *route, const json_t *request,
                                    struct account *who, struct buf *why);
/* Writes `answer` into the reply, or the error `e` with its reason `why`. */
enum gz_err  command_write_reply(enum gz_err e, const json_t *answer, const struct buf *why,
                                 struct http_reply *reply);
