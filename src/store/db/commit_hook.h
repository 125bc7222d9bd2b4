/* A per-thread hook around database commits. The audit log uses it to write its lines in the same
 * transaction as the request that they describe. */
#pragma once
#include "store/db/db_pool.h"

struct commit_hook {
    const struct db_pool *pool;           /* The hook applies only to this pool's sessions. */
    enum gz_err (*before)(struct db *db); /* Runs inside the transaction. An error rolls it back. */
    void (*committed)(void);
};
/* Sets the hook for the calling thread. NULL removes it. */
void db_set_commit_hook(const struct commit_hook *hook);
