#include "jobs/court_platform_jobs.h"

#include "app/court/case_system/case_feed.h"
#include "app/court/case_system/motion_forwarding.h"
#include "app/court/case_system/outbound_backlog_monitor.h"
#include "app/court/restore_hold.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/filing/unregistered_withdrawal.h"
#include "host/alarm.h"
#include "host/host.h"

enum { ROUND_MS = 2000, TURN_MS = 1000, AGAIN_MS = 10 * 1000, CATCH_UP_MS = 30 * 1000 };

struct case_system_job_state {
    struct case_feed    feed;
    bool                has_caught_up; /* the feed was read to its end since the start */
    struct time         started;
    struct http_client *sender;
    int64_t             reading_since_ms;
    /* When to check next (on the monotonic clock) whether anything has waited too long to be sent
     * to the court's case management system. */
    int64_t             next_backlog_check_ms;
};

static enum gz_err check_backlog_if_due(struct job *job)
{
    struct case_system_job_state *link = job->state;
    if (clock_monotonic_ms() < link->next_backlog_check_ms) return GZ_OK;
    link->next_backlog_check_ms = clock_monotonic_ms() + ALARM_PROBE_MS;
    return outbound_backlog_update_alarm(job->db, clock_now());
}

/* Sending gets as much time as reading took, so that neither starves the other. */
static enum gz_err send_due_filings(struct job *job, bool *did_work)
{
    const struct case_system_job_state *link = job->state;
    const struct case_feed             *f = &link->feed;
    const int64_t until_ms = 2 * clock_monotonic_ms() - link->reading_since_ms;
    if (!link->has_caught_up) TRY(restore_hold_update(f->court, f->db, link->started));
    TRY(staff_auto_register_overdue_suits(f->court, f->db, clock_now()));
    do {
        bool sent = false, asked = false, handed = false;
        TRY(case_system_send_next_suit(f->court, f->system, f->db, link->sender, &sent));
        TRY(case_system_poll_case_number(f->court, f->system, f->db, link->sender, &asked));
        TRY(motion_send_or_poll_next(f->court, f->system, f->db, link->sender, &handed));
        if (!sent && !asked && !handed) break;
        *did_work = true;
    } while (!job->is_ending && clock_monotonic_ms() < until_ms);
    return GZ_OK;
}

/* One thread reads and sends in turns, so that an event and a lookup never change a suit at once.
 */
static void send_during_slow_read(void *ctx)
{
    struct job                   *job = ctx;
    struct case_system_job_state *link = job->state;
    bool                          did_work = false;
    if (job->is_ending || (!link->has_caught_up && link->feed.result == GZ_OK) ||
        clock_monotonic_ms() < link->reading_since_ms + TURN_MS)
        return;
    (void)check_backlog_if_due(job);
    (void)send_due_filings(job, &did_work); /* The round's end reports an error that lasts. */
    link->reading_since_ms = clock_monotonic_ms();
}

/* After a start, a feed that works is read to its end before anything is sent. After a restore from
 * backup, this reveals suits that were already sent, so suits then wait for a failing feed too. */
static enum gz_err sync_with_court_case_system(struct job *job, bool *did_work)
{
    struct case_system_job_state *link = job->state;
    struct case_feed             *feed = &link->feed;
    link->reading_since_ms = clock_monotonic_ms();
    TRY(check_backlog_if_due(job));
    feed->db = job->db;
    if (!link->has_caught_up) TRY(restore_hold_update(feed->court, job->db, link->started));
    TRY(case_feed_run_round(feed));
    *did_work = feed->result == GZ_OK && feed->has_worked;
    if (job->is_ending || (*did_work && !feed->is_at_end && !link->has_caught_up)) return GZ_OK;
    if (feed->is_at_end && !link->has_caught_up) {
        TRY(restore_hold_release(feed->court, job->db));
        link->has_caught_up = true;
        TRY(case_feed_report_cases_of_withdrawn_suits(job->db));
    }
    if (feed->is_at_end)
        TRY(unregistered_withdrawal_grant_unapproved(feed->court, job->db, clock_now()));
    return send_due_filings(job, did_work);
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
    const struct case_system_job_options *o = job->options;
    struct case_system_job_state         *link = job->state;
    link->next_backlog_check_ms = clock_monotonic_ms() + CATCH_UP_MS;
    link->started = clock_now();
    link->feed = (struct case_feed){
        o->court, o->system,
        .call = {.is_stopping = &job->is_ending, .meanwhile = send_during_slow_read, .ctx = job}};
    TRY(http_client_new(&link->sender));
    return http_client_new(&link->feed.call.http);
}

static void close_case_system_client(struct job *job)
{
    struct case_system_job_state *link = job->state;
    http_client_free(&link->sender);
    http_client_free(&link->feed.call.http);
}

const struct background_job_definition case_system_job = {
    .run_once = sync_court_case_system_and_log_errors,
    .options_size = sizeof(struct case_system_job_options),
    .state_size = sizeof(struct case_system_job_state),
    .prepare = open_case_system_client,
    .release = close_case_system_client,
};
