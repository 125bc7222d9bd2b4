#include "app/court/comparison/repayment_review_update.h"

#include "app/court/comparison/suit_evidence_comparison.h"
#include "app/court/filing_file_storage.h"
#include "app/court/filing_status.h"
#include "app/outage.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/court/suits_in_bulk_acceptance.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/suit_evidence_comparison.h"
#include "store/court/loan_evidence_batches_held_by_court.h"
#include "vault/object_store.h"
#include "witness/log_correction_lookup.h"

enum { NOTE_TRIES = 3 };

struct repayment_review_update_context {
    struct court_staff_context             desk;
    struct filing_row                      suit;
    struct decoded_suit                    decoded;
    struct suit_evidence_comparison_result comparison;
    json_t                                *review_json;
    /* The new docket entry's text and report; empty if no entry is added */
    struct buf                             summary, report;
    struct staged_files                    staged;
    struct court_file                      file;
    /* How many times loan records had been submitted for this suit when the review began. */
    int64_t                                submissions_n;
};

static void repayment_review_context_fini(struct repayment_review_update_context *n)
{
    staged_files_fini(&n->staged);
    buf_fini(&n->report);
    buf_fini(&n->summary);
    json_decref(n->review_json);
    suit_comparison_fini(&n->comparison);
    decoded_suit_fini(&n->decoded);
    filing_row_fini(&n->suit);
}

static enum gz_err load_suit_for_repayment_review(struct repayment_review_update_context *n,
                                                  int64_t                                 suit_id)
{
    TRY(filing_row_get_by_id(n->desk.db, suit_id, &n->suit));
    return decoded_suit_init(&n->decoded, &n->desk, &n->suit);
}

static const json_t *stored_repayment_review_json(const json_t *status)
{
    return json_object_get(status, "records");
}

static bool have_same_json_field(const json_t *a, const json_t *b, const char *member)
{
    return json_equal(json_object_get(a, member), json_object_get(b, member));
}

static bool list_differs_from_stored(const struct repayment_review_update_context *n,
                                     const char                                   *member)
{
    const json_t *old = stored_repayment_review_json(n->decoded.status.stored);
    const json_t *before = json_object_get(old, member),
                 *now = json_object_get(n->review_json, member);
    if (json_array_size(before) != json_array_size(now)) return true;
    for (size_t i = 0; i < json_array_size(now); i++) {
        const json_t *a = json_array_get(before, i), *b = json_array_get(now, i);
        if (!have_same_json_field(a, b, "key") || !have_same_json_field(a, b, "kind") ||
            !have_same_json_field(a, b, "is_counted"))
            return true;
    }
    /* Of a list that was cut short, the totals are compared as well. */
    return json_array_size(now) == RECORDS_LISTED_MAX &&
           have_same_json_field(old, n->review_json, "words") &&
           !have_same_json_field(old, n->review_json, "summary");
}

static bool repayment_list_differs_from_stored(const struct repayment_review_update_context *n)
{
    return list_differs_from_stored(n, "repayments") || list_differs_from_stored(n, "uncounted");
}

/* --- writing the report on the repayment review ----------------------------------------------- */

static enum gz_err write_repayment_review_report(const struct repayment_review_update_context *n,
                                                 struct buf                                   *out)
{
    const struct repayment_review *review = &n->comparison.outcome.repayment_review;
    char                           at[TIME_TEXT_SIZE];
    (void)time_encode(n->desk.now, BEIJING_MINUTES, at);
    TRY(buf_add_str(out, "证据核验报告（" RECORDS_TITLE "）\n\n"));
    TRY(repayment_review_describe_in_full(review, out));
    TRY(buf_addf(out,
                 "\n申请编号：%s\n回执编号：%s\n核验时间：%.10s %.8s（北京时间）\n"
                 "核验依据：法院自有的链上副本\n\n核验不能证明的事项\n",
                 n->suit.reference, n->suit.receipt_id, at, at + DATE_TEXT_SIZE));
    TRY(repayment_review_describe_doubts(review, out));
    return buf_add_str(out, "本报告由系统核验生成，双方所见相同；不构成法官的认定。\n");
}

