/* The probes that each type of process runs every second to raise and clear alarms. Each struct
 * starts zeroed. Call alarm_watch_close(&x.watch) before closing the objects that the probe
 * uses. */
#pragma once
#include "app/bank.h"
#include "consortium/chain_node.h"
#include "process/alarm_watch.h"
#include "witness/witness.h"

/* The state of the periodic alarm checks of a bank or of the court platform. */
struct bank_alarms {
    const struct bank  *bank;
    struct alarm_watch *watch;
    int64_t             no_quorum_ms, store_due_ms;
    bool                has_read_store;
    /* After a restore from backup, the court may hold filings that are missing from the bank's
     * database. This is how many such filings had been dealt with at the previous alarm check. */
    uint64_t            found_settled;
    void               *ctx;
    /* Updates the court platform's alarms that depend on its database; NULL for a bank. */
    enum gz_err (*probe_store)(void *ctx, struct db *db);
};
enum gz_err bank_alarms_open(const struct config *config, const struct bank *bank,
                             struct bank_alarms *out);

enum gz_err witness_alarms_open(const struct config *config, struct witness *witness,
                                struct alarm_watch **out);

struct node_alarms {
    struct chain_node   *node;
    struct alarm_watch  *watch;
    const struct config *config;
    bool                 has_met_engine, has_judged_wait;
    int64_t              caught_up_ms, other_keys_ms;
    uint64_t             height; /* The block height at the previous probe. */
    int64_t              no_engine_ms, no_quorum_ms, no_block_ms, away_ms[EXCHANGE_MEMBERS_MAX];
};
enum gz_err node_alarms_open(const struct config *config, struct chain_node *node,
                             struct node_alarms *out);
