/* Monitors an active/standby pair for the operator. It updates the pair's status and metrics,
 * raises an alarm for each unplanned takeover, and answers `guzheng status` on the standby.
 *
 * The monitor serves the metrics port for the whole life of the process, so metrics stay available
 * during a takeover. Only one thread at a time may call the functions with a `lease` parameter. */
#pragma once
#include "host/config.h"
#include "store/db/pg_lease.h"

struct pair_monitor;
/* Starts monitoring the active/standby pair, with this machine in the standby role. Borrows `c`.
 * Explains a failure on standard error. */
enum gz_err pair_monitor_open(const char *command, const struct config *c,
                              struct pair_monitor **out);
void        pair_monitor_close(struct pair_monitor **w);

/* Updates the pair's status, metrics and alarms. Call this after each poll or renewal of the
 * lease. `state` is NULL if the database did not answer. */
void pair_monitor_update_from_lease(struct pair_monitor *w, struct pg_lease *lease,
                                    const struct lease_state *state);
/* Call this when this machine becomes the active one. Closes the standby's command socket, and
 * raises an alarm for each takeover that no operator has acknowledged. */
void pair_monitor_become_active(struct pair_monitor *w, struct pg_lease *lease);
/* Stores the operator's latest acknowledgements of takeover alarms in the database. Call this
 * before the active machine releases its lease. */
void pair_monitor_save_acknowledgements(struct pair_monitor *w, struct pg_lease *lease);
/* Shows in the metrics that this machine has finished starting as the active one. */
void pair_monitor_mark_serving(const struct pair_monitor *w);