static enum gz_err prepare_repayment_review_docket_entry(struct repayment_review_update_context *n)
{
    const struct repayment_review *review = &n->comparison.outcome.repayment_review;
    TRY(repayment_review_describe_summary(review, &n->summary));
    if (review->completeness.periods_n > 0)
        TRY(buf_addf(&n->summary, "；有%zu个期间无法排除遗漏", review->completeness.periods_n));
    TRY(buf_add_byte(&n->summary, 0));
    TRY(write_repayment_review_report(n, &n->report));
    n->file = court_file_from_content(buf_bytes(&n->report));
    return court_document_stage_file(n->desk.court, n->desk.db, &n->suit, &n->staged, &n->file);
}

/* --- storing the repayment review ------------------------------------------------------------- */

/* Stores the new check of the loan's repayments in the suit's status. Staff who have the suit open
 * must reload it only if their decision could change: the amount claimed in excess has changed, a
 * contradiction with the complaint has appeared, or the repayments have changed while there is a
 * contradiction. */
static enum gz_err put_review_in_suit_status(const struct repayment_review_update_context *n,
                                             struct filing_row *suit, json_t *status)
{
    const struct court_staff_context *d = &n->desk;
    const json_t                     *old = stored_repayment_review_json(n->decoded.status.stored);
    const bool is_new_sum = json_object_get(n->review_json, "overclaimed") != NULL &&
                            !have_same_json_field(old, n->review_json, "overclaimed");
    const bool is_new_mismatch = json_member_bool(n->review_json, "is_mismatch") &&
                                 (n->summary.n > 0 || !json_member_bool(old, "is_mismatch"));
    DEFER(json_unref) json_t *more =
        JSON_OBJECT_OF(PUT("result", json_member_as_const(n->review_json, "result")));
    struct docket_entry_draft entry = {.by = BY_PLATFORM,
                                       .code = n->summary.n > 0 ? docket_code_name(DOCKET_RECORDS)
                                                                : NULL,
                                       .at = d->now,
                                       .text = (const char *)n->summary.p,
                                       .extra_fields = more};
    TRY(json_put(status, "records", json_incref(n->review_json)));
    if (entry.code != NULL)
        TRY(court_document_link_to_filing(d->court, d->db, suit, n->file, RECORDS_REPORT_SLOT,
                                          "核验报告（" RECORDS_TITLE "）.txt", &entry.files));
    return is_new_sum || is_new_mismatch || repayment_list_differs_from_stored(n)
               ? filing_status_apply_change(suit, status, &entry)
               : filing_status_apply_minor_change(suit, status, &entry);
}

/* Stores the suit's status with the new repayment review. A suit in a batch for bulk acceptance
 * stays in it, unless its new comparison with the evidence needs a clerk's attention. */
static enum gz_err store_suit_status_with_review(const struct repayment_review_update_context *n,
                                                 struct filing_row *suit, json_t *status)
{
    const uint64_t place = suit->change_number;
    TRY(put_review_in_suit_status(n, suit, status));
    TRY(filing_row_update(n->desk.db, suit));
    TRY(acceptance_batch_set_suit_change_number(n->desk.db, suit->id, place, suit->change_number));
    return status_webhook_enqueue_for_filing(n->desk.db, suit, n->desk.now);
}

/* Stores the review in one transaction. Returns GZ_BUSY if the complaint, the submitted loan
 * records or the stored review have changed since the review began. */
