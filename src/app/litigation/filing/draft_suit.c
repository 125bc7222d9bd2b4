#include "app/litigation/filing/draft_suit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "app/litigation/correction/correction_history.h"
#include "app/litigation/deadline/loan_work_during_business_suspension.h"
#include "app/litigation/draft/contract_file_check.h"
#include "app/litigation/draft/scan_binding.h"
#include "app/litigation/filing/court_refusals.h"
#include "app/litigation/draft/plan_differences.h"
#include "app/litigation/draft/remainder_suit.h"
#include "app/litigation/draft/screen_for_adverse_evidence.h"
#include "app/litigation/draft/validate_suit_documents.h"
#include "app/litigation/draft/screen_contract_signature.h"
#include "app/litigation/draft/add_loan_problems_to_screening.h"
#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/filing/filings_known_only_to_court.h"
#include "app/litigation/filing/hand_in_repair.h"
#include "app/litigation/filing/requested_changes_to_draft.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "app/loan/join_matters.h"
#include "app/record/publish_stop.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/litigation/newest_loan_record.h"
#include "store/litigation/suit_version_table.h"

enum {
    PUBLISH_WAIT_MS = 30000,
    /* How long after a record's arrival a draft waits for the courts to cosign it. */
    FRESH_RECORD_MS = 15000,
    FRESH_POLL_MS = 100,
};

void suit_draft_fini(struct suit_draft *d)
{
    screened_loan_fini(&d->loan);
    suit_fini(&d->suit);
    suit_evidence_list_free(&d->evidence);
    json_decref(d->typed_fields);
    json_decref(d->manual_edits);
    d->typed_fields = d->manual_edits = NULL;
}

/* A suit reference is free if no suit in the bank's database, and no filing found at the court,
 * uses it. */
static enum gz_err is_suit_reference_unused(struct db *db, struct bytes reference, bool *is_free)
{
    DEFER(suit_fini) struct suit                                             s = {0};
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {0};
    enum gz_err e = suit_get(db, reference, &s);
    if (e == GZ_MISSING) e = filing_known_only_to_court_get(db, reference, &f);
    *is_free = e == GZ_MISSING;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Makes an unused reference from "S", the date and a running number: "S20261221-0001". */
static enum gz_err make_unused_suit_reference(struct db *db, struct date day,
                                              char out[SUIT_REFERENCE_MAX + 1])
{
    uint64_t n = 0;
    char     prefix[16];
    bool     is_free = false;
    (void)snprintf(prefix, sizeof prefix, "S%04d%02d%02d-", day.year, day.month, day.day);
    TRY(suit_count_by_reference_prefix(db, bytes_str(prefix), &n));
    while (!is_free) {
        (void)snprintf(out, SUIT_REFERENCE_MAX + 1, "%s%04llu", prefix, (unsigned long long)++n);
        TRY(is_suit_reference_unused(db, bytes_str(out), &is_free));
    }
    return GZ_OK;
}

/* Loads the loan's suit, or creates one. A new suit gets its reference at once, since its exhibits
 * show it. An existing suit stays unchanged until suit_draft_store. */
static enum gz_err load_or_create_suit(const struct litigation_context *l, const struct account *by,
                                       struct time now, struct suit_draft *d)
{
    struct suit *s = &d->suit;
    DB_BEGIN(l->db);
    const enum gz_err e =
        remainder_suit_get_current(l->db, d->loan.history, d->loan.facts.matter_id, s);
    if (e != GZ_MISSING) return e;
    *s = (struct suit){.matter_id = d->loan.facts.matter_id,
                       .state = SUIT_DRAFTING,
                       .version = 1,
                       .drafted_by = by->id,
                       .drafted_ms = now.s * 1000 + now.ns / 1000000};
    TRY(make_unused_suit_reference(l->db, date_in_beijing(now), s->reference));
    DEFER(json_unref) json_t *nothing = json_object();
    TRY(suit_content_encrypt(l->bank, l->db, &(struct suit_stored_content){.suit = nothing}, s));
    TRY(suit_add(l->db, s));
    return db_commit(l->db);
}

/* Runs the validation rules of the suit's documents that do not depend on evidence, so that
 * blocking errors are reported before any exhibit is recorded. */
static enum gz_err validate_documents_without_evidence(struct screened_loan *loan)
{
    if (loan->suit == NULL) return GZ_OK;
    struct screening_results      *f = &loan->findings;
    const struct screening_results before = *f;
    const enum gz_err              e = suit_validate_documents(loan->suit, true, f);
    if (e == GZ_OK && f->blocking_n > before.blocking_n) return GZ_OK;
    /* Discard the warnings; they are reported when the rules run again in
     * suit_draft_verify_evidence. */
    f->n = before.n;
    f->blocking_n = before.blocking_n;
    f->warnings_n = before.warnings_n;
    f->is_checked = before.is_checked;
    return e;
}

/* Binds scans and shrinks files within the court's size limit. A limit applies only for filing
 * through the courts' API: a court's website accepts an original in parts, and paper has no limit.
 */
static enum gz_err fit_evidence_into_files(const struct litigation_context *l, struct suit_draft *d)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    if (!l->has_court) return scan_binding_apply(l, &d->loan.facts, UINT64_MAX, d->evidence);
    TRY(court_sync_state_get(l->db, &feed));
    const uint64_t file_max =
        court_file_size_limit(&feed, "name", json_member_bytes(d->loan.suit, "court"));
    TRY(scan_binding_apply(l, &d->loan.facts, file_max, d->evidence));
    return evidence_shrink_oversized_files(l, &d->loan.facts, file_max, d->evidence,
                                           &d->loan.findings);
}

