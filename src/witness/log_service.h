/* The log that takes submissions (docs/spec/network.md sections 2 and 5): one append thread with
 * group commit, the signing of checkpoints, and the publisher that carries them to the witnesses.
 * Thread-safe: every function but open and close may be called from any thread. */
#pragma once
#include "host/signer.h"
#include "log/chain_files.h"
#include "log/checkpoint_store.h"
#include "witness/node_choice.h"
#include "witness/publish_times.h"

enum {
    LOG_WAITERS_MAX = 4096, /* submissions that may wait for the append thread; beyond: GZ_BUSY */
    LOG_WITNESSES_MAX = 64,
    LOG_IN_FLIGHT_MAX = 8,         /* submissions that a node of the chain is given at once */
    LOG_CONFLICTS_KEPT_MAX = 1000, /* in one run; later ones are only counted and alarmed */
};

struct log_service;

struct log_options {
    const char  *folder;  /* made where missing: chain/, checkpoints, evidence/ */
    struct bytes genesis; /* bytes of genesis.json; its policy names the witnesses and their URLs */
    struct signer *signer; /* the log key, KEY_LOG, named as the origin; the caller keeps it */
    /* On the consortium chain: a member's node, without final '/', that takes the submissions; the
     * log here is then a mirror of its published chain, and signer is not used. NULL: none. */
    const char *node_url;
    struct spare_nodes spare_nodes; /* used while that node fails */
    struct bytes earlier; /* policies_add_earlier; or empty */
    /* Of a log that another organisation keeps: where that takes submissions. node_url is then a
     * witness' mirror of it ("http://host:port/<hash of the origin>"). NULL: the node does. */
    const char  *submit_url;
    /* Of the bank whose log it is (comeback.h): it is held until log_service_go_on. Or NULL. */
    const char  *bank_folder;
    bool         only_reads; /* of a copy: no thread runs, nobody is asked, nothing is taken */
};

/* Opens the chain and starts the threads; does not wait for the witnesses. Until the start-up rule
 * is met (status LOG_ASKING) a submission is GZ_BUSY. GZ_DENIED: the signer is not the policy's log
 * key. GZ_CORRUPT, GZ_MALFORMED, GZ_BUSY (folder in use) with *why for humans. */
enum gz_err log_service_open(const struct log_options *o, struct log_service **out,
                             struct buf *why);
void        log_service_close(struct log_service **s);    /* for DEFER; ends the threads, syncs */
void        log_service_go_on(struct log_service *s);     /* where it is held */
void        log_service_ask_again(struct log_service *s); /* a bank's begins as at its start */

/* What became of one submission. */
struct log_answer {
    enum ledger_result result;
    uint64_t           index;    /* EXECUTED, REPEATED: first index */
    uint32_t           count;    /* EXECUTED, REPEATED */
    uint64_t           expected; /* the organisation's next seq */
    bool               has_stored;
    struct hash        stored; /* CONFLICT: H of the known body */
};
/* Blocks until it is decided and, if executed, durable. GZ_BUSY: not accepting now (starting,
 * overloaded, contradicted by a witness): send the same bytes again later. GZ_IO: cannot write. */
enum gz_err log_service_submit(struct log_service *s, struct bytes wire, struct log_answer *out);
/* Several at once, taken in this order with one sync for many: what one organisation has ready. The
 * same errors; after one, some of them may be in the log: send all again. n is not 0. */
enum gz_err log_service_submit_all(struct log_service *s, const struct bytes *wires, size_t n,
                                   struct log_answer *out);
/* How many it pays to have ready: an answer of the chain takes the time of some blocks. */
size_t      log_service_in_flight(const struct log_service *s);

/* Have the chain's members ended this key, and is all here that it signed? Then what is not never
 * comes. Of a log of our own keys do not end. GZ_BUSY: no answer. */
enum gz_err log_service_has_ended(struct log_service *s, struct bytes org,
                                  const uint8_t key_id[KEY_ID_SIZE], bool *out);

/* Until a kept checkpoint with quorum covers the entry. GZ_BUSY: not within timeout_ms. */
enum gz_err log_service_wait_published(struct log_service *s, uint64_t index, unsigned timeout_ms);
/* The earliest kept cosigned checkpoint that covers the entry, as a note, with the witnesses' lines
 * known now. GZ_MISSING: not published yet. */
enum gz_err log_service_checkpoint_covering(struct log_service *s, uint64_t index, struct buf *note,
                                            struct kept_checkpoint *out);

enum log_state {
    LOG_ASKING, /* asks the witnesses before its first append */
    LOG_RUNNING,
    LOG_CONTRADICTED, /* a witness holds another history: appends nothing more */
    LOG_FAILED, /* cannot write; a commit that the disk refused is repeated until it succeeds */
    LOG_HELD,   /* has all, and waits for its owner: appends and signs nothing */
};
struct log_witness_status {
    const char *name;    /* lives with the service */
    bool        refused; /* answered with 403 or 404: configured for another log */
    uint64_t    size;    /* largest size that it has cosigned, as far as known */
    uint64_t    failures_in_a_row;
};
struct log_status {
    enum log_state            state;
    uint64_t                  size;           /* durable entries */
    uint64_t                  published_size; /* newest kept checkpoint with quorum; 0: none */
    uint64_t                  quorum_time;    /* its quorum time, Unix seconds */
    uint64_t                  conflicts;      /* submissions refused as 409 since start */
    size_t                    witnesses_n;
    struct log_witness_status witnesses[LOG_WITNESSES_MAX];
};
void log_service_status(struct log_service *s, struct log_status *out);
/* Of what was submitted here since the start. */
void log_service_publish_times(struct log_service *s, struct publish_times *out);

/* For readers (routes, certificates); both live with the service. */
const struct chain_files *log_service_chain(const struct log_service *s);
bool log_service_is_mirror(const struct log_service *s); /* of a chain that others keep */
/* Of a mirror, and of a log that continues another; NULL: the one policy of the genesis. */
struct policies;
struct policies     *log_service_policies(const struct log_service *s);
/* The one in force, and whether the chain's members have removed one whom it still names. */
const struct policy *log_service_policy(const struct log_service *s);
bool                 log_service_is_removed(struct log_service *s, const char *member);
/* What the chain's members have decided of one of them. Of a log of our own all are active. */
enum log_standing { LOG_ACTIVE, LOG_FROZEN, LOG_SUSPENDED, LOG_REMOVED };
enum log_standing log_service_standing(struct log_service *s, const char *member);
struct gov_member;
enum log_standing log_standing_of(const struct gov_member *members, size_t n, const char *member);
const char       *log_standing_word(enum log_standing s); /* "active", "frozen", … */
struct checkpoint_store *log_service_checkpoints(struct log_service *s);
/* Latest index that corrects this one. */
enum gz_err log_service_superseded(struct log_service *s, uint64_t index, bool *has, uint64_t *by);
