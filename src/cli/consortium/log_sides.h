/* Finds the last checkpoint of the evidence log that enough courts cosigned (a quorum). It searches
 * several copies of the log and asks the courts, and verifies every signature that it finds. */
#pragma once
#include "host/http_client.h"
#include "log/checkpoint_store.h"
#include "log/policies.h"
#include "process/process.h"

enum { LOG_SIDES_MAX = 8, LOG_SIDES_COURTS_MAX = 64, LOG_SIDES_URL_SIZE = 1024 };

/* One copy of the evidence log, stored in a folder of a bank, a court or a chain node. */
struct log_side {
    const char              *folder;
    struct chain_files      *chain;
    struct governance_file  *governance; /* NULL unless the log is a consortium chain. */
    struct checkpoint_store *store;
};
struct court_last_checkpoint {
    const struct key *key;
    /* The log's URL at this court; empty if the court did not answer. */
    char              url[LOG_SIDES_URL_SIZE];
    struct checkpoint
        last_cosigned; /* The last checkpoint that the court cosigned; size 0 if none. */
};
struct log_sides {
    struct process_genesis       genesis;
    struct policies             *policies;
    struct http_client          *http;
    size_t                       n, courts_n;
    struct log_side              sides[LOG_SIDES_MAX];
    struct court_last_checkpoint courts[LOG_SIDES_COURTS_MAX];
};
void        log_sides_fini(struct log_sides *s);
/* Opens the copies of the log, which no running process may be using. Explains failures on standard
 * error. */
enum gz_err log_sides_open(const char *genesis, const char *const *folders, size_t n,
                           struct log_sides *out);
/* Asks each witness for its last cosigned checkpoint, at its address in the current policy. */
enum gz_err log_sides_ask_courts(struct log_sides *s);

struct quorum_head {
    /* The checkpoint that a quorum cosigned, with its origin (the log's name) left empty. Size 0
     * means that none was found. */
    struct checkpoint checkpoint;
    /* The time at which enough witnesses had cosigned the checkpoint to form a quorum. */
    uint64_t          time;
    bool              is_of_all; /* Every witness has cosigned the checkpoint. */
    /* The checkpoint's text, followed by all signatures of it that were found in the log's copies
     * and at the courts. */
    struct buf        note;
};
void        quorum_head_fini(struct quorum_head *h);
/* Finds the log's checkpoint of this size, with its signatures. GZ_MISSING: no checkpoint of this
 * size has a quorum. */
enum gz_err log_sides_head_at(struct log_sides *s, uint64_t size, struct quorum_head *out);
enum gz_err log_sides_last_head(struct log_sides *s, struct quorum_head *out);

bool log_copy_contains_checkpoint(const struct log_side *log_copy, const struct checkpoint *c);
/* Returns the first copy of the log that contains the checkpoint, or NULL. */
const struct log_side *log_sides_find(const struct log_sides *s, const struct checkpoint *c);
/* Returns how many leading entries two copies of the log have in common, at most `size`. The copy
 * `with` must have at least `size` entries. */
uint64_t log_side_common(const struct log_side *side, const struct log_side *with, uint64_t size);
/* One organisation's part in a copy of the evidence log, relative to a given log index. `entries`
 * counts its entries from that index on. `last_seq` is the sequence number of its last submission
 * before the index. */
struct side_share {
    uint64_t entries, last_seq;
};
enum gz_err log_side_share(const struct log_side *side, struct bytes org, uint64_t from,
                           struct side_share *out);
