#include "api/litigation/suit/suit_view.h"

#include <stdio.h>

#include "app/audit_note.h"
#include "app/docket_decoding.h"
#include "app/docket_text.h"
#include "app/litigation/deadline/loan_work_during_business_suspension.h"
#include "app/litigation/history/acts/hand_in.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/settle/suit_totals.h"
#include "app/litigation/history/settle/unknown_cash.h"
#include "app/litigation/draft/remainder_suit.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/lists/suit_report_figures.h"
#include "app/litigation/collected/fill_suit_from_robot_data.h"
#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/draft/draft_forecast.h"
#include "app/litigation/draft/validate_suit_documents.h"
#include "app/litigation/draft/screen_loan_for_suit.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/draft/suit_fact_provenance.h"
#include "app/litigation/filing/lacking_loan.h"
#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/filing/review_suit_draft.h"
#include "app/litigation/suit/apply_record_corrections.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "document/civil_complaint_docx.h"
#include "document/court_document_pdf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/litigation/bank_sync_state_with_court.h"
#include "store/litigation/suit_handover.h"

void suit_view_fini(struct suit_view *v)
{
    loaded_suit_fini(&v->loaded);
    suit_fini(&v->row);
    loan_facts_fini(&v->facts);
    json_decref(v->suit);
    suit_gate_fini(&v->problems);
    *v = (struct suit_view){0};
}

/* Finds a suit by its reference number or by its loan's ID. A suit whose first draft was never
 * completed counts as absent. So does a loan's judged suit once its remainder is overdue. */
static enum gz_err find_suit_or_loan_by_id(const struct litigation_context *l, struct bytes id,
                                           struct date today, struct suit *s, struct matter *m)
{
    struct db  *db = l->db;
    bool        needs_new_suit = false;
    enum gz_err e = suit_get(db, id, s);
    int64_t     matter_id = s->matter_id;
    if (e == GZ_MISSING) {
        TRY(search_matter(db, id, &matter_id));
        e = suit_get_newest_of_loan(db, matter_id, s);
        needs_new_suit = e == GZ_OK && remainder_suit_is_due(l, s, today);
    }
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (s->state == SUIT_DRAFTING || needs_new_suit) {
        suit_fini(s);
        *s = (struct suit){0};
    }
    return matter_get_id(db, matter_id, m);
}

/* For a loan that has no suit yet, fills the view with a preview of the suit that could be drafted
 * today. */
static enum gz_err fill_view_for_loan_without_suit(const struct litigation_context *l,
                                                   const char *handle, struct time now,
                                                   struct suit_view *v, struct buf *why)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    TRY(loan_screen_for_suit(
        l,
        &(struct loan_screening_request){.loan = bytes_str(handle), .today = date_in_beijing(now)},
        &s, why));
    TRY(draft_forecast_add(l, now, &s));
    v->suit = s.suit == NULL ? json_null() : json_incref(s.suit);
    v->problems.findings = s.findings;
    s.findings = (struct screening_results){0};
    v->facts = s.facts;
    s.facts = (struct loan_facts){0};
    return GZ_OK;
}

static enum gz_err fill_view_from_suit(const struct litigation_context *l, const char *handle,
                                       struct suit_view *v, struct buf *why)
{
    const char       *sentence = "";
    const enum gz_err e =
        loan_facts_read(l->bank, l->db, false, bytes_str(handle), &v->facts, &sentence);
    if (e != GZ_OK) (void)buf_add_str(why, sentence);
    TRY(e);
    json_t *suit;
    TRY(suit_problems_read(l, &v->loaded, &v->problems));
    TRY(loaded_suit_get_json(&v->loaded, &suit));
    v->suit = json_incref(suit);
    return GZ_OK;
}

