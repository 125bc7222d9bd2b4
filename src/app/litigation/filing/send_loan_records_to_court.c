#include "app/litigation/filing/send_loan_records_to_court.h"

#include <stdio.h>
#include <time.h>

#include "app/audit_entry.h"
#include "app/decoded_filing_status.h"
#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/filing/detect_filing_lost_by_court.h"
#include "app/litigation/filing/evidence_certificate_zips.h"
#include "app/litigation/filing/upload_filing_files.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/loan/record_certificate_for_court.h"
#include "app/loan/loan_tally.h"
#include "app/record/intake_closed.h"
#include "app/record/publish_stop.h"
#include "base/beijing.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "compliance/permission_table.h"
#include "host/alarm.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/schedule_for_sending_loan_records.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/search.h"
#include "store/litigation/newest_loan_record.h"
#include "store/litigation/progress_of_sending_records_to_court.h"

enum {
    ROUND_SUITS = 100,
    DAY_S = 24 * 3600,
    /* The longest time for which deliveries of loan records wait so that filings are sent first.
     * Records must reach the court within an hour, and this limit leaves most of that hour. */
    YIELD_MAX_S = 20 * 60,
    COSIGN_WAIT_MS = 30 * 1000,
    ZIP_BYTES_MAX = 16 * 1024 * 1024,
};

static enum gz_err save_delivery_row(struct db                                         *db,
                                     const struct progress_of_sending_records_to_court *d)
{
    DB_BEGIN(db);
    TRY(put_progress_of_sending_records_to_court(db, d));
    return db_commit(db);
}

static void reset_delivery_retries(struct progress_of_sending_records_to_court *d)
{
    d->pending_tally_id = d->failing_since_s = 0;
    d->last_error[0] = 0;
}

/* Stops delivering a loan's records to the court until the suit's status changes. */
static enum gz_err stop_record_deliveries(struct db                                   *db,
                                          struct progress_of_sending_records_to_court *d)
{
    reset_delivery_retries(d);
    d->due_s = DELIVERY_NEVER;
    return save_delivery_row(db, d);
}

static enum gz_err schedule_delivery_retry(struct db                                   *db,
                                           struct progress_of_sending_records_to_court *d,
                                           const char *failure_reason)
{
    const int64_t now_s = clock_now().s;
    if (d->failing_since_s == 0) d->failing_since_s = now_s;
    d->due_s = time_to_retry_sending_records_to_court(d->failing_since_s, now_s);
    /* The court's error text lists one problem per line. Only its first line is stored. */
    const struct bytes text = bytes_str(failure_reason);
    audit_copy_text(bytes_slice(text, 0, bytes_find(text, '\n')), d->last_error,
                    sizeof d->last_error);
    return save_delivery_row(db, d);
}

/* Handles an error on the bank's side while delivering one loan's records, so that this loan does
 * not hold up the others. */
static enum gz_err retry_or_stop_delivery_on_local_error(
    struct db *db, struct progress_of_sending_records_to_court *d, enum gz_err e)
{
    if (e == GZ_ERASED) return stop_record_deliveries(db, d);
    log_line(LOG_INFO, "filing", "records cannot be delivered now: %s", err_name(e));
    return schedule_delivery_retry(db, d, e == GZ_BUSY ? "记录清点尚未固证" : error_text(e));
}

/* --- deciding when a loan's records are next due for delivery --------------------------------- */

struct undelivered_record_search {
    struct db *db;
    int64_t    last_record_id;
    bool       is_found;
};

static enum gz_err detect_record_that_affects_claim(void *ctx, const struct record *r)
{
    struct undelivered_record_search *x = ctx;
    x->last_record_id = r->id;
    return x->is_found ? GZ_OK : record_affects_claim(x->db, r, &x->is_found);
}

static enum gz_err has_undelivered_records(struct db *db, int64_t loan_id,
                                           int64_t last_delivered_id, bool *out)
{
    struct undelivered_record_search x = {.db = db, .last_record_id = last_delivered_id};
    for (int64_t after = 0; !x.is_found && after != x.last_record_id;) {
        after = x.last_record_id;
        TRY(search_by_loan(db, loan_id, after, detect_record_that_affects_claim, &x));
    }
    *out = x.is_found;
    return GZ_OK;
}

/* Sets *out if staff have entered a judgment or ruling that ends the suit. The court may deliver
 * such a decision only on paper. If the loan's records are damaged, the suit counts as not
 * ended. */
