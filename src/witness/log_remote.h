/* A log that others keep: submissions go to a member's node over HTTP, and a mirror of the chain
 * follows its published checkpoints. Used by log_service.c, for a bank on the consortium chain. */
#pragma once
#include <pthread.h>

#include "host/http_client.h"
#include "log/checkpoint_store.h"
#include "log/policies.h"
#include "witness/log_service.h"

enum {
    REMOTE_URL_MAX = 400,
    REMOTE_SUBMIT_MS = 20 * 1000, /* a node answers within 15 s */
    REMOTE_LOOKUP_MS = 2000,      /* a person waits for it */
    REMOTE_ANSWER_MAX = 64 * 1024,
};

struct log_remote {
    struct node_choice      *nodes;
    const char              *submit_url; /* of the log that the node mirrors; or NULL */
    struct chain_files      *chain;
    struct governance_file  *governance; /* a copy, for keys and policies */
    struct policies         *policies;
    struct checkpoint_store *store;
    pthread_mutex_t         *ledger_lock;
    struct bytes             origin;
};
/* The errors of log_service_submit. */
enum gz_err log_remote_submit(const struct log_remote *r, struct http_client *http,
                              struct bytes wire, struct log_answer *out);

enum log_remote_result {
    LOG_REMOTE_EQUAL = 1,    /* the mirror has all that is published */
    LOG_REMOTE_NEWS,         /* it has grown, or a checkpoint has come */
    LOG_REMOTE_UNREACHABLE,  /* no answer, or one that does not meet the policy */
    LOG_REMOTE_CONTRADICTED, /* the members have signed another history; final */
    LOG_REMOTE_UNWRITTEN,    /* the disk refused a write, which the next call repeats */
    LOG_REMOTE_FAILED        /* own files; final until the chain is opened again */
};
/* Brings the mirror to the node's newest checkpoint, and keeps it after those that were missed. */
enum log_remote_result log_remote_follow(const struct log_remote *r, struct http_client *http);
/* When the first checkpoint that the log has over this entry met its quorum, in Unix seconds; it is
 * verified by the policy and the mirror. GZ_BUSY: no such answer within REMOTE_LOOKUP_MS. */
enum gz_err            log_remote_first_time(const struct log_remote *r, struct http_client *http,
                                             uint64_t index, uint64_t *out);
/* Asks every node for its newest checkpoint, and tells r->nodes. */
void                   log_remote_survey(const struct log_remote *r, struct http_client *http);
/* Entries that the node has now, published or not. GZ_BUSY: no answer. */
enum gz_err log_remote_size(const struct log_remote *r, struct http_client *http, uint64_t *out);
