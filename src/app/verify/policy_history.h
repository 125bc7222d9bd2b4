/* Writes the history of the trust policy (keys and quorum), which verifiers need, from the chain's
 * governance decisions. */
#pragma once
#include "log/checkpoint_store.h"
#include "log/policies.h"
#include "witness/log_service.h"

/* Appends, as JSON, every version of the log's trust policy (keys and quorum), beginning with those
 * of an earlier log that this one continues. `closings` holds the last checkpoint made under each
 * replaced policy. GZ_BUSY: one of those checkpoints still lacks enough cosignatures. */
enum gz_err policy_history_write(struct policies *p, struct checkpoint_store *closings,
                                 struct bytes origin, struct buf *out);
/* Appends the trust policy (keys and quorum) needed to verify this log's certificates. If the
 * policy was ever replaced, all its versions are appended. GZ_BUSY: the last checkpoint under a
 * replaced policy still lacks enough cosignatures. */
enum gz_err policy_of_log_write(struct log_service *log, struct bytes origin, struct bytes genesis,
                                struct buf *out);
