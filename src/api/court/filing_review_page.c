#include "api/court/filing_review_page.h"

#include <stdlib.h>

#include "api/court/filing_inbox.h"
#include "api/court/filing_review_summary_heading.h"
#include "app/court/answer/filed_complaint_rendering.h"
#include "app/court/comparison/suit_evidence_comparison.h"
#include "app/court/filing_file_storage.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/desk/filing_history.h"
#include "app/court/desk/suit_supervision.h"
#include "app/court/evidence/verify_filed_evidence.h"
#include "app/court/filing/decoded_suit.h"
#include "app/court/filing/filing_receipt_pdf.h"
#include "app/court/filing/clerk_case_corrections.h"
#include "app/court/filing/filing_review_checklist.h"
#include "app/court/filing/stored_verification_reports.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/filing/docket_recovery_after_restore.h"
#include "app/court/party/verification_report_pdf.h"
#include "app/court/cases_lost_in_restore.h"
#include "app/court/pleaded_facts.h"
#include "base/beijing.h"
#include "base/text.h"
#include "document/paper_head.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/court/loan_evidence_batches_held_by_court.h"

/* Everything loaded to build the review page of one filing. */
struct filing_review_context {
    const struct court_staff_context      *desk;
    struct filing_row                      filing;
    struct court_filer                     filer;
    enum inbox_tab                         inbox_view;
    struct stored_verification_reports     reports;
    struct decoded_suit                    decoded_suit;
    json_t                                *filing_rules, *matching_lost_cases;
    json_t                                *supplement_comparison;
    /* The result of comparing the suit's statements with its verified evidence records. For a later
     * filing in an existing case, only the evidence is checked. */
    struct suit_evidence_comparison_result comparison;
};
static void filing_review_context_fini(struct filing_review_context *l)
{
    decoded_suit_fini(&l->decoded_suit);
    json_decref(l->filing_rules);
    stored_verification_reports_fini(&l->reports);
    json_decref(l->matching_lost_cases);
    json_decref(l->supplement_comparison);
    suit_comparison_fini(&l->comparison);
    court_filer_fini(&l->filer);
    filing_row_fini(&l->filing);
}

/* --- building the JSON sections of a filing's review page ------------------------------------- */

/* Adds to a row of the evidence list the times at which its records were put on the blockchain,
 * taken from `verification`. */
static void add_evidence_recording_times(const json_t *verification, json_t *evidence_row)
{
    const json_t *records = json_object_get(verification, "records");
    json_t       *shown = json_array();
    for (size_t i = 0; i < json_array_size(records); i++) {
        json_t *record = json_copy(json_array_get(records, i));
        (void)json_object_del(record, "fields");
        (void)json_array_append_new(shown, record);
    }
    (void)json_object_update_new(
        evidence_row, json_pack("{s:O*, s:O*, s:o}", "fixing",
                                json_object_get(verification, "fixing"), "original_fixed",
                                json_object_get(verification, "original_fixed"), "records", shown));
}

static json_t *filed_evidence_json(const struct filing_review_context *l)
{
    json_t *list = json_array();
    for (size_t i = 0; i < l->decoded_suit.filing.evidence.n; i++) {
        const struct filed_evidence_item *item = &l->decoded_suit.filing.evidence.all[i];
        const struct evidence_result      found =
            evidence_result_of(&l->decoded_suit.results, item->number);
        char          key[TEXT_U64_SIZE];
        const json_t *report =
            json_object_get(l->reports.sections, text_of_u64((uint64_t)item->number, key));
        json_t *row = JSON_OBJECT_OF(
            PUT("number", item->number), PUT("name", item->name), PUT("source", item->source),
            PUT("proves", item->proves), PUT("sm3", item->sm3), PUT("result", found.code),
            PUT("result_label", label_of_code_in_acceptance_rules(l->filing_rules, found.code)),
            PUT_IF_ANY("id", found.id), PUT_IF_ANY("report", report));
        add_evidence_recording_times(json_array_get(l->comparison.evidence, i), row);
        (void)json_array_append_new(list, row);
    }
    return list;
}

static const char *label_of_slot(const struct filing_review_context *l, const char *slot)
{
    return pleaded_facts_label_document(&l->decoded_suit.filing, slot,
                                        label_of_code_in_acceptance_rules(l->filing_rules, slot));
}

