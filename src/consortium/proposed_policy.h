/* The trust policy that a proposal would bring into force. The governance state keeps only its
 * hash, so the text is read from the proposal's statement. */
#pragma once
#include "consortium/block_governance.h"

struct proposed_policy {
    struct buf           text, memory;
    const struct policy *policy; /* NULL: the proposal leaves the policy as it is. */
};
void        proposed_policy_fini(struct proposed_policy *p);
/* GZ_MISSING: no durable block has this proposal. */
enum gz_err proposed_policy_read(struct block_log *log, uint64_t proposal,
                                 struct proposed_policy *out);
/* The policy that a statement supports, by proposing it or by voting yes. The statement is not
 * verified, and one that is malformed supports none. */
enum gz_err proposed_policy_supported_by(struct block_log *log, struct bytes statement,
                                         struct proposed_policy *out);
