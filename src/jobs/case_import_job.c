#include "jobs/case_import_job.h"

#include "app/litigation/import/case_import.h"
#include "store/litigation/case_import_row.h"

enum { POLL_MS = 1000, AGAIN_MS = 5000 };

static int64_t run_next_import(struct job *job)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(buf_fini) struct buf                                   why = {0};
    const struct case_import_job_options                        *o = job->options;
    int64_t                                                      id;
    if (case_import_row_find_running(job->db, &id) != GZ_OK) return POLL_MS;
    if (litigation_context_acquire(o->pool, &l, &why) != GZ_OK) return AGAIN_MS;
    return case_import_run(l, id, &job->is_ending) == GZ_OK ? 0 : AGAIN_MS;
}

const struct background_job_definition case_import_job = {
    .run_once = run_next_import, .options_size = sizeof(struct case_import_job_options)};
