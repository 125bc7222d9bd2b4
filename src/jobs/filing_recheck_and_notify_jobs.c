#include "jobs/court_platform_jobs.h"

#include "app/court/evidence/recheck_pending_evidence.h"
#include "app/court/filing_file_storage.h"
#include "app/court/desk/clerk_file_import_reminder.h"
#include "app/court/desk/operative_recheck.h"
#include "app/court/desk/publication_expiry.h"
#include "app/court/desk/suit_list_row.h"
#include "app/court/file_list/case_file_list_update.h"
#include "app/court/court_chain_records.h"
#include "app/court/comparison/repayment_review_update.h"
#include "app/court/comparison/suit_evidence_comparison.h"
#include "app/court/party/defendant_document_forwarding.h"
#include "app/court/saved_filing_texts.h"
#include "base/beijing.h"
#include "host/host.h"
#include "litigation/reference_data.h"
#include "vault/object_store.h"

enum { IDLE_MS = 10 * 1000, AGAIN_MS = 1000, WATCH_EVERY_MS = 5 * 60 * 1000 };

struct filing_maintenance_state {
    bool                                  has_loaded_lists;
    int64_t                               last_file_expiry_ms;
    /* The number of entries in the court's copy of the evidence log when unconfirmed evidence was
     * last rechecked. */
    uint64_t                              checked_log_size;
    /* Every change to a filing gets the next sequence number. Suits changed up to this number have
     * been checked against their evidence. */
    uint64_t                              compared_change_number;
    /* Suits changed up to this sequence number already have cached rows for today and tomorrow in
     * the suit lists that court clerks see. */
    uint64_t                              listed_change_number;
    int64_t                               listed_day;
    uint64_t                              listed_calendar;
    struct repayment_recheck_job_progress repayment_review;
    struct operative_recheck              operative_recheck;
    struct publication_expiry             publication_expiry;
};

static int64_t log_error_and_get_sleep_ms(enum gz_err e, int64_t wait_ms, const char *task_name)
{
    if (e == GZ_OK) return wait_ms < 0 || wait_ms > IDLE_MS ? IDLE_MS : wait_ms;
    if (outage_explains(e) || (e == GZ_BUSY && object_store_trouble() != NULL)) return AGAIN_MS;
    log_line(LOG_ERROR, "court", "%s failed: %s; tried again", task_name, err_name(e));
    return AGAIN_MS;
}

static int64_t send_filing_status_callbacks(struct job *job)
{
    struct callback_job_options *o = job->options;
    int64_t                      wait_ms = 0;
    const enum gz_err            e = filer_callbacks_send(&o->teller, job->db, &wait_ms);
    return log_error_and_get_sleep_ms(e, wait_ms, "telling filers");
}

static enum gz_err open_callback_sender(struct job *job)
{
    struct callback_job_options *o = job->options;
    return http_multi_new(&o->teller.http);
}

static void wake_filing_status_callback_job(struct job *job)
{
    const struct callback_job_options *o = job->options;
    http_multi_wake(o->teller.http);
}

static void close_callback_sender(struct job *job)
{
    struct callback_job_options *o = job->options;
    http_multi_free(&o->teller.http);
}

const struct background_job_definition callback_job = {
    .run_once = send_filing_status_callbacks,
    .options_size = sizeof(struct callback_job_options),
    .prepare = open_callback_sender,
    .wake = wake_filing_status_callback_job,
    .release = close_callback_sender,
};

static enum gz_err recheck_evidence_not_yet_on_chain(const struct court *c, struct db *db,
                                                     struct filing_maintenance_state *k)
{
    const uint64_t size = chain_size(log_service_chain(c->records->log));
    if (size == k->checked_log_size) return GZ_OK;
    TRY(pending_evidence_recheck_all(c, db));
    k->checked_log_size = size;
    return GZ_OK;
}

static enum gz_err delete_expired_files_and_recheck_evidence(const struct court *c, struct db *db,
                                                             struct filing_maintenance_state *k)
{
    const int64_t now_ms = clock_monotonic_ms();
    if (k->last_file_expiry_ms == 0 || now_ms - k->last_file_expiry_ms > WATCH_EVERY_MS) {
        TRY(court_files_delete_expired(c, db, clock_now()));
        k->last_file_expiry_ms = now_ms;
    }
    return recheck_evidence_not_yet_on_chain(c, db, k);
}

/* Loads the suit lists as the previous process left them. They can be rebuilt, so only a database
 * outage is a reason to try again. */
static int64_t load_clerk_suit_lists(const struct court *c, struct db *db,
                                     struct filing_maintenance_state *k)
{
    enum gz_err e = saved_filing_texts_load(c, db);
    if (e == GZ_OK) e = filing_list_index_update(c->index, db);
    k->has_loaded_lists = e == GZ_OK || !outage_explains(e);
    return log_error_and_get_sleep_ms(e, 0, "loading the lists");
}