static enum gz_err store_repayment_review(struct repayment_review_update_context *n,
                                          bool                                    is_changed)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    const json_t                            *read = n->decoded.status.stored;
    struct db                               *db = n->desk.db;
    int64_t                                  parts_n = 0;
    DB_BEGIN(db);
    TRY(loan_evidence_batch_count(db, n->suit.id, &parts_n));
    TRY(filing_row_get_by_id(db, n->suit.id, &suit));
    DEFER(json_unref) json_t *status = filing_status_load(&suit);
    if (status == NULL) return GZ_CORRUPT;
    if (parts_n != n->submissions_n ||
        count_entries_affecting_comparison(status) != count_entries_affecting_comparison(read) ||
        (stored_repayment_review_json(status) != NULL &&
         !have_same_json_field(status, read, "records")))
        return GZ_BUSY;
    if (is_changed) TRY(store_suit_status_with_review(n, &suit, status));
    if (!n->comparison.has_unverified_evidence)
        TRY(suit_comparison_store(db, suit.id, status, &n->comparison));
    TRY(store_whether_suit_has_all_loan_records(
        db, &(struct loan_records_completeness_check){
                suit.id, n->comparison.outcome.repayment_review.completeness.verdict,
                n->comparison.has_unverified_evidence ? 0 : suit.change_number}));
    return staged_files_commit(&n->staged, db);
}

static enum gz_err try_updating_repayment_review(const struct court *c, struct db *db,
                                                 int64_t suit_id)
{
    DEFER(repayment_review_context_fini) struct repayment_review_update_context n = {
        .desk = {c, db, .now = clock_now()}};
    TRY(loan_evidence_batch_count(db, suit_id, &n.submissions_n));
    TRY(load_suit_for_repayment_review(&n, suit_id));
    TRY(suit_comparison_compute(&n.decoded, &n.comparison));
    const json_t *old = stored_repayment_review_json(n.decoded.status.stored);
    if (old == NULL && repayment_review_is_empty(&n.comparison.outcome.repayment_review))
        return GZ_OK;
    TRY(json_assign_or_fail_if_null(&n.review_json,
                                    repayment_review_json(&n.comparison.outcome.repayment_review)));
    const bool is_changed = !json_equal(old, n.review_json);
    if (!have_same_json_field(old, n.review_json, "result") ||
        repayment_list_differs_from_stored(&n))
        TRY(prepare_repayment_review_docket_entry(&n));
    TRY(store_repayment_review(&n, is_changed));
    if (is_changed) c->changed(c->ctx);
    return GZ_OK;
}

enum gz_err repayment_review_update_suit(const struct court *c, struct db *db, int64_t suit_id)
{
    enum gz_err e = GZ_BUSY;
    for (int i = 0; i < NOTE_TRIES && e == GZ_BUSY; i++)
        e = try_updating_repayment_review(c, db, suit_id);
    return e;
}

/* --- rechecking suits in the background ------------------------------------------------------- */

static bool is_amended_since_last_review(const json_t *status)
{
    bool is_amended = false;
    JSON_EACH(entry, json_object_get(status, "docket"))
        if (docket_entry_affects_evidence_comparison(entry))
            is_amended = !json_member_is(entry, "code", "records");
    return is_amended;
}

/* Quickly tests whether the check of the suit's repayments must be repeated, by seeing whether the
 * number or completeness of the loan's records has changed. The full check is slow, because it
 * verifies all evidence again. */
static enum gz_err is_repayment_review_possibly_stale(const struct decoded_suit *c, bool *out)
{
    DEFER(loan_records_fini) struct sued_loan_records_and_completeness held = {0};
    DEFER(buf_fini) struct buf                                         completeness_text = {0};
    const json_t *noted = stored_repayment_review_json(c->status.stored);
    TRY(loan_records_read(c->desk, c->suit, &c->filing, &held));
    TRY(loan_records_completeness_append_text(&held.completeness, &completeness_text));
    *out = !bytes_eq(buf_bytes(&completeness_text), json_member_bytes(noted, "words")) ||
           (size_t)json_member_int(noted, "entries") != held.completeness.entries_n;
    return GZ_OK;
}