static json_t *filed_documents_json(const struct filing_review_context *l)
{
    json_t *list = json_array();
    POOL_EACH(one, l->decoded_suit.filing.documents)
        (void)json_array_append_new(
            list, JSON_OBJECT_OF(PUT("slot", one->document_type),
                                 PUT("label", label_of_slot(l, one->document_type)),
                                 PUT("name", one->name), PUT("sm3", one->sm3)));
    return list;
}

/* Lists the court's reasons for requesting a supplement. Those that the automatic checks found are
 * marked "found", and the form preselects them. */
static json_t *reasons_to_request_supplement_json(const struct filing_review_context *l,
                                                  const struct review_checklist      *points)
{
    json_t *list = json_array();
    JSON_EACH(reason, json_object_get(l->filing_rules, "reasons")) {
        const char *code = json_member_str(reason, "code");
        bool        is_found = false;
        POOL_EACH(p, *points) is_found |= p->reason != NULL && strcmp(p->reason, code) == 0;
        (void)json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:b}", "code", code, "label",
                            label_of_code_in_acceptance_rules(l->filing_rules, code), "detail",
                            json_member_str(reason, "detail"), "found", is_found));
    }
    return list;
}

/* Lists the courts to which the filing can be transferred: all except the current one. */
static json_t *courts_to_transfer_to_json(const struct filing_review_context *l)
{
    json_t *list = json_array();
    JSON_EACH(court, json_object_get(l->filing_rules, "courts")) {
        const char *code = json_member_str(court, "code");
        if (strcmp(code, l->filing.court) != 0)
            (void)json_array_append_new(list, json_pack("{s:s, s:s}", "code", code, "name",
                                                        json_member_str(court, "name")));
    }
    return list;
}

/* --- the actions that the user may take on the filing ----------------------------------------- */

static bool user_may_perform_action(const struct filing_review_context *l, const char *action)
{
    return staff_may_perform_action(l->desk, action) &&
           !staff_court_is_appeal_court_for(l->desk, &l->filing);
}

static bool is_supplement_overdue(const struct filing_review_context *l)
{
    const struct date due = l->decoded_suit.status.supplement.due_by;
    return due.year != 0 && date_to_days(l->decoded_suit.today) > date_to_days(due);
}

/* Lists the actions that the review page offers as buttons, omitting those that would be refused.
 * staff_action_run_and_commit checks each action again when it is taken. */
static json_t *available_actions_json(const struct filing_review_context *l)
{
    static const struct {
        enum court_filing_state state;
        const char             *act;
    } rows[] = {{COURT_RECEIVED, "accept"},        {COURT_RECEIVED, "supplement"},
                {COURT_RECEIVED, "transfer"},      {COURT_SUPPLEMENT_DUE, "accept"},
                {COURT_SUPPLEMENT_DUE, "return"},  {COURT_SUPPLEMENT_DUE, "transfer"},
                {COURT_ACCEPTED, "notice"},        {COURT_CONCLUDED, "notice"},
                {COURT_RECEIVED, "refuse"},        {COURT_SUPPLEMENT_DUE, "refuse"},
                {COURT_RETURNED, "refuse"},        {COURT_ACCEPTED, "withdraw"},
                {COURT_ACCEPTED, "deem-withdrawn"}};
    json_t *acts = json_array();
    for (size_t i = 0; i < COUNT_OF(rows) && l->inbox_view != VIEW_APPROVED; i++) {
        if (rows[i].state != l->filing.state || !user_may_perform_action(l, rows[i].act)) continue;
        if (strcmp(rows[i].act, "return") == 0 && !is_supplement_overdue(l)) continue;
        if (strcmp(rows[i].act, "notice") == 0 && l->inbox_view != VIEW_NOTICE) continue;
        (void)json_array_append_new(acts, json_string(rows[i].act));
    }
    return acts;
}

/* Returns the data for correcting a wrongly registered case: the values that the clerk may correct,
 * and whether the clerk has passed the case to a judge for a ruling. NULL if the filing is not a
 * registered suit. */
