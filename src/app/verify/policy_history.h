/* Writes the history of the trust policy (keys and quorum), which verifiers need, from the chain's
 * governance decisions. */
#pragma once
#include "log/checkpoint_store.h"
#include "log/policies.h"
#include "witness/log_service.h"

/* Appends the trust policy's history as JSON. `closings` holds the last checkpoint of each retired
 * policy version. If the chain continues an earlier log, that log's known versions come first
 * (policies_earlier). GZ_BUSY: such a last checkpoint is not yet cosigned by a quorum. */
enum gz_err policy_history_write(struct policies *p, struct checkpoint_store *closings,
                                 struct bytes origin, struct buf *out);
/* Appends the trust policy for verifying this log's certificates: the initial policy, or the whole
 * history if the policy has changed. GZ_BUSY: a retired version's last checkpoint has no quorum
 * yet. */
enum gz_err policy_of_log_write(struct log_service *log, struct bytes origin, struct bytes genesis,
                                struct buf *out);
