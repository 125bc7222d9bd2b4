#include "app/court/filing/receive_filings.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/audit_note.h"
#include "app/court/evidence/verification_report_store.h"
#include "app/court/filing/decoded_suit.h"
#include "app/court/filing/duplicate_suit_check.h"
#include "app/court/filing/suit_amendment.h"
#include "app/court/filing/plaintiff_requests_in_suit.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/filing/docket_recovery_after_restore.h"
#include "app/court/filing/unregistered_withdrawal.h"
#include "app/court/filing_status.h"
#include "app/court/court_chain_records.h"
#include "app/court/receive_plaintiff_responses.h"
#include "base/beijing.h"
#include "base/heap_cleanup.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/settlement_plan_check.h"
#include "litigation/court_fee.h"
#include "litigation/deadline/deadline_types.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/follow_up_filing_queue.h"
#include "store/court/filing_status_uploaded_after_restore.h"
#include "store/court/records_recovered_after_restore.h"

enum { LINE_RESULT = 32 };

/* The state of one submitted filing (one line of JSON) while it is processed. */
struct filing_intake_context {
    struct filing_check_context           *batch;
    struct filing_with_validation_results  checked;
    /* The filing's new database row, or the stored one with the same reference */
    struct filing_row                      row;
    /* The filer's own copy of this filing's status, uploaded after the court restored a backup. Its
     * upload_id is 0 if there is none. */
    struct filing_status_uploaded_by_filer filer_status_copy;
    const char                            *result_code;
};
static void filing_intake_context_fini(struct filing_intake_context *t)
{
    filing_status_uploaded_by_filer_fini(&t->filer_status_copy);
    filing_validation_results_fini(&t->checked);
    filing_row_fini(&t->row);
}

/* --- building the JSON response --------------------------------------------------------------- */

static json_t *validation_error_json(const struct filing_validation_error *d)
{
    return json_pack("{s:s%, s:s, s:s, s:s}", "pointer",
                     d->pointer.n == 0 ? "" : (const char *)d->pointer.p, d->pointer.n, "code",
                     d->code, "detail", d->detail, "hinders",
                     d->blocks_receipt ? "receipt" : "acceptance");
}

static json_t *validation_errors_json(const struct filing_validation_errors *defects)
{
    json_t *list = defects->n == 0 ? NULL : json_array();
    for (const struct filing_validation_error *d = defects->first; d != NULL; d = d->next)
        (void)json_array_append_new(list, validation_error_json(d));
    return list;
}

static bool filing_has_reference(const struct filing_intake_context *t)
{
    return t->checked.filing.reference.n > 0;
}

static json_t *court_fee_json(struct bytes claim_amount)
{
    struct money m;
    char         text[MONEY_TEXT_SIZE];
    if (claim_amount.n == 0 || money_decode(claim_amount, &m) != GZ_OK || money_fen(m) == 0)
        return NULL;
    const struct court_fee fee = court_fee_for_claim_amount(money_fen(m));
    return json_pack("{s:s}", "amount", money_encode(money_of_fen((int64_t)fee.full_fee), text));
}

static enum gz_err add_filing_result_to_response(const struct filing_intake_context *t,
                                                 size_t line_number, enum filing_mode mode,
                                                 json_t *results)
{
    const struct bytes reference = t->checked.filing.reference;
    const bool         is_dry = mode == FILING_DRY_RUN && t->checked.filing.root != NULL;
    json_t *r = json_pack("{s:I, s:s}", "line", (json_int_t)line_number, "result", t->result_code);
    int     failed = r == NULL;
    if (filing_has_reference(t))
        failed |= json_object_set_new(r, "reference",
                                      json_stringn((const char *)reference.p, reference.n));
    if (t->checked.defects.n > 0)
        failed |= json_object_set_new(r, "errors", validation_errors_json(&t->checked.defects));
    if (t->row.status.n > 0)
        failed |= json_object_set_new(r, "status", filing_status_load(&t->row));
    if (is_dry && t->checked.evidence != NULL)
        failed |= json_object_set(r, "evidence", t->checked.evidence);
    json_t *fee = is_dry ? court_fee_json(t->checked.filing.amount) : NULL;
    if (fee != NULL) failed |= json_object_set_new(r, "fee", fee);
    return failed || json_array_append_new(results, r) != 0 ? GZ_MEMORY : GZ_OK;
}