static enum gz_err is_suit_ended_by_staff_entry(const struct filing_sender *s,
                                                const struct filing *f, int64_t loan_id, bool *out)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(loan_history_free) struct loan_history                *history = NULL;
    DEFER(buf_fini) struct buf                                   why = {0};
    bool                                                         has_entries;
    TRY(loan_has_record_of_kind(s->db, loan_id, BYTES_LIT(ENTERED_KIND), &has_entries));
    if (!has_entries || s->litigation_pool == NULL) return GZ_OK;
    TRY(litigation_context_acquire(s->litigation_pool, &l, &why));
    const enum gz_err e = loan_history_read(l, loan_id, date_in_beijing(clock_now()), &history);
    if (e != GZ_OK) return e == GZ_CORRUPT ? GZ_OK : e;
    *out = suit_has_known_decision(history, f->reference) ||
           suit_event_ending_without_judgment(history, f->reference) != NULL;
    return GZ_OK;
}

/* Calculates when the loan's records are next due for delivery to the court. A delivery that has
 * failed keeps the time of its next attempt. */
static enum gz_err calculate_delivery_due_time(const struct filing_sender                  *s,
                                               const struct filing                         *f,
                                               struct progress_of_sending_records_to_court *d)
{
    DEFER(court_status_fini) struct court_status status = {0};
    struct record_delivery_timing_input facts = {clock_now().s, f->context.sent_s, d->delivered_s,
                                                 .omitted_damaged_record = d->failing_since_s != 0};
    int64_t                             loan_id;
    bool                                is_ended = false;
    TRY(joined_matter_loan(s->db, f->matter_id, &loan_id));
    TRY(loan_count_records(s->db, loan_id, &d->loan_record_count));
    TRY(has_undelivered_records(s->db, loan_id, d->delivered_tally_id, &facts.has_new_records));
    TRY(court_status_parse(buf_bytes(&f->status), NULL, &status));
    const int64_t due_s = next_time_to_send_loan_records_to_court(&status.progress, &facts);
    if (due_s != DELIVERY_NEVER) TRY(is_suit_ended_by_staff_entry(s, f, loan_id, &is_ended));
    d->filing_version = f->context.version;
    if (due_s == DELIVERY_NEVER || is_ended) reset_delivery_retries(d);
    if (d->pending_tally_id == 0 && d->failing_since_s <= d->delivered_s)
        d->due_s = is_ended ? DELIVERY_SUSPENDED : due_s;
    return GZ_OK;
}

/* Makes sure that a special record (kind loan.tally) marks where the loan's records currently end,
 * so that the court can tell when it has them all. Retries reuse that record for a day, so that a
 * court's outage does not fill the evidence chain with such records. */
static enum gz_err ensure_record_marking_end_of_delivery(
    const struct filing_sender *s, const struct filing *f,
    struct progress_of_sending_records_to_court *d)
{
    DEFER(record_fini) struct record tally = {0};
    char                             id[ENTRY_ID_SIZE + 1];
    if (d->pending_tally_id != 0) TRY(record_get_head(s->db, d->pending_tally_id, &tally));
    if (d->pending_tally_id != 0 && clock_now().s - tally.received_ms / 1000 < DAY_S) return GZ_OK;
    TRY(loan_tally_record(s->bank, s->db, f->matter_id, id));
    TRY(record_get(s->db, bytes_str(id), &tally));
    d->pending_tally_id = tally.id;
    return GZ_OK;
}

/* Schedules the next delivery of a sued loan's records to the court. If the delivery is due now,
 * sets *tally_id to the ID of the record that marks the end of the records to deliver. */
static enum gz_err schedule_record_delivery(const struct filing_sender *s, int64_t filing_id,
                                            int64_t *tally_id)
{
    DEFER(filing_fini) struct filing            f = {0};
    struct progress_of_sending_records_to_court d;
    TRY(get_progress_of_sending_records_to_court(s->db, filing_id, &d));
    enum gz_err e = filing_get_by_id(s->db, filing_id, &f);
    if (e == GZ_OK) e = calculate_delivery_due_time(s, &f, &d);
    const bool is_due = d.due_s > 0 && d.due_s <= clock_now().s;
    if (e == GZ_OK && is_due) e = ensure_record_marking_end_of_delivery(s, &f, &d);
    if (e != GZ_OK) return retry_or_stop_delivery_on_local_error(s->db, &d, e);
    if (is_due) *tally_id = d.pending_tally_id;
    return save_delivery_row(s->db, &d);
}

