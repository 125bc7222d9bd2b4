#include "api/litigation/lists/filed_suit_detail_json.h"

#include <stdio.h>
#include <string.h>

#include "api/litigation/progress/suit_progress_steps.h"
#include "app/docket_text.h"
#include "app/litigation/lists/unix_time_to_date.h"
#include "app/litigation/lists/filed_case_list_row.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/filing/staff_task_for_loan_changes.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/motion/kinds/motion_document_json.h"
#include "app/litigation/settings/bank_particulars.h"
#include "app/litigation/suit/suit_access.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/website_filing.h"

/* --- looking up display labels in the court's filing rules ------------------------------------ */

static const char *complaint_element_label(const json_t *rules, const char *name)
{
    JSON_EACH(e, json_object_get(rules, "elements")) {
        const char *own = json_string_value(json_object_get(e, "name"));
        if (own != NULL && strcmp(own, name) == 0)
            return json_string_value(json_object_get(e, "label"));
    }
    return NULL;
}

/* Parses the number before the first slash: "5/pages" → 5. */
static bool parse_leading_index(const char *text, uint64_t *out)
{
    const struct bytes digits = {(const uint8_t *)text, strcspn(text, "/")};
    return text_to_u64(digits, UINT16_MAX, out) == GZ_OK;
}

/* Turns the JSON pointer of a validation error into a label: "/evidence/5/pages" → 证据 6. */
static json_t *error_location_label_json(const json_t *rules, const char *pointer)
{
    static const struct {
        const char *prefix, *label;
    } lists[] = {{"/evidence/", "证据"}, {"/participants/", "当事人"}, {"/documents/", "材料"}};
    static const struct {
        const char *pointer, *display_text;
    } members[] = {
        {"", "整件申请"},         {"/documents", "起诉材料"}, {"/participants", "当事人"},
        {"/evidence", "证据"},    {"/amount", "标的额"},      {"/court", "受诉法院"},
        {"/subject", "诉讼标的"}, {"/about", "所涉案件"}};
    static const char elements[] = "/elements/";
    uint64_t          n;
    if (pointer == NULL) pointer = "";
    for (size_t i = 0; i < COUNT_OF(members); i++)
        if (strcmp(members[i].pointer, pointer) == 0) return json_string(members[i].display_text);
    for (size_t i = 0; i < COUNT_OF(lists); i++)
        if (strncmp(pointer, lists[i].prefix, strlen(lists[i].prefix)) == 0 &&
            parse_leading_index(pointer + strlen(lists[i].prefix), &n))
            return json_sprintf("%s %u", lists[i].label, (unsigned)n + 1);
    const char *label = strncmp(pointer, elements, strlen(elements)) == 0
                            ? complaint_element_label(rules, pointer + strlen(elements))
                            : NULL;
    return json_string(label == NULL ? pointer : label);
}

/* Returns whether the bank has paid the whole fee while the court has not yet confirmed the
 * payment. */
static bool is_fee_paid_but_unconfirmed_by_court(const struct suit_status *s)
{
    return s->unconfirmed_fee_text != NULL && money_fen(s->unpaid_fee) == 0;
}

/* --- collecting one suit's tasks, errors and documents for its detail view -------------------- */

struct case_detail_builder {
    const struct litigation_context *l;
    const struct account            *who;
    const json_t                    *rules;
    const struct suit_status        *status;
    /* The reference of the filing whose tasks and documents are being collected. */
    const char                      *filing;
    /* The label of the filing's type, such as a motion; "" if the filing is the original
     * complaint. */
    const char                      *kind;
    json_t                          *validation_errors, *tasks, *documents;
};