/* --- detecting a filing that was already submitted -------------------------------------------- */

/* Looks for an earlier filing with the same reference. This comes before all validation, so that a
 * repeated submission never fails because the rules have changed. */
static enum gz_err find_filing_with_same_reference(struct filing_intake_context *t)
{
    const enum gz_err e = filing_row_get_by_reference(t->batch->db, t->batch->filer->id,
                                                      t->checked.filing.reference, &t->row);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    t->result_code = hash_eq(t->row.sm3, t->checked.sm3) ? "repeated" : "conflict";
    t->checked.defects = (struct filing_validation_errors){0};
    return GZ_OK;
}

/* --- handling filings that are resubmitted after a restore from backup ------------------------ */

static enum gz_err find_filers_copy_of_filing_status(struct filing_intake_context *t)
{
    const enum gz_err e = filing_status_find_uploaded_copy(t->batch->court, t->batch->db,
                                                           t->batch->filer, &t->checked.filing,
                                                           t->checked.json, &t->filer_status_copy);
    return e == GZ_MISSING ? GZ_OK : e;
}

static bool has_receipt_from_before_restore(const struct filing_intake_context *t)
{
    return t->filer_status_copy.upload_id != 0;
}

/* Whether this validation error is enforced when a filing is resubmitted after a restore from
 * backup. The filing was already given a receipt, so errors that would deny a receipt are waived,
 * except for a missing file or an unknown suit. */
static bool error_applies_to_resubmitted_filing(const struct filing_validation_error *d)
{
    return !d->blocks_receipt || strcmp(d->code, "file_missing") == 0 ||
           strcmp(d->code, "about_unknown") == 0;
}

/* After a restore from backup, queues for staff review the entries that the filer's copy of the
 * docket has and the court's docket lacks. */
static enum gz_err queue_docket_entries_lost_in_restore(struct filing_intake_context *t)
{
    if (!has_receipt_from_before_restore(t)) return GZ_OK;
    TRY(lost_docket_entries_queue_for_review(t->batch->db, &t->row, &t->filer_status_copy));
    return unlink_reuploaded_status_from_filing(t->batch->db, t->batch->filer->id,
                                                t->checked.filing.reference);
}

static enum gz_err recover_lost_docket_from_resubmission(struct filing_intake_context *t)
{
    DEFER(db_rollback) struct db *open = NULL;
    if (!has_receipt_from_before_restore(t) || !hash_eq(t->row.sm3, t->checked.sm3)) return GZ_OK;
    TRY(db_begin_early(t->batch->db));
    open = t->batch->db;
    TRY(queue_docket_entries_lost_in_restore(t));
    open = NULL;
    return db_commit(t->batch->db);
}

/* --- validating a filing's settlement plan ---------------------------------------------------- */

static struct court_staff_context court_context_for_intake(const struct filing_intake_context *t,
                                                           struct time                         now)
{
    return (struct court_staff_context){
        .court = t->batch->court, .db = t->batch->db, .now = now, .filer = t->batch->filer};
}

/* Validates a settlement plan, which names defendants by their positions in the suit as amended. */
static enum gz_err check_settlement_plan(struct filing_intake_context *t)
{
    DEFER(decoded_suit_fini) struct decoded_suit suit = {0};
    const struct court_staff_context             d = court_context_for_intake(t, t->batch->now);
    const bool                                   has_suit =
        t->checked.related_suit.id != 0 && t->checked.related_suit.parent_filing_id == 0;
    if (!t->checked.filing.plan.is_given) return GZ_OK;
    if (has_suit) TRY(decoded_suit_init(&suit, &d, &t->checked.related_suit));
    return settlement_plan_check(&t->checked.filing, has_suit ? &suit.status.progress : NULL,
                                 date_in_beijing(t->batch->now), &t->checked.defects);
}

/* --- storing a filing ------------------------------------------------------------------------- */

