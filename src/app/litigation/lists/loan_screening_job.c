#include "app/litigation/lists/loan_screening_job.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/doubts/record_checks.h"
#include "app/litigation/history/settle/suit_recovered_payment.h"
#include "app/litigation/history/views/entered_suit.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/filing/sheet_days.h"
#include "app/litigation/draft/screen_loan_for_suit.h"
#include "app/litigation/filing/hand_in_repair.h"
#include "app/litigation/litigation_context_pool.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/settlement/refresh_settlement_status.h"
#include "app/loan/join_matters.h"
#include "app/loan/opened_rows.h"
#include "app/loan/party_named_in_record.h"
#include "app/record/intake_closed.h"
#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "litigation/reference_data.h"
#include "store/db/db_bulk.h"
#include "store/evidence/matter.h"
#include "store/litigation/loan_history_cache.h"
#include "store/litigation/loan_change_feed.h"
#include "store/litigation/pre_suit_screening_queue.h"
#include "store/litigation/newest_loan_record.h"
#include "store/litigation/tally_plan.h"

enum {
    BATCH_LOANS = 100,
    SCREENING_BATCH_MS = 100, /* a batch is short, so that new records need not wait long */
    FEED_BATCH_RECORDS = 5000,
    /* The shortest delay before a loan is screened again while its records await the courts'
     * cosignatures. Cosigning usually takes less time than this. */
    WAIT_LEAST_MS = 200,
    WAIT_MOST_MS = 30 * 1000,
    /* The most days between two screenings of a loan. A limit is needed because a new year's
     * holiday calendar may move a due date. */
    UNSEEN_DAYS_MAX = 31,
};

/* --- scheduling loans for screening ----------------------------------------------------------- */

static uint64_t hash_of_json(const json_t *value)
{
    char             *text = json_dumps(value, JSON_COMPACT | JSON_SORT_KEYS);
    const struct hash h = hash_of(SUITE_GM, bytes_str(text == NULL ? "" : text));
    free(text);
    return (read_be64(h.b) >> 2) + OVERVIEW_FORM;
}

/* Hashes the settings. The lenders' loan terms are hashed separately because only they decide
 * whether a loan is in default. Changing another setting, such as an agent, does not rescreen
 * healthy loans. */
struct screening_settings_hashes screening_settings_hashes_of(const json_t *settings)
{
    DEFER(json_unref) json_t *terms = suit_settings_list_branch_interest_rules(settings);
    DEFER(json_unref) json_t *values = json_copy((json_t *)(uintptr_t)settings);
    (void)json_object_del(values, "page_change"); /* It may hold a large scan. */
    return (struct screening_settings_hashes){hash_of_json(terms), hash_of_json(values)};
}

static enum gz_err find_changes_since_last_screening(struct db                        *db,
                                                     struct screening_settings_hashes  hashes,
                                                     struct screening_queue_progress  *from,
                                                     struct screening_queue_progress  *to,
                                                     struct loan_screening_run_result *out)
{
    /* Holidays can move any loan's due days, but the LPR changes only judged debts. */
    const struct reference_data *added = reference_data_now();
    /* Raise this if a release stops or changes stored debts, so that the lists follow at once. */
    const uint64_t               debt_rules_version = 9;
    *to = (struct screening_queue_progress){
        .default_rules_hash = hashes.loan_terms + added->calendar_version,
        .settings_hash = hashes.all_settings + added->version + debt_rules_version +
                         (uint64_t)days_since_1970_or_zero(intake_closed_on()),
        .day = date_to_days(date_in_beijing(clock_now()))};
    TRY(screening_queue_get_progress(db, from));
    TRY(newest_record_id_get(db, &to->last_record_id));
    TRY(loan_change_feed_last_position(db, &to->last_change_number));
    out->has_more = to->last_record_id - from->last_record_id > FEED_BATCH_RECORDS;
    if (out->has_more) to->last_record_id = from->last_record_id + FEED_BATCH_RECORDS;
    out->new_records_n = (size_t)llabs(to->last_record_id - from->last_record_id);
    return GZ_OK;
}

