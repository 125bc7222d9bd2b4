/* What people ask at a local socket: a JSON object with `user`, `password` and what they want. */
#pragma once
#include <jansson.h>

#include "api/route.h"
#include "app/people/staff_sign_in.h"
#include "base/time.h"
#include "host/http_server.h"
#include "store/people/account.h"

/* Borrows everything but the address from the request. */
struct credentials request_credentials(const json_t *request);

/* Empty where it is not given. */
struct bytes request_text(const json_t *request, const char *name);
/* Who asks; *why is for them where it is not known. */
enum gz_err  request_log_in(struct db *db, const json_t *request, struct time now,
                            struct account *who, struct buf *why);
/* Who asks at a socket, as far as its route wants to know; else *who is nobody. GZ_DENIED: he is
 * not known, or the act is another role's. */
enum gz_err  request_admit(struct db *db, const struct route *route, const json_t *request,
                           struct account *who, struct buf *why);
/* The answer, or after an error what was wrong. */
enum gz_err  request_answer(enum gz_err e, const json_t *answer, const struct buf *why,
                            struct http_reply *reply);
