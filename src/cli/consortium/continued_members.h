/* Admits a court to a witnessed log, lets a witness go, or both, when the log is continued under a
 * new genesis. Refusals are explained on standard error. */
#pragma once
#include <jansson.h>
#include <stdio.h>

#include "process/process.h"

enum { NEWCOMER_URL_SIZE = 256 };

/* An empty name means that nobody joins, or that nobody leaves. */
struct continued_members {
    struct key witness, submission,
        receipt; /* The newcomer's; only a platform has a receipt key. */
    char url[NEWCOMER_URL_SIZE];
    char leaver[KEY_NAME_MAX + 1];
    /* Where the first court reaches a bank that was alone. Empty: the address stays. */
    char log_url[NEWCOMER_URL_SIZE];
};
/* `description` is the path of the file that the newcomer's `guzheng init-court` wrote. It and
 * `leaver` may be NULL. */
enum gz_err continued_members_read(const char *description, const char *leaver,
                                   struct continued_members *out);
/* `url` may be NULL. */
enum gz_err continued_members_set_log_url(const char *url, struct continued_members *out);
/* Finds the first court that only `next` has, and the first witness that only `old` has. */
void        continued_members_find(const struct genesis *old, const struct genesis *next,
                                   struct continued_members *out);
/* Changes a policy's text and a genesis's list of organisations, from index `size` on. */
enum gz_err continued_members_apply(const struct continued_members *m, uint64_t size,
                                    struct buf *policy, json_t *rows);
/* Prints who joins and leaves, with the keys, and the resulting quorum of the genesis `next`. */
void        continued_members_print(const struct continued_members *m, const struct genesis *next,
                                    FILE *to);
