#include "jobs/batch_import_jobs.h"

#include "app/evidence/cut_deliveries.h"
#include "app/evidence/batch_file_upload.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"

enum { POLL_MS = 10 * 60 * 1000, AGAIN_MS = 10000, SETTLE_MS = 1000, FOLDER_MODE = 0700 };

/* Deletes expired import reports, and uploaded files that were never submitted for import. */
static enum gz_err expire_old_uploads(struct db *db, const char *root)
{
    const struct time now = clock_now();
    DB_BEGIN(db);
    TRY(delivery_forget_reports(db, now.s * 1000));
    TRY(db_commit(db));
    return batch_upload_remove_idle_folders(db, root, now);
}

static int64_t import_next_upload(struct job *job)
{
    const struct upload_job_options *o = job->options;
    enum gz_err                      e = batch_upload_import_next_file(job->bank, job->db, o->root);
    if (e != GZ_MISSING) o->recorded(o->ctx);
    if (e == GZ_OK) return 0;
    if (e == GZ_MISSING) e = expire_old_uploads(job->db, o->root);
    if (e == GZ_OK) alarm_clear(ALARM_INTAKE_FAILS, "hand-in");
    if (e == GZ_OK) return POLL_MS;
    if (outage_explains(e)) return AGAIN_MS;
    alarm_raise(ALARM_INTAKE_FAILS, "hand-in", "hand-in", "failed: %s; tried again", err_name(e));
    return AGAIN_MS;
}

/* Queues again the files that the previous process was reading when it stopped. */
static enum gz_err requeue_interrupted_uploads(struct job *job)
{
    const struct upload_job_options *o = job->options;
    TRY(folder_make(o->root, FOLDER_MODE));
    DB_BEGIN(job->db);
    TRY(batch_file_delivery_reset_interrupted(job->db));
    return db_commit(job->db);
}

const struct background_job_definition upload_job = {
    .run_once = import_next_upload,
    .options_size = sizeof(struct upload_job_options),
    .prepare = requeue_interrupted_uploads,
};

static int64_t reset_interrupted_batch_imports(struct job *job)
{
    return interrupted_batch_imports_reset(job->db) == GZ_OK ? SETTLE_MS : AGAIN_MS;
}

const struct background_job_definition cut_deliveries_job = {.run_once =
                                                                 reset_interrupted_batch_imports};