enum gz_err suit_view_open(const struct litigation_context *l,
                           const struct permission_request *permit, struct bytes id,
                           struct time now, struct suit_view *out, struct buf *why)
{
    struct matter m;
    out->today = date_in_beijing(now);
    out->loaded = loaded_suit_init(l->bank, l->db, &out->row);
    enum gz_err e = find_suit_or_loan_by_id(l, id, out->today, &out->row, &m);
    audit_note_set_suit_for_next_loan(bytes_str(out->row.reference));
    /* Skip the access check if the loan's data were destroyed, because the page then reveals
     * nothing else. */
    if (e == GZ_OK && !matter_is_erased(&m))
        e = loan_check_user_access_and_audit(l->bank, l->db, permit, m.id);
    if (e == GZ_MISSING) (void)buf_add_str(why, "案件不存在，或属于其他支行");
    TRY(e);
    TRY(out->row.id == 0 ? fill_view_for_loan_without_suit(l, m.handle, now, out, why)
                         : fill_view_from_suit(l, m.handle, out, why));
    return suit_status_read_with_entries(l, &out->loaded, &out->status);
}

bool suit_view_has_record(const struct suit_view *v, struct bytes id)
{
    for (size_t i = 0; i < v->facts.rows.records_n; i++)
        if (bytes_eq(v->facts.rows.records[i].id, id)) return true;
    return false;
}

/* Adds the field "sums" to the page: the amounts of the debt calculation totalled by kind, such as
 * {"interest":"2349.00", …}. Payments count as positive. */
static enum gz_err add_claim_totals_to_page(const struct suit_view *v, json_t *page)
{
    const json_t *result = json_object_get(v->suit, "result");
    const json_t *steps = json_object_get(result, "steps");
    json_t       *sums = json_object();
    json_object_set_new(page, "sums", sums);
    JSON_EACH(step, steps) {
        const char  *kind = json_string_value(json_object_get(step, "kind"));
        const char  *text = json_string_value(json_object_get(step, "amount"));
        struct money amount = {0}, sum = {0};
        if (kind == NULL || text == NULL) return GZ_CORRUPT;
        TRY(money_decode(bytes_str(text + (text[0] == '-')), &amount));
        const char *before = json_string_value(json_object_get(sums, kind));
        if (before != NULL) TRY(money_decode(bytes_str(before), &sum));
        TRY(money_add(sum, amount, &sum));
        json_object_set_new(sums, kind, json_of_money(sum));
    }
    return GZ_OK;
}

struct suit_history_builder {
    struct db  *db;
    const char *reference;
    json_t     *list;
};

static const char *suit_history_event_label(struct bytes action)
{
    static const char *const label[][2] = {
        {"suit_drafted", "起草"},
        {"suit_approved", "复核通过"},
        {"suit_returned", "退回起草人"},
        {"suit_dropped", "放弃起诉"},
        {"suit_filed", "提交法院"},
        {HAND_IN_AUDIT_ACTION, "登记已提交"},
        {SUIT_RELEASED_ACTION, "期限将满，准许提交"},
        {"suit_filed_again", "按原内容再次提交法院"},
        {"suit_taken_over", "依法院清单接管"},
        {LACKING_LOAN_ANSWERED, "核实表中没有的贷款仍有欠款"},
        {"suit_change_reasoned", "记录有变更，说明按原内容继续的理由"},
        {"suit_change_confirmed", "确认按原内容继续"}};
    for (size_t i = 0; i < COUNT_OF(label); i++)
        if (bytes_eq(action, bytes_str(label[i][0]))) return label[i][1];
    return NULL;
}

static enum gz_err add_audited_action_to_history(void *ctx, int64_t, const struct audit *a)
{
    const struct suit_history_builder *x = ctx;
    const char                        *label = suit_history_event_label(a->action);
    struct account                     by;
    char                               at[TIME_TEXT_SIZE];
    if (label == NULL || !bytes_starts(a->detail, bytes_str(x->reference))) return GZ_OK;
    const enum gz_err e = account_get(x->db, a->who, &by);
    const struct time then = {.s = a->at_ms / 1000};

