/* The bank's background jobs for the intake of batch files. */
#pragma once
#include "jobs/job.h"

/* The job that imports the batch files that staff upload in the web UI. Wake the job after an
 * upload. */
extern const struct background_job_definition upload_job;
struct upload_job_options {
    const char *root; /* The folder of uploaded files; created if missing. */
    void       *ctx;
    /* Called when an import may have stored records that must be put on the chain. */
    void (*recorded)(void *ctx);
};

/* The job that cleans up after batch file imports that were interrupted, because the file's sender
 * may never retry. */
extern const struct background_job_definition cut_deliveries_job;

/* The job that finds records whose contract or loan note number matches no known loan. It runs
 * while no import is running. */
extern const struct background_job_definition unmatched_records_job;
struct unmatched_records_job_options {
    /* The minute of the day, in Beijing time, by which the nightly batch files should have
     * arrived. */
    int         files_in_minute;
    const char *done; /* The folder for the results of imported batch files; "" if there is none. */
};

/* The job that deletes, once a day, the watched folder's files that are old and stored. */
extern const struct background_job_definition batch_cleanup_job;
struct batch_cleanup_job_options {
    const char *inbox, *done;
    int64_t     keep_days;
    const char *state_folder, *backup_folder; /* as in checked_backup.h */
};