static enum gz_err record_draft_exhibits_as_evidence(const struct litigation_context *l,
                                                     struct suit_draft *d, struct buf *why)
{
    if (d->evidence->exhibits_n == 0) return GZ_OK;
    TRY(exhibits_record_as_evidence(l->bank, l->db, &d->loan.facts, d->suit.reference,
                                    d->evidence->exhibits, d->evidence->exhibits_n, why));
    for (size_t i = 0; i < d->evidence->exhibits_n; i++)
        generated_exhibit_fini(&d->evidence->exhibits[i]);
    l->on_new_records(l->ctx);
    return GZ_OK;
}

/* Screens the loan after waiting briefly for the courts to cosign its new records, so that a recent
 * correction reaches the draft. The timeout counts from the newest record's arrival, so waits for
 * many loans do not add up. */
static enum gz_err screen_loan_after_records_cosigned(const struct litigation_context *l,
                                                      const struct suit_draft_request *r,
                                                      struct time now, struct screened_loan *out,
                                                      struct buf *why)
{
    struct newest_loan_record           newest;
    const struct loan_screening_request asked = {
        r->loan, date_in_beijing(now), r->is_contract_number, .typed_fields = r->typed_fields,
        .override_reasons = r->override_reasons};
    TRY(loan_screen_for_suit(l, &asked, out, why));
    if (out->facts.rows.unpublished == 0 || publish_stop_why(l->bank, l->db) != NULL) return GZ_OK;
    TRY(newest_loan_record_received_by_time(l->db, out->facts.matter_id, INT64_MAX, &newest));
    const int64_t age_ms = time_to_ms(now) - newest.received_ms;
    const int64_t until = clock_monotonic_ms() + FRESH_RECORD_MS - (age_ms > 0 ? age_ms : 0);
    while (out->facts.rows.unpublished > 0 && clock_monotonic_ms() < until) {
        litigation_sleep_with_lock_released(l, FRESH_POLL_MS);
        screened_loan_fini(out);
        TRY(loan_screen_for_suit(l, &asked, out, why));
    }
    return GZ_OK;
}

/* After a refusal, d->suit is the suit that the court has. */
static enum gz_err refuse_if_fixed_at_court(const struct litigation_context *l,
                                            struct suit_draft *d, struct buf *why)
{
    const int64_t loan_id = d->loan.facts.matter_id;
    if (d->loan.history != NULL) TRY(hand_in_repair_loan(l, loan_id, d->loan.history));
    const enum gz_err e = remainder_suit_get_current(l->db, d->loan.history, loan_id, &d->suit);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(suit_at_court_refuse_change(l, &d->suit, why));
    suit_fini(&d->suit);
    d->suit = (struct suit){0};
    return GZ_OK;
}

/* A suit that a reviewer or a court has sent back is drafted again only with a change or a reply.
 */
