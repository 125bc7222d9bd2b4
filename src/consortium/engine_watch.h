/* Detects that this node's consensus engine (CometBFT) has stalled while other members report
 * higher blocks (consensus_stall_detector.h). The watcher then raises an alarm and closes the ABCI
 * connection, which makes the engine exit, so that its supervisor restarts it. The watcher runs in
 * its own thread. All functions except open and close are thread-safe. */
#pragma once
#include "consortium/abci_server.h"
#include "consortium/block_log.h"
#include "log/policies.h"

enum {
    ENGINE_WATCH_EVERY_MS = 5000, /* How often to poll the other members while idle. */
    ENGINE_WATCH_ASK_MS = 2000,
    ENGINE_WATCH_ANSWER_MAX = 256 * 1024,
};

struct engine_watch_options { /* Everything that the options point to must outlive the watcher. */
    /* The history of the chain's members and their keys. The current members are the nodes to
     * poll. */
    struct policies    *policies;
    /* This node's own signing key, which identifies it among the chain's members. */
    const struct key   *self;
    struct block_log   *log;
    struct abci_server *server;
};
struct engine_watch;
enum gz_err engine_watch_open(const struct engine_watch_options *o, struct engine_watch **out);
/* Stops and frees the watcher. Use with DEFER. */
void        engine_watch_close(struct engine_watch **w);
bool        engine_watch_is_still(const struct engine_watch *w);