static void add_validation_errors_to_detail(struct case_detail_builder *d, const json_t *errors)
{
    JSON_EACH(one, errors) {
        const char *code = json_string_value(json_object_get(one, "code"));
        const char *remedy = json_string_value(json_object_get(one, "detail"));
        const char *pointer = json_string_value(json_object_get(one, "pointer"));
        json_array_append_new(
            d->validation_errors,
            json_pack("{s:o, s:s, s:s, s:s}", "place", error_location_label_json(d->rules, pointer),
                      "cause", court_reason_label(d->rules, code), "remedy",
                      remedy == NULL ? "" : remedy, "code", code == NULL ? "" : code));
    }
}

/* Returns whether this is the fee task of a suit filed on the court's website. The website does not
 * confirm payment, so staff close the task by hand. */
static bool is_fee_task_of_suit_filed_on_website(struct db *db, const struct filing_todo *t)
{
    struct website_filing_row s;
    return t->task == FILING_TASK_FEE && website_filing_get(db, t->filing_id, &s) == GZ_OK;
}

/* Returns the text that describes a filing's to-do task to staff. For a duplicate or unverified
 * filing on a court's website, this is the filing robot's report, because it has the website's
 * reference numbers. */
static const char *filing_task_message_for_staff(const struct case_detail_builder *d,
                                                 const struct filing_todo *t, const json_t *detail)
{
    if (t->task == FILING_TASK_FEE && is_fee_paid_but_unconfirmed_by_court(d->status))
        return d->status->unconfirmed_fee_text;
    const json_t *error_detail = json_object_get(json_array_get(detail, 0), "detail");
    const bool    is_robots = t->task == FILING_TASK_DOUBLE || t->task == FILING_TASK_UNCHECKED;
    return is_robots && json_is_string(error_detail) ? json_string_value(error_detail)
                                                     : filing_staff_task_message(t->task);
}

static enum gz_err add_task_to_case_detail(void *ctx, const struct filing_todo *t)
{
    struct case_detail_builder *d = ctx;
    DEFER(json_unref) json_t   *detail =
        t->detail.n == 0 ? NULL : json_loadb((const char *)t->detail.p, t->detail.n, 0, NULL);
    if (t->task == FILING_TASK_DEFECTS) add_validation_errors_to_detail(d, detail);
    json_t *task = json_pack("{s:s, s:s, s:s, s:b}", "filing", d->filing, "task",
                             filing_staff_task_name(t->task), "words",
                             filing_task_message_for_staff(d, t, detail), "can_finish",
                             !filing_staff_task_closes_automatically(t->task) ||
                                 is_fee_task_of_suit_filed_on_website(d->l->db, t));
    TRY(json_append(d->tasks, task));
    if (t->task != FILING_TASK_CHANGED) return GZ_OK;
    const struct changed_loan_task change = changed_loan_task_decode(t);
    json_object_set_new(task, "can_confirm",
                        json_boolean(changed_loan_task_user_may_approve_reason(&change, d->who)));
    return changed_loan_task_add_to_json(&change, task);
}

static enum gz_err append_document_row(struct case_detail_builder *d, size_t number,
                                       const char *name, const char *label)
{
    const bool is_suits = d->kind[0] == 0;
    json_t    *whole = json_sprintf(is_suits ? "%s%s" : "%s（%s）", label, d->kind);
    json_t    *paper = json_pack("{s:s, s:I, s:s, s:o}", "filing", d->filing, "number",
                                 (json_int_t)number, "name", name, "label", whole);
    return json_append(d->documents, paper);
}

struct court_document_list_builder {
    struct case_detail_builder *detail;
    size_t                      documents_n;
};

static enum gz_err add_court_document_to_detail(void *ctx, const struct court_document *p)
{
    struct court_document_list_builder *c = ctx;
    const bool is_certificate = strcmp(p->slot, "receipt_certificate") == 0;
    TRY(append_document_row(c->detail, ++c->documents_n, p->name,
                            is_certificate ? "回执的存证证书"
                                           : court_reason_label(c->detail->rules, p->slot)));
    if (!court_file_is_machine_readable(p->slot)) return GZ_OK;
    return json_put(json_array_get(c->detail->documents, json_array_size(c->detail->documents) - 1),
                    "is_data", json_true());
}

