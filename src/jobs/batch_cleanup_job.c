#include "jobs/batch_import_jobs.h"

#include "app/evidence/batch_cleanup.h"
#include "app/operation/checked_backup.h"
#include "host/host.h"

enum { EVERY_MS = 24 * 3600 * 1000, AWAIT_CLOCK_MS = 1000, AGAIN_MS = 3600 * 1000 };

static int64_t delete_stored_batch_files(struct job *job)
{
    const struct batch_cleanup_job_options *o = job->options;
    struct batch_cleanup_counts             counts = {0};
    if (!witness_clock_is_trusted(job->bank->clock)) return AWAIT_CLOCK_MS;
    const struct batch_cleanup cleanup = {
        o->inbox, o->done, o->keep_days,
        checked_backup_begun_ms(job->bank, o->state_folder, o->backup_folder), &job->is_ending};
    const enum gz_err e = batch_cleanup_run(job->bank, job->db, &cleanup, &counts);
    log_line(e == GZ_OK && counts.kept == 0 ? LOG_INFO : LOG_WARNING, "inbox",
             "cleaned up deleted=%llu kept=%llu result=%s", (unsigned long long)counts.deleted,
             (unsigned long long)counts.kept, err_name(e));
    return e == GZ_OK ? EVERY_MS : AGAIN_MS;
}

const struct background_job_definition batch_cleanup_job = {
    .run_once = delete_stored_batch_files,
    .options_size = sizeof(struct batch_cleanup_job_options),
};
