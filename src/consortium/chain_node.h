/* A member's node of the consortium chain: the log of blocks, the engine's application on a local
 * socket, the way of a submission to the engine, and the checkpoints. Thread-safe but for open and
 * close. */
#pragma once
#include "consortium/abci_server.h"
#include "consortium/block_governance.h"
#include "consortium/cosign_exchange.h"
#include "consortium/engine.h"
#include "consortium/outside_witnesses.h"
#include "host/signer.h"
#include "log/checkpoint_store.h"
#include "log/fingerprint_index.h"
#include "log/patrol.h"
#include "log/policies.h"

enum {
    NODE_SUBMIT_MS = 15 * 1000,  /* until a submission's outcome is called unknown */
    NODE_SUBMITS_MAX = 64,       /* callers who wait for one at once */
    NODE_SHARED_MIN = 32 * 1024, /* bytes; a smaller submission stands in its block itself */
    NODE_WHOLE_MS = 10 * 1000,   /* so do all for this long after one that could not be shared */
};

struct chain_node_options {
    const char
        *folder; /* made where missing: chain/, block-state, checkpoints, cosigned, evidence/ */
    struct bytes   genesis;
    struct bytes   earlier; /* of a chain that continues a log: policies_add_earlier; or empty */
    const char    *engine_socket, *engine_url;
    struct signer *log, *witness; /* the caller's */
    enum witness_clock   clock;
    const char          *submitted;   /* of the own sender; NULL: it has none */
    uint64_t             keep_blocks; /* of the engine; 0: all */
    const struct policy *outside;     /* witnesses that checkpoints are handed to; NULL: none */
    void                *ctx;
    void (*failed)(void *ctx); /* it cannot go on: end the process, so that both start again */
};
struct chain_node;
/* The errors of block_log_open and abci_server_open, with *why for humans. */
enum gz_err chain_node_open(const struct chain_node_options *o, struct chain_node **out,
                            struct buf *why);
void        chain_node_close(struct chain_node **n); /* for DEFER */

/* To the engine, and until a block has decided; as block_log_submit. */
enum gz_err chain_node_submit(void *node, struct bytes wire, struct log_answer *out);
/* The same for a statement of governance; as block_log_govern. It is impossible to propose or vote
 * for a policy with a retired key. */
enum gz_err chain_node_govern(struct chain_node *n, struct bytes wire, struct gov_answer *out);

/* For the routes; all live with the node. */
struct block_log               *chain_node_log(struct chain_node *n);
struct engine                  *chain_node_engine(struct chain_node *n);
struct policies                *chain_node_policies(struct chain_node *n);
struct checkpoint_store        *chain_node_checkpoints(struct chain_node *n);
const struct fingerprint_index *chain_node_fingerprints(const struct chain_node *n);
/* A checkpoint of this size with the quorum, else the own one with the lines known; size 0: the
 * own newest. GZ_MISSING. */
enum gz_err chain_node_checkpoint_at(void *node, uint64_t size, struct buf *note);
void        chain_node_exchange(struct chain_node *n, struct cosign_exchange_status *out);
/* lives with it; NULL: none */
struct outside_witnesses *chain_node_outside(const struct chain_node *n);
void                      chain_node_patrol(struct chain_node *n, struct patrol_status *out);
unsigned                  chain_node_count_proofs(const struct chain_node *n); /* in evidence/ */
uint64_t                  chain_node_last_minute(struct chain_node *n);        /* entries gained */
unsigned                  chain_node_connections(struct chain_node *n); /* of the engine: 4 */
/* How the node's log key and witness key stand in the newest policy that it knows. */
enum node_keys {
    NODE_KEYS_FIT,      /* they are in force, or it is a member that does not cosign */
    NODE_KEYS_UNLISTED, /* the policy does not name its organisation */
    NODE_KEYS_WRONG,    /* the policy has other keys for it */
};
enum node_keys chain_node_keys(struct chain_node *n);
/* The engine takes no block, while other members go on. */
bool           chain_node_stands_still(const struct chain_node *n);