static json_t *case_correction_options_json(const struct filing_review_context *l)
{
    static const char *const referrals[] = {
        [REFERRAL_NONE] = "none", [REFERRAL_OPEN] = "open", [REFERRAL_DISMISSED] = "dismissed"};
    const enum judge_referral_state referral = suit_judge_referral_state(&l->filing);
    const bool                      may_correct = user_may_perform_action(l, "correct");
    const bool goes_on = l->filing.state == COURT_ACCEPTED && referral == REFERRAL_NONE;
    if (l->filing.parent_filing_id != 0 ||
        (l->filing.state != COURT_ACCEPTED && l->filing.state != COURT_CONCLUDED))
        return NULL;
    return json_pack("{s:o, s:s, s:b, s:b, s:b}", "values",
                     case_correctable_values_json(l->decoded_suit.filing.stored), "referral",
                     referrals[referral], "can_correct", may_correct, "can_pass_on",
                     may_correct && goes_on, "can_rule",
                     user_may_perform_action(l, "uphold") && referral == REFERRAL_OPEN);
}

struct pending_motion_collector {
    const struct filing_review_context *review;
    json_t                             *list;
};

static enum gz_err add_motion_if_pending(void *ctx, const struct filing_row *f)
{
    const struct pending_motion_collector *r = ctx;
    if (f->state != COURT_RECEIVED) return GZ_OK;
    json_t *one = json_pack("{s:s, s:I, s:s}", "reference", f->reference, "version",
                            (json_int_t)f->version, "kind_label",
                            label_of_code_in_acceptance_rules(r->review->filing_rules, f->kind));
    return json_append(r->list, one);
}

/* Lists the suit's pending motions, if the reader may rule on them. */
static json_t *pending_motions_json(const struct filing_review_context *l)
{
    struct pending_motion_collector r = {l, json_array()};
    if (user_may_perform_action(l, "grant"))
        (void)!filing_row_list_follow_ups(l->desk->db, l->filing.id, add_motion_if_pending, &r);
    return r.list;
}

/* --- loading the filing and assembling its review page ---------------------------------------- */

static enum gz_err load_filing_for_review(struct filing_review_context *l, struct bytes reference,
                                          struct buf *why)
{
    const struct court_staff_context *d = l->desk;
    const struct court_filing_rules  *policy =
        court_rules_in_force_on(d->court->rules, date_in_beijing(d->now));
    TRY(staff_find_accessible_filing(d, reference, &l->filing, why));
    TRY(court_filer_load_by_id(d->court, d->db, l->filing.filer_id, &l->filer));
    TRY(inbox_tab_of_filing(d, &l->filing, &l->inbox_view));
    TRY(decoded_suit_init(&l->decoded_suit, d, &l->filing));
    l->filing_rules = json_parse(policy->text);
    if (l->filing_rules == NULL) return GZ_CORRUPT;
    TRY(stored_verification_reports_read(d, &l->filing, &l->reports));
    TRY(lost_cases_list_matching_suit(d->db, &l->filing, &l->matching_lost_cases));
    TRY(l->filing.parent_filing_id == 0
            ? suit_comparison_compute_and_store(&l->decoded_suit, &l->comparison)
            : filed_evidence_verify(d, &l->filing, &l->decoded_suit.filing,
                                    &l->comparison.evidence));
    return compare_newest_supplement_with_request(d, &l->filing, &l->decoded_suit.status,
                                                  l->filing_rules, &l->supplement_comparison);
}

static struct filing_review_input build_filing_review_input(const struct filing_review_context *l)
{
    return (struct filing_review_input){.filing = &l->decoded_suit.filing,
                                        .results = &l->decoded_suit.results,
                                        .acceptance_rules = l->filing_rules,
                                        .similar_cases = l->matching_lost_cases,
                                        .supplement_result = l->supplement_comparison,
                                        .comparisons = l->comparison.outcome.checks,
                                        .today = date_in_beijing(l->desk->now)};
}

