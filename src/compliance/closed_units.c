#include "compliance/closed_units.h"

#include <string.h>

static const struct closed_sub_branch *find_closed_sub_branch(
    const struct closed_sub_branches *closed, struct bytes unit)
{
    for (size_t i = 0; closed != NULL && i < closed->n; i++)
        if (bytes_eq(bytes_str(closed->list[i].name), unit)) return &closed->list[i];
    return NULL;
}

enum gz_err closed_sub_branches_add(struct closed_sub_branches *closed, struct bytes name,
                                    struct bytes successor)
{
    struct closed_sub_branch unit = {0};
    if (closed->n == CLOSED_UNITS_MAX || name.n > PERMIT_UNIT_MAX || successor.n > PERMIT_UNIT_MAX)
        return GZ_LIMIT;
    if (find_closed_sub_branch(closed, name) != NULL ||
        bytes_eq(sub_branch_successor(closed, successor), name))
        return GZ_CONFLICT;
    memcpy(unit.name, name.p, name.n);
    memcpy(unit.successor, successor.p, successor.n);
    closed->list[closed->n++] = unit;
    return GZ_OK;
}

struct bytes sub_branch_successor(const struct closed_sub_branches *closed, struct bytes unit)
{
    for (const struct closed_sub_branch *found;
         (found = find_closed_sub_branch(closed, unit)) != NULL;)
        unit = bytes_str(found->successor);
    return unit;
}
