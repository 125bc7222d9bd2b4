/* The thread that has checkpoints stamped by an authority, one each time that is due and when there
 * are new ones. */
#pragma once
#include "app/evidence/stamp_checkpoint.h"

struct stamp_job;
struct stamp_job_options {
    const struct bank            *bank;
    const char                   *url;
    const struct signature_roots *roots;
    int64_t                       every_ms;
};
/* What the last try came to. */
enum stamp_state { STAMP_WAITING, STAMP_RUNNING, STAMP_UNANSWERED, STAMP_REFUSED };
const char *stamp_state_name(enum stamp_state s);

enum gz_err      stamp_job_open(const struct stamp_job_options *o, struct stamp_job **out);
void             stamp_job_close(struct stamp_job **j); /* for DEFER; ends the thread */
enum stamp_state stamp_job_state(const struct stamp_job *j);
