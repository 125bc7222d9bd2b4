/* Makes a chain's next trust policy from the one in force and a change of members or keys. The
 * policy in force comes from a node, as the answer to GET /governance (`state`), because the
 * members' description files go stale. Refusals are explained on standard error. */
#pragma once
#include <jansson.h>

#include "ledger/governance.h"

enum member_change { MEMBER_JOINS, MEMBER_LEAVES, MEMBER_REKEYS };

/* What one proposal must say. */
struct next_policy {
    /* GOV_ADMIT, GOV_REMOVE or GOV_ROTATE_KEY; GOV_CLOSE_POLICY if only the policy changes. */
    enum gov_act_kind kind;
    struct key        submission; /* The member's, unless it leaves. */
    uint64_t          version;    /* The version that it closes, or 0 if the policy stays. */
    struct buf        text;
};
void        next_policy_fini(struct next_policy *p);
/* `subject` is the name of a member that leaves, and otherwise the path of its member.json. */
enum gz_err next_policy_plan(const json_t *state, enum member_change change, const char *subject,
                             struct next_policy *out);

/* For `init-chain --policy`. Asks the nodes of the described members, and applies whatever is new
 * in the descriptions. `without` names a member to leave out, or is NULL. GZ_MISSING, without a
 * message: no node gives its policy. */
enum gz_err next_policy_from_descriptions(const json_t *members, const char *without,
                                          struct buf *out);