    json_t *event = json_pack(
        "{s:s, s:s%, s:s, s:s, s:s}", "at", time_encode(then, BEIJING_MINUTES, at), "code",
        a->action.p, a->action.n, "what", label, "tone", "", "by", e == GZ_OK ? by.person : "");
    return json_append(x->list, event);
}

/* Appends the suit's docket entries to the history shown on the suit's page. The dockets of
 * follow-up filings are left out, because "accepted" there may only mean that the court received
 * the material. */
static enum gz_err add_docket_to_history(const struct court_status *status, const json_t *labels,
                                         json_t *list)
{
    const struct docket *d = &status->progress.docket;
    for (size_t i = 0; i < d->stored_entries_n; i++) {
        const struct docket_entry *e = &d->stored_entries[i];
        /* A hearing's entry is dated by when the court scheduled the hearing, not by the day of the
         * hearing. */
        const bool                 is_hearing = e->code == DOCKET_HEARING;
        const char                *label = is_hearing ? "排定开庭" : docket_entry_label(labels, e);
        if (label[0] == 0) continue;
        json_t *event =
            json_pack("{s:O, s:s+, s:s, s:s}", "at",
                      json_object_get(docket_entry_stored_json(status->stored, e), "at"), "what",
                      label, docket_entry_suffix_if_cancelled(e), "tone", "", "by", "法院");
        if (!is_hearing && e->on.year != 0) json_object_set_new(event, "on", json_of_date(e->on));
        if (!e->is_struck) json_object_set_new(event, "is_in_course", json_true());
        TRY(json_append(list, event));
    }
    return GZ_OK;
}

static enum gz_err add_court_docket_to_suit_history(struct db                 *db,
                                                    const struct court_status *status, json_t *list)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(db, &feed));
    DEFER(json_unref) json_t *rules = json_parse(buf_bytes(&feed.court_rules));
    return add_docket_to_history(status, json_object_get(rules, "labels"), list);
}

static enum gz_err add_handover_to_history(void *list, const struct suit_handover *h)
{
    DEFER(buf_fini) struct buf label = {0};
    char                       at[TIME_TEXT_SIZE];
    TRY(buf_addf(&label, "案件由%.*s移交给%.*s：%.*s", (int)h->from_person.n,
                 (const char *)h->from_person.p, (int)h->to_person.n, (const char *)h->to_person.p,
                 (int)h->reason.n, (const char *)h->reason.p));
    return json_append(
        list, JSON_OBJECT_OF(
                  PUT("at", time_encode((struct time){.s = h->at_ms / 1000}, BEIJING_MINUTES, at)),
                  PUT("code", "suit_handed_over"), PUT("what", buf_bytes(&label)), PUT("tone", ""),
                  PUT("by", h->by_person)));
}

static enum gz_err add_responsible_officer_to_page(struct db *db, const struct suit *s,
                                                   json_t *page)
{
    struct account officer;
    if (s->id == 0) return GZ_OK;
    TRY(suit_officer_get(db, s->id, &officer.id));
    TRY(account_get_by_id(db, officer.id, &officer));
    return json_put(page, "officer", json_string(officer.person));
}

static enum gz_err add_history_to_page(const struct litigation_context *l,
                                       const struct suit_view *v, json_t *page)
{
    json_t *list = NULL;
    TRY(suit_loan_timeline_json(&v->facts, v->suit, &list));
    json_object_set_new(page, "history", list);
    struct suit_history_builder x = {l->db, v->row.reference, list};
    if (v->row.id == 0) return GZ_OK;
    TRY(audit_list_matter(l->db, bytes_str(v->facts.matter), add_audited_action_to_history, &x));
    TRY(suit_handovers_list_of_suit(l->db, v->row.id, add_handover_to_history, list));
    return add_court_docket_to_suit_history(l->db, v->status.status, list);
}

static bool needs_corrected_documents(const struct suit_view *v)
{
    return suit_needs_corrected_documents(&v->status) &&
           !suit_documents_changed_since_sent(&v->row, &v->status);
}

