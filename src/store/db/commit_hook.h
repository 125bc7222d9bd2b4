/* Lets the audit log add its lines to the transactions that a request's thread commits. */
#pragma once
#include "store/db/db_pool.h"

struct commit_hook {
    const struct db_pool *pool;           /* only its sessions are affected */
    enum gz_err (*before)(struct db *db); /* inside the transaction, which an error rolls back */
    void (*committed)(void);
};
/* Applies to the calling thread, until it is called with NULL. */
void db_set_commit_hook(const struct commit_hook *hook);
