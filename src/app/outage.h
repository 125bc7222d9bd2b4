/* Tracks whether this process's database server currently accepts writes, so that HTTP handlers can
 * report an outage and jobs can pause, instead of failing one by one (docs/ops/postgres.md).
 * Thread-safe. There is never an outage on SQLite, or in a command-line tool. */
#pragma once
#include <jansson.h>

#include "store/db/db_pool.h"
#include "store/db/db_server.h"

enum { OUTAGE_RETRY_S = 2 };

/* Call outage_start_tracking before the process starts its listeners and jobs, and
 * outage_stop_tracking after they have ended. outage_start_tracking may return GZ_MEMORY. */
enum gz_err outage_start_tracking(struct db_pool *pool);
void        outage_stop_tracking(void);
bool        outage_is_followed(void);

/* Returns the database server's last known health. Like the next three functions, it never
 * blocks. */
struct db_server_health outage_database_health(void);
bool                    outage_is_on(void);
bool                    outage_stops_reading(void);
/* Returns a Chinese message for requests refused during an outage of the database or of the
 * signing device, or NULL if there is none. */
const char             *outage_sentence(void);
/* Returns the database server's health as a new JSON object {"state", "for_ms", "primary",
 * "cause"}. "state" is "well", "away" (unreachable), "waits" (for its standby), "set_back"
 * (committed data were lost) or "locked" (by another session). */
json_t                 *outage_encode(void);
const char             *outage_database_state_name(enum db_server_state state);
bool                    outage_has_cause_text(enum db_server_state state);

/* Reads one row in order to refresh the database server's known health. May block while
 * connecting. */
void outage_probe_database(void);
/* Whether an operation that has just failed with `e` did so because of an outage. Such a failure is
 * not damage, needs no alarm of its own, and should be retried. May call outage_probe_database. */
bool outage_explains(enum gz_err e);