static const struct suit_permission granted = {.is_granted = true};

static struct suit_permission refused_permission(struct bytes reason)
{
    struct suit_permission p = {0};
    (void)snprintf(p.refusal, sizeof p.refusal, "%.*s", (int)reason.n, (const char *)reason.p);
    return p;
}

/* The page lists the details of a hold elsewhere. */
static struct suit_permission gate_permission_of(const struct suit_view *v, enum suit_way way)
{
    const enum suit_hold   hold = suit_gate_hold(&v->problems, way);
    struct suit_permission p = {0};
    if (hold == SUIT_HOLD_NONE) return granted;
    (void)snprintf(p.refusal, sizeof p.refusal, "%s：%s", suit_hold_title(hold),
                   hold == SUIT_HOLD_OUTDATED    ? "重新起草前，不能复核或提交。"
                   : hold == SUIT_HOLD_STOPPED   ? BUSINESS_STOP_ADVICE "。"
                   : hold == SUIT_HOLD_IMPORTING ? "请在导入完成后办理。"
                   : hold == SUIT_HOLD_LACKING   ? "请先在案件页核实是否已结清。"
                                                 : "处理前，不能复核或提交。");
    return p;
}

static struct suit_permission filing_permission_of(const struct account   *who,
                                                   const struct suit_view *v)
{
    if (v->row.state != SUIT_APPROVED) return refused_permission(BYTES_LIT("复核通过后方可提交"));
    const struct suit_permission by_gate = gate_permission_of(v, SUIT_WAY_FILING);
    if (!by_gate.is_granted) return by_gate;
    if (needs_corrected_documents(v))
        return refused_permission(
            BYTES_LIT("请先按法院所列事项修改并重新起草，经另一人复核后再提交补正。"));
    return account_role_allows(who, ACT_SUIT_FILE)
               ? granted
               : refused_permission(BYTES_LIT("由经办人提交。"));
}

static struct suit_permission review_permission_of(const struct account   *who,
                                                   const struct suit_view *v,
                                                   enum suit_draft_action  act)
{
    DEFER(buf_fini) struct buf why = {0};
    if (v->row.id == 0) return refused_permission(BYTES_LIT("尚未起草"));
    if (suit_check_review_allowed(v->loaded.db, who, act, &v->row, &why) != GZ_OK)
        return refused_permission(why.n > 0 ? buf_bytes(&why)
                                            : BYTES_LIT("无法核对操作权限：请刷新页面"));
    return act == SUIT_APPROVE ? gate_permission_of(v, SUIT_WAY_APPROVAL) : granted;
}

static json_t *refusal_reasons_json(const struct suit_view *v)
{
    return JSON_OBJECT_OF(PUT("approve", v->may.approve.refusal),
                          PUT("return", v->may.give_back.refusal), PUT("drop", v->may.drop.refusal),
                          PUT("draft", v->may.draft.refusal), PUT("file", v->may.file.refusal),
                          PUT("download", v->may.download.refusal));
}

/* If the loan has changed since drafting, loads or creates the staff's task to inform the court.
 * Also reloads the suit's status, because such a task can stop documents from being sent. */
static enum gz_err load_task_to_report_loan_change(const struct litigation_context *l,
                                                   struct suit_view                *v)
{
    if (v->problems.changes.rows == NULL) return GZ_OK;
    loaded_suit_clear_cached_filings(&v->loaded);
    TRY(loaded_suit_check_loan_changes(l, &v->loaded, NULL));
    TRY(suit_status_read_with_entries(l, &v->loaded, &v->status));
    return suit_get_loan_change_task(l->db, &v->row, &v->task);
}

/* Sets the suit's case number to the one that bank staff copied by hand from the court's notice of
 * acceptance. A court's website may never report the number. */
