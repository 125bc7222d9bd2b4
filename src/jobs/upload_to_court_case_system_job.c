#include "jobs/court_platform_jobs.h"

#include "app/court/case_system/case_file_upload.h"
#include "app/court/case_system/send_suit_corrections.h"
#include "app/court/case_system/outbound_backlog_monitor.h"
#include "app/court/case_system/court_document_fetch.h"
#include "host/host.h"

enum { IDLE_MS = 1000 };

struct case_upload_job_state {
    struct file_exchange_job transfer;
    bool                     has_requeued_uploads;
    /* Timer state for slowing down file uploads while newly approved suits are waiting to be sent
     * to the court's case management system. */
    int64_t                  upload_throttle_ms;
    /* After a file transfer has failed, no file is sent until this time on the monotonic clock. */
    int64_t                  paused_until_ms;
};

static enum gz_err requeue_case_uploads(const struct file_exchange_job *c)
{
    TRY(case_files_requeue_at_startup(c));
    DB_BEGIN(c->db);
    TRY(case_system_retry_failed_suit_updates(c->db, time_to_ms(clock_now())));
    return db_commit(c->db);
}

/* Logs an unexpected error `e` of the step `step_name`. Returns true if the step succeeded. */
static bool check_step_succeeded_or_log_error(enum gz_err e, const char *step_name)
{
    if (e != GZ_OK && e != GZ_MISSING && e != GZ_BUSY && !outage_explains(e))
        log_line(LOG_ERROR, "court", "%s: %s; tried again", step_name, err_name(e));
    return e == GZ_OK;
}

static bool send_next_case_file(struct case_upload_job_state *s)
{
    if (clock_monotonic_ms() < s->paused_until_ms ||
        outbound_backlog_should_pause_uploads(s->transfer.db, &s->upload_throttle_ms))
        return false;
    const enum gz_err e = case_files_send_next_to_case_system(&s->transfer);
    if (e == GZ_MISSING) s->upload_throttle_ms = 0;
    else if (e != GZ_OK) s->paused_until_ms = clock_monotonic_ms() + IDLE_MS;
    return check_step_succeeded_or_log_error(e, "sending a file");
}

static int64_t exchange_files_with_court_case_system(struct job *job)
{
    struct case_upload_job_state *s = job->state;
    s->transfer.db = job->db;
    if (!s->has_requeued_uploads)
        s->has_requeued_uploads = check_step_succeeded_or_log_error(
            requeue_case_uploads(&s->transfer), "reading the mapping");
    if (!s->has_requeued_uploads) return IDLE_MS;
    bool did_work = check_step_succeeded_or_log_error(
        suit_correction_send_next_to_case_system(&s->transfer), "sending a correction");
    did_work |= check_step_succeeded_or_log_error(missing_documents_fetch_next(&s->transfer),
                                                  "fetching a paper");
    did_work |= send_next_case_file(s);
    return did_work ? 0 : IDLE_MS;
}

static enum gz_err open_case_upload_client(struct job *job)
{
    const struct case_upload_job_options *o = job->options;
    struct case_upload_job_state         *s = job->state;
    s->transfer =
        (struct file_exchange_job){o->court, o->system, .call.is_stopping = &job->is_ending};
    return http_client_new(&s->transfer.call.http);
}

static void close_case_upload_client(struct job *job)
{
    struct case_upload_job_state *s = job->state;
    http_client_free(&s->transfer.call.http);
}

const struct background_job_definition case_upload_job = {
    .run_once = exchange_files_with_court_case_system,
    .options_size = sizeof(struct case_upload_job_options),
    .state_size = sizeof(struct case_upload_job_state),
    .prepare = open_case_upload_client,
    .release = close_case_upload_client,
};