/* Queues for screening the loans that are affected by new records, other changes, new settings or a
 * new day. Usually there are none, and then no transaction is opened. */
static enum gz_err queue_changed_loans_for_screening(struct db                        *db,
                                                     struct screening_settings_hashes  hashes,
                                                     struct loan_screening_run_result *out)
{
    DEFER(db_rollback) struct db   *open = NULL;
    struct screening_queue_progress from, to;
    TRY(find_changes_since_last_screening(db, hashes, &from, &to, out));
    if (out->new_records_n == 0 && to.last_change_number == from.last_change_number &&
        to.day == from.day && to.default_rules_hash == from.default_rules_hash &&
        to.settings_hash == from.settings_hash)
        return GZ_OK;
    TRY(db_begin_early(db));
    open = db;
    TRY(find_changes_since_last_screening(db, hashes, &from, &to, out));
    TRY(screening_queue_enqueue_changed_loans(db, &from, &to));
    open = NULL;
    return db_commit(db);
}

/* --- screening one loan ----------------------------------------------------------------------- */

struct loan_screening_outcome {
    struct cached_list_entry overview;
    bool    should_store_overview; /* true: store the new list summary, replacing any earlier one */
    int64_t next_screening_ms;

    bool                 needs_history; /* the loan may have deadlines, so its history is needed */
    struct loan_history *history;
    struct buf           sealed_history; /* the encrypted history; empty: none is stored */
    bool                 should_store_history, has_history_failed;
    /* The earliest day of default among the loan notes that the bank could still sue on; 0 if there
     * is none. */
    int64_t              default_day;

    struct unstored_list_summaries suit_overviews;
    struct sheet_presence          presence; /* its loan_id is 0 if it is not to be stored */
};

static void screening_outcome_fini(struct loan_screening_outcome *x)
{
    cached_list_entry_fini(&x->overview);
    loan_history_free(&x->history);
    buf_fini(&x->sealed_history);
    unstored_list_summaries_fini(&x->suit_overviews);
}

static bool is_loan_data_error(enum gz_err e)
{
    return e != GZ_OK && e != GZ_MEMORY && e != GZ_IO && e != GZ_BUSY;
}

static int64_t start_of_beijing_day_ms(int64_t day)
{
    return time_to_ms(beijing_midnight(date_of_days(day)));
}

static int64_t next_midnight_ms(void)
{
    return start_of_beijing_day_ms(date_to_days(date_in_beijing(clock_now())) + 1);
}

/* Returns the time of the loan's next screening: on `requested_date`, but at most UNSEEN_DAYS_MAX
 * days ahead. The time of day is after the core banking system's nightly files have arrived. Before
 * that, a borrower who paid on the due date would seem to be in default. */
static int64_t next_screening_time_ms(const struct litigation_context *l, struct date current_date,
                                      struct date requested_date)
{
    if (requested_date.year == 0) return SCREENING_NEVER;
    const int64_t today = date_to_days(current_date), day = date_to_days(requested_date);
    const int64_t days = day <= today ? 1 : day - today;
    return start_of_beijing_day_ms(today + (days < UNSEEN_DAYS_MAX ? days : UNSEEN_DAYS_MAX)) +
           l->bank->files_in_minute * INT64_C(60000);
}

static int64_t next_screening_ms_of_healthy_loan(const struct litigation_context *l,
                                                 const struct loan_calc_result   *a)
{
    return a->default_status == LOAN_IN_ORDER ? next_screening_time_ms(l, a->day, a->recheck_on)
                                              : SCREENING_NEVER;
}

/* Builds the loan's history. An error in this loan's data is ignored, so that the loan is still
 * listed; prepare_history_for_deadline_cache reports that error later. */
static enum gz_err build_loan_history(const struct litigation_context *l,
                                      const struct loan_facts *f, const struct loan_claim *c,
                                      struct loan_screening_outcome *x)
{
    const enum gz_err e = loan_history_build_for_claim(l, NULL, f, c, &x->history);
    return is_loan_data_error(e) ? GZ_OK : e;
}

