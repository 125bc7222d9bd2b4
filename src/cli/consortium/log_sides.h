/* The copies of one log that people have brought together, and what its courts say they have
 * cosigned: from these follows the last head that has a quorum. Nothing here is believed but by its
 * signatures. */
#pragma once
#include "host/http_client.h"
#include "log/checkpoint_store.h"
#include "log/policies.h"
#include "process/process.h"

enum { LOG_SIDES_MAX = 8, LOG_SIDES_COURTS_MAX = 64, LOG_SIDES_URL_SIZE = 1024 };

/* A folder with chain/ and checkpoints: of a bank's log, a court's mirror or a member's node. */
struct log_side {
    const char              *folder;
    struct chain_files      *chain;
    struct governance_file  *governance; /* of a consortium chain, else NULL */
    struct checkpoint_store *store;
};
struct court_head {
    const struct key *key;
    char              url[LOG_SIDES_URL_SIZE]; /* where it serves the log; empty: no answer */
    struct checkpoint last;                    /* that it has cosigned; size 0: none */
};
struct log_sides {
    struct process_genesis genesis;
    struct policies       *policies;
    struct http_client    *http;
    size_t                 n, courts_n;
    struct log_side        sides[LOG_SIDES_MAX];
    struct court_head      courts[LOG_SIDES_COURTS_MAX];
};
void        log_sides_fini(struct log_sides *s); /* for DEFER */
/* No process may have the folders open. Says on standard error what is wrong. */
enum gz_err log_sides_open(const char *genesis, const char *const *folders, size_t n,
                           struct log_sides *out);
/* Asks the witnesses at the addresses that the policy in force has for them. */
enum gz_err log_sides_ask_courts(struct log_sides *s);

struct quorum_head {
    struct checkpoint checkpoint; /* without origin; size 0: there is none */
    uint64_t          time;       /* of its quorum */
    bool              is_of_all;  /* every witness has cosigned it */
    struct buf        note;       /* with the lines that all sides and courts have of it */
};
void        quorum_head_fini(struct quorum_head *h); /* for DEFER */
/* GZ_MISSING: no checkpoint of this size has a quorum. */
enum gz_err log_sides_head_at(struct log_sides *s, uint64_t size, struct quorum_head *out);
enum gz_err log_sides_last_head(struct log_sides *s, struct quorum_head *out);

bool                   log_side_has(const struct log_side *side, const struct checkpoint *c);
/* The first one that has it; NULL: none. */
const struct log_side *log_sides_find(const struct log_sides *s, const struct checkpoint *c);
/* How many entries, of at most size, side has in common with the side `with`, which has size. */
uint64_t log_side_common(const struct log_side *side, const struct log_side *with, uint64_t size);
/* Entries of an organisation from that index on, and its last number before it. */
struct side_share {
    uint64_t entries, last_seq;
};
enum gz_err log_side_share(const struct log_side *side, struct bytes org, uint64_t from,
                           struct side_share *out);
