#include "jobs/court_platform_jobs.h"

#include "app/court/case_system/motion_forwarding.h"
#include "app/court/case_system/outbound_backlog_monitor.h"
#include "app/court/desk/staff_filing_actions.h"
#include "host/alarm.h"
#include "host/host.h"

enum { ROUND_MS = 2000, AGAIN_MS = 10 * 1000, CATCH_UP_MS = 30 * 1000 };

struct case_system_job_state {
    struct http_client *http;
    /* When to check next (on the monotonic clock) whether anything has waited too long to be sent
     * to the court's case management system. */
    int64_t             next_backlog_check_ms;
};

/* Fetches the events of the court's case management system before sending suits to it. After a
 * restore from backup, this reveals suits that were already sent. */
static enum gz_err sync_with_court_case_system(struct job *job, bool *did_work)
{
    const struct case_system_job_options *o = job->options;
    struct case_system_job_state         *link = job->state;
    bool                                  sent = false, asked = false, handed = false;
    size_t                                events = 0;
    if (clock_monotonic_ms() >= link->next_backlog_check_ms) {
        TRY(outbound_backlog_update_alarm(job->db, clock_now()));
        link->next_backlog_check_ms = clock_monotonic_ms() + ALARM_PROBE_MS;
    }
    TRY(case_system_fetch_and_apply_events(o->court, o->system, job->db, link->http, &events));
    TRY(case_system_apply_queued_events(o->court, o->system, job->db, link->http));
    *did_work = events > 0;
    if (events >= CASE_EVENTS_MAX) return GZ_OK;
    TRY(staff_auto_register_overdue_suits(o->court, job->db, clock_now()));
    TRY(case_system_send_next_suit(o->court, o->system, job->db, link->http, &sent));
    TRY(case_system_poll_case_number(o->court, o->system, job->db, link->http, &asked));
    TRY(motion_send_or_poll_next(o->court, o->system, job->db, link->http, &handed));
    *did_work = *did_work || sent || asked || handed;
    return GZ_OK;
}

static int64_t sync_court_case_system_and_log_errors(struct job *job)
{
    bool              did_work = false;
    const enum gz_err e = sync_with_court_case_system(job, &did_work);
    if (e == GZ_OK) return did_work ? 0 : ROUND_MS;
    if (outage_explains(e)) return ROUND_MS;
    log_line(LOG_ERROR, "court", "the case system: %s; tried again", err_name(e));
    return AGAIN_MS;
}

/* Creates the HTTP client and postpones the first check for a sending backlog. Otherwise messages
 * that were queued while the server was down would raise an alarm at once. */
static enum gz_err open_case_system_client(struct job *job)
{
    struct case_system_job_state *link = job->state;
    link->next_backlog_check_ms = clock_monotonic_ms() + CATCH_UP_MS;
    return http_client_new(&link->http);
}

static void close_case_system_client(struct job *job)
{
    struct case_system_job_state *link = job->state;
    http_client_free(&link->http);
}

const struct background_job_definition case_system_job = {
    .run_once = sync_court_case_system_and_log_errors,
    .options_size = sizeof(struct case_system_job_options),
    .state_size = sizeof(struct case_system_job_state),
    .prepare = open_case_system_client,
    .release = close_case_system_client,
};