/* --- sending one loan's records to the court -------------------------------------------------- */

struct record_delivery_attempt {
    struct filing_sender                       *sender;
    struct filing                               filing;
    struct progress_of_sending_records_to_court delivery;
    struct loan_certificate_zip_packer          zips;
    struct court_answer                         answer;
    /* Whether the ZIP file sent last was uploaded completely, and whether the court accepted it. */
    bool                                        is_uploaded, is_accepted;
    char                                        court_name[COURT_NAME_MAX + 1];
};

static void record_delivery_attempt_fini(struct record_delivery_attempt *x)
{
    filing_fini(&x->filing);
    certificate_zips_fini(&x->zips);
    court_answer_fini(&x->answer);
}

static enum gz_err begin_record_delivery_attempt(struct record_delivery_attempt *x,
                                                 const struct court_sync_state  *sync_state)
{
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(filing_get_by_id(x->sender->db, x->delivery.filing_id, &x->filing));
    TRY(court_status_parse(buf_bytes(&x->filing.status), NULL, &status));
    court_name_from_code(sync_state, bytes_str(status.court), x->court_name);
    const uint64_t file_max = court_file_size_limit(sync_state, "code", bytes_str(status.court));
    x->zips.bytes_max = file_max < ZIP_BYTES_MAX ? file_max : ZIP_BYTES_MAX;
    TRY(record_get_head(x->sender->db, x->delivery.pending_tally_id, &x->zips.tally));
    return certificate_zips_begin(&x->zips, x->delivery.delivered_tally_id);
}

/* Writes an audit log entry that loan records were disclosed to the court in an uploaded ZIP file,
 * even if the court then refuses it. Uploading the same file again adds no entry. */
static enum gz_err write_audit_entry_for_sent_zip(struct record_delivery_attempt *x,
                                                  const char *zip_digest, size_t record_count)
{
    struct audit_entry entry = {.at = clock_now(),
                                .act = permission_of(ACT_EVIDENCE_DISCLOSE)->name,
                                .listener = AUDIT_ENDPOINT_DELIVERY,
                                .route = "POST /v1/records",
                                .result = AUDIT_DONE,
                                .object.matter_id = x->filing.matter_id,
                                .has_count = true,
                                .count = (int64_t)record_count};
    if (strcmp(x->delivery.audited_zip_hash, zip_digest) == 0) return GZ_OK;
    (void)snprintf(x->delivery.audited_zip_hash, sizeof x->delivery.audited_zip_hash, "%s",
                   zip_digest);
    (void)snprintf(entry.object.number, sizeof entry.object.number, "%s", x->filing.reference);
    (void)snprintf(entry.reason, sizeof entry.reason, "因诉讼向%s提供贷款记录", x->court_name);
    DB_BEGIN(x->sender->db);
    TRY(audit_entries_write(x->sender->db, &entry, 1));
    TRY(put_progress_of_sending_records_to_court(x->sender->db, &x->delivery));
    return db_commit(x->sender->db);
}

static enum gz_err send_next_records_zip(struct record_delivery_attempt *x)
{
    DEFER(wiped_buf_fini) struct buf zip = {0};
    DEFER(buf_fini) struct buf       request = {0};
    struct court_client             *client = &x->sender->client;
    char                             sm3[2 * HASH_SIZE + 1];
    size_t                           count;
    /* A retry starts with a ZIP file that holds only the delivery's tally. The court's
     * response to that file tells the bank which records the court already has. */
    const bool                       is_query =
        x->zips.packed_n == 0 && x->delivery.delivered_tally_id == x->zips.tally.id;
    TRY(certificate_zips_pack_next(&x->zips, &zip, &count));
    const struct hash digest = hash_of(SUITE_GM, buf_bytes(&zip));
    TRY(upload_file_in_chunks(client, digest, buf_bytes(&zip), x->sender->limits.piece, &x->answer,
                              &x->is_uploaded));
    x->is_accepted = false;
    if (!x->is_uploaded) return GZ_OK;
    text_to_hex(BYTES_OF(digest.b), sm3);
    if (!is_query) TRY(write_audit_entry_for_sent_zip(x, sm3, count));
    TRY(buf_addf(&request, "{\"about\":\"%s\",\"sm3\":\"%s\"}", x->filing.reference, sm3));
    TRY(court_api_send_request(client, "/v1/records", "application/json", buf_bytes(&request),
                               &x->answer));
    x->is_accepted = x->answer.outcome == COURT_DONE;
    if (!x->is_accepted) return GZ_OK;
    x->delivery.delivered_tally_id = x->zips.tally.id;
    certificate_zips_skip_to_missing_records(&x->zips, json_object_get(x->answer.body, "matters"));
    return GZ_OK;
}

