#include "app/people/sign_in_failures.h"

#include <assert.h>
#include <string.h>

static unsigned count_recent_failures(const struct failing_network *row, int64_t since_s)
{
    return row->n > 0 && row->at_s[row->n - 1] > since_s ? row->n : 0;
}

static struct failing_network *find_or_evict_network_slot(struct sign_in_failures *f,
                                                          uint64_t network, int64_t since_s)
{
    struct failing_network *least = f->networks;
    for (struct failing_network *row = f->networks; row < f->networks + FAILING_NETWORKS_MAX;
         row++) {
        if (row->network == network) return row;
        if (count_recent_failures(row, since_s) < count_recent_failures(least, since_s))
            least = row;
    }
    *least = (struct failing_network){.network = network};
    return least;
}

void sign_in_failures_add(struct sign_in_failures *f, struct failure_limit limit, uint64_t network,
                          int64_t now_s)
{
    assert(limit.failures <= NETWORK_FAILURES_MAX);
    if (network == 0) return;
    const int64_t           since_s = now_s - limit.window_s;
    struct failing_network *row = find_or_evict_network_slot(f, network, since_s);
    unsigned                old = 0;
    if (now_s < row->waits_until_s) return;
    while (old < row->n && (row->at_s[old] <= since_s || row->n - old >= limit.failures)) old++;
    row->n -= old;
    memmove(row->at_s, row->at_s + old, row->n * sizeof *row->at_s);
    row->at_s[row->n++] = now_s;
    if (row->n == limit.failures) row->waits_until_s = now_s + limit.window_s;
}

int64_t sign_in_failures_wait_s(const struct sign_in_failures *f, uint64_t network, int64_t now_s)
{
    for (const struct failing_network *row = f->networks; row < f->networks + FAILING_NETWORKS_MAX;
         row++)
        if (row->network == network && now_s < row->waits_until_s)
            return row->waits_until_s - now_s;
    return 0;
}