static enum gz_err add_automatic_check_results_to_json(const struct filing_review_context *l,
                                                       json_t                             *out)
{
    const struct filing_review_input                     in = build_filing_review_input(l);
    DEFER(review_checklist_fini) struct review_checklist checks = {0};
    TRY(automatic_check_results_build(&in, &checks));
    json_t *members = json_pack(
        "{s:o, s:o, s:O*}", "heading",
        review_heading_json(&checks, l->comparison.evidence, l->supplement_comparison), "checks",
        automatic_check_results_json(&checks), "asked", l->supplement_comparison);
    return json_object_update_new(out, members) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err filing_review_add_check_results_to_json(const struct court_staff_context *d,
                                                    struct bytes reference, json_t *out,
                                                    struct buf *why)
{
    DEFER(filing_review_context_fini) struct filing_review_context l = {.desk = d};
    TRY(load_filing_for_review(&l, reference, why));
    return l.filing.parent_filing_id == 0 ? add_automatic_check_results_to_json(&l, out) : GZ_OK;
}

/* Returns the complaint generated from the filing's structured fields, or JSON null if generating
 * fails. The clerk can then still read the filed PDF. */
static json_t *generated_complaint_json(const struct filing_review_context *l)
{
    DEFER(buf_fini) struct buf       text = {0};
    struct filing_rules_court        court = {0};
    char                             name[256];
    const struct court_filing_rules *policy =
        court_rules_in_force_on(l->desk->court->rules, date_in_beijing(l->desk->now));
    (void)filing_rules_find_court(policy, bytes_str(l->filing.court), &court);
    (void)snprintf(name, sizeof name, "%.*s", (int)court.name.n, (const char *)court.name.p);
    DEFER(json_unref) json_t *line = filing_without_dropped_parties(l->decoded_suit.filing.stored);
    const struct filed_complaint c = {line, name};
    if (filed_complaint_render_json(&c, &text) != GZ_OK) return json_null();
    return json_parse(buf_bytes(&text));
}

/* Lists the docket entries that were lost in a database restore after the filer had been notified
 * of them, so that staff can enter them again. */
static json_t *docket_entries_lost_in_restore_json(const struct filing_review_context *l)
{
    DEFER(json_unref) json_t *lost_entries = NULL;
    json_t                   *list = json_array();
    if (staff_court_is_appeal_court_for(l->desk, &l->filing) ||
        lost_docket_entries_of_filing_json(l->desk->db, &l->filing, &lost_entries) != GZ_OK)
        return list;
    JSON_EACH(row, lost_entries) {
        const json_t             *entry = json_object_get(row, "entry");
        const struct docket_entry e = docket_entry_decode(entry);
        const enum act            act = permission_to_reenter_docket_entry(&e);
        (void)json_array_append_new(
            list,
            json_pack("{s:O, s:b, s:s, s:s, s:O, s:O*, s:O*}", "id", json_object_get(row, "id"),
                      "is_his", account_role_allows(&l->desk->user, act), "who",
                      role_label(permission_first_allowed_role(act)), "label",
                      label_of_code_in_acceptance_rules(l->filing_rules, e.code_name), "at",
                      json_object_get(entry, "at"), "text", json_object_get(entry, "text"), "files",
                      json_object_get(entry, "files")));
    }
    return list;
}

static enum gz_err add_review_page_sections(const struct filing_review_context *l, json_t *out,
                                            const struct review_checklist *points)
{
    json_t *docket = filing_history_labelled_docket(&l->decoded_suit.status, l->filing_rules,
                                                    l->decoded_suit.filing.participants_json);
    const struct {
        const char *name;
        json_t     *value;
    } members[] = {{"points", review_checklist_json(points)},
                   {"complaint", generated_complaint_json(l)},
                   {"evidence", filed_evidence_json(l)},
                   {"unproved", json_incref(json_object_get(l->reports.sections, "unproved"))},
                   {"ledger_form", json_string(describe_who_operates_ledger(
                                       log_service_policy(l->desk->court->records->log)))},
                   {"documents", filed_documents_json(l)},
                   {"docket", docket},
                   {"reasons", reasons_to_request_supplement_json(l, points)},
                   {"courts", courts_to_transfer_to_json(l)},
                   {"acts", available_actions_json(l)},
                   {"cases", json_incref(l->matching_lost_cases)},
                   {"registration", case_correction_options_json(l)},
                   {"told", docket_entries_lost_in_restore_json(l)},
                   {"requests", pending_motions_json(l)}};
    int failed = 0;
    for (size_t i = 0; i < COUNT_OF(members); i++)
        if (members[i].value != NULL)
            failed |= json_object_set_new(out, members[i].name, members[i].value);
    if (failed != 0) return GZ_MEMORY;
    if (l->filing.parent_filing_id == 0)
        TRY(json_put(out, "records",
                     repayment_review_json(&l->comparison.outcome.repayment_review)));
    TRY(filing_history_add_staff_details(l->desk, &l->filing, docket));
    return add_automatic_check_results_to_json(l, out);
}

enum gz_err filing_review_build_json(const struct court_staff_context *d, struct bytes reference,
                                     json_t **out, struct buf *why)
{
    DEFER(filing_review_context_fini) struct filing_review_context l = {.desk = d};
    DEFER(review_checklist_fini) struct review_checklist           points = {0};
    TRY(load_filing_for_review(&l, reference, why));
    /* Notes that this clerk has opened the suit. A failure is ignored, so that the page opens even
     * if the disk is full. */
    if (!staff_court_is_appeal_court_for(d, &l.filing))
        (void)!supervision_record_reviewing_clerk(d, &l.filing);
    const struct filing_review_input in = build_filing_review_input(&l);
    const struct filing_content     *line = &l.decoded_suit.filing;
    const struct court_status       *status = &l.decoded_suit.status;
    TRY(review_checklist_build(&in, &points));
    *out = JSON_OBJECT_OF(
        PUT("organisation", l.filer.name), PUT("reference", l.filing.reference),
        PUT("version", l.filing.version), PUT("view", inbox_tab_api_name(l.inbox_view)),
        PUT("view_label", l.inbox_view == VIEW_CLOSED || l.inbox_view == VIEW_ACCEPTED
                              ? court_filing_state_label(l.filing.state)
                              : inbox_tab_display_label(l.inbox_view)),
        PUT("kind", l.filing.kind),
        PUT("kind_label", label_of_code_in_acceptance_rules(l.filing_rules, l.filing.kind)),
        PUT_IF(line->cause[0] != 0, "cause", line->cause),
        PUT_IF(line->amount[0] != 0, "amount", line->amount),
        PUT("received_at", status->received_at),
        PUT_IF_ANY("due", json_of_date_unless_unset(status->accept_by)),
        PUT_IF_ANY("supplement", json_member_as_const(status->stored, "supplement")),
        PUT_IF(status->case_number[0] != 0, "case_number", status->case_number),
        PUT_IF_ANY("fee", json_member_as_const(status->stored, "fee")));
    return *out == NULL ? GZ_MEMORY : add_review_page_sections(&l, *out, &points);
}

/* --- downloading a filing's files ------------------------------------------------------------- */

const char *safe_download_media_type(const char *media_type)
{
    static const char *const types[] = {"application/pdf", "image/jpeg", "image/png"};
    for (size_t i = 0; i < COUNT_OF(types); i++)
        if (strcmp(types[i], media_type) == 0) return types[i];
    return media_type[0] == 0 || strncmp(media_type, "text/", 5) == 0 ? "text/plain; charset=utf-8"
                                                                      : "application/octet-stream";
}

enum gz_err filing_review_read_file(const struct court_staff_context *d, struct bytes reference,
                                    struct bytes sm3, const char **media_type, struct buf *out,
                                    struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row   f = {0};
    DEFER(court_filer_fini) struct court_filer filer = {0};
    struct hash                                digest;
    struct upload                              u;
    bool                                       is_delivery = false;
    TRY(staff_find_accessible_filing(d, reference, &f, why));
    *media_type = "application/pdf";
    if (bytes_eq(sm3, BYTES_LIT("receipt.pdf"))) return filing_receipt_pdf(d, &f, out);
    if (bytes_eq(sm3, BYTES_LIT("report.pdf"))) {
        DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
        TRY(case_with_defendants_load(&c, d, f.id));
        return verification_report_pdf(&c, (struct document_requester){READER_COURT, 0}, out);
    }
    if (bytes_eq(sm3, BYTES_LIT("receipt"))) {
        DEFER(court_status_fini) struct court_status status = {0};
        TRY(court_status_parse(buf_bytes(&f.status), NULL, &status));
        *media_type = safe_download_media_type("");
        return buf_add_str(out, status.receipt);
    }
    if (text_from_hex(sm3, digest.b, sizeof digest.b) != GZ_OK) return GZ_MISSING;
    TRY(upload_find_in_filing(d->db, f.id, &digest, &u));
    TRY(loan_evidence_batch_exists_for_zip(d->db, f.id, u.id, &is_delivery));
    /* The ZIP of loan records that a plaintiff sent is not served here. Only a judge may read it,
     * through a separate download (app/court/desk/loan_records_download.h). */
    if (is_delivery) return GZ_MISSING;
    TRY(court_filer_load_by_id(d->court, d->db, f.filer_id, &filer));
    *media_type = safe_download_media_type(u.media_type);
    return court_file_read(d->court, &filer, &u, DESK_FILE_MAX, out);
}
