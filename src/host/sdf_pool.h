/* The sessions of this process with its devices. Each session has a thread, so that calls run in
 * parallel, and a library that hangs holds up no caller for long. Thread-safe. */
#pragma once
#include "host/sdf_session.h"

enum { SDF_CALLS_MAX = 64 };

/* Makes the calls with one key. Errors as in sdf_session.h; GZ_BUSY also if they depend on a call
 * into the library that has outlasted the key's timeout. Waiting for a free session is not timed.
 */
enum gz_err sdf_pool_call(const struct sdf_key *k, struct sdf_call *calls, size_t n,
                          struct buf *why);
/* Closes all sessions, before the process ends. It waits a second at most, or for a login
 * that is under way, its timeout and a few seconds. */
void        sdf_pool_close(void);
