/* Lists the sub-branches that were closed (撤并), each with the one that took over its loans. */
#pragma once
#include "compliance/permission_table.h"

enum { CLOSED_UNITS_MAX = 200 };
struct closed_sub_branch {
    char name[PERMIT_UNIT_MAX + 1], successor[PERMIT_UNIT_MAX + 1];
};
struct closed_sub_branches {
    struct closed_sub_branch list[CLOSED_UNITS_MAX];
    size_t                   n;
};

/* Records that the sub-branch `name` was closed and which one succeeds it. Returns GZ_CONFLICT if
 * it is closed already or would succeed itself, and GZ_LIMIT if a name is too long or the list is
 * full. */
enum gz_err  closed_sub_branches_add(struct closed_sub_branches *closed, struct bytes name,
                                     struct bytes successor);
/* Returns the sub-branch that now holds the loans of `unit`: `unit` itself unless it was closed.
 * `closed` may be NULL. */
struct bytes sub_branch_successor(const struct closed_sub_branches *closed, struct bytes unit);