static const char *describe_court_refusal(const struct court_answer *a)
{
    const char *obstacle = court_error_message_for_operator(a),
               *detail = json_member_str(a->body, "detail");
    if (obstacle != NULL) return obstacle;
    if (a->outcome == COURT_ABSENT) return "法院平台没有本案，或已不再接收记录";
    if (a->outcome != COURT_DENIED) return "法院平台无响应";
    return detail[0] != 0 ? detail : "法院平台未接收：请联系法院";
}

/* Handles a delivery of records that the court did not accept. HTTP 409 means that the suit is
 * decided, which the bank may not know yet, and stops the deliveries. */
static enum gz_err retry_or_stop_delivery_on_court_refusal(struct record_delivery_attempt *x)
{
    DEFER(court_answer_fini) struct court_answer asked = {0};
    const struct court_answer                   *a = &x->answer;
    filing_sender_update_backoff(x->sender, a);
    log_line(LOG_INFO, "filing", "records are not taken status=%d code=%s reference=%s", a->status,
             a->error_code, x->filing.reference);
    const bool is_decided = x->is_uploaded && a->status == 409 && a->outcome == COURT_DENIED;
    if (is_decided) return stop_record_deliveries(x->sender->db, &x->delivery);
    if (a->outcome == COURT_ABSENT)
        TRY(filing_ask_court_if_lost(&x->sender->client, x->sender->db, &x->filing, &asked));
    return schedule_delivery_retry(x->sender->db, &x->delivery, describe_court_refusal(a));
}

/* Stores that a delivery of loan records to the court has finished. The delivery stays due, so that
 * the next pass schedules the following one. If the court still lacks a record, for example a
 * damaged one, the delivery stays marked as failing, but later records are still sent. */
static enum gz_err mark_records_delivered(struct record_delivery_attempt *x)
{
    struct progress_of_sending_records_to_court *d = &x->delivery;
    const int64_t                                failing_s = d->failing_since_s;
    d->delivered_s = x->zips.tally.received_ms / 1000;
    reset_delivery_retries(d);
    if (!certificate_zips_are_all_received(&x->zips)) {
        d->failing_since_s =
            failing_s != 0 && failing_s < d->delivered_s ? failing_s : d->delivered_s;
        (void)snprintf(d->last_error, sizeof d->last_error,
                       "部分记录已损坏，法院仍有缺号：请运维人员运行对账");
    }
    log_line(LOG_INFO, "filing", "records are delivered reference=%s", x->filing.reference);
    return save_delivery_row(x->sender->db, d);
}

static enum gz_err deliver_records_of_filing(struct filing_sender          *s,
                                             const struct court_sync_state *sync_state,
                                             int64_t                        filing_id)
{
    DEFER(record_delivery_attempt_fini) struct record_delivery_attempt x = {
        .sender = s, .zips = {.bank = s->bank, .db = s->db}, .is_accepted = true};
    TRY(get_progress_of_sending_records_to_court(s->db, filing_id, &x.delivery));
    enum gz_err e = begin_record_delivery_attempt(&x, sync_state);
    while (e == GZ_OK && x.is_accepted && certificate_zips_have_more(&x.zips))
        e = send_next_records_zip(&x);
    if (s->client.is_stopping && (e != GZ_OK || !x.is_accepted)) return GZ_BUSY;
    if (e != GZ_OK) return retry_or_stop_delivery_on_local_error(s->db, &x.delivery, e);
    return x.is_accepted ? mark_records_delivered(&x) : retry_or_stop_delivery_on_court_refusal(&x);
}

/* --- delivering records for a batch of suits -------------------------------------------------- */

/* Returns GZ_BUSY if sending loan records must wait, because filings have priority. After a batch
 * of filings, the wait is one second per filing, to give the court time to register the suits. */
