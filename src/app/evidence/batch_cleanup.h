/* Deletes the plain copies that the watched folder leaves behind, once the bank's own copies can
 * replace them (stored_copy.h). A file is judged by its bytes, never by its name or its result
 * file. Links, sub-folders, results and control files always stay. */
#pragma once
#include <stdatomic.h>

#include "app/bank.h"

/* Lists, in the folder of finished files, the accepted batch files that had to stay, and why. */
#define BATCH_CLEANUP_LIST "kept.result.csv"

struct batch_cleanup {
    const char         *inbox, *done;
    int64_t             keep_days;
    int64_t             backed_up_ms; /* When the checked backup was begun; 0 if there is none. */
    const _Atomic bool *is_stopping;
};
struct batch_cleanup_counts {
    uint64_t deleted;
    uint64_t kept; /* Old files that the bank has accepted, and still needs. */
};
/* Deletes the files that are older than keep_days. No file counts as older than the first call for
 * this bank, because earlier releases promised to delete nothing. A file that cannot be read or
 * deleted stays. */
enum gz_err batch_cleanup_run(const struct bank *bank, struct db *db, const struct batch_cleanup *c,
                              struct batch_cleanup_counts *out);

/* Visits the path of every file in those folders that may hold a customer's data. */
enum gz_err batch_cleanup_list_remaining(const char *inbox, const char                    *done,
                                         void (*visit)(void *ctx, const char *path), void *ctx);