static enum gz_err add_filing_tasks_and_documents(struct case_detail_builder *d,
                                                  const struct filing        *f)
{
    struct court_document_list_builder papers = {d, 0};
    d->filing = f->reference;
    d->kind = filing_kind_of(f) == FILING_OF_SUIT ? "" : court_reason_label(d->rules, f->kind);
    TRY(filing_todo_list(d->l->db, f->id, add_task_to_case_detail, d));
    if (f->receipt.n > 0) TRY(append_document_row(d, 0, "receipt.txt", "收件回执"));
    return court_document_list(d->l->db, f->id, add_court_document_to_detail, &papers);
}

/* Dates a hearing's row by the day of the hearing instead of the day of the entry, and adds the
 * time and courtroom. */
static void set_hearing_date_and_room(const struct docket_entry *e, json_t *row)
{
    char text[TIME_TEXT_SIZE];
    if (!e->has_occurs_at) {
        json_object_set_new(row, "what", json_string("法院通知开庭，日期见传票"));
        return;
    }
    json_object_set_new(row, "on", json_of_date_or_null(e->occurs_on));
    json_object_set_new(row, "happened_on", json_of_date_or_null(e->occurs_on));
    json_object_set_new(
        row, "hour",
        json_sprintf("%.5s", time_encode(e->occurs_at, 8 * 60, text) + strlen("2027-01-21T")));
    if (e->room[0] != 0) json_object_set_new(row, "room", json_string(e->room));
}

static json_t *docket_json(const json_t *rules, const struct court_status *status,
                           const struct suit_as_filed *court_record)
{
    const struct docket *d = &status->progress.docket;
    json_t              *list = json_array();
    for (size_t i = d->stored_entries_n; i-- > 0;) {
        const struct docket_entry *e = &d->stored_entries[i];

        const char *label = docket_entry_label(json_object_get(rules, "labels"), e);
        json_t     *details = docket_entry_details(
            status->stored, e, suit_as_filed_participants_at(court_record, e)->stored);

        json_t *row =
            json_pack("{s:o, s:s+, s:o}", "on", json_of_date_or_null(e->recorded_on), "what", label,
                      docket_entry_suffix_if_cancelled(e), "says", details);
        if (e->on.year != 0) json_object_set_new(row, "happened_on", json_of_date_or_null(e->on));
        if (e->code == DOCKET_HEARING && !e->is_struck) set_hearing_date_and_room(e, row);
        json_array_append_new(list, row);
    }
    return list;
}

/* --- deciding which actions and advice to offer for a suit ------------------------------------ */

static bool can_file_motion(const json_t *rules, const struct suit_status *s, const char *kind)
{
    return court_accepts_filing_kind(rules, kind) && s->is_filed && s->status->stored != NULL &&
           !s->is_withdrawing && !filed_suit_is_over(s->progress);
}

/* Lists only the actions that the server would accept from this person now. */
static json_t *allowed_actions_on_filed_suit_json(const json_t                  *rules,
                                                  const struct suit_with_status *c,
                                                  const struct account          *who)
{
    const struct suit_status *s = &c->status;
    json_t                   *acts = json_array();
    const bool                has_corrected_documents =
        suit_needs_corrected_documents(s) && suit_has_requested_corrections(c->suit, s);
    const bool can_file = suit_gate_hold(&c->gate, SUIT_WAY_FILING) == SUIT_HOLD_NONE &&
                          (s->is_filed ? has_corrected_documents : c->suit->state == SUIT_APPROVED);
    const bool is_lost = (s->open_tasks & FILING_TASK_BIT(VANISHED)) != 0;
    const bool may_file = account_role_allows(who, ACT_SUIT_FILE);
    if (may_file && is_lost) json_array_append_new(acts, json_string("resend"));
    if (may_file && can_file && !is_lost)
        json_array_append_new(
            acts, json_string(s->progress.stage == STAGE_SUPPLEMENT ? "supplement" : "file"));
    if (account_role_allows(who, ACT_SUIT_WITHDRAW) && can_file_motion(rules, s, "withdrawal"))
        json_array_append_new(acts, json_string("withdraw"));
    if (account_role_allows(who, ACT_SUIT_WITHDRAW) && can_file_motion(rules, s, "amendment") &&
        (s->open_tasks & FILING_TASK_BIT(CHANGED)) != 0)
        json_array_append_new(acts, json_string("amend"));
    return acts;
}

