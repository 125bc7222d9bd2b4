/* The versions of a chain's trust policy: the first stands in the genesis, governance closes one
 * and opens the next. Thread-safe; what is handed out lives as long as this. */
#pragma once
#include "log/governance_file.h"

#define POLICIES_FILE "policy-history.json"

struct policies;
struct policy_term {
    uint64_t             version, from, until; /* it judges sizes from < size <= until; UINT64_MAX:
                                                  it is in force */
    enum gov_closing     closed;               /* 0: in force */
    struct bytes         text;
    const struct policy *policy;
};
/* GZ_MALFORMED: the genesis' policy, with *why. */
enum gz_err policies_new(struct bytes genesis, struct policies **out, const char **why);
/* Of a chain that goes on from a log: policy-history.json of `guzheng init-chain`, with the log's
 * own versions. GZ_MISMATCH with *why: it does not end with what this chain continues. */
enum gz_err policies_add_earlier(struct policies *p, struct bytes text, const char **why);
/* The same from POLICIES_FILE of a log's folder, which has it where it keeps checkpoints of those
 * versions. GZ_OK also where there is none. */
enum gz_err policies_add_kept(struct policies *p, const char *folder, const char **why);
/* The one that was closed where the genesis goes on. NULL: no earlier ones were added. */
const struct policy_version *policies_last_earlier(const struct policies *p);
/* Does a verifier need more than the policy of the genesis? p may be NULL. */
bool                         policies_has_history(struct policies *p);
struct bytes       policies_earlier(const struct policies *p); /* that text; empty: none */
void               policies_free(struct policies **p);         /* for DEFER */
/* For governance_file_visit with ctx = struct policies: takes what it does not have yet. */
enum gz_err        policies_see(void *ctx, const struct governance_file_seen *s);
size_t             policies_count(struct policies *p);
struct policy_term policies_term(struct policies *p, size_t i);
/* That judges a checkpoint of this size; also an earlier one, which count and term leave out. */
struct policy_term policies_at(struct policies *p, uint64_t size);
/* Of the log that the genesis continues, at the size where the first term begins. */
struct hash        policies_continued_root(const struct policies *p);