/* Calculates only the loan's debt, which needs fewer records and suffices for most loans. Sets
 * *needs_screening if the loan needs the full screening, because:
 * - it is in default;
 * - it is unclear whether it is in default, but a debtor was sent a notice; or
 * - it is too large to calculate, which the list must show. */
static enum gz_err check_if_loan_needs_full_screening(
    const struct litigation_context *l, struct bytes loan_handle,
    const struct loan_facts_for_pre_suit_screening *flags, bool *needs_screening,
    struct loan_screening_outcome *x)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    DEFER(loan_claim_fini) struct loan_claim c = {0};
    enum gz_err e = loan_facts_read_for_calculation(l->bank, l->db, loan_handle, &f);
    if (e == GZ_OK)
        e = loan_claim_calculate(&f, suit_settings_interest_rules(l->settings, &f),
                                 date_in_beijing(clock_now()), &c);
    if (e != GZ_OK && e != GZ_LIMIT) return e;
    const enum loan_default_status default_status =
        e == GZ_OK ? c.calculation.default_status : LOAN_UNKNOWN;
    *needs_screening = e == GZ_LIMIT || default_status == LOAN_IN_DEFAULT ||
                       (default_status == LOAN_UNKNOWN && flags->has_debtor_notice);
    x->next_screening_ms =
        e == GZ_OK ? next_screening_ms_of_healthy_loan(l, &c.calculation) : SCREENING_NEVER;
    x->needs_history |=
        default_status != LOAN_IN_ORDER ||
        recovered_payment_first_day(&c.calculation) != LOAN_NEVER ||
        loan_find_screening_result(&c.calculation, SCREENING_LOAN_NO_PLAN) != NULL ||
        loan_find_screening_result(&c.calculation, SCREENING_LOAN_RECORD) != NULL ||
        loan_has_manual_payment_entry(&f, &c.calculation) || loan_has_parties_with_same_name(&f);
    return GZ_OK;
}

/* Sets *next_ms to the time for screening the loan again while its records await the courts'
 * cosignatures. The longer the newest record has waited, the longer the delay. */
static enum gz_err next_screening_ms_while_awaiting_cosigning(struct db *db, int64_t loan_id,
                                                              int64_t *next_ms)
{
    struct newest_loan_record newest;
    const int64_t             now_ms = time_to_ms(clock_now());
    TRY(newest_loan_record_received_by_time(db, loan_id, INT64_MAX, &newest));
    const int64_t ms = (now_ms - newest.received_ms) / 4;
    *next_ms = now_ms + (ms < WAIT_LEAST_MS  ? WAIT_LEAST_MS
                         : ms > WAIT_MOST_MS ? WAIT_MOST_MS
                                             : ms);
    return GZ_OK;
}

/* Returns true if a fulfilled settlement plan has ended the debt. The bank's books show such a loan
 * as overdue until the remainder is waived. */
static bool is_debt_ended_by_plan(const struct loan_history *history, struct date today)
{
    struct loan_debt debt;
    return history != NULL && history->plan.standing.state == INSTALMENT_PLAN_FULFILLED &&
           loan_debt_on_day(history, (struct debt_suit_and_party_filter){0}, today, &debt) ==
               GZ_OK &&
           debt.stop == NULL && debt.sums.total == 0;
}

