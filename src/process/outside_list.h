/* Reads a chain node's setting outside_witnesses, which lists servers outside the consortium that
 * cosign the evidence log. */
#pragma once
#include "core/policy.h"
#include "host/config.h"

struct outside_list {
    struct buf           text, memory;
    /* The external witnesses' names, keys and URLs in parsed form; NULL if there are none. It
     * points into `text` and `memory`. */
    const struct policy *policy;
};
/* Reads the configured servers outside the consortium that cosign the evidence log. `log` is any of
 * the log's public keys. *out must be zeroed, and needs outside_list_fini even after an error.
 * After GZ_MALFORMED, *why may point to a static explanation. */
enum gz_err outside_list_read(const struct config *config, const struct key *log,
                              struct outside_list *out, const char **why);
void        outside_list_fini(struct outside_list *l); /* Use with DEFER. */
