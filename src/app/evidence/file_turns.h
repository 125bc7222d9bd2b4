/* Lets several threads import batch files at the same time. They take turns writing to the
 * database, one group of rows each. */
#pragma once
#include <pthread.h>

#include "intake/mapping.h"

enum {
    FILE_SMALL_MAX = 4 * 1024 * 1024 /* The largest batch file, in bytes, that counts as small:
                                        about 25,000 repayments as text. */
};

/* The locks shared by threads that import batch files. Only one thread writes at a time, in order
 * of arrival. Only one reads a large file at a time, because that is held in memory. A caller with
 * a single thread passes NULL, and nothing is locked. */
struct file_turns {
    pthread_mutex_t lock; /* Protects the two counters of the ticket lock. */
    pthread_cond_t  ticket_served;
    uint64_t        drawn, served;
    pthread_mutex_t large;
};
void file_turns_init(struct file_turns *t);
void file_turns_fini(struct file_turns *t);

/* Waits until this importer may write to the database. Call it before taking the lock on the
 * encryption keys (key_gate.h) and beginning the transaction. */
struct file_turns *file_turns_take(struct file_turns *t);
/* Lets the next importer write. Use with DEFER. */
void               file_turns_give(struct file_turns **t);
/* Takes the large-file lock before the file at `path` is read. Returns NULL at once for a small
 * file. */
struct file_turns *file_turns_take_large(struct file_turns *t, const char *path);
/* Releases the lock for reading a large file. Use with DEFER. */
void               file_turns_give_large(struct file_turns **t);

/* Whether the batch file at `path` may jump the import queue. The file must be small, and must not
 * hold rows that depend on earlier files: consents, records that need a consent, corrections and
 * annotations. `m` is the file's column mapping, or NULL if none matches its name. */
bool file_may_pass(const struct mapping *m, const char *path);
