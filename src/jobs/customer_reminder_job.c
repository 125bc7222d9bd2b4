#include "jobs/customer_service_jobs.h"

#include "app/litigation/notice/remind_customers.h"
#include "host/host.h"

/* The job pauses after each loan, to leave CPU time for importing records. */
enum { PAUSE_MS = 20, IDLE_MS = 1000, AFTER_FAILURE_MS = 5000 };

struct customer_reminder_job_state {
    int64_t last_loan_id; /* The last loan checked for reminders. */
    /* When the next pass through the loans and the next message are due, on the monotonic clock. */
    int64_t next_scan_ms, next_send_ms;
};

static struct litigation_context litigation_context_of_job(const struct job *job)
{
    const struct customer_reminder_job_options *o = job->options;
    return (struct litigation_context){
        .bank = job->bank, .db = job->db, .settings = settings_shelf_now(o->settings_store)};
}

static enum gz_err is_customer_message_due(void *job, const struct customer_message *m,
                                           struct time now, bool *out)
{
    const struct litigation_context l = litigation_context_of_job(job);
    return is_queued_customer_message_still_needed(&l, m, now, out);
}

static enum gz_err queue_reminders_for_next_loan(struct job *job)
{
    const struct customer_reminder_job_options *o = job->options;
    struct customer_reminder_job_state         *pass = job->state;
    int64_t                                     id = pass->last_loan_id;
    enum gz_err                                 e =
        o->webhook.url[0] == 0 ? GZ_MISSING : next_loan_id_in_person_index(job->db, &id);
    if (e == GZ_MISSING) {
        pass->last_loan_id = 0;
        pass->next_scan_ms = clock_monotonic_ms() + o->scan_interval_ms;
        return customer_messages_delete_old(job->db, clock_now());
    }
    TRY(e);
    const struct litigation_context l = litigation_context_of_job(job);
    e = remind_customers(&l, id, clock_now());
    if (outage_explains(e)) return e;
    if (e != GZ_OK && e != GZ_MISSING && e != GZ_ERASED && e != GZ_BUSY)
        log_line(LOG_WARNING, "phone", "no reminders for loan=%lld error=%s", (long long)id,
                 err_name(e));
    pass->last_loan_id = id;
    return GZ_OK;
}

static int64_t queue_and_send_customer_reminders(struct job *job)
{
    const struct customer_reminder_job_options *o = job->options;
    struct customer_reminder_job_state         *pass = job->state;
    int64_t                                     pause_ms = IDLE_MS;
    if (clock_monotonic_ms() >= pass->next_scan_ms && queue_reminders_for_next_loan(job) == GZ_OK)
        pause_ms = PAUSE_MS;
    if (o->webhook.url[0] == 0) return o->scan_interval_ms;
    if (clock_monotonic_ms() < pass->next_send_ms) return pause_ms;
    const struct message_relevance_check check = {is_customer_message_due, job};
    const enum gz_err                    e =
        customer_webhook_send_next_message(&o->webhook, job->db, check, clock_now());
    if (e != GZ_OK && e != GZ_MISSING) pass->next_send_ms = clock_monotonic_ms() + AFTER_FAILURE_MS;
    return e == GZ_OK ? PAUSE_MS : pause_ms;
}

static enum gz_err open_webhook_client(struct job *job)
{
    struct customer_reminder_job_options *o = job->options;
    return http_client_new(&o->webhook.http);
}

static void close_webhook_client(struct job *job)
{
    struct customer_reminder_job_options *o = job->options;
    http_client_free(&o->webhook.http);
}

const struct background_job_definition customer_reminder_job = {
    .run_once = queue_and_send_customer_reminders,
    .options_size = sizeof(struct customer_reminder_job_options),
    .state_size = sizeof(struct customer_reminder_job_state),
    .prepare = open_webhook_client,
    .release = close_webhook_client,
};
