/* Active and standby (docs/ops/production.md). A standby waits before it opens the database, so a
 * takeover is an ordinary start after a crash.
 *
 * The standby takes the lease when it was released, or when the database has answered for a whole
 * lease time without showing a renewal. No two clocks are compared, and an outage of the database
 * deposes nobody. Safety rests on the epoch, which every write transaction checks. */
#pragma once
#include "process/pair_config.h"

struct pair;
/* Returns GZ_OK once this process is the active one. Reports its own errors. The caller closes *out
 * after an error too. *c outlives the pair, and takes the other machine's stricter settings
 * (pair_protections.h), so the caller reads those again. */
enum gz_err pair_await_lease(const char *command, struct config *c, struct pair **out);
/* Did a signal end the wait? The pair may be NULL. */
bool        pair_was_stopped(const struct pair *pair);
/* Hands over. Call it after all work has ended and the database is closed. */
void        pair_close(struct pair **pair);