static enum gz_err require_change_or_reply(const struct litigation_context *l,
                                           const struct account            *by,
                                           const struct suit_draft_request *r,
                                           const struct screened_loan *loan, struct buf *why)
{
    DEFER(suit_fini) struct suit s = {0};
    const enum gz_err            e =
        remainder_suit_get_current(l->db, loan->history, loan->facts.matter_id, &s);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &s);
    if (r->reply != NULL)
        return change_requests_explain_open(l, by, &loaded, bytes_str(r->reply), why);
    if (s.state == SUIT_DRAFTED || json_object_size(r->typed_fields) > 0) return GZ_OK;
    return change_requests_check_redraft(l, &loaded, why);
}

enum gz_err suit_draft_prepare(const struct litigation_context *l, const struct account *by,
                               const struct suit_draft_request *r, struct time now,
                               struct suit_draft *d, struct buf *why)
{
    TRY(join_matters_all(l->bank, l->db));
    TRY(screen_loan_after_records_cosigned(l, r, now, &d->loan, why));
    bool is_held;
    TRY(new_business_suspension_blocks_loan(l, d->loan.facts.matter_id, now, &is_held));
    if (is_held) return refuse(why, GZ_BUSY, BUSINESS_STOP_REFUSAL);
    TRY(contract_signature_reverify(l->bank, l->db, &d->loan.facts, now, &d->loan.findings));
    screening_results_override(&d->loan.findings, r->override_reasons);
    d->manual_edits = json_object();
    if (json_object_size(r->typed_fields) > 0 &&
        (d->typed_fields = json_deep_copy(r->typed_fields)) == NULL)
        return GZ_MEMORY;
    TRY(require_change_or_reply(l, by, r, &d->loan, why));
    TRY(change_requests_apply_answers_to_draft(l, &d->loan, d->manual_edits));
    TRY(suit_add_differences_from_bank_books(&d->loan.claim, &d->loan.findings, d->loan.suit));
    TRY(validate_documents_without_evidence(&d->loan));
    const bool is_stopped = d->loan.findings.blocking_n > 0;
    if (!is_stopped) TRY(wait_for_court_filing_list_sync(l, why));
    /* This reason comes first, because mending what the screening has found would not help. */
    TRY(refuse_if_fixed_at_court(l, d, why));
    if (is_stopped) return refuse(why, GZ_CONFLICT, "筛查未通过，未起草");
    TRY(plan_differences_add_to_suit(&d->loan.claim, d->loan.suit, &d->loan.findings));
    TRY(evidence_select_for_suit(l, &d->loan.facts, &d->loan.claim, d->loan.suit, &d->evidence));
    TRY(evidence_warn_of_faulty_consent_files(d->evidence, &d->loan.findings));
    return fit_evidence_into_files(l, d);
}

enum gz_err suit_draft_record_exhibits(const struct litigation_context *l, const struct account *by,
                                       struct time now, struct suit_draft *d, struct buf *why)
{
    TRY(load_or_create_suit(l, by, now, d));
    /* Check for changed loan records now. The check compares them with the old draft. The new draft
     * will include the changes, and so hide what the court has not been told. */
    TRY(suit_check_loan_changes(l, &d->suit));
    return record_draft_exhibits_as_evidence(l, d, why);
}

/* Warns of the contract's file and of what the court would refuse. Validation reports a suit that
 * is too incomplete for its documents. */
static enum gz_err check_files_and_filing(const struct litigation_context *l, struct suit_draft *d)
{
    DEFER(wiped_buf_fini) struct buf            text = {0};
    DEFER(parsed_suit_free) struct parsed_suit *suit = NULL;
    TRY(json_add_text(d->loan.suit, &text));
    TRY(suit_parse(buf_bytes(&text), &suit));
    const struct suit_facts *facts = parsed_suit_get_facts(suit);
    if (facts->derived == NULL) return GZ_OK;
    TRY(contract_file_check(l, facts, d->evidence, &d->loan.findings));
    const enum gz_err e = court_refusals_report(l, &d->loan.facts, suit, &d->loan.findings);
    return e == GZ_MALFORMED ? GZ_OK : e;
}

