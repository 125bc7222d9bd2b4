/* The recent failed sign-ins of each client network (host/client_ip_network.h). The table has a
 * fixed size and is kept in memory, so an attacker can neither grow it nor cause database writes.
 * The caller does the locking. Initialise it with zeros. */
#pragma once
#include <stdint.h>

enum { FAILING_NETWORKS_MAX = 2048, NETWORK_FAILURES_MAX = 60 };

/* A network that fails `failures` times within window_s seconds is blocked for window_s seconds. */
struct failure_limit {
    /* The number of failed sign-ins that blocks a network; at most NETWORK_FAILURES_MAX. */
    unsigned failures;
    int64_t  window_s;
};
struct failing_network {
    uint64_t network;
    int64_t  waits_until_s;
    unsigned n;
    /* The times of the network's failed sign-ins, oldest first. */
    int64_t  at_s[NETWORK_FAILURES_MAX];
};
struct sign_in_failures {
    struct failing_network networks[FAILING_NETWORKS_MAX];
};

/* Counts one failed sign-in. Network 0 is never counted, because all clients share it when no
 * gateway reports their address. A full table evicts the network with the fewest failures. */
void sign_in_failures_add(struct sign_in_failures *f, struct failure_limit limit, uint64_t network,
                          int64_t now_s);
/* Returns the seconds for which the network is still blocked, or 0. */
int64_t sign_in_failures_wait_s(const struct sign_in_failures *f, uint64_t network, int64_t now_s);