static enum gz_err use_case_number_typed_by_officer(struct db *db, const struct suit_view *v,
                                                    json_t *filed)
{
    DEFER(manual_entries_fini) struct manual_entries entries = {0};
    const enum gz_err e = manual_entries_read(db, &v->facts, &entries);
    POOL_EACH(entry, entries)
        if (entry->kind == EVENT_ACCEPTED && entry->state == ENTERED_IN_FORCE &&
            strcmp(entry->suit, v->row.reference) == 0)
            json_member_set(filed, "case_number", bytes_str(entry->case_no));
    return e == GZ_CORRUPT ? GZ_OK : e;
}

static enum gz_err add_filing_status_to_page(struct suit_view *v, json_t *page)
{
    const struct suit_filings *filings;
    TRY(loaded_suit_get_filings(&v->loaded, &filings));
    const bool is_later_draft = v->status.route == SUIT_ROUTE_BY_HAND &&
                                !hash_eq(v->row.content_hash, v->status.submitted_version_hash);
    if (is_later_draft) TRY(json_put(page, "is_later_draft", json_true()));
    if (suit_route_is_told_by_staff(v->status.route))
        return json_put(page, "is_at_counter", json_true());
    if (!v->status.is_filed) return GZ_OK;
    json_t *filed = suit_filing_status_json(filings, &v->status);
    TRY(json_put(page, "filed", filed));
    if (v->status.status->case_number[0] == 0)
        TRY(use_case_number_typed_by_officer(v->loaded.db, v, filed));
    json_object_set_new(filed, "is_waiting", json_boolean(needs_corrected_documents(v)));
    return GZ_OK;
}

/* Adds the suit's current stage and the amount owed today to the page, because the suit's own
 * amounts date from its draft. Both are omitted if the loan's history cannot be read. */
static enum gz_err add_suit_stage_and_debt_to_page(const struct litigation_context *l,
                                                   struct suit_view *v, json_t *page)
{
    DEFER(loan_history_free) struct loan_history *history = NULL;
    const struct loan_facts *all = v->facts.rows.unpublished == 0 ? &v->facts : NULL;

    const enum gz_err e = v->row.id != 0
                              ? loan_history_build_for_suit(l, &v->loaded, all, v->today, &history)
                              : loan_history_read(l, v->facts.matter_id, v->today, &history);
    if (e != GZ_OK) return e == GZ_MEMORY || e == GZ_IO ? e : GZ_OK;
    if (v->row.id != 0) TRY(add_suit_stage_to_page_json(&v->loaded, history, v->today, page));
    const struct suit_in_history *suit = loan_history_suit_by_reference(history, v->row.reference);
    if (suit_route_is_told_by_staff(v->status.route))
        json_member_set(page, "case_number", bytes_str(suit->case_number));
    /* The complaint names the court that received it, which may have transferred the suit. */
    if (suit_last_event_of_kinds(history, v->row.reference, ON(ACCEPTED)) != NULL &&
        bytes_ends(bytes_str(suit->court), BYTES_LIT("法院")))
        json_member_set(page, "court", bytes_str(suit->court));
    TRY(json_put(page, "recovered", json_of_money(money_of_fen(suit_recovered_fen(suit)))));
    const struct optional_amount all_cash = suit_totals_all_cash(history, suit);
    if (all_cash.is_known) TRY(json_put(page, "recovered_in_all", json_of_money(all_cash.sum)));
    if (unknown_cash_follows_total(history, suit))
        TRY(json_put(page, "lacks_later_cash", json_true()));
    json_t *owed = debt_full_json(history, v->row.id == 0 ? NULL : v->row.reference, v->today);
    return json_put(page, "owed", owed);
}

static enum gz_err create_suit_page_base_json(const struct litigation_context *l,
                                              struct suit_view *v, json_t **out)
{
    if (v->row.id != 0) return suit_with_problems_json(l, &v->loaded, &v->problems, out);
    const struct screening_results *f = &v->problems.findings;
    *out = json_pack("{s:s, s:s, s:s, s:i, s:s, s:o?, s:O}", "reference", "", "state", "none",
                     "label", "尚未起草", "version", 0, "note", "", "findings",
                     f->n > 0 || f->is_checked ? screening_results_json(f) : NULL, "suit", v->suit);
    if (*out == NULL) return GZ_MEMORY;
    suit_copy_summary_fields(*out, v->suit);
    return GZ_OK;
}

