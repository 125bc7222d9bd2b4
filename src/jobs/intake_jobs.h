/* The bank's jobs that follow the intake of batch files. */
#pragma once
#include "jobs/job.h"

/* Reads the files that staff hand in on a page, in the order of hand_in_take. Wake it when a file
 * waits. */
extern const struct job_kind hand_in_job;
struct hand_in_job_options {
    const char *root; /* where the files wait; the job makes this folder if it is missing */
    void       *ctx;
    void (*recorded)(void *ctx); /* there may be new records to publish */
};

/* Settles deliveries that were cut off, however they came in, because their sender may never try
 * again. */
extern const struct job_kind cut_deliveries_job;

/* Looks for records that do not find their loan, while intake rests. */
extern const struct job_kind stray_job;
struct stray_job_options {
    int         files_in_minute; /* as for strays_told_until */
    const char *done;            /* the watched folder's results; "" if there is none */
};
