/* The thread that reads what people hand in by a page, in the order of hand_in_take. */
#pragma once
#include "app/evidence/hand_in.h"

struct hand_in_job;
struct hand_in_job_options {
    const struct bank *bank;
    const char        *root; /* folder of folders, made where missing; lives as long */
    void              *ctx;
    void (*recorded)(void *ctx); /* there may be new records to publish */
};
enum gz_err hand_in_job_open(const struct hand_in_job_options *o, struct hand_in_job **out);
void        hand_in_job_wake(struct hand_in_job *j);   /* something waits */
void        hand_in_job_close(struct hand_in_job **j); /* for DEFER; ends the thread */
