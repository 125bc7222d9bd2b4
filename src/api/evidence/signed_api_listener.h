/* The HTTP listener at which registered systems submit evidence in signed requests. It
 * authenticates each caller, then passes the request on to the evidence API's handlers. */
#pragma once
#include "api/evidence/evidence_routes.h"
#include "app/people/caller_gate.h"
#include "host/key_wrap.h"

enum { SIGNED_ROUTES_MAX = 32 };

struct signed_listener {
    struct evidence_site         *site;
    struct api_admission_control *gate;
    /* The HTTP header in which the reverse proxy names the client certificate's owner; "" if
     * none. */
    const char                   *gateway_header;
    /* The private key that decrypts encrypted request bodies; NULL if none is configured. */
    const struct unwrap_key      *decryption_key;

    struct http_route  routes[SIGNED_ROUTES_MAX]; /* Filled by signed_listener_open. */
    struct http_upload uploads[SIGNED_ROUTES_MAX];
};
/* Starts the HTTP server for signed requests on a loopback port. GZ_BUSY: the port is taken. */
enum gz_err signed_listener_open(struct signed_listener *p, uint16_t port,
                                 struct http_server **out);