/* LAW 民事诉讼法#126: the court has seven days to review, counted again after a supplement. */
static int64_t review_deadline_of(struct time from)
{
    return date_to_days(deadline_of_duty_started_on(LAST_DAY_ACCEPT, date_in_beijing(from)).date);
}

/* Whether a request in a suit must wait for a decision. That depends on the kind of request and on
 * whether the case system may have the suit. A request that is resubmitted after a restore from
 * backup also waits if it was waiting before. Otherwise it could bypass the judge while the suit
 * does not have its case number back yet. */
static enum gz_err must_request_wait(const struct filing_intake_context *t, bool *out)
{
    const struct filing_row *suit = &t->checked.related_suit;
    const json_t            *first =
        json_array_get(json_object_get(t->filer_status_copy.status_json, "docket"), 0);
    *out = suit_request_needs_ruling(suit, t->checked.filing.kind) ||
           json_member_is(first, "code", court_filing_state_name(COURT_RECEIVED));
    const bool is_new_withdrawal =
        first == NULL && bytes_eq(t->checked.filing.kind, BYTES_LIT("withdrawal"));
    if (*out || !is_new_withdrawal) return GZ_OK;
    return unregistered_withdrawal_must_wait(t->batch->db, suit, out);
}

static enum gz_err fill_new_filing_row(struct filing_intake_context *t, struct time now)
{
    bool waits = false;
    TRY(must_request_wait(t, &waits));
    struct filing_row   *to = &t->row;
    const struct filing *f = &t->checked.filing;
    const bool           is_decided = f->about.n > 0 && !waits;
    const struct time    received =
        has_receipt_from_before_restore(t) ? t->filer_status_copy.received_at : now;
    now.ns -= now.ns % 1000000; /* the receipt's time has only milliseconds */
    *to = (struct filing_row){.filer_id = t->batch->filer->id,
                              .parent_filing_id = t->checked.related_suit.id,
                              .sm3 = t->checked.sm3,
                              .state = is_decided ? COURT_ACCEPTED : COURT_RECEIVED,
                              .received_ms = time_to_ms(received)};
    (void)snprintf(to->reference, sizeof to->reference, "%.*s", (int)f->reference.n,
                   (const char *)f->reference.p);
    (void)snprintf(to->kind, sizeof to->kind, "%.*s", (int)f->kind.n, (const char *)f->kind.p);
    (void)snprintf(to->court, sizeof to->court, "%.*s", (int)f->court.n, (const char *)f->court.p);
    uuid_v7(now, to->receipt_id);
    if (has_receipt_from_before_restore(t))
        memcpy(to->receipt_id, t->filer_status_copy.receipt_id, sizeof to->receipt_id);
    if (f->about.n == 0) to->review_deadline_day = review_deadline_of(now);
    return GZ_OK;
}

static enum gz_err store_upload_links_and_duplicate_hashes(struct filing_intake_context *t)
{
    struct db *db = t->batch->db;
    for (size_t i = 0; i < t->checked.uploads_n; i++)
        TRY(upload_link_to_filing(db, t->checked.uploads[i], t->row.id));
    if (!filing_is_suit(t->checked.filing.kind)) return GZ_OK;
    for (enum duplicate_suit_hash_role r = HASH_ROLE_DISPUTE_SUBJECT; r <= HASH_ROLE_DEFENDANT; r++)
        TRY(duplicate_suit_hashes_replace(db, t->row.id, r, t->checked.identity_hashes,
                                          t->checked.identity_hashes_n));
    return GZ_OK;
}

/* Updates the hashes by which duplicate suits are detected, if the supplement changes the suit's
 * parties or subject matter. */
static enum gz_err rehash_suit_for_duplicate_detection(const struct filing_intake_context *t)
{
    struct db   *db = t->batch->db;
    const size_t n = t->checked.identity_hashes_n;
    if (t->checked.filing.subjects_n > 0)
        TRY(duplicate_suit_hashes_replace(db, t->checked.related_suit.id, HASH_ROLE_DISPUTE_SUBJECT,
                                          t->checked.identity_hashes, n));
    if (t->checked.filing.parties_n == 0) return GZ_OK;
    TRY(duplicate_suit_hashes_replace(db, t->checked.related_suit.id, HASH_ROLE_PLAINTIFF,
                                      t->checked.identity_hashes, n));
    return duplicate_suit_hashes_replace(db, t->checked.related_suit.id, HASH_ROLE_DEFENDANT,
                                         t->checked.identity_hashes, n);
}

