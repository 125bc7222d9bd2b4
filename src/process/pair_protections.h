/* The settings that protect something, which a takeover must not weaken. Each machine of a pair
 * declares its own in the database, and the active one runs with the stricter of the two. A
 * protection therefore ends only when both files have dropped it. */
#pragma once
#include "host/config.h"
#include "store/db/pg_lease.h"

enum gz_err pair_protections_declare(struct pg_lease *lease, const struct config *c);

struct pair_demands {
    bool is_tightened;  /* a setting was changed */
    bool has_operators; /* the other machine lists some, even if the two share none */
};
/* Tightens *c to what the other machine has declared, and logs each change. *out starts as {0}. */
enum gz_err pair_protections_adopt(struct pg_lease *lease, struct config *c,
                                   struct pair_demands *out);
/* The same over a connection of its own. It does nothing for a single machine. */
enum gz_err pair_protections_adopt_in_command(struct config *c, struct pair_demands *out,
                                              struct buf *why);
/* Removes the declaration of a machine that is out of service. */
enum gz_err pair_protections_forget_other(const struct config *c, struct buf *why);
