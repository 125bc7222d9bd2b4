#include "jobs/suit_filing_job.h"

#include <time.h>

#include "app/litigation/filing/download_court_documents.h"
#include "app/litigation/filing/poll_filing_statuses.h"
#include "app/litigation/filing/send_filings.h"
#include "app/litigation/filing/send_customer_evidence_to_court.h"
#include "app/litigation/motion/motion_workflow_actions.h"
#include "host/alarm.h"
#include "host/host.h"
#include "store/litigation/filing.h"

enum { POLL_MS = 1000, TROUBLE_MS = 10 * 1000 };

struct filing_job_state {
    struct filing_sender sender;
    /* When to poll the court's list of filings next, on the monotonic clock. */
    int64_t              next_poll_ms;
    /* How many reads of the court's whole list of filings have been requested, and how many are
     * finished. */
    _Atomic unsigned     polls_requested, polls_finished;
};

static enum gz_err send_filings_and_poll_court(const struct filing_job_options *o,
                                               struct filing_job_state         *f)
{
    TRY(filings_send(&f->sender));
    const unsigned asked = f->polls_requested;
    const bool     is_due = clock_monotonic_ms() >= f->next_poll_ms || asked != f->polls_finished;
    if (!is_due || filing_sender_is_paused(&f->sender)) return GZ_OK;
    TRY(court_rules_fetch_if_stale(&f->sender, 1));
    TRY(filings_poll_court_statuses(&f->sender, asked != f->polls_finished));
    f->polls_finished = asked;
    TRY(court_documents_download_missing(&f->sender));
    TRY(send_customer_deposited_evidence(&f->sender));
    f->next_poll_ms = clock_monotonic_ms() + o->read_every_ms;
    return GZ_OK;
}

static int64_t send_filings_and_alarm_on_failure(struct job *job)
{
    struct filing_job_state *f = job->state;
    int64_t                  due_s = 0;
    const enum gz_err        e = send_filings_and_poll_court(job->options, f);
    if (e == GZ_BUSY || outage_explains(e)) return POLL_MS;
    if (e != GZ_OK) {
        alarm_raise(ALARM_FILING_STUCK, "sender", "filing", "filings wait: %s", err_name(e));
        return TROUBLE_MS;
    }
    alarm_clear(ALARM_FILING_STUCK, "sender");
    /* Filings are sent in batches of limited size, so check whether more are due already. */
    const bool is_due =
        filing_next_due_time(f->sender.db, &due_s) == GZ_OK && due_s <= clock_now().s;
    return is_due && !filing_sender_is_paused(&f->sender) ? 0 : POLL_MS;
}

static enum gz_err open_filing_sender(struct job *job)
{
    const struct filing_job_options                     *o = job->options;
    struct filing_job_state                             *f = job->state;
    DEFER(court_sync_state_fini) struct court_sync_state none = {0}, stored = {0};
    TRY(court_sync_state_get(job->db, &stored));
    f->sender =
        (struct filing_sender){.bank = job->bank,
                               .db = job->db,
                               .litigation_pool = o->suits,
                               .limits = court_get_request_limits(&none),
                               .is_court_outdated = court_lacking_capabilities(&stored).n > 0,
                               .hold_motion_if_outdated = motion_hold_filing_if_outdated};
    TRY(court_client_open(o->court, &f->sender.client));
    return filings_mark_in_flight_as_unanswered(job->db);
}

static void interrupt_filing_sender(struct job *job)
{
    struct filing_job_state *f = job->state;
    f->sender.client.is_stopping = true;
}

static void close_filing_sender(struct job *job)
{
    struct filing_job_state *f = job->state;
    court_client_close(&f->sender.client);
}

const struct background_job_definition filing_job = {
    .run_once = send_filings_and_alarm_on_failure,
    .options_size = sizeof(struct filing_job_options),
    .state_size = sizeof(struct filing_job_state),
    .prepare = open_filing_sender,
    .interrupt = interrupt_filing_sender,
    .release = close_filing_sender,
};

enum gz_err filing_job_list(struct job *job, int64_t ms)
{
    assert(job->kind == &filing_job);
    struct filing_job_state *f = job->state;
    const int64_t            until_ms = clock_monotonic_ms() + ms;
    const struct timespec    pause = {.tv_nsec = 20 * 1000000};
    const unsigned           own = ++f->polls_requested;
    job_wake(job);
    while ((int)(f->polls_finished - own) < 0) {
        if (clock_monotonic_ms() > until_ms) return GZ_BUSY;
        (void)nanosleep(&pause, NULL);
    }
    return GZ_OK;
}