/* Withdraws a suit that is not registered yet. Once it is registered, a judge must rule on its
 * withdrawal (LAW 民事诉讼法#148). */
static void withdraw_suit(struct filing_row *suit, struct docket_entry_draft *e)
{
    if (court_filing_state_transition(&suit->state, BY_PLATFORM, COURT_WITHDRAWN) != GZ_OK) return;
    e->by = BY_PLATFORM;
    e->code = court_filing_state_name(suit->state);
}

/* Returns the reason codes of the court's request for a supplement. The request is removed from the
 * status once the supplement arrives, so the caller saves the codes in the docket for a later
 * comparison. */
static json_t *reason_codes_of_supplement_request(const json_t *status)
{
    json_t *codes = json_array();
    JSON_EACH(reason, json_object_get(json_object_get(status, "supplement"), "reasons"))
        (void)json_array_append(codes, json_object_get(reason, "code"));
    return json_pack("{s:o}", "reasons", codes);
}

/* Builds the extra fields of the `appeal` docket entry, which name the plaintiff as the appellant.
 * Each party appeals separately. */
static enum gz_err make_appellant_docket_fields(const struct filing_intake_context *t,
                                                struct time now, json_t **out)
{
    DEFER(filing_content_fini) struct filing_content line = {0};
    const struct court_staff_context                 d = court_context_for_intake(t, now);
    TRY(merged_filing_decode(&d, &t->checked.related_suit, &line));
    const struct filed_party *plaintiff = filing_content_first_party(&line, CASE_PLAINTIFF);
    if (*out == NULL && plaintiff != NULL) *out = json_pack("{s:i}", "party", plaintiff->position);
    return GZ_OK;
}

/* Applies a later filing that needs no ruling. It takes effect on receipt. */
static enum gz_err apply_filing_needing_no_ruling(struct filing_intake_context *t, struct time now,
                                                  json_t *status)
{
    const struct court_staff_context d = court_context_for_intake(t, now);
    const struct docket_entry_draft  cause = {.by = BY_PLATFORM, .at = now};
    if (!filing_changes_suit(&t->row)) return GZ_OK;
    if (strcmp(t->row.kind, "supplement") == 0) TRY(rehash_suit_for_duplicate_detection(t));
    if (strcmp(t->row.kind, "amendment") != 0)
        return suit_status_add_evidence_results(status, t->checked.evidence);
    return suit_amendment_apply(&d, &t->row, &cause, &t->checked.related_suit, status);
}

/* Updates the suit that a later filing refers to. */
static enum gz_err update_parent_suit(struct filing_intake_context *t, struct time now)
{
    struct filing_row        *suit = &t->checked.related_suit;
    DEFER(json_unref) json_t *status = suit->id == 0 ? NULL : filing_status_load(suit);
    const bool is_supplement = bytes_eq(t->checked.filing.kind, BYTES_LIT("supplement"));
    DEFER(json_unref) json_t *more = NULL;
    if (suit->id == 0) return GZ_OK;
    if (status == NULL) return GZ_CORRUPT;
    struct docket_entry_draft e = {
        .by = BY_FILER, .code = t->row.kind, .at = now, .text = t->row.reference};
    TRY(apply_filing_needing_no_ruling(t, now, status));
    if (strcmp(t->row.kind, "appeal") == 0) TRY(make_appellant_docket_fields(t, now, &more));
    if (t->checked.filing.responses_n > 0)
        more = plaintiff_responses_docket_fields_json(&t->checked.filing);
    e.extra_fields = more;
    /* Change the suit's state only if it is waiting for a supplement. It may not be, if a restore
     * from backup has lost the court's request for one. */
    if (is_supplement && suit->state == COURT_SUPPLEMENT_DUE) {
        TRY(court_filing_state_transition(&suit->state, BY_PLATFORM, COURT_RECEIVED));
        suit->review_deadline_day = review_deadline_of(now);
        e.extra_fields = more = reason_codes_of_supplement_request(status);
        e.by = BY_PLATFORM;
        e.code = court_filing_state_name(suit->state);
    }
    const bool is_withdrawn = bytes_eq(t->checked.filing.kind, BYTES_LIT("withdrawal"));
    if (is_withdrawn && t->row.state == COURT_ACCEPTED) withdraw_suit(suit, &e);
    else if (is_withdrawn) TRY(unregistered_withdrawal_hasten(t->batch->db, suit, now));
    TRY(filing_status_apply_change(suit, status, &e));
    TRY(filing_row_update(t->batch->db, suit));
    return status_webhook_enqueue_for_filing(t->batch->db, suit, now);
}