static enum gz_err screen_loan_for_suit_if_in_default(
    const struct litigation_context *l, const struct loan_facts_for_pre_suit_screening *flags,
    struct loan_screening_outcome *x)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    DEFER(buf_fini) struct buf                     why = {0};
    const struct date                              today = date_in_beijing(clock_now());
    struct matter                                  m;
    TRY(matter_get_id(l->db, x->overview.matter_id, &m));
    /* Prescreening reads only some kinds of records, and could miss that a loan is too large. */
    /* Nor does it know of a loan that an earlier suit's complaint has made due. */
    bool needs_screening =
        flags->has_list_entry || flags->has_suits || m.last_seq > VOUCHER_RECORDS_MAX;
    if (!needs_screening)
        TRY(check_if_loan_needs_full_screening(l, bytes_str(m.handle), flags, &needs_screening, x));
    if (!needs_screening) return GZ_OK;
    x->needs_history = true;
    TRY(loan_screen_for_suit(
        l, &(struct loan_screening_request){.loan = bytes_str(m.handle), .today = today}, &s,
        &why));
    x->next_screening_ms = next_screening_ms_of_healthy_loan(l, &s.claim.calculation);
    sheet_days_read(&s.facts, &x->presence);
    x->history = s.history;
    s.history = NULL;
    if (x->history == NULL) TRY(build_loan_history(l, &s.facts, &s.claim, x));
    if (screened_loan_is_in_default(&s) && !is_debt_ended_by_plan(x->history, today)) {
        TRY(build_list_summary_of_screened_loan(l, today, &s, x->history, &x->overview));
        x->should_store_overview = true;
        x->next_screening_ms = next_midnight_ms();
    }
    return s.facts.rows.unpublished == 0
               ? GZ_OK
               : next_screening_ms_while_awaiting_cosigning(l->db, m.id, &x->next_screening_ms);
}

/* Screens a loan for the list of loans in default. A loan with faulty data is logged and retried
 * tomorrow, so that it does not block the others. */
static enum gz_err screen_loan_or_retry_tomorrow(
    const struct litigation_context *l, const struct loan_facts_for_pre_suit_screening *flags,
    struct loan_screening_outcome *x)
{
    const enum gz_err e = screen_loan_for_suit_if_in_default(l, flags, x);
    if (!is_loan_data_error(e)) return e;
    if (e != GZ_ERASED)
        log_line(LOG_WARNING, "screening", "not listed: %s matter=%lld", err_name(e),
                 (long long)x->overview.matter_id);
    x->overview.encrypted_entry.n = 0;
    x->next_screening_ms = next_midnight_ms();
    x->needs_history = true;
    return GZ_OK;
}

/* Returns true if the loan's history has a default, a bankruptcy or a discrepancy to verify, any of
 * which may lead to deadlines. A loan without these can have deadlines only through a suit or a
 * manual entry. */
static bool may_have_deadlines(const struct loan_history *history)
{
    POOL_EACH(e, history->events)
        if (loan_event_kind_is_in(e, ON(MISSED) | ON(BANKRUPTCY))) return true;
    return history->checks.n > 0 || history->unclear_on.year != 0;
}

/* Returns true if any loan note is overdue. Arrears bear interest daily, so such a loan's stored
 * history is outdated the next day. */
static bool has_arrears(const struct loan_history *history)
{
    POOL_EACH(note, history->notes)
        if (loan_sums_total(note->overdue) > 0) return true;
    return false;
}

static enum gz_err read_loan_history(const struct litigation_context *l,
                                     struct last_loaded_suit *suit, struct date today,
                                     struct loan_screening_outcome *x)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    if (suit->row.id == 0) {
        TRY(loan_history_read_records(l, x->overview.matter_id, &f));
        sheet_days_read(&f, &x->presence);
        return loan_history_build_from_records(l, &f, today, &x->history);
    }
    TRY(last_loaded_suit_read_records(l, suit));
    sheet_days_read(&suit->facts, &x->presence);
    TRY(last_loaded_suit_build_history(l, suit));
    x->history = suit->history;
    suit->history = NULL;
    return GZ_OK;
}

static enum gz_err encrypt_loan_history_for_cache(
    const struct litigation_context *l, const struct loan_facts_for_pre_suit_screening *flags,
    struct last_loaded_suit *suit, struct loan_screening_outcome *x)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct date                today = date_in_beijing(clock_now());
    if (x->history == NULL) TRY(read_loan_history(l, suit, today, x));
    const int64_t next_ms = has_arrears(x->history)
                                ? next_midnight_ms()
                                : next_screening_time_ms(l, today, x->history->look_again);
    if (x->next_screening_ms == SCREENING_GONE || next_ms < x->next_screening_ms)
        x->next_screening_ms = next_ms;
    if (!flags->has_suits && !flags->has_manual_events && !may_have_deadlines(x->history) &&
        x->history->unsued_receipts.n + x->history->unsued_falls.n == 0)
        return GZ_OK;
    DEFER(json_unref) json_t *json = loan_history_encode(x->history);
    TRY(json == NULL ? GZ_MEMORY : json_add_text(json, &text));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    return loan_text_encrypt(l->bank, l->db, x->overview.matter_id, CACHED_HISTORY_ABOUT,
                             buf_bytes(&text), &x->sealed_history);
}