static enum gz_err postpone_sending_records_if_filings_due(struct loan_record_sender *s)
{
    const int64_t now_s = clock_now().s;
    int64_t       due_s = 0, sent_n, sent_s;
    if (s->filing_sender.client.is_stopping || filing_sender_is_paused(&s->filing_sender))
        return GZ_BUSY;
    const enum gz_err e = filing_next_due_time(s->filing_sender.db, &due_s);
    if (e != GZ_MISSING) TRY(e);
    TRY(filings_count_sent_in_period(s->filing_sender.db, now_s - YIELD_MAX_S / 2, now_s, &sent_n,
                                     &sent_s));
    if ((e == GZ_MISSING || due_s > now_s) && now_s >= sent_s + sent_n) return GZ_OK;
    if (s->waiting_since_s == 0) s->waiting_since_s = now_s;
    return now_s - s->waiting_since_s < YIELD_MAX_S ? GZ_BUSY : GZ_OK;
}

/* Waits up to COSIGN_WAIT_MS for the courts to cosign the record that marks the end of a delivery.
 * If that record is still not cosigned afterwards, the delivery fails and is retried. */
static enum gz_err wait_until_tally_cosigned(const struct filing_sender *s, int64_t tally_id)
{
    const struct timespec pause = {.tv_nsec = 50 * 1000000};
    const int64_t         until_ms = clock_monotonic_ms() + COSIGN_WAIT_MS;
    while (!s->client.is_stopping && clock_monotonic_ms() < until_ms) {
        struct record tally = {0};
        TRY(record_get_head(s->db, tally_id, &tally));
        if (tally.published_ms != 0) break;
        (void)nanosleep(&pause, NULL);
    }
    return GZ_OK;
}

static enum gz_err send_loan_records_for_next_due_suits(struct loan_record_sender     *s,
                                                        const struct court_sync_state *sync_state,
                                                        bool                          *has_more)
{
    int64_t due[ROUND_SUITS], id = s->last_filing_id, newest_tally = 0;
    size_t  n = 0;
    for (size_t i = 0; i < ROUND_SUITS; i++) {
        int64_t           tally_id = 0;
        const enum gz_err e =
            next_suit_with_records_to_send_to_court(s->filing_sender.db, clock_now().s, &id);
        *has_more = e != GZ_MISSING;
        if (!*has_more) break;
        TRY(e);
        TRY(schedule_record_delivery(&s->filing_sender, id, &tally_id));
        if (tally_id != 0) due[n++] = id;
        if (tally_id > newest_tally) newest_tally = tally_id;
    }
    if (n > 0) s->request_cosigning(s->ctx);
    if (n > 0) TRY(wait_until_tally_cosigned(&s->filing_sender, newest_tally));
    for (size_t i = 0; i < n; i++) {
        TRY(postpone_sending_records_if_filings_due(s));
        TRY(deliver_records_of_filing(&s->filing_sender, sync_state, due[i]));
        s->last_filing_id = due[i];
    }
    s->last_filing_id = id;
    return GZ_OK;
}

static enum gz_err alarm_if_delivery_stuck(struct db *db)
{
    char              reference[FILING_REFERENCE_MAX + 1];
    const enum gz_err e =
        find_suit_whose_records_fail_to_reach_court(db, clock_now().s - DAY_S, reference);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    alarm_set_if(ALARM_FILING_STUCK, "records", e == GZ_OK);
    return GZ_OK;
}

bool record_delivery_is_enabled(const struct court_sync_state *sync_state)
{
    return court_wants_loan_records(sync_state) && !intake_is_closed();
}

enum gz_err loan_records_send_next_batch(struct loan_record_sender *s, bool *has_more)
{
    DEFER(court_sync_state_fini) struct court_sync_state sync_state = {0};
    *has_more = false;
    TRY(court_sync_state_get(s->filing_sender.db, &sync_state));
    if (!record_delivery_is_enabled(&sync_state)) {
        alarm_clear(ALARM_FILING_STUCK, "records");
        return GZ_OK;
    }
    TRY(postpone_sending_records_if_filings_due(s));
    /* Each delivery adds a record to the evidence chain. After a restore from backup, nothing is
     * added to the chain until the operator accepts the restored data, so deliveries must wait
     * too. */
    if (publish_stop_why(s->filing_sender.bank, s->filing_sender.db) != NULL) return GZ_OK;
    if (!witness_clock_is_trusted(s->filing_sender.bank->clock)) return GZ_BUSY;
    s->filing_sender.limits = court_get_request_limits(&sync_state);
    const enum gz_err e = send_loan_records_for_next_due_suits(s, &sync_state, has_more);
    if (e == GZ_OK && !*has_more) s->last_filing_id = s->waiting_since_s = 0;
    TRY(alarm_if_delivery_stuck(s->filing_sender.db));
    return e;
}
