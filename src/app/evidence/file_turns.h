/* How batch files that come at one door take turns, between two groups of their rows. */
#pragma once
#include <pthread.h>

#include "intake/mapping.h"

enum { FILE_SMALL_MAX = 4 * 1024 * 1024 /* bytes: some 25,000 repayments as text */ };

/* Of callers that have a thread each. One of them writes at a time, first come, first served, so
 * that whoever else writes to the store waits for one group however many they are. A file is in
 * memory while it is read, so one large file is read at a time. NULL stands for a caller who is
 * alone at his door: nothing is done then. */
struct file_turns {
    pthread_mutex_t lock; /* over the numbers */
    pthread_cond_t  news;
    uint64_t        drawn, served;
    pthread_mutex_t large;
};
void file_turns_init(struct file_turns *t);
void file_turns_fini(struct file_turns *t);

/* Before the key gate is entered and the transaction begun. */
struct file_turns *file_turns_take(struct file_turns *t);
void               file_turns_give(struct file_turns **t); /* for DEFER */
/* Before the file at path is read. Returns NULL at once for a small one. */
struct file_turns *file_turns_take_large(struct file_turns *t, const char *path);
void               file_turns_give_large(struct file_turns **t); /* for DEFER */

/* May the file at path be read before one that came earlier is through? Its sender did not wait for
 * that one, so it must be small, and of a kind whose rows are judged without looking at earlier
 * ones: no consent, nothing that needs one, no correction and no note. m: NULL where no mapping has
 * its name. */
bool file_may_pass(const struct mapping *m, const char *path);
