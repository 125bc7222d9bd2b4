/* Holds the process-wide list of the bank's closed sub-branches, which every permission check
 * uses. */
#pragma once
#include "compliance/closed_units.h"

struct closed_sub_branch_registry {
    struct closed_sub_branches closed;
};
/* Returns the process-wide list of closed sub-branches and their successors. The process fills it
 * from the configuration before it starts any thread that reads it. */
struct closed_sub_branch_registry *closed_sub_branch_registry_get(void);
