/* The recent failed sign-ins of each client network (host/client_network.h). The table has a fixed
 * size and lives in memory, so a stranger can neither grow it nor make the database write. The
 * caller locks it. It starts as all zero. */
#pragma once
#include <stdint.h>

enum { FAILING_NETWORKS_MAX = 2048, NETWORK_FAILURES_MAX = 60 };

/* A network that fails `failures` times within window_s waits for window_s. */
struct failure_limit {
    unsigned failures; /* at most NETWORK_FAILURES_MAX */
    int64_t  window_s;
};
struct failing_network {
    uint64_t network;
    int64_t  waits_until_s;
    unsigned n;
    int64_t  at_s[NETWORK_FAILURES_MAX]; /* the oldest first */
};
struct sign_in_failures {
    struct failing_network of[FAILING_NETWORKS_MAX];
};

/* Network 0 is never counted, because it stands for everybody where no gateway names the client.
 * A full table forgets the network with the fewest failures. */
void sign_in_failures_add(struct sign_in_failures *f, struct failure_limit limit, uint64_t network,
                          int64_t now_s);
/* 0: the network need not wait. */
int64_t sign_in_failures_wait_s(const struct sign_in_failures *f, uint64_t network, int64_t now_s);
