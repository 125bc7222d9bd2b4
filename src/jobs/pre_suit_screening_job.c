#include "jobs/litigation_jobs.h"

#include "app/litigation/lists/loan_screening_job.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/settings_shelf.h"
#include "app/litigation/settlement/refresh_settlement_status.h"
#include "app/loan/loan_tally.h"
#include "base/beijing.h"
#include "host/alarm.h"
#include "host/host.h"

enum {
    POLL_MS = 200, /* The polling interval. A poll that finds no changes is very cheap. */
    /* How often to check whether any suit's cached summary for the suit list is outdated, in case a
     * change was missed. */
    SWEEP_MS = 30 * 1000,
    SWEEP_SUITS = 50,
    SETTLEMENTS_MS = 1000,
    TALLIES_MS = 1000,
    /* The time limit for calculating one batch of litigation deadlines. Web requests are blocked
     * during that calculation. */
    COUNT_MS = 20,
    /* This many new records since the last poll mean that an import is running and needs the
     * CPU. */
    STREAM_RECORDS = 200,
    BUSY_MS = 2000,
    TROUBLE_MS = 30 * 1000,
};

struct pre_suit_screening_state {
    struct screening_settings_hashes settings_hashes;
    /* Some cached suit summaries are outdated, so all suits must be checked to rebuild them. */
    bool                             needs_sweep;
    /* When all suits are next checked for outdated summaries, on the monotonic clock. */
    int64_t                          next_sweep_ms;
    int64_t next_settlement_check_ms; /* When the open settlement offers are next refreshed. */
    /* When the job next records how many evidence records each loan has. The counts let a court
     * detect missing records. */
    int64_t next_tally_check_ms;
};

/* Rebuilds outdated cached suit summaries. This checks all suits, which is costly, so it normally
 * runs only every SWEEP_MS; screening a loan already rebuilds its suits' summaries. */
static enum gz_err rebuild_cached_suit_summaries_if_due(
    struct litigation_context *l, struct pre_suit_screening_state *s,
    const struct loan_screening_run_result *screened, size_t *suits_left)
{
    struct list_summary_rebuild_result r = {0};
    if (!s->needs_sweep && clock_monotonic_ms() < s->next_sweep_ms) return GZ_OK;
    TRY(list_summaries_rebuild_for_stale_suits(l, SWEEP_SUITS, &r));
    s->next_sweep_ms = clock_monotonic_ms() + SWEEP_MS;
    s->needs_sweep = r.remaining_n > 0 && (s->needs_sweep || screened->loans_due_n == 0);
    *suits_left = r.remaining_n;
    return GZ_OK;
}

static enum gz_err refresh_settlement_offers_if_due(struct litigation_context       *l,
                                                    struct pre_suit_screening_state *s)
{
    if (clock_monotonic_ms() < s->next_settlement_check_ms) return GZ_OK;
    s->next_settlement_check_ms = clock_monotonic_ms() + SETTLEMENTS_MS;
    return settlement_refresh_open_offers(l);
}

/* For a batch of loans, records how many evidence records each loan has, so that a court can detect
 * missing ones. Returns whether more loans are waiting. A failure does not delay the job's other
 * work. */
static bool record_due_tallies(const struct litigation_context *l,
                               struct pre_suit_screening_state *s)
{
    struct loan_tally_result r;
    if (clock_monotonic_ms() < s->next_tally_check_ms || !loan_tally_is_allowed(l->bank))
        return false;
    const enum gz_err e = loan_tally_record_due(l->bank, l->db, &r);
    if (e == GZ_OK) {
        alarm_clear(ALARM_SCREENING_FAILED, "tallies");
        if (r.recorded > 0 && l->on_new_records != NULL) l->on_new_records(l->ctx);
        s->next_tally_check_ms = r.has_more ? 0 : clock_monotonic_ms() + TALLIES_MS;
        return r.has_more;
    }
    const bool is_passing = e == GZ_BUSY || outage_explains(e);
    if (!is_passing)
        alarm_raise(ALARM_SCREENING_FAILED, "tallies", "screening", "tallies are not recorded: %s",
                    err_name(e));
    s->next_tally_check_ms = clock_monotonic_ms() + (is_passing ? BUSY_MS : TROUBLE_MS);
    return false;
}

static enum gz_err screen_loans_and_refresh_caches(struct screening_job_options    *o,
                                                   struct pre_suit_screening_state *s,
                                                   int64_t                         *wait_ms)
{
    struct litigation_context       *l = &o->litigation;
    struct loan_screening_run_result r;
    size_t                           suits = 0;
    bool                             has_days = false;
    const json_t                    *settings = settings_shelf_now(l->settings_store);
    if (settings != l->settings) s->settings_hashes = screening_settings_hashes_of(settings);
    l->settings = settings;
    TRY(refresh_settlement_offers_if_due(l, s));
    TRY(screen_next_batch_of_loans(l, s->settings_hashes, &r));
    TRY(rebuild_cached_suit_summaries_if_due(l, s, &r, &suits));
    TRY(deadline_cache_refresh(o->days, date_in_beijing(clock_now()), COUNT_MS, &has_days));
    /* For loans in default, the bank records how many records the loan has, so that a court can
     * detect missing ones. This waits until all new records have been checked, because one of them
     * may show that the default has ended. */
    const bool has_tallies = !r.has_more && record_due_tallies(l, s);
    const bool has_work = r.loans_due_n + suits > 0 || has_days || has_tallies;
    *wait_ms = r.has_more || (has_work && r.new_records_n < STREAM_RECORDS) ? 0 : POLL_MS;
    if (o->suit_list == NULL) return GZ_OK;
    suit_list_cache_set_unscreened_count(o->suit_list,
                                         r.loans_due_n > suits ? r.loans_due_n : suits);
    return suit_list_cache_refresh(o->suit_list);
}

static int64_t screen_loans_and_alarm_on_failure(struct job *job)
{
    int64_t           wait_ms = 0;
    const enum gz_err e = screen_loans_and_refresh_caches(job->options, job->state, &wait_ms);
    if (e == GZ_OK) alarm_clear(ALARM_SCREENING_FAILED, "");
    if (e == GZ_OK) return wait_ms;
    if (e == GZ_BUSY || outage_explains(e)) return BUSY_MS;
    alarm_raise(ALARM_SCREENING_FAILED, "", "screening", "loans are not screened: %s", err_name(e));
    return TROUBLE_MS;
}

static enum gz_err give_db_session_to_screening_job(struct job *job)
{
    struct screening_job_options *o = job->options;
    assert(o->litigation.db == NULL && o->litigation.settings == NULL);
    o->litigation.db = job->db;
    return GZ_OK;
}

const struct background_job_definition screening_job = {
    .run_once = screen_loans_and_alarm_on_failure,
    .options_size = sizeof(struct screening_job_options),
    .state_size = sizeof(struct pre_suit_screening_state),
    .prepare = give_db_session_to_screening_job,
};
