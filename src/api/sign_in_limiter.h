/* Limits the resources that sign-in attempts in the web UI can consume. Each sign-in method has its
 * own limits, so flooding one leaves the others usable.
 *
 * A method's passwords are checked one at a time, and only a few requests may queue. This bounds
 * threads, processor time and memory. A few more may queue from an IP network with an earlier
 * successful sign-in. A network with too many failures is blocked for a while. A request leaves the
 * queue while it waits for the LDAP server, which has its own limit (app/people/staff_ldap.h). */
#pragma once
#include "api/route.h"
#include "base/time.h"

enum sign_in_method {
    /* Staff sign-in when real-name accounts are not required (setting `people: open`). */
    SIGN_IN_STAFF,
    /* Staff sign-in under the setting `people: named`, which demands real-name accounts with a
     * second factor. It includes activating an invited account. */
    SIGN_IN_NAMED_STAFF,
    SIGN_IN_PHONE_PASSWORD,
    SIGN_IN_PHONE_TICKET,
    SIGN_IN_PARTY_CODE,
    SIGN_IN_PARTY_TICKET,
    SIGN_IN_METHODS
};
enum { SIGN_IN_BODY_MAX = 8 * 1024 };

/* One attempt to sign in to the web UI, as the rate limiter tracks it. */
struct rate_limited_sign_in {
    enum sign_in_method method;
    /* Identifies the client's IP network (host/client_ip_network.h). */
    uint64_t            network;
    struct time         now;
    /* When the password check began; set by sign_in_limiter_admit_attempt. */
    int64_t             begun_ms;
};
/* Determines the attempt's method and network. `body` may be NULL. */
struct rate_limited_sign_in sign_in_limiter_classify_attempt(enum route_listener        listener,
                                                             const struct http_request *r,
                                                             const json_t *body, struct time now);
/* Waits in the sign-in queue until the attempt's credentials may be checked. GZ_BUSY: the attempt
 * is refused, and the error response is already in the reply. */
enum gz_err                 sign_in_limiter_admit_attempt(struct rate_limited_sign_in *attempt,
                                                          struct http_reply           *reply);
/* Ends a sign-in attempt; call it once for each admitted attempt. Pass the result of checking the
 * credentials: GZ_DENIED counts as a failed sign-in. Normally returns that result. GZ_BUSY: an
 * error response was written instead. */
enum gz_err sign_in_limiter_finish_attempt(const struct rate_limited_sign_in *attempt,
                                           enum gz_err check_result, struct http_reply *reply);
