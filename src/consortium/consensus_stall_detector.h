/* Decides whether this node's consensus engine has stalled while the other members advance. A
 * stalled engine may still run and answer requests, and only a restart helps. The code is pure: the
 * caller supplies monotonic times in milliseconds. */
#pragma once
#include <stddef.h>
#include <stdint.h>

enum {
    /* After this long without progress, while other members are ahead, the engine counts as
     * stalled. */
    ENGINE_STALL_MS = 30 * 1000,
    /* The longest wait between restarts of a stalled consensus engine. Each restart that does not
     * help doubles the wait. */
    ENGINE_STALL_MS_MAX = 60 * 60 * 1000,
};

/* The detector's state. Initialise it to zero. */
struct engine_stall_detector {
    uint64_t progress_count;
    int64_t  since_ms; /* When the engine was last healthy or last restarted. */
    int64_t
        stall_timeout_ms; /* How long the consensus engine may be stalled before it is restarted. */
    bool is_stalled;
};
struct engine_stall_observation {
    int64_t  now_ms;
    /* The number of blocks and snapshot chunks received so far from the consensus engine. */
    uint64_t progress_count;
    bool     is_executing;  /* A block or snapshot chunk is being executed. */
    bool     is_connected;  /* The engine is connected to this node. */
    size_t   members_ahead; /* The number of other members that have a higher block. */
    size_t   members;       /* The number of members, including this node. */
};
/* Returns true if the consensus engine has stalled and must be restarted. That requires at least a
 * third of the members to report higher blocks, so that a few dishonest members cannot force a
 * restart. */
bool engine_stall_should_restart(struct engine_stall_detector          *s,
                                 const struct engine_stall_observation *v);
