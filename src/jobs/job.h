/* The worker of a job that needs the database. */
#pragma once
#include "app/outage.h"
#include "host/worker.h"

/* As worker_start. No round begins during an outage, and one that has met it is repeated as soon as
 * it is over. */
static inline enum gz_err job_start(int64_t (*round)(void *ctx), void *ctx, struct worker **out)
{
    return worker_start_held(round, ctx, outage_is_on, out);
}
