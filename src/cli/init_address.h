/* An address that an organisation is set up with. Processes listen on loopback in plain HTTP, so
 * its form says what has to stand in front of them. */
#pragma once
#include <stdbool.h>

enum { INIT_HOST_MAX = 120, INIT_PORT_MAX = 65535 };

enum init_way {
    INIT_LOOPBACK = 1, /* http://127.0.0.1:P, where the process listens itself */
    INIT_TUNNEL = 2,   /* http://HOST:P, where the gateway listens inside of the tunnel */
    INIT_TLS = 4,      /* https://HOST[:P], where the gateway ends TLS */
};

struct init_address {
    enum init_way way;
    char          host[INIT_HOST_MAX + 1];
    unsigned      port;
};

/* False also for a path, a user, capitals and IPv6: the text goes into YAML and nginx as it is. */
bool init_address_decode(const char *url, struct init_address *out);
/* Would one server answer both? */
bool init_address_is_same(const struct init_address *a, const struct init_address *b);
