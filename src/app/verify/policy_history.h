/* Writes the history of the trust policy (keys and quorum), which verifiers need, from the chain's
 * governance decisions. */
#pragma once
#include "log/checkpoint_store.h"
#include "log/policies.h"
#include "witness/log_service.h"

/* Appends, as JSON, all versions of the policy (trusted keys and quorum). `closings` holds the last
 * checkpoint of each retired version. If the chain continues an earlier log, that log's known
 * versions come first. GZ_BUSY: a quorum has not yet cosigned the last checkpoint of a retired
 * version. */
enum gz_err policy_history_write(struct policies *p, struct checkpoint_store *closings,
                                 struct bytes origin, struct buf *out);
/* Appends the policy (trusted keys and quorum) with which this log's certificates are verified, or
 * the policy's whole history if it has changed. GZ_BUSY: too few courts have cosigned the last
 * checkpoint of a retired policy version. */
enum gz_err policy_of_log_write(struct log_service *log, struct bytes origin, struct bytes genesis,
                                struct buf *out);
