/* Deletes the plain copies that the watched folder leaves behind, once the bank provably holds
 * their content. A file is judged by its bytes, never by its name or its result file. Links,
 * sub-folders, results and control files always stay. */
#pragma once
#include <stdatomic.h>

#include "app/bank.h"

struct batch_cleanup {
    const char         *inbox, *done;
    int64_t             keep_days;
    const _Atomic bool *is_stopping;
};
/* Deletes the wholly accepted batch files and the stored originals that are older than keep_days.
 * No file counts as older than the first call for this bank, because earlier releases promised to
 * delete nothing. A file that cannot be read or deleted stays. */
enum gz_err batch_cleanup_run(const struct bank *bank, struct db *db, const struct batch_cleanup *c,
                              uint64_t *deleted_n);

/* Visits the path of every file in those folders that may hold a customer's data. */
enum gz_err batch_cleanup_list_remaining(const char *inbox, const char                    *done,
                                         void (*visit)(void *ctx, const char *path), void *ctx);
