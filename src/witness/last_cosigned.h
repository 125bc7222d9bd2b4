/* Finds a witness's latest cosignature in the stored checkpoints. This is the only way to learn the
 * progress of a witness that has been unreachable since the process started. */
#pragma once
#include "log/checkpoint_store.h"

/* The most checkpoints that are searched for a witness's cosignature. */
enum { LAST_COSIGNED_SEARCH_MAX = 4096 };

struct cosigned {
    /* The log size that a witness cosigned, and when, in Unix seconds by its own clock. */
    uint64_t size, time;
};
/* Returns whether the signed checkpoint `signed_checkpoint` has a valid cosignature by k, and fills
 * *out if so. */
bool checkpoint_is_cosigned_by(struct bytes signed_checkpoint, struct bytes origin,
                               const struct key *k, struct cosigned *out);
/* Finds the latest cosignature by the key k in the stored checkpoints. Returns false if none of the
 * searched checkpoints has one. */
bool last_cosigned(struct checkpoint_store *store, struct bytes origin, const struct key *k,
                   struct cosigned *out);