/* A new draft is asked about before the screening job has noted it as the loan's suit. */
static enum gz_err load_lacking_file(const struct litigation_context *l, struct suit_view *v)
{
    struct sheet_presence p;
    if (v->row.id == 0 || v->row.state == SUIT_DROPPED) return GZ_OK;
    TRY(lacking_loan_of_suit(l, &v->row, &p));
    const bool is_held = v->problems.reasons[SUIT_HOLD_LACKING].n > 0;
    const bool is_draft = !v->status.is_filed && v->row.state != SUIT_ENTERED;
    if (p.loan_id != 0 && (is_held || (!is_draft && p.undecided_suit_id == v->row.id)))
        v->lacking_since = date_of_days(p.file_day);
    return GZ_OK;
}

enum gz_err suit_view_prepare_page(const struct litigation_context *l, const struct account *who,
                                   struct suit_view *v)
{
    TRY(load_task_to_report_loan_change(l, v));
    TRY(load_lacking_file(l, v));
    v->may.approve = review_permission_of(who, v, SUIT_APPROVE);
    v->may.give_back = review_permission_of(who, v, SUIT_RETURN);
    v->may.drop = review_permission_of(who, v, SUIT_DROP);
    v->may.draft = account_role_allows(who, ACT_SUIT_DRAFT)
                       ? granted
                       : refused_permission(BYTES_LIT("由经办人起草。"));
    v->may.file = filing_permission_of(who, v);
    v->may.download =
        v->row.state == SUIT_APPROVED ? gate_permission_of(v, SUIT_WAY_DOWNLOAD) : granted;
    v->may.release.is_granted = suit_user_may_release(l, who, &v->row, &v->problems);
    return GZ_OK;
}

enum gz_err suit_view_json(const struct litigation_context *l, struct suit_view *v, json_t **out)
{
    DEFER(json_unref) json_t *page = NULL;
    json_t                   *suit = v->suit, *evidence, *balances;
    struct money              daily;
    TRY(create_suit_page_base_json(l, v, &page));
    json_object_set_new(page, "id", json_string(v->facts.matter));
    DEFER(json_unref) json_t *items = suit_evidence_list_items(suit);
    TRY(suit_evidence_json_with_recording_delays(l, &v->facts, items, &evidence));
    json_object_set_new(page, "evidence", evidence);
    TRY(suit_compare_principal_with_bank_books(&v->facts, suit, &balances));
    json_object_set_new(page, "balances", balances);
    if (v->task.from_seq != 0) {
        json_t *task = json_object();
        TRY(json_put(page, "change_task", task));
        TRY(changed_loan_task_add_to_json(&v->task, task));
    }
    TRY(add_filing_status_to_page(v, page));
    TRY(add_claim_totals_to_page(v, page));
    TRY(add_suit_stage_and_debt_to_page(l, v, page));
    if (claim_calculate_daily_penalty(suit, &daily) == GZ_OK)
        json_object_set_new(page, "daily", json_of_money(daily));
    if (claim_calculate_daily_interest(suit, &daily) == GZ_OK)
        json_object_set_new(page, "daily_all", json_of_money(daily));
    TRY(add_history_to_page(l, v, page));
    TRY(add_responsible_officer_to_page(l->db, &v->row, page));
    json_object_set_new(page, "refused", refusal_reasons_json(v));
    if (v->status.progress.stage == STAGE_SUPPLEMENT)
        json_member_set(page, "clerk_says", bytes_str(court_status_clerk_remark(v->status.status)));
    *out = json_incref(page);
    return GZ_OK;
}