/* Prepares the loan's history for the deadline cache. If that fails, it raises an alarm and marks
 * the loan as failed, so that staff are warned. `suit` may hold one of the loan's suits. */
static enum gz_err prepare_history_for_deadline_cache(
    const struct litigation_context *l, const struct loan_facts_for_pre_suit_screening *flags,
    struct last_loaded_suit *suit, struct loan_screening_outcome *x)
{
    const enum gz_err e = flags->is_not_destroyed_or_merged && x->needs_history
                              ? encrypt_loan_history_for_cache(l, flags, suit, x)
                              : GZ_OK;
    if (!is_loan_data_error(e)) TRY(e);
    x->has_history_failed = e != GZ_OK && e != GZ_ERASED;
    x->should_store_history =
        flags->has_cached_history || x->has_history_failed || x->sealed_history.n > 0;
    if (!x->has_history_failed) return GZ_OK;
    alarm_raise(ALARM_SCREENING_FAILED, "deadlines", "screening", "no last days: %s matter=%lld",
                err_name(e), (long long)x->overview.matter_id);
    x->next_screening_ms = next_midnight_ms();
    return GZ_OK;
}

/* Brings the loan's next screening forward to the time when the next instalment of its repayment
 * plan would count as missed. That is when the core banking system has delivered its nightly files
 * for the due date. */
static void schedule_screening_at_next_instalment(const struct litigation_context *l,
                                                  struct loan_screening_outcome   *x)
{
    const struct date day = agreed_plan_next_breach_day(x->history);
    if (day.year == 0) return;
    const int64_t at_ms =
        start_of_beijing_day_ms(date_to_days(day)) + l->bank->files_in_minute * INT64_C(60000);
    if (x->next_screening_ms == SCREENING_GONE || at_ms < x->next_screening_ms)
        x->next_screening_ms = at_ms;
}

/* Returns the first day of the loan note's default, which is the day after the missed due date.
 * Returns 0 if the note is not in default. */
static int64_t default_day_of_note(const struct loan_history *history, const char *note)
{
    int64_t day = 0;
    POOL_EACH(e, history->events) {
        if (!bytes_equal_c_string(e->note, note)) continue;
        if (e->kind == EVENT_SETTLED) return 0;
        if (e->kind == EVENT_MISSED) day = loan_event_days_since_1970(e) + 1;
    }
    return day;
}

/* Returns the earliest day of default among the loan notes that the bank could still sue on: those
 * not sold, written off or decided by a court. Returns 0 if there are none, or if a repayment plan
 * has ended the debt. The loan then needs no records that prove its evidence complete. */
static int64_t first_default_day_of_suable_notes(const struct loan_history *history)
{
    int64_t first = 0;
    if (history == NULL) return 0;
    POOL_EACH(note, history->notes) {
        if (note->is_sold || note->is_written_off ||
            loan_note_has_court_decision(history, note->key))
            continue;
        const int64_t day = default_day_of_note(history, note->key);
        if (day != 0 && (first == 0 || day < first)) first = day;
    }
    return first == 0 || is_debt_ended_by_plan(history, history->day) ? 0 : first;
}

/* A loan whose history cannot be built keeps what was known of it. */
static enum gz_err prepare_sheet_presence(const struct litigation_context                *l,
                                          const struct loan_facts_for_pre_suit_screening *flags,
                                          struct loan_screening_outcome                  *x)
{
    const bool is_from_sheet = x->presence.last_day != 0 && x->history != NULL;
    if (is_from_sheet || !flags->is_not_destroyed_or_merged)
        x->presence.loan_id = x->overview.matter_id;
    x->presence.is_listed = flags->is_sued || x->overview.encrypted_entry.n > 0;
    return is_from_sheet ? sheet_days_complete(l, x->history, &x->presence) : GZ_OK;
}

