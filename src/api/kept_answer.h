/* The last answers to the questions that pages poll. An answer is built again only when its version
 * has changed, so a poll that finds nothing new costs the same in a bank of any size. Answers hold
 * personal data: they stay in memory and are wiped when they are dropped. */
#pragma once
#include <pthread.h>

#include "app/named_accounts.h"
#include "base/buf.h"
#include "compliance/permission.h"
#include "core/crypto/hash.h"

/* Each call drops the answers that exceed one of these limits, the least recently used first. */
enum {
    KEPT_ANSWERS_MAX = 4096,
    KEPT_ANSWERS_SIZE_MAX = 64 * 1024 * 1024,
    KEPT_ANSWER_IDLE_MS = 60 * 1000,
};

/* Builds may take one part in KEPT_BUILD_SHARE of the time, and KEPT_BUILD_BURST_MS beyond it. Past
 * that, a poll gets the kept answer although it is outdated, but none older than KEPT_STALE_MS. */
enum { KEPT_BUILD_SHARE = 4, KEPT_BUILD_BURST_MS = 1000, KEPT_STALE_MS = 60 * 1000 };

struct kept_answers {
    pthread_mutex_t     lock;
    struct kept_answer *first;   /* the most recently used */
    int64_t             paid_ms; /* when the builds so far are within their share again */
};
void kept_answers_init(struct kept_answers *k);
void kept_answers_fini(struct kept_answers *k);

struct kept_question {
    struct bytes         name;   /* the route, with every parameter that shapes the answer */
    const struct permit *permit; /* an answer is never shared between different roles or units */
    bool  is_shared; /* one answer serves all accounts of such a permit that it does not name */
    bool  is_poll;   /* the page shows an answer already, and will ask again */
    void *ctx;
    /* Adds to the version something that changes with each source of the answer. It is called
     * before build, so a change in between causes one more build and is never missed. */
    enum gz_err (*read_version)(void *ctx, struct hasher *version);
    /* With named NULL it builds the asker's own answer. Otherwise it builds the shared one, and
     * adds each account whose own answer may differ. */
    enum gz_err (*build)(void *ctx, struct named_accounts *named, struct buf *out);
};
/* Appends the answer to *out and gives its digest. Any thread may call it. Concurrent calls with
 * the same question wait for one build. Errors are those of the two callbacks, and GZ_MEMORY. */
enum gz_err kept_answer_get(struct kept_answers *k, const struct kept_question *q, struct buf *out,
                            struct hash *digest);

void version_add_number(struct hasher *version, uint64_t n);
/* Adds all that decides which loans the permit reaches. */
void version_add_permit(struct hasher *version, const struct permit *p);
