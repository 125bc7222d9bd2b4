/* The sessions of this process with its devices. Each session has a thread, so that calls run in
 * parallel, and a library that hangs holds up no caller for long. Thread-safe. */
#pragma once
#include "host/sdf_session.h"

enum { SDF_CALLS_MAX = 64, SDF_ANSWER_MS = 5000 };

/* Makes the calls with one key. Errors as in sdf_session_call; GZ_BUSY also if none of the calls is
 * answered for SDF_ANSWER_MS. */
enum gz_err sdf_pool_call(const struct sdf_key *k, struct sdf_call *calls, size_t n,
                          struct buf *why);
/* Closes all sessions, before the process ends. It waits at most a second. */
void        sdf_pool_close(void);