static enum gz_err store_new_filing(struct filing_intake_context *t, struct time now)
{
    DEFER(buf_fini) struct buf receipt = {0}, sealed = {0};
    const struct court        *c = t->batch->court;
    if (has_receipt_from_before_restore(t))
        TRY(buf_add(&receipt, buf_bytes(&t->filer_status_copy.receipt)));
    else TRY(court_receipt_create_signed(c, &t->row, t->batch->organisation, &receipt));
    /* Send a follow-up filing to the court that now handles its suit. If the suit was transferred,
     * that is not the court that the filer addressed. */
    if (t->row.parent_filing_id != 0 && t->row.state == COURT_RECEIVED)
        memcpy(t->row.court, t->checked.related_suit.court, sizeof t->row.court);
    DEFER(json_unref) json_t *status =
        filing_status_new(&t->row, buf_bytes(&receipt), json_incref(t->checked.evidence));
    const struct evidence_results_with_report evidence = {t->checked.evidence,
                                                          buf_bytes(&t->checked.report)};
    char                                      when[TIME_TEXT_SIZE];
    struct docket_entry_draft                 e = {
        .by = BY_PLATFORM,
        .code = court_filing_state_name(t->row.state),
        .at = now,
    };
    if (has_receipt_from_before_restore(t))
        e.when = time_encode(t->filer_status_copy.received_at, BEIJING_MINUTES, when);
    if (status == NULL) return GZ_MEMORY;
    TRY(filing_status_apply_change(&t->row, status, &e));
    TRY(vault_seal(&t->batch->filer->encryption_key, bytes_str(t->row.receipt_id), t->checked.json,
                   &sealed));
    TRY(filing_row_add(t->batch->db, &t->row, buf_bytes(&sealed)));
    audit_note_add_accessed_filing(t->row.reference, t->row.id);
    TRY(store_upload_links_and_duplicate_hashes(t));
    if (t->row.parent_filing_id != 0)
        TRY(follow_up_queue_put(t->batch->db, &(struct queued_follow_up_filing){
                                                  t->row.id, .next_ms = time_to_ms(now)}));
    TRY(court_receipt_put_on_chain(c, t->batch->db, &t->row, t->row.receipt_id,
                                   court_attachment_of_receipt(buf_bytes(&receipt))));
    TRY(verification_report_store(c, t->batch->db, t->batch->filer, &evidence, &t->row, status));
    return status_webhook_enqueue_for_filing(t->batch->db, &t->row, now);
}

/* Stores the filing. Some checks are repeated inside the transaction, because a concurrent request
 * may have submitted the same line or a duplicate suit. */