/* Parses the suit's JSON text, from which its documents are generated. If no suit is drafted yet,
 * it parses a provisional text, which it writes to *preview. GZ_MALFORMED: too many facts are
 * missing. */
static enum gz_err parse_suit_json_text(struct suit_view *v, struct buf *preview,
                                        struct parsed_suit **out)
{
    struct bytes text;
    if (!json_is_object(v->suit)) return GZ_MALFORMED;
    if (v->row.id != 0) {
        TRY(loaded_suit_get_json_text(&v->loaded, &text));
        return suit_parse(text, out);
    }
    DEFER(json_unref) json_t *bare = suit_copy_with_placeholder_evidence(v->suit);
    TRY(json_add_text(bare, preview));
    return suit_parse(buf_bytes(preview), out);
}

struct document_json_writer {
    struct buf *out;
    size_t      n;
};

static enum gz_err append_document_json(void *ctx, const char *name, const struct paper *p)
{
    struct document_json_writer *x = ctx;
    TRY(buf_add_all(x->out, x->n++ > 0 ? "," : "", "{\"name\":\"", name, "\",\"paper\":"));
    TRY(court_document_to_json(p, x->out));
    return buf_add_byte(x->out, '}');
}

enum gz_err suit_view_write_documents(const struct litigation_context *l, struct suit_view *v,
                                      struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf            text = {0};
    DEFER(parsed_suit_free) struct parsed_suit *opened = NULL;
    DEFER(json_unref) json_t                   *sources = NULL, *collected = NULL;
    struct document_json_writer                 x = {out, 0};
    TRY(suit_field_source_records_json(&v->facts, v->suit, &sources));
    TRY(loan_collected_data_read(l, &v->facts, &collected));
    TRY(add_provenance_of_robot_and_scan_values(collected, v->suit, sources));
    TRY(suit_add_provenance_of_corrected_values(&v->facts, collected, v->suit, sources));
    TRY(buf_add_str(out, "{\"papers\":["));
    const size_t begin = out->n;
    enum gz_err  e = parse_suit_json_text(v, &text, &opened);
    if (e == GZ_OK) e = suit_for_each_document_content(opened, append_document_json, &x);
    /* If the suit lacks facts that its documents need, return an empty list of documents. The
     * pre-suit checks tell the user what is missing. */
    if (e == GZ_MALFORMED) out->n = begin;
    else TRY(e);
    TRY(buf_add_str(out, "],\"sources\":"));
    const size_t n = json_dumpb(sources, NULL, 0, JSON_COMPACT);
    TRY(buf_reserve(out, n));
    out->n += json_dumpb(sources, (char *)out->p + out->n, n, JSON_COMPACT);
    return buf_add_byte(out, '}');
}

struct document_render_request {
    struct fonts *fonts;
    struct bytes  name;
    struct buf   *out;
    bool          is_found;
};

static enum gz_err render_document_if_requested(void *ctx, const char *name, const struct paper *p)
{
    struct document_render_request *x = ctx;
    const bool                      is_docx = bytes_eq(x->name, BYTES_LIT(COMPLAINT_DOCX));
    if (!bytes_eq(is_docx ? BYTES_LIT("complaint.pdf") : x->name, bytes_str(name))) return GZ_OK;
    x->is_found = true;
    return is_docx ? complaint_write_docx(p, x->out)
                   : court_document_render_pdf(x->fonts, p, x->out);
}

enum gz_err suit_view_render_document(const struct litigation_context *l, struct suit_view *v,
                                      struct bytes name, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf            text = {0};
    DEFER(parsed_suit_free) struct parsed_suit *opened = NULL;
    struct document_render_request              x = {l->fonts, name, out, false};
    enum gz_err                                 e = parse_suit_json_text(v, &text, &opened);
    if (e == GZ_OK) e = suit_for_each_document_content(opened, render_document_if_requested, &x);
    if (e == GZ_MALFORMED) return GZ_MISSING;
    TRY(e);
    return x.is_found ? GZ_OK : GZ_MISSING;
}
