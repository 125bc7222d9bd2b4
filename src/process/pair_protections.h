/* Keeps a takeover from weakening security settings. Each machine of an active/standby pair stores
 * its settings in the database, and the active one uses the stricter of the two. A security setting
 * is therefore off only when both configuration files turn it off. */
#pragma once
#include "host/config.h"
#include "store/db/pg_lease.h"

enum gz_err pair_protections_publish(struct pg_lease *lease, const struct config *c);

struct pair_demands {
    /* The other machine's configuration made at least one local setting stricter. */
    bool is_tightened;
    /* The other machine's configuration lists at least one operator's public key. The keys need not
     * match this machine's. */
    bool has_operators;
};
/* Makes the security settings in *c at least as strict as those that the other machine has stored
 * in the database, and logs each change. The caller must zero *out first. */
enum gz_err pair_protections_adopt(struct pg_lease *lease, struct config *c,
                                   struct pair_demands *out);
/* Makes the security settings in *c at least as strict as those of the other machine in the
 * active/standby pair, which are read from the database. Does nothing on a single machine. */
enum gz_err pair_protections_adopt_in_command(struct config *c, struct pair_demands *out,
                                              struct buf *why);
/* Deletes the security settings that the other machine has stored in the database. Use this when
 * that machine is out of service. */
enum gz_err pair_protections_forget_peer(const struct config *c, struct buf *why);
