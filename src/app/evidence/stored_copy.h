/* Decides whether the bank's own copy of a plain file can replace that file: the bank holds all of
 * its content, reads it back undamaged, and has it in a backup that has passed a test. The counts
 * of the file's import do not prove that, since they know neither skipped rows nor later damage.
 * These functions store nothing. */
#pragma once
#include <stdatomic.h>

#include "app/bank.h"

enum copy_verdict {
    COPY_NONE,          /* The bank did not accept this file, or not every row of it. */
    COPY_SKIPPED_DATA,  /* The file holds data that the reader passed over. */
    COPY_NOT_FOUND,     /* Today's mapping does not lead from the file to its records. */
    COPY_DAMAGED,       /* One of its records is damaged, or an alarm says that some record is. */
    COPY_NOT_BACKED_UP, /* No checked backup has all its records. */
    COPY_SOUND,
};

struct copy_search {
    const struct bank  *bank;
    struct db          *db;
    const _Atomic bool *is_stopping;
    int64_t             backed_up_ms; /* When the checked backup was begun; 0 if there is none. */
};
struct plain_file {
    int      fd;
    uint64_t size;
    int64_t  arrived_ms; /* in its folder */
};

/* *detail receives the sentences that name the skipped data. */
enum gz_err stored_copy_judge_batch(const struct copy_search *s, const struct plain_file *f,
                                    enum copy_verdict *out, struct buf *detail);
/* An original that a record received since `in_use_since_ms` names counts as COPY_NONE, because
 * further rows may name it. */
enum gz_err stored_copy_judge_original(const struct copy_search *s, const struct plain_file *f,
                                       int64_t in_use_since_ms, enum copy_verdict *out);