/* Fills and saves the cache of the suit lists that court clerks see. Each day it visits all suits,
 * and builds the rows that will change at the next midnight. A row shows whether the suit matches
 * its evidence, so only suits that have already been checked against their evidence are cached. */
static enum gz_err cache_suit_lists_for_court_clerks(const struct court *c, struct db *db,
                                                     struct filing_maintenance_state *k)
{
    const int64_t  today = date_to_days(date_in_beijing(clock_now()));
    const uint64_t calendar = reference_data_now()->calendar_version;
    if (today != k->listed_day || calendar != k->listed_calendar) k->listed_change_number = 0;
    k->listed_calendar = calendar;
    k->listed_day = today;
    const enum gz_err e =
        listed_suits_fill_cache(c, db, k->compared_change_number, &k->listed_change_number);
    return e == GZ_MISSING ? saved_filing_texts_update(c, db) : e;
}

/* Runs one step of the court's background work on filings. Only one suit is compared with its
 * evidence per call, so that a large batch of suits does not hold up the job's other checks. */
static int64_t recheck_filings_and_refresh_suit_lists(struct job *job)
{
    const struct filing_upkeep_job_options *o = job->options;
    struct filing_maintenance_state        *k = job->state;
    if (!k->has_loaded_lists) return load_clerk_suit_lists(o->court, job->db, k);
    const enum gz_err kept = delete_expired_files_and_recheck_evidence(o->court, job->db, k);
    if (kept != GZ_OK) return log_error_and_get_sleep_ms(kept, IDLE_MS, "looking after filings");
    enum gz_err e = publication_expiry_step(&k->publication_expiry, o->court, job->db);
    if (e == GZ_MISSING)
        e = compare_next_changed_suit_to_evidence(o->court, job->db, &k->compared_change_number);
    if (e == GZ_MISSING) e = cache_suit_lists_for_court_clerks(o->court, job->db, k);
    if (e == GZ_MISSING)
        e = repayment_review_update_next_suit(o->court, job->db, &k->repayment_review);
    if (e == GZ_MISSING) e = operative_recheck_step(&k->operative_recheck, o->court, job->db);
    if (e != GZ_MISSING) return log_error_and_get_sleep_ms(e, 0, "comparing suits");
    return log_error_and_get_sleep_ms(forward_pending_exhibit_certificates(o->court, job->db),
                                      IDLE_MS, "sending defendants' certificates");
}

const struct background_job_definition filing_upkeep_job = {
    .run_once = recheck_filings_and_refresh_suit_lists,
    .options_size = sizeof(struct filing_upkeep_job_options),
    .state_size = sizeof(struct filing_maintenance_state),
};

/* Updating the lists of case documents generates PDFs, which would slow down the registration of
 * suits. So the job waits until no filing has changed for QUIET_MS, but no longer than HOLD_MS. It
 * then works until all lists are up to date. */
enum { QUIET_MS = 400, HOLD_MS = 60 * 1000 };

struct case_file_list_job_state {
    uint64_t
        change_number; /* The sequence number of the latest filing change that the job has seen. */
    /* When the job last saw a filing change, and when it first saw one after being idle (0: not
     * yet). */
    int64_t last_change_ms, first_change_ms;
};

static bool should_wait_for_pause_in_filing_changes(struct case_file_list_job_state *l,
                                                    uint64_t                         change_number)
{
    const int64_t now_ms = clock_monotonic_ms();
    if (change_number != l->change_number)
        *l = (struct case_file_list_job_state){
            change_number, now_ms, l->first_change_ms == 0 ? now_ms : l->first_change_ms};
    return now_ms - l->last_change_ms < QUIET_MS && now_ms - l->first_change_ms < HOLD_MS;
}

static enum gz_err update_next_file_list_and_import_task(const struct court *c, struct db *db)
{
    int64_t suit_id = 0;
    TRY(case_file_list_update_next_outdated(c, db, &suit_id));
    return case_file_import_task_precache(&(struct court_staff_context){c, db, .now = clock_now()},
                                          suit_id);
}

static int64_t refresh_next_outdated_case_file_list(struct job *job)
{
    const struct file_list_job_options *o = job->options;
    struct case_file_list_job_state    *l = job->state;
    uint64_t                            place = 0;
    enum gz_err                         e = filing_row_max_change_number(job->db, &place);
    if (e == GZ_OK && should_wait_for_pause_in_filing_changes(l, place)) return QUIET_MS;
    if (e == GZ_OK) e = update_next_file_list_and_import_task(o->court, job->db);
    if (e != GZ_MISSING) return log_error_and_get_sleep_ms(e, 0, "filling file lists");
    l->first_change_ms = 0;
    return IDLE_MS;
}

const struct background_job_definition file_list_job = {
    .run_once = refresh_next_outdated_case_file_list,
    .options_size = sizeof(struct file_list_job_options),
    .state_size = sizeof(struct case_file_list_job_state),
};
