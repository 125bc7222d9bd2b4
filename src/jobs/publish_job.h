/* The thread that empties the outbox into the log and notes what is published. */
#pragma once
#include "app/bank.h"

struct publish_job;

enum publish_state {
    PUBLISH_STARTING,
    PUBLISH_RUNNING,
    PUBLISH_WAITING,
    PUBLISH_HALTED,
    PUBLISH_SET_BACK, /* halted too: the store is older than the log, and an import helps */
    PUBLISH_HELD      /* halted too: see publish_job_waits */
};
/* "starting", "running", "waiting" (the log does not accept now), "stopped" (somebody must look).
 */
const char *publish_state_name(enum publish_state s);

enum gz_err        publish_job_open(const struct bank *bank, struct publish_job **out);
void               publish_job_close(struct publish_job **j); /* for DEFER; ends the thread */
/* There is something new in the outbox. */
void               publish_job_wake(struct publish_job *j);
/* What had stopped it was repaired: it looks again. */
void               publish_job_resume(struct publish_job *j);
enum publish_state publish_job_state(struct publish_job *j);
/* Halted, whatever else, until a person has confirmed that no other copy of this bank runs
 * (comeback.h). Once he has, it goes on by itself. */
bool               publish_job_waits(struct publish_job *j);
