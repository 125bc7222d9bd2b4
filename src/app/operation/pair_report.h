/* The status of an active and a standby machine, as one of them sees it. `guzheng pair`,
 * `guzheng status` and the alarms page all show it. */
#pragma once
#include <jansson.h>

#include "store/db/pg_lease.h"

enum pair_role { PAIR_NONE, PAIR_STANDBY, PAIR_ACTIVE };

struct pair_report {
    enum pair_role        role; /* Whether this machine is active or standby. */
    char                  own_machine_id[sizeof((struct db_server){0}.home)];
    struct lease_state    lease;
    struct lease_takeover last_takeover;
    /* The database is unreachable, so the report may be out of date. */
    bool                  is_database_unreachable;
};

enum pair_role pair_role_from_lease(const struct lease_state *s, const char *machine_id);
/* Returns why the standby could not take over now, with the remedy, or NULL if it is ready. */
const char    *pair_report_problem_text(const struct pair_report *r);
/* Returns the length of the host name at the start of `machine_id`. The host name ends at the first
 * colon. */
int            machine_id_host_name_length(const char *machine_id);
/* Encodes the report as a new object, or returns NULL if memory ran out. Its fields are "role",
 * "is_ready", "trouble", "epoch", "takeovers", and:
 *   "active", "standby": null or {"host", "version", "is_alive", "is_this_machine"}
 *   "last_takeover": null or {"epoch", "at", "is_planned", "from", "to"}
 *   "lines": the same facts as display text, [{"name", "says"}] */
json_t        *pair_report_encode(const struct pair_report *r);

/* Stores the pair's current status, which pair_report_encode_published then returns.
 * Thread-safe. */
void    pair_report_publish(const struct pair_report *r);
/* Encodes the pair's status last stored by pair_report_publish. Returns NULL on a machine
 * without a standby. */
json_t *pair_report_encode_published(void);
