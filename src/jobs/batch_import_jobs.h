/* The bank's background jobs for the intake of batch files. */
#pragma once
#include "jobs/job.h"

/* Reads the batch files that staff upload in the web UI, in the order that
 * batch_upload_import_next_file chooses. Wake it after an upload. */
extern const struct job_kind upload_job;
struct upload_job_options {
    const char *root; /* The folder of uploaded files; created if missing. */
    void       *ctx;
    void (*recorded)(void *ctx); /* Called when there may be new records to publish. */
};

/* The job that cleans up after batch file imports that were interrupted, because the file's sender
 * may never retry. */
extern const struct job_kind cut_deliveries_job;

/* The job that finds records whose contract or loan note number matches no known loan. It runs
 * while no import is running. */
extern const struct job_kind unmatched_records_job;
struct unmatched_records_job_options {
    /* The minute of the day, in Beijing time, by which the nightly batch files should have
     * arrived. */
    int         files_in_minute;
    const char *done; /* The folder for the results of imported batch files; "" if there is none. */
};
