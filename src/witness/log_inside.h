/* The inside of the log service, for log_service.c (its life), log_queue.c (submissions),
 * log_corrections.c and log_cosigned.c alone. */
#pragma once
#include <pthread.h>

#include "core/verify_cache.h"
#include "host/http_pool.h"
#include "host/worker.h"
#include "witness/log_remote.h"
#include "witness/publish_times.h"
#include "witness/publisher.h"

enum { LOG_PATH_SIZE = 1024 };

/* One caller who waits, woken by itself: a shared condition would wake all for each. Lives on the
 * caller's stack. */
struct caller {
    pthread_cond_t decided;
    size_t         open; /* submissions that are not decided yet */
};
struct waiter {
    struct bytes      wire;
    struct log_answer answer;
    enum gz_err       error;
    struct caller    *caller;
    struct waiter    *next;
};
struct log_service {
    char                     folder[LOG_PATH_SIZE], hash[72];
    char                     bank_folder[LOG_PATH_SIZE]; /* empty: it is never held */
    struct buf               genesis, policy_memory;
    const struct policy     *policy;
    struct signer           *signer;
    struct chain_files      *chain;
    struct governance_file  *governance; /* of a chain that others keep, else NULL */
    struct policies         *policies;   /* likewise, and of a log that continues another */
    struct checkpoint_store *store;
    struct publisher        *publisher;
    pthread_mutex_t          ledger_lock; /* chain_add against readers of the ledger's state */
    pthread_mutex_t          lock;        /* all below */
    pthread_cond_t           work, done;
    bool                     is_ending, is_deciding; /* the thread, or one of the callers */
    enum log_state           state;
    bool                     must_ask; /* the courts, when it goes on after LOG_FAILED */
    size_t                   waiting;
    struct waiter           *first, **last;
    uint64_t                 conflicts;
    struct publish_times     times;
    struct checked_note      verified; /* the checkpoint whose cosigners were last asked for */
    size_t                   members_n; /* of governance, as the next */
    struct gov_member        members[GOV_MEMBERS_MAX];
    uint64_t                 acknowledged;             /* by the node: entries that the chain has */
    char                     node_url[REMOTE_URL_MAX]; /* empty: the log is kept here */
    char                     submit_url[REMOTE_URL_MAX]; /* empty: the node takes submissions */
    struct log_remote        remote;
    struct http_pool        *senders; /* to the node */
    struct http_client      *follow_http, *survey_http;
    struct worker           *follower, *surveyor;
    pthread_t                thread;
    bool                     has_thread;
};

/* The chain has so many entries now, published or not. Without the lock. */
void log_note_taken(struct log_service *s, uint64_t size);
/* Decide batch after batch while it is running, then refuse who still waits. */
void log_queue_serve(struct log_service *s);
