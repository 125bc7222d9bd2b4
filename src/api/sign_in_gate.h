/* Bounds what attempts to sign in at the pages can cost, whoever makes them. Each way of signing in
 * has its own bounds, so a flood on one way leaves the others open.
 *
 * Passwords of one way are checked one at a time, and only a few requests may wait for that. This
 * bounds threads, processor time and memory whatever names and addresses the requests give. A few
 * more may wait if somebody has signed in from their network before. Failures are also counted for
 * each network, which must wait after too many. */
#pragma once
#include "api/route.h"
#include "base/time.h"

enum sign_in_way {
    WAY_STAFF,       /* under `people: open` */
    WAY_NAMED_STAFF, /* also with an invitation */
    WAY_PHONE_PASSWORD,
    WAY_PHONE_TICKET,
    WAY_PARTY_CODE,
    WAY_PARTY_TICKET,
    SIGN_IN_WAYS
};
enum { SIGN_IN_BODY_MAX = 8 * 1024 };

/* One attempt. */
struct sign_in_pass {
    enum sign_in_way way;
    uint64_t         network; /* host/client_network.h */
    struct time      now;
    int64_t          begun_ms; /* set by sign_in_gate_enter */
};
/* body may be NULL. */
struct sign_in_pass sign_in_pass_of(enum route_door door, const struct http_request *r,
                                    const json_t *body, struct time now);
/* Returns once the attempt may be checked. GZ_BUSY: it may not, and the refusal is written. */
enum gz_err         sign_in_gate_enter(struct sign_in_pass *pass, struct http_reply *reply);
/* Must follow each successful entry. Takes the result of the check, in which GZ_DENIED is a
 * failure, and returns it. It may instead write a refusal and return GZ_BUSY. */
enum gz_err         sign_in_gate_leave(const struct sign_in_pass *pass, enum gz_err checked,
                                       struct http_reply *reply);
