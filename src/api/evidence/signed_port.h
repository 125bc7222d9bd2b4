/* The push API for registered callers, on the listener that the gateway forwards to. It checks who
 * asks and then runs the handlers of evidence_routes.h, with http_request.caller set. */
#pragma once
#include "api/evidence/evidence_routes.h"
#include "app/people/caller_gate.h"
#include "host/key_wrap.h"

enum { SIGNED_ROUTES_MAX = 32 };

struct signed_port {
    struct evidence_site    *site;
    struct caller_gate      *gate;
    const char              *gateway_header; /* names the client certificate's owner; "": none */
    const struct unwrap_key *seal_key;       /* of evidence_options.seal_key; NULL: none */

    struct http_route  routes[SIGNED_ROUTES_MAX]; /* filled by signed_port_open */
    struct http_upload uploads[SIGNED_ROUTES_MAX];
};
/* Listens on loopback, and fails as http_server_open does. */
enum gz_err signed_port_open(struct signed_port *p, uint16_t port, struct http_server **out);
