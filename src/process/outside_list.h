/* The witnesses outside of the chain that a node's configuration lists. */
#pragma once
#include "core/policy.h"
#include "host/config.h"

struct outside_list {
    struct buf           text, memory;
    const struct policy *policy; /* borrows both; NULL: there are none */
};
/* log: any log key of the chain. *out is {0} before, and to be finished also after an error.
 * GZ_MALFORMED: *why, static, may say more. */
enum gz_err outside_list_read(const struct config *config, const struct key *log,
                              struct outside_list *out, const char **why);
void        outside_list_fini(struct outside_list *l); /* for DEFER */
