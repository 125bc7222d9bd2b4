/* A pair is an active and a standby machine (docs/ops/production.md). The active machine
 * holds a lease in the database. The standby waits before it opens its data, so a takeover is like
 * an ordinary start after a crash.
 *
 * The standby takes the lease when it is released, or when the database has answered for a whole
 * lease time without showing a renewal. Clocks are never compared, and a database outage causes no
 * takeover. Every write transaction checks the lease's epoch (term number), so a replaced machine
 * cannot write. */
#pragma once
#include "process/pair_config.h"

struct pair;
/* Waits until this process holds the pair's lease, and prints its own errors. The caller closes
 * *out even after an error. *c must outlive *out. Settings in *c are replaced where the other
 * machine's are stricter (pair_protections.h), so the caller must read those again. */
enum gz_err pair_await_lease(const char *command, struct config *c, struct pair **out);
/* Marks the active process as serving. Call it once start-up has finished. `pair` may be NULL. */
void        pair_begin_serving(const struct pair *pair);
/* Returns true if a signal ended the wait for the lease. `pair` may be NULL. */
bool        pair_was_stopped(const struct pair *pair);
/* Releases the lease to the standby. Call it after all work has ended and the database is
 * closed. */
void        pair_close(struct pair **pair);
