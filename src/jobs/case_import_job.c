#include "jobs/case_import_job.h"

#include "app/litigation/import/import_desk.h"
#include "app/litigation/import/import_writer.h"
#include "host/host.h"

enum { POLL_MS = 1000, AGAIN_MS = 5000, IDLE_MS = 60 * 1000 };

static int64_t run_next_import(struct job *job)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(buf_fini) struct buf                                   why = {0};
    const struct case_import_job_options                        *o = job->options;
    int64_t                                                      id;
    routine_shelf_drop_old(import_desk_shelf(o->desk));
    if (case_import_row_find_running(job->db, &id) != GZ_OK)
        return import_storage_drop_old_rest(job->db, clock_now()) == GZ_OK ? POLL_MS : AGAIN_MS;
    if (litigation_context_acquire(o->pool, &l, &why) != GZ_OK) return AGAIN_MS;
    return import_writer_run(l, import_desk_shelf(o->desk), id, &job->is_ending) == GZ_OK
               ? 0
               : AGAIN_MS;
}

const struct background_job_definition case_import_job = {
    .run_once = run_next_import, .options_size = sizeof(struct case_import_job_options)};

static int64_t work_on_next_draft(struct job *job)
{
    const struct import_draft_job_options          *o = job->options;
    DEFER(import_desk_release) struct import_draft *draft = import_desk_hold_next(o->desk, o->lane);
    if (draft == NULL) return IDLE_MS;
    import_desk_work_on(draft, o->pool);
    return 0;
}

static void cancel_drafts(struct job *job)
{
    import_desk_cancel_all(((const struct import_draft_job_options *)job->options)->desk);
}

const struct background_job_definition import_draft_job = {
    .run_once = work_on_next_draft,
    .options_size = sizeof(struct import_draft_job_options),
    .needs_no_db_session = true,
    .interrupt = cancel_drafts};