/* Returns whether the user may record by hand that the suit was withdrawn. This is needed for suits
 * filed on a court's website, which neither accepts a motion to withdraw nor reports the ruling. */
static bool may_enter_withdrawal_by_hand(const struct suit_status *s, const struct account *who)
{
    return s->status->website_flags.is_filed_on_website && !filed_suit_is_over(s->progress) &&
           account_role_allows(who, ACT_TASK_DONE);
}

/* Returns the advice shown to staff for the suit's current stage. A problem with the filing, such
 * as a stuck submission, takes precedence. */
static const char *advice_for_current_suit_stage(const struct suit_status *s)
{
    if (s->progress.is_on_hold) return "已暂缓提交，原因消除后自动提交。";
    static const enum filing_staff_task tasks[] = {FILING_TASK_ROBOT, FILING_TASK_COURT_OUTDATED,
                                                   FILING_TASK_GATEWAY, FILING_TASK_STUCK,
                                                   FILING_TASK_UNKNOWN_STATE};
    for (size_t i = 0; i < COUNT_OF(tasks); i++)
        if ((s->open_tasks & FILING_TASK_BIT_OF(tasks[i])) != 0)
            return filing_staff_task_message(tasks[i]);
    if (s->progress.filing_state == FILING_UNKNOWN)
        return "正在向法院查询，不会重复提交。查询结果将在此显示。";
    if (filed_suit_is_being_sent(s->progress)) return "正在提交法院，收件后将出具回执。";
    if (suit_route_is_told_by_staff(s->route)) return "法院的办理情况请在案件页登记。";
    if (s->progress.stage == STAGE_RECEIVED && s->open_tasks == 0)
        return "待法院审查决定，暂无需操作。";
    if (is_fee_paid_but_unconfirmed_by_court(s) && s->status->website_flags.is_filed_on_website)
        return "诉讼费已付待到账。法院网站不通知到账：向法院核实后，请办结该待办。";
    if (is_fee_paid_but_unconfirmed_by_court(s))
        return "诉讼费已付待到账。临近截止日期仍未到账的，" FEE_SENT_ADVICE "。";
    if (s->progress.stage == STAGE_FEE && s->status->website_flags.is_filed_on_website)
        return "请凭缴款码在银行柜面或网银缴费。法院网站不通知到账：缴费后请办结该待办。";
    if (s->progress.stage == STAGE_FEE)
        return "请凭缴款码在银行柜面或网银缴费，到账后法院将通知本系统。";
    return "";
}

