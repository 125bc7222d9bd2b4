/* Fetches the last checkpoint of each closed policy version that this node lacks. The policy
 * history and old certificates depend on these checkpoints. A node cannot sign one again if it has
 * other keys by now, or joined later, so after a restore it needs them from the other members. */
#pragma once
#include "log/chain_files.h"
#include "log/checkpoint_store.h"
#include "log/policies.h"

struct closing_fetch_options { /* All of these must outlive the fetcher. */
    struct policies          *policies;
    const struct chain_files *chain;
    struct checkpoint_store  *store; /* It must follow `policies`, so that it checks the quorum. */
};
struct closing_fetch;
/* Starts a thread. */
enum gz_err closing_fetch_open(const struct closing_fetch_options *o, struct closing_fetch **out);
void        closing_fetch_close(struct closing_fetch **f);
