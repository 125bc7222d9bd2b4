/* Writes the history of the trust policy (keys and quorum), which verifiers need, from the chain's
 * governance decisions. */
#pragma once
#include "log/checkpoint_store.h"
#include "log/policies.h"
#include "witness/log_service.h"

/* Appends every version of the evidence log's trust policy (trusted keys and quorum) as JSON.
 * `closings` holds the last checkpoint made under each replaced version. GZ_BUSY: one of those
 * checkpoints still lacks enough cosignatures. */
enum gz_err policy_history_write(struct policies *p, struct checkpoint_store *closings,
                                 struct bytes origin, struct buf *out);
/* Appends the trust policy (keys and quorum) needed to verify this log's certificates. If the
 * policy was ever replaced, all its versions are appended. GZ_BUSY: the last checkpoint under a
 * replaced policy still lacks enough cosignatures. */
enum gz_err policy_of_log_write(struct log_service *log, struct bytes origin, struct bytes genesis,
                                struct buf *out);