enum gz_err suit_draft_verify_evidence(const struct litigation_context *l, bool may_wait,
                                       struct suit_draft *d, struct buf *why)
{
    DEFER(json_unref) json_t *evidence = NULL;
    const enum gz_err         e = exhibits_wait_for_cosigning(
        l, d->evidence->exhibits, d->evidence->exhibits_n, may_wait ? PUBLISH_WAIT_MS : 0);
    if (e == GZ_BUSY) (void)buf_add_str(why, exhibits_cosigning_delay_reason(l));
    TRY(e);
    TRY(evidence_list_verify_and_build_json(l->bank, l->db, d->loan.facts.matter, d->evidence,
                                            &evidence));
    TRY(suit_evidence_store_items(d->loan.suit, evidence));
    TRY(check_files_and_filing(l, d));
    return suit_validate_documents(d->loan.suit, false, &d->loan.findings);
}

static enum gz_err audit_suit_drafting(const struct litigation_context *l, const struct account *by,
                                       const struct suit_draft *d)
{
    const struct audit a = {.at_ms = d->suit.drafted_ms,
                            .action = BYTES_LIT("suit_drafted"),
                            .matter = bytes_str(d->loan.facts.matter),
                            .who = bytes_str(by->name),
                            .detail = bytes_str(d->suit.reference)};
    return audit_add(l->db, &a);
}

/* Checks that nobody has changed the suit's version or state since this draft was begun, and then
 * logs the drafting in the audit trail. */
static enum gz_err check_suit_unchanged(const struct litigation_context *l,
                                        const struct account *by, const struct suit_draft *d,
                                        struct buf *why)
{
    DEFER(suit_fini) struct suit now = {0};
    TRY(suit_get(l->db, bytes_str(d->suit.reference), &now));
    if (now.version != d->suit.version || now.state != d->suit.state ||
        suit_draft_apply_action(&now.state, SUIT_DRAFT) != GZ_OK)
        return refuse(why, GZ_CONFLICT, "本案已被他人同时办理：请先查看当前状态");
    return audit_suit_drafting(l, by, d);
}

/* Returns the screening results to store with the draft for the reviewer. Validation errors of the
 * suit's documents are left out, because the documents are validated again at review. */
static json_t *screening_results_to_store(const struct screening_results *f)
{
    DEFER(json_unref) json_t *list = json_array();
    POOL_EACH(one, *f)
        if (screening_finding_definition_of(one->id)->source != SCREENING_FROM_PAPER &&
            json_array_append_new(list, screening_result_json(one)) != 0)
            return NULL;
    return json_incref(list);
}

enum gz_err suit_draft_store(const struct litigation_context *l, const struct account *by,
                             struct time now, struct suit_draft *d, struct buf *why)
{
    DEFER(json_unref) json_t *decided = screening_results_to_store(&d->loan.findings);
    const struct voucher     *seen = &d->loan.facts.rows;
    DEFER(json_unref) json_t *counted = loan_claim_encode_snapshot(&d->loan.claim);
    if (decided == NULL || counted == NULL) return GZ_MEMORY;
    TRY(save_interest_rules_with_draft_claim(l->settings, counted));
    TRY(json_put(counted, ADVERSE_SCREENED_MEMBER, json_integer(DRAFT_HAS_JUDGED_BALANCES)));
    json_t *history = NULL;
    TRY(correction_history_list(l->db, &d->loan.facts, d->loan.manual_edits, 0, &history));
    DEFER(json_unref) json_t *edits =
        json_pack("{s:I, s:o}", "last",
                  (json_int_t)suit_manual_edits_newest_id(d->loan.manual_edits), "rows", history);
    if (json_object_update(d->manual_edits, edits) != 0) return GZ_MEMORY;
    TRY(correction_history_add_drafters_texts(d->loan.suit, d->typed_fields, by->person, now,
                                              history));
    const struct suit_stored_content text = {
        d->loan.suit, decided, seen->records[seen->records_n - 1].seq, counted, d->manual_edits};
    TRY(suit_content_encrypt(l->bank, l->db, &text, &d->suit));
    DB_BEGIN(l->db);
    d->suit.drafted_by = by->id;
    d->suit.drafted_ms = now.s * 1000 + now.ns / 1000000;
    d->suit.approved_by = d->suit.approved_ms = 0;
    d->suit.note[0] = 0;
    TRY(check_suit_unchanged(l, by, d, why));
    if (d->suit.state != SUIT_DRAFTING)
        TRY(suit_version_next_number(l->db, &d->suit, &d->suit.version));
    d->suit.state = SUIT_DRAFTED;
    TRY(suit_save_copy_of_reviewed_draft(l->db, d->suit.id));
    TRY(suit_update(l->db, &d->suit));
    return db_commit(l->db);
}