/* Returns a sentence that explains the next step, or "" if none is needed. */
static const char *next_step_advice(const struct suit_with_status *c, const struct account *who)
{
    const struct suit_status *s = &c->status;
    const bool                may_file = account_role_allows(who, ACT_SUIT_FILE);
    if ((s->open_tasks & FILING_TASK_BIT(VANISHED)) != 0)
        return "法院丢失了本案或其部分流程记录。请先凭回执联系法院，再按原内容提交："
               "收件日期不变。";
    if (c->gate.changes.rows != NULL)
        return c->gate.changes.is_settled ? "已无逾期未还款项：请放弃起诉；法院已收件的，请撤诉。"
                                          : "请打开案件重新起草，经另一人复核后再提交法院。";
    const enum suit_hold hold = suit_gate_hold(&c->gate, SUIT_WAY_FILING);
    if (hold == SUIT_HOLD_STOPPED) return "新业务已暂停，恢复后方可提交。";
    if (hold != SUIT_HOLD_NONE) return "本案暂不能提交：请打开案件查看原因。";
    if (!s->is_filed) return may_file ? "复核已通过，可以提交。" : "复核已通过，待经办人提交。";
    if (suit_needs_corrected_documents(s)) {
        if (suit_has_requested_corrections(c->suit, s))
            return may_file ? "修改后的材料已复核，可以提交补正。"
                            : "修改后的材料已复核，待经办人提交补正。";
        if (c->suit->state == SUIT_DRAFTED)
            return "修改后的材料待另一人复核，复核通过后再提交补正。";
        return "请逐项修改或说明理由，经另一人复核后再提交补正。";
    }
    if ((s->open_tasks & FILING_TASK_BIT(CHANGED)) != 0)
        return may_file ? "申请书经另一人复核并盖章后提交法院。" : "";
    return advice_for_current_suit_stage(s);
}

static enum gz_err build_filed_suit_detail_json(const struct litigation_context *l,
                                                const struct account            *who,
                                                struct suit_with_status *c, json_t **out)
{
    DEFER(json_unref) json_t                      *rules = NULL;
    DEFER(suit_as_filed_fini) struct suit_as_filed held = {0};
    DEFER(json_unref) json_t                      *defects = json_array();
    DEFER(json_unref) json_t                      *tasks = json_array();
    DEFER(json_unref) json_t                      *papers = json_array();

    struct case_detail_builder d = {.l = l,
                                    .who = who,
                                    .status = &c->status,
                                    .validation_errors = defects,
                                    .tasks = tasks,
                                    .documents = papers};
    const struct court_status *status = c->status.status;
    const struct suit_filings *filings;
    TRY(court_filing_rules_read(l->db, &rules));
    if (status->stored != NULL) TRY(suit_as_filed_read(&c->loaded, &held));
    d.rules = rules;
    add_validation_errors_to_detail(&d, status->supplement.reasons);
    TRY(loaded_suit_get_filings_of_kinds(&c->loaded, 0, &filings));
    POOL_EACH(f, *filings) TRY(add_filing_tasks_and_documents(&d, &f->row));
    const struct inputs_for_filed_case_list_row row = {c->suit->reference, &c->status, c->summary,
                                                       c->amount_in_dispute,
                                                       c->gate.changes.rows != NULL};
    DEFER(json_unref) json_t                   *detail = JSON_OBJECT_OF(
        PUT("case", case_row_json(rules, &row)), PUT("defects", json_incref(defects)),
        PUT("tasks", json_incref(tasks)), PUT("papers", json_incref(papers)),
        PUT("docket", docket_json(rules, status, &held)),
        PUT("acts", allowed_actions_on_filed_suit_json(rules, c, who)),
        PUT("guide", next_step_advice(c, who)),
        PUT_OR_NULL("payment", json_incref(status->fee.stored)),
        PUT("case_number", json_of_bytes_or_null(bytes_str(status->case_number))));
    if (detail == NULL) return GZ_MEMORY;
    if (may_enter_withdrawal_by_hand(&c->status, who))
        json_object_set_new(detail, "can_enter_withdrawal", json_true());
    TRY(suit_add_loan_changes_and_court_requests(l, c, detail));
    *out = json_incref(detail);
    return GZ_OK;
}

enum gz_err filed_suit_detail_json(const struct suit_access_context *v, struct bytes reference,
                                   json_t **out, struct buf *why)
{
    DEFER(suit_fini) struct suit                         s = {0};
    DEFER(suit_with_status_fini) struct suit_with_status c = {.suit = &s};
    TRY(suit_access_check(v->l, v->permit, reference, why));
    TRY(suit_get(v->l->db, reference, &s));
    TRY(suit_with_status_load(v, &c));
    return build_filed_suit_detail_json(v->l, v->who, &c, out);
}

