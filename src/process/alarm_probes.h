/* What each kind of process looks at every second for its alarms, and how it opens their watch. A
 * struct starts as {0}; alarm_watch_close(&x.watch) comes before what it was given is closed. */
#pragma once
#include "app/bank.h"
#include "consortium/chain_node.h"
#include "process/alarm_watch.h"
#include "witness/witness.h"

/* Of a bank, or of the courts' platform (process/platform_alarms.h). */
struct bank_alarms {
    const struct bank  *bank;
    struct alarm_watch *watch;
    int64_t             no_quorum_ms, store_due_ms;
    bool                has_read_store;
    uint64_t            found_settled; /* filings that a court had and we had not */
    void               *ctx;
    enum gz_err (*probe_store)(void *ctx, struct db *db); /* NULL: it is a bank's */
};
enum gz_err bank_alarms_open(const struct config *config, const struct bank *bank,
                             struct bank_alarms *out);

enum gz_err witness_alarms_open(const struct config *config, struct witness *witness,
                                struct alarm_watch **out);

struct node_alarms {
    struct chain_node  *node;
    struct alarm_watch *watch;
    bool                has_met_engine;
    uint64_t            height; /* at the last look */
    int64_t             no_engine_ms, no_quorum_ms, no_block_ms, away_ms[EXCHANGE_MEMBERS_MAX];
};
enum gz_err node_alarms_open(const struct config *config, struct chain_node *node,
                             struct node_alarms *out);