static enum gz_err screen_due_loan(const struct litigation_context *l, int64_t loan_id,
                                   struct loan_screening_outcome *x)
{
    KEEP_OPENED_ROWS;
    DEFER(db_forget_reads) struct db                    *keeps_reads = db_keep_reads(l->db);
    DEFER(last_loaded_suit_fini) struct last_loaded_suit suit = {0};
    struct loan_facts_for_pre_suit_screening             flags;
    TRY(get_loan_facts_for_pre_suit_screening(l->db, loan_id, &flags));
    *x = (struct loan_screening_outcome){
        .overview = {.matter_id = loan_id, .source_version = 1},
        .should_store_overview = flags.has_list_entry && !(flags.has_drawdown && flags.is_sued),
        .next_screening_ms = flags.has_suits ? SCREENING_NEVER : SCREENING_GONE,
        .needs_history = flags.has_suits || flags.has_manual_events || flags.has_status_record ||
                         flags.has_cached_history ||
                         (flags.has_debtor_notice && !flags.has_drawdown)};
    if (flags.has_suits) TRY(list_summaries_build_for_loan(l, loan_id, &suit, &x->suit_overviews));
    if (flags.has_drawdown && !flags.is_sued) TRY(screen_loan_or_retry_tomorrow(l, &flags, x));
    TRY(prepare_history_for_deadline_cache(l, &flags, &suit, x));
    if (x->history != NULL) schedule_screening_at_next_instalment(l, x);
    if (x->history != NULL) TRY(entered_suit_add_missing(l, loan_id, x->history));
    if (x->history != NULL && flags.has_suits) {
        TRY(hand_in_repair_loan(l, loan_id, x->history));
        TRY(case_identity_update_index(l, loan_id, x->history));
    }
    TRY(prepare_sheet_presence(l, &flags, x));
    x->default_day = first_default_day_of_suable_notes(x->history);
    return x->needs_history ? settlement_refresh_if_stale(l, loan_id, x->history) : GZ_OK;
}

/* --- screening a batch of loans --------------------------------------------------------------- */

struct screening_batch {
    size_t                        n, screened_n;
    struct loan_due_for_screening due_loans[BATCH_LOANS];
    struct loan_screening_outcome outcomes[BATCH_LOANS];

    bool                             uses_all_cores;
    const struct litigation_context *thread_contexts[PARALLEL_THREADS_MAX];
    int64_t                          until_ms; /* on the monotonic clock */
    bool                             is_screened[BATCH_LOANS];
    enum gz_err                      errors[BATCH_LOANS];
};

static void screening_batch_fini(struct screening_batch *batch)
{
    for (size_t i = 0; i < BATCH_LOANS; i++) screening_outcome_fini(&batch->outcomes[i]);
}

/* Stores a batch's results in one transaction, so that other writers wait only once. */
static enum gz_err store_screening_batch(struct db *db, struct screening_batch *batch)
{
    DEFER(db_rollback) struct db *open = NULL;
    if (batch->screened_n == 0) return GZ_OK;
    TRY(db_begin_pipelined(db, DB_SYNCED_LATER));
    open = db;
    for (size_t i = 0; i < batch->screened_n; i++) {
        struct loan_screening_outcome *x = &batch->outcomes[i];
        bool                           is_overtaken = false;
        TRY(list_summaries_store(db, &x->suit_overviews));
        TRY(screening_queue_reschedule(db, &batch->due_loans[i], x->next_screening_ms,
                                       &is_overtaken));
        if (is_overtaken) continue;
        if (x->should_store_overview) TRY(list_cache_put(db, &x->overview));
        if (x->presence.loan_id != 0) TRY(sheet_presence_put(db, &x->presence));
        /* A loan in default gets records which prove that none of its evidence is missing. Update
         * their schedule from the day of default, unless the loan's data is unreadable. */
        if (x->needs_history && !x->has_history_failed)
            TRY(tally_plan_set_default(db, batch->due_loans[i].loan_id, x->default_day));
        if (x->should_store_history)
            TRY(cached_history_put(db, &(struct cached_loan_history){
                                           .loan_id = batch->due_loans[i].loan_id,
                                           .has_refresh_failed = x->has_history_failed,
                                           .encrypted_history = buf_bytes(&x->sealed_history)}));
    }
    open = NULL;
    return db_commit(db);
}