static enum gz_err receive_filing_in_transaction(struct filing_intake_context *t)
{
    DEFER(db_rollback) struct db *open = NULL;
    const struct time             now = clock_now();
    TRY(db_begin_early(t->batch->db));
    open = t->batch->db;
    TRY(find_filing_with_same_reference(t));
    if (t->result_code != NULL) return GZ_OK;
    TRY(filing_recheck_parent_suit(t->batch, &t->checked));
    TRY(duplicate_suit_check(t->batch, &t->checked));
    if (has_receipt_from_before_restore(t))
        filing_errors_filter(&t->checked.defects, error_applies_to_resubmitted_filing);
    if (t->checked.defects.blocking_receipt_n > 0) return GZ_OK;
    TRY(fill_new_filing_row(t, now));
    TRY(store_new_filing(t, now));
    TRY(update_parent_suit(t, now));
    TRY(withdraw_older_settlement_requests(t->batch->db, &t->row, now));
    TRY(queue_docket_entries_lost_in_restore(t));
    if (has_receipt_from_before_restore(t)) TRY(add_to_count_of_recovered_records(t->batch->db, 1));
    open = NULL;
    TRY(db_commit(t->batch->db));
    t->result_code = "received";
    return GZ_OK;
}

/* --- processing a batch, one filing per line -------------------------------------------------- */

static enum gz_err validate_and_receive_filing(struct filing_intake_context *t, struct bytes line,
                                               enum filing_mode mode)
{
    TRY(filing_parse_submitted_json(line, &t->checked));
    if (filing_has_reference(t)) TRY(find_filers_copy_of_filing_status(t));
    if (filing_has_reference(t)) TRY(find_filing_with_same_reference(t));
    if (t->result_code != NULL)
        return mode == FILING_SUBMIT ? recover_lost_docket_from_resubmission(t) : GZ_OK;
    TRY(filing_validate_submission(t->batch, &t->checked));
    TRY(duplicate_suit_check(t->batch, &t->checked));
    TRY(check_settlement_plan(t));
    if (has_receipt_from_before_restore(t))
        filing_errors_filter(&t->checked.defects, error_applies_to_resubmitted_filing);
    if (t->checked.defects.blocking_receipt_n == 0 && mode == FILING_SUBMIT)
        TRY(receive_filing_in_transaction(t));
    if (t->result_code != NULL) return GZ_OK;
    t->result_code = t->checked.defects.blocking_receipt_n > 0 ? "defects" : "ready";
    if (t->checked.defects.blocking_receipt_n > 0) return GZ_OK;
    TRY(buf_add(&t->batch->valid_references, t->checked.filing.reference));
    return buf_add_byte(&t->batch->valid_references, '\n');
}

/* A line that fails with an internal error is reported as "busy". Nothing of it is stored, so it
 * can be sent again unchanged. */
static enum gz_err process_filing_line(struct filing_check_context *b, struct bytes line,
                                       size_t number, enum filing_mode mode, int64_t until_ms,
                                       json_t *results)
{
    DEFER(filing_intake_context_fini) struct filing_intake_context t = {.batch = b};
    enum gz_err                                                    e =
        clock_monotonic_ms() < until_ms ? validate_and_receive_filing(&t, line, mode) : GZ_BUSY;
    if (e != GZ_OK) {
        if (e != GZ_BUSY) log_line(LOG_ERROR, "court", "a line was not taken: %s", err_name(e));
        t.result_code = "busy";
        t.checked.defects = (struct filing_validation_errors){0};
        filing_row_fini(&t.row);
    }
    return add_filing_result_to_response(&t, number, mode, results);
}

static enum gz_err process_filing_lines(struct filing_check_context *b, struct bytes lines,
                                        enum filing_mode mode, int64_t deadline_ms, struct buf *out)
{
    DEFER(json_unref) json_t *results = json_array();
    struct bytes              line;
    size_t                    number = 0;
    while (lines.n > 0) {
        if (!bytes_take_line(&lines, &line)) {
            line = lines; /* the last line may lack its newline */
            lines.n = 0;
        }
        TRY(process_filing_line(b, line, ++number, mode, deadline_ms, results));
    }
    TRY(db_sync(b->db));
    DEFER(free_pointer_at) char *text = json_dumps(results, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    return buf_add_all(out, "{\"results\":", text, "}");
}

enum gz_err filings_receive_batch(struct filing_check_context *b, struct bytes lines,
                                  enum filing_mode mode, int64_t until_ms, struct buf *out)
{
    ++*b->court->batches;
    const enum gz_err e = process_filing_lines(b, lines, mode, until_ms, out);
    --*b->court->batches;
    return e;
}