enum repayment_recheck_trigger { AFTER_CHANGE, IN_SWEEP };

static enum gz_err recheck_suit_repayment_review(const struct court *c, struct db *db,
                                                 int64_t                        suit_id,
                                                 enum repayment_recheck_trigger cause)
{
    DEFER(repayment_review_context_fini) struct repayment_review_update_context n = {
        .desk = {c, db, .now = clock_now()}};
    struct loan_records_completeness_check watch;
    const enum gz_err e = get_whether_suit_has_all_loan_records(db, suit_id, &watch);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (watch.change_number == 0) return repayment_review_update_suit(c, db, suit_id);
    if (cause == IN_SWEEP && watch.verdict != CHAIN_COMPLETE) return GZ_OK;
    TRY(filing_row_get_by_id(db, suit_id, &n.suit));
    if (n.suit.state == COURT_CONCLUDED || !court_filing_state_bars_new_suit(n.suit.state) ||
        (cause == AFTER_CHANGE && n.suit.change_number == watch.change_number))
        return GZ_OK;
    TRY(decoded_suit_init(&n.decoded, &n.desk, &n.suit));
    bool is_due = cause == AFTER_CHANGE && is_amended_since_last_review(n.decoded.status.stored);
    if (is_due) TRY(loan_records_save_entries_from_evidence(&n.desk, &n.suit, &n.decoded.filing));
    else TRY(is_repayment_review_possibly_stale(&n.decoded, &is_due));
    return is_due ? repayment_review_update_suit(c, db, suit_id) : GZ_OK;
}

/* Picks the next suit for the background job that rechecks all suits' repayments. The job starts a
 * pass each day, and whenever a record on the chain is corrected. A running pass is never
 * restarted, so every suit is reached. */
static enum gz_err next_suit_in_daily_repayment_recheck(const struct court *c, struct db *db,
                                                        struct repayment_recheck_job_progress *f)
{
    const int64_t day = date_to_days(date_in_beijing(clock_now()));
    const size_t  corrections = log_corrections_count(c->records->log);
    enum gz_err   e =
        f->is_sweeping ? next_suit_id_with_loan_records(db, &f->last_swept_suit_id) : GZ_MISSING;
    if (e == GZ_MISSING && (day != f->sweep_day || corrections != f->corrections_n)) {
        *f = (struct repayment_recheck_job_progress){f->change_position, .sweep_day = day,
                                                     .corrections_n = corrections};
        e = next_suit_id_with_loan_records(db, &f->last_swept_suit_id);
    }
    f->is_sweeping = e != GZ_MISSING;
    return e;
}

/* If a suit's repayment review fails, the suit is skipped until it changes again or the next
 * background sweep over all suits reaches it. */
enum gz_err repayment_review_update_next_suit(const struct court *c, struct db *db,
                                              struct repayment_recheck_job_progress *f)
{
    struct repayment_recheck_job_progress next = *f;
    int64_t                               suit_id = 0;
    enum gz_err e = next_changed_suit_id(db, &next.change_position, &suit_id);
    const enum repayment_recheck_trigger cause = e == GZ_MISSING ? IN_SWEEP : AFTER_CHANGE;
    if (cause == IN_SWEEP) e = next_suit_in_daily_repayment_recheck(c, db, &next);
    if (e == GZ_MISSING) *f = next;
    TRY(e);
    if (cause == IN_SWEEP) suit_id = next.last_swept_suit_id;
    e = recheck_suit_repayment_review(c, db, suit_id, cause);
    if (e == GZ_BUSY || outage_explains(e) || outage_is_on() || object_store_trouble() != NULL)
        return GZ_BUSY;
    *f = next;
    if (e != GZ_OK)
        log_line(LOG_ERROR, "court", "a suit's records were not reviewed filing=%lld: %s",
                 (long long)suit_id, err_name(e));
    return GZ_OK;
}