/* --- reading a filing's documents ------------------------------------------------------------- */

struct find_document_by_number_state {
    const struct litigation_context *l;
    const struct filing             *f;
    /* Counts down with each document visited, and reaches 0 at the wanted document. */
    uint64_t                         documents_to_go;
    char                            *name;
    struct buf                      *content;
};

static enum gz_err read_document_if_number_matches(void *ctx, const struct court_document *p)
{
    struct find_document_by_number_state *s = ctx;
    if (s->documents_to_go == 0 || --s->documents_to_go > 0) return GZ_OK;
    (void)snprintf(s->name, COURT_PAPER_NAME_MAX + 1, "%s", p->name);
    return court_issued_document_decrypt(s->l->bank, s->l->db, s->f, p, s->content);
}

enum gz_err filed_suit_read_court_document(const struct suit_access_context *v, struct bytes filing,
                                           uint64_t number, char name[COURT_PAPER_NAME_MAX + 1],
                                           struct buf *content)
{
    DEFER(filing_fini) struct filing     f = {0};
    struct find_document_by_number_state s = {v->l, &f, number, name, content};
    TRY(filing_get(v->l->db, filing, &f));
    TRY(loan_check_user_access_and_audit(v->l->bank, v->l->db, v->permit, f.matter_id));
    if (number == 0) {
        (void)snprintf(name, COURT_PAPER_NAME_MAX + 1, "receipt.txt");
        return f.receipt.n == 0 ? GZ_MISSING : buf_add(content, buf_bytes(&f.receipt));
    }
    TRY(court_document_list(v->l->db, f.id, read_document_if_number_matches, &s));
    return s.documents_to_go == 0 ? GZ_OK : GZ_MISSING;
}

enum gz_err withdrawal_motion_pdf(const struct suit_access_context *v, struct bytes reference,
                                  struct bytes reason, struct buf *content, struct buf *why)
{
    DEFER(suit_fini) struct suit               s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(v->l->bank, v->l->db, &s);
    const struct suit_filings                 *filings;
    json_t                                    *filed;
    DEFER(loan_facts_fini) struct loan_facts   facts = {0};
    DEFER(suit_parsed_for_printing_fini) struct suit_parsed_for_printing opened = {0};
    TRY(suit_access_check(v->l, v->permit, reference, why));
    if (!spaced_list_contains_word(BYTES_LIT("paid settled other"), reason))
        return refuse(why, GZ_MALFORMED, "未选择撤诉理由：请选择后再打印");
    TRY(suit_get(v->l->db, reference, &s));
    TRY(loaded_suit_get_filings_of_kinds(&loaded, 1u << FILING_OF_SUIT, &filings));
    TRY(loaded_suit_get_json(&loaded, &filed));
    TRY(loan_history_read_records(v->l, s.matter_id, &facts));
    DEFER(bank_particulars_fini) struct bank_particulars now =
        bank_particulars_read(v->l->settings, &facts, filed);
    DEFER(json_unref) json_t *suit = json_copy(filed);
    if (now.is_changed) TRY(json_put(suit, "plaintiff", json_incref(now.plaintiff)));
    TRY(suit_parse_for_printing(suit, &opened));
    const struct motion_template_values w = {
        .reason = reason,
        .case_number = bytes_str(filings->first_instance->status.case_number),
        .asked_on = date_in_beijing(clock_now())};
    const enum gz_err e = suit_withdrawal_pdf(opened.suit, &w, v->l->fonts, content);
    if (e == GZ_MALFORMED)
        (void)buf_add_str(why,
                          "本行缺少本案完整的起诉材料，无法生成申请书：请自行起草，盖章后上传");
    return e;
}