static void screen_loan_if_time_is_left(void *ctx, size_t thread_index, size_t i)
{
    struct screening_batch *batch = ctx;
    batch->is_screened[i] = i == 0 || clock_monotonic_ms() < batch->until_ms;
    if (!batch->is_screened[i]) return;
    batch->errors[i] = screen_due_loan(batch->thread_contexts[thread_index],
                                       batch->due_loans[i].loan_id, &batch->outcomes[i]);
}

/* Screens the batch's loans for up to SCREENING_BATCH_MS and stores the results. Loans that were
 * not reached stay due. */
static enum gz_err screen_loan_batch(const struct litigation_context *l,
                                     struct screening_batch          *batch)
{
    const struct parallel_work work = {
        .piece_count = batch->n, .ctx = batch, .parallel_step = screen_loan_if_time_is_left};
    batch->until_ms = clock_monotonic_ms() + SCREENING_BATCH_MS;
    batch->thread_contexts[0] = l;
    if (batch->uses_all_cores) litigation_run_jobs_in_parallel(l, batch->thread_contexts, &work, 1);
    else parallel_work_run(&work, 1);
    for (; batch->screened_n < batch->n && batch->is_screened[batch->screened_n];
         batch->screened_n++)
        TRY(batch->errors[batch->screened_n]);
    return store_screening_batch(l->db, batch);
}

enum gz_err screen_next_batch_of_loans(const struct litigation_context  *l,
                                       struct screening_settings_hashes  hashes,
                                       struct loan_screening_run_result *out)
{
    DEFER(screening_batch_fini) struct screening_batch batch = {0};
    *out = (struct loan_screening_run_result){0};
    TRY(queue_changed_loans_for_screening(l->db, hashes, out));
    const int64_t now_ms = time_to_ms(clock_now());
    TRY(screening_queue_list_due(l->db, now_ms, batch.due_loans, BATCH_LOANS, &batch.n));
    /* While records arrive, intake needs the other cores. */
    batch.uses_all_cores = batch.n == BATCH_LOANS && out->new_records_n == 0;
    TRY(screen_loan_batch(l, &batch));
    if (batch.screened_n == batch.n && batch.n < BATCH_LOANS) return GZ_OK;
    return screening_queue_count_due(l->db, now_ms, &out->loans_due_n);
}

enum gz_err for_each_unsued_loan_in_default(const struct litigation_context *l,
                                            cached_list_entry_visitor visit, void *ctx)
{
    const struct screening_settings_hashes marks = screening_settings_hashes_of(l->settings);
    const int64_t                          until_ms = time_to_ms(clock_now()) + WAIT_MOST_MS;
    TRY(join_matters_all(l->bank, l->db));
    for (struct loan_screening_run_result r = {.has_more = true}; r.has_more;)
        TRY(queue_changed_loans_for_screening(l->db, marks, &r));
    for (int64_t behind = 0;;) {
        DEFER(screening_batch_fini) struct screening_batch batch = {.due_loans[0].loan_id = behind};
        TRY(screening_queue_list_due_in_loan_id_order(l->db, until_ms, batch.due_loans, BATCH_LOANS,
                                                      &batch.n));
        if (batch.n == 0) return list_cache_visit_unsued_loans(l->db, visit, ctx);
        TRY(screen_loan_batch(l, &batch));
        behind = batch.due_loans[batch.screened_n - 1].loan_id;
        litigation_sleep_with_lock_released(l, 0);
    }
}
