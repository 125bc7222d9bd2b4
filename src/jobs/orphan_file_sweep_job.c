#include "jobs/upkeep_jobs.h"

#include <time.h>

#include "host/alarm.h"
#include "host/host.h"
#include "store/evidence/record.h"
#include "vault/object_store.h"

enum { OUTAGE_PAUSE_NS = 200 * 1000 * 1000, DONE_MS = 24 * 3600 * 1000 };

struct orphan_file_sweep_state {
    /* Which encrypted file store is being searched for unreferenced files. */
    enum vault_side current_vault;
    bool            has_swept;
};

/* Sets *is_referenced if any database row refers to the stored file `name`. During a database
 * outage it waits, because the caller would mistake an error for a damaged file store. */
static enum gz_err check_blob_is_referenced(void *ctx, const char *name, bool *is_referenced)
{
    const struct job                     *job = ctx;
    const struct sweep_job_options       *o = job->options;
    const struct orphan_file_sweep_state *s = job->state;
    while (!job->is_ending) {
        enum gz_err e = record_holds_blob(job->db, s->current_vault, name, is_referenced);
        if (e == GZ_OK && !*is_referenced && o->other_holds != NULL)
            e = o->other_holds(job->db, name, is_referenced);
        if (e != GZ_BUSY) return e;
        (void)nanosleep(&(struct timespec){.tv_nsec = OUTAGE_PAUSE_NS}, NULL);
    }
    return GZ_BUSY;
}

/* On the first call, deletes the encrypted files that no database row refers to. Later calls do
 * nothing. */
static int64_t delete_orphaned_blobs(struct job *job)
{
    struct orphan_file_sweep_state *s = job->state;
    if (s->has_swept) return DONE_MS;
    s->has_swept = true;
    for (size_t i = 0; i < SIDES && !job->is_ending; i++) {
        uint64_t removed = 0;
        s->current_vault = (enum vault_side)i;
        const enum gz_err e =
            blob_sweep_orphans(bank_vault(job->bank, s->current_vault), clock_now(),
                               check_blob_is_referenced, job, &removed);
        if (e != GZ_OK && !job->is_ending)
            alarm_raise(ALARM_STORE_DAMAGED, "vault", "vault", "sweeping failed: %s; run fsck",
                        err_name(e));
        if (removed > 0)
            log_line(LOG_INFO, "vault", "orphans swept count=%llu", (unsigned long long)removed);
    }
    if (!job->is_ending) log_line(LOG_INFO, "vault", "the sweep has ended");
    return DONE_MS;
}

static void abort_object_store_listings(struct job *job)
{
    for (size_t i = 0; i < SIDES; i++) {
        struct object_store *objects = vault_objects(bank_vault(job->bank, (enum vault_side)i));
        if (objects != NULL) object_store_abort_listings(objects);
    }
}

const struct background_job_definition sweep_job = {
    .run_once = delete_orphaned_blobs,
    .options_size = sizeof(struct sweep_job_options),
    .state_size = sizeof(struct orphan_file_sweep_state),
    .runs_during_outage = true,
    .interrupt = abort_object_store_listings,
};
