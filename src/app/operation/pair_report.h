/* The failover status of an active and a standby machine, as one of them sees it. `guzheng pair`,
 * `guzheng status` and the alarms page all show it. */
#pragma once
#include <jansson.h>

#include "store/db/pg_lease.h"

enum failover_role { PAIR_NONE, PAIR_STANDBY, PAIR_ACTIVE };

struct failover_status {
    enum failover_role    role; /* Whether this machine is active or standby. */
    char                  own_machine_id[sizeof((struct db_server){0}.home)];
    struct lease_state    lease;
    struct lease_takeover last_takeover;
    /* The database is unreachable, so the report may be out of date. */
    bool                  is_database_unreachable;
};

enum failover_role failover_role_from_lease(const struct lease_state *s, const char *machine_id);
/* Returns why the standby could not take over now, with the remedy, or NULL if it is ready. */
const char        *failover_status_problem_text(const struct failover_status *r);
/* Returns the length of the host name at the start of `machine_id`. The host name ends at the first
 * colon. */
int                machine_id_host_name_length(const char *machine_id);
/* Encodes the report as a new object, or returns NULL if memory ran out. Its fields are "role",
 * "is_ready", "trouble", "epoch", "takeovers", and:
 *   "active", "standby": null or {"host", "version", "is_alive", "is_this_machine"}
 *   "last_takeover": null or {"epoch", "at", "is_planned", "from", "to"}
 *   "lines": the same facts as display text, [{"name", "says"}] */
json_t            *failover_status_encode(const struct failover_status *r);

/* Stores the current failover status, which pair_report_encode_published then returns.
 * Thread-safe. */
void    failover_status_set_current(const struct failover_status *r);
/* Encodes the failover status last stored by failover_status_set_current. Returns NULL on a machine
 * without failover. */
json_t *pair_report_encode_published(void);
