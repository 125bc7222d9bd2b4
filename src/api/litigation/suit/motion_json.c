#include "api/litigation/suit/motion_json.h"

#include <string.h>

#include "api/litigation/document_seal_status_json.h"
#include "api/litigation/suit/missing_day_action.h"
#include "api/ui_action_button.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/motion/kinds/court_case_file.h"
#include "app/litigation/motion/kinds/enforcement_claim.h"
#include "app/litigation/motion/kinds/enforcement_statement.h"
#include "app/litigation/motion/motion_warnings.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/litigation/court_document.h"
#include "store/litigation/filing_todo.h"

/* The data needed while one motion is encoded as JSON. */
struct motion_view {
    const struct motion_action_context *action_context;
    const struct motion                *motion;
    struct motion_loan_snapshot        *loan_snapshot;
    struct suit_seal_checklist          seals;
    enum motion_filing_channel          route;
    /* Why the motion must be redrafted; empty if it is current. */
    struct buf                          outdated_reason;
    json_t                             *actions;
};
static void motion_view_fini(struct motion_view *v)
{
    suit_seal_checklist_fini(&v->seals);
    buf_fini(&v->outdated_reason);
    json_decref(v->actions);
}

static enum gz_err ensure_loan_snapshot_loaded(const struct motion_action_context *w,
                                               struct motion_loan_snapshot        *loan_snapshot)
{
    return loan_snapshot->history != NULL ? GZ_OK : motion_read_loan_snapshot(w, loan_snapshot);
}

/* Turns a refusal, which comes with a message in `why`, into GZ_OK, so that the page shows the
 * message. Internal errors have no message and are passed on. */
static enum gz_err ignore_error_that_has_user_message(enum gz_err e, const struct buf *why)
{
    return why->n > 0 ? GZ_OK : e;
}

static enum gz_err add_new_motion_form(const struct motion_suit_context *suit,
                                       enum motion_kind kind, struct court_case_file *file,
                                       json_t *list)
{
    DEFER(buf_fini) struct buf why = {0};
    json_t                    *act = NULL, *missing_day = NULL;
    const char                *code = motion_kind_code(kind), *drafted_with = NULL;
    if (kind == MOTION_ENFORCEMENT) TRY(enforcement_claim_find_drafted_loan(suit, &drafted_with));
    TRY(ignore_error_that_has_user_message(
        motion_build_form_reusing_case_file(suit, kind, file, &act, &why), &why));
    if (act != NULL && drafted_with != NULL) {
        json_decref(act);
        act = NULL;
        TRY(ignore_error_that_has_user_message(enforcement_claim_check_not_drafted(suit, &why),
                                               &why));
    }
    if (kind == MOTION_STATEMENT) TRY(enforcement_statement_find_drafted_loan(suit, &drafted_with));
    json_object_update_new(
        act, json_pack("{s:s, s:s, s:{s:s}}", "key", code, "event", "draft", "with", "kind", code));
    if (act == NULL && kind == MOTION_ENFORCEMENT) TRY(missing_day_action_json(suit, &missing_day));
    json_t *offer =
        json_pack("{s:s, s:s, s:o*, s:o*, s:s*}", "kind", code, "title", motion_kind_title(kind),
                  "act", act, "missing_day", missing_day, "drafted_with", drafted_with);
    json_member_set(offer, "why", buf_bytes(&why));
    return json_append(list, offer);
}

static bool has_unfiled_motion_of_kind(const struct buf *list, enum motion_kind kind)
{
    const struct motion_head *heads;
    for (size_t i = motion_summaries_as_array(list, &heads); i-- > 0;)
        if (motion_state_is_unfiled(heads[i].state) &&
            strcmp(heads[i].kind, motion_kind_code(kind)) == 0)
            return true;
    return false;
}

enum gz_err motion_available_forms_json(const struct motion_action_context *w,
                                        struct motion_loan_snapshot *loan_snapshot, json_t **out)
{
    DEFER(json_unref) json_t                          *list = json_array();
    DEFER(buf_fini) struct buf                         heads = {0};
    DEFER(court_case_file_fini) struct court_case_file file = {0};
    TRY(motion_heads_of_suit(w->l->db, w->suit->id, &heads));
    for (enum motion_kind k = 0; k < MOTION_KINDS && account_role_allows(w->by, ACT_SUIT_DRAFT);
         k++) {
        if (has_unfiled_motion_of_kind(&heads, k)) continue;
        TRY(ensure_loan_snapshot_loaded(w, loan_snapshot));
        TRY(add_new_motion_form(&loan_snapshot->suit, k, &file, list));
    }
    *out = json_incref(list);
    return GZ_OK;
}

static bool may_act_on_motion(const struct motion_view *v, enum motion_action act,
                              enum act permission)
{
    return motion_state_allows_action(v->motion->state, act) &&
           account_role_allows(v->action_context->by, permission);
}

static void append_motion_action(const struct motion_view *v, struct ui_action_button act)
{
    json_array_append_new(v->actions, ui_action_button_json(&act));
}

/* Offers to redraft the motion with an up-to-date form, prefilled with the drafter's earlier
 * answers. */
static enum gz_err offer_motion_redraft_action(const struct motion_view *v)
{
    DEFER(buf_fini) struct buf why = {0};
    struct motion_suit_context suit = v->loan_snapshot->suit;
    json_t                    *act = NULL;
    suit.previous_answers = json_object_get(v->motion->drafted, "answers");
    TRY(ignore_error_that_has_user_message(motion_build_form(&suit, v->motion->kind, &act, &why),
                                           &why));
    if (act == NULL) return GZ_OK;
    const bool is_next = v->outdated_reason.n > 0 || v->motion->state == MOTION_RETURNED ||
                         v->motion->state == MOTION_UNTAKEN;
    json_object_update_new(
        act, json_pack("{s:s, s:s, s:b}", "key", "draft", "name", "重新起草", "main", is_next));
    return json_append(v->actions, act);
}

static const char *what_happens_after_approval_text(const struct motion_view *v)
{
    const struct litigation_context *l = v->action_context->l;
    if (v->route == MOTION_AT_COUNTER) return "批准后由经办人打印盖章，到法院窗口提交。";
    if (seal_service_is_configured(l)) return "批准后自动加盖电子印章并提交法院。";
    if (official_seals_are_required(l)) return "批准后由经办人盖章并提交法院。";
    return "批准后自动提交法院，不加盖印章。";
}

static void offer_approve_and_return_actions(const struct motion_view *v)
{
    static const struct form_field reason[] = {{"reason", "修改意见", .type = TYPED_LONG}, {0}};
    if (motion_is_drafted_by(v->motion, v->action_context->by)) return;
    if (may_act_on_motion(v, MOTION_ACTION_APPROVE, ACT_SUIT_REVIEW) && v->outdated_reason.n == 0)
        append_motion_action(v,
                             (struct ui_action_button){"approve", .name = "批准",
                                                       .says = what_happens_after_approval_text(v),
                                                       .is_primary = true});
    if (may_act_on_motion(v, MOTION_ACTION_RETURN, ACT_SUIT_REVIEW))
        append_motion_action(v,
                             (struct ui_action_button){"return", .name = "退回", .fields = reason});
}

static void offer_motion_filing_actions(const struct motion_view *v)
{
    static const struct form_field receipt[] = {
        {"on", "法院收件日", TYPED_DAY, .hint = "以收件凭证所载日期为准。"},
        {"proof", "收件凭证", TYPED_FILE, .hint = "PDF、JPEG 或 PNG；上传后存证。"},
        {0}};
    const bool is_on_line = v->route != MOTION_AT_COUNTER, is_open = v->seals.unsealed_n > 0;
    const bool waits = is_open && official_seals_are_required(v->action_context->l);
    if (!may_act_on_motion(v, MOTION_ACTION_FILE_IN_PERSON, ACT_SUIT_FILE)) return;
    if (may_act_on_motion(v, MOTION_ACTION_FILE, ACT_SUIT_FILE) && is_on_line &&
        v->outdated_reason.n == 0)
        append_motion_action(
            v, (struct ui_action_button){
                   "file", .name = v->motion->state == MOTION_UNTAKEN ? "重新提交" : "提交法院",
                   .says = is_open ? "尚未盖章，法院可能不予收件。" : "提交后不可修改。",
                   .disabled_reason = waits ? "盖章后方可提交法院" : NULL,
                   .is_primary = !waits && v->motion->state == MOTION_APPROVED});
    append_motion_action(
        v, (struct ui_action_button){"counter", .name = "登记窗口提交",
                                     .is_primary = !is_on_line && v->outdated_reason.n == 0,
                                     .fields = receipt});
}

static enum gz_err offer_all_motion_actions(const struct motion_view *v, json_t *sealing_actions)
{
    static const struct form_field reason[] = {{"reason", "理由", .type = TYPED_LONG}, {0}};
    if (may_act_on_motion(v, MOTION_ACTION_SUBMIT, ACT_SUIT_DRAFT) && v->outdated_reason.n == 0)
        append_motion_action(v,
                             (struct ui_action_button){"submit", .name = "提交复核",
                                                       .says = what_happens_after_approval_text(v),
                                                       .is_primary = true});
    offer_approve_and_return_actions(v);
    if (v->outdated_reason.n == 0) json_array_extend(v->actions, sealing_actions);
    offer_motion_filing_actions(v);
    if (may_act_on_motion(v, MOTION_ACTION_DRAFT, ACT_SUIT_DRAFT))
        TRY(offer_motion_redraft_action(v));
    if (may_act_on_motion(v, MOTION_ACTION_DROP, ACT_SUIT_DROP))
        append_motion_action(v,
                             (struct ui_action_button){"drop", .name = "放弃本申请",
                                                       .says = "本申请不再提交法院，期限照常计算。",
                                                       .fields = reason});
    return GZ_OK;
}

static json_t *motion_history_step_json(const json_t *step)
{
    static const char *const labels[][2] = {{"drafted", "起草"},
                                            {"submitted", "提交复核"},
                                            {"approved", "批准"},
                                            {"returned", "退回起草人"},
                                            {"dropped", "放弃"},
                                            {"halted", "自动提交法院失败"},
                                            {"at_counter", "登记窗口提交"},
                                            {"downloaded", "下载材料"},
                                            {"filed", "提交法院"}};
    const struct time        at = {.s = json_member_int(step, "at_ms") / 1000};
    const char              *label = "", *code = json_member_str(step, "act");
    char                     text[TIME_TEXT_SIZE];
    for (size_t i = 0; i < COUNT_OF(labels); i++)
        if (strcmp(code, labels[i][0]) == 0) label = labels[i][1];
    return json_pack("{s:s#, s:s, s:o, s:O, s:O*}", "at", time_encode(at, BEIJING_MINUTES, text),
                     (int)strlen("2027-01-21T09:30"), "code", code, "what",
                     json_sprintf("第 %d 版：%s", (int)json_member_int(step, "version"), label),
                     "by", json_object_get(step, "by"), "says", json_object_get(step, "says"));
}

static enum gz_err add_filing_error_texts(void *list, const struct filing_todo *t)
{
    DEFER(json_unref) json_t *defects =
        t->detail.n == 0 ? NULL : json_loadb((const char *)t->detail.p, t->detail.n, 0, NULL);
    /* The court's refusal of the motion is not listed as a problem, because the motion's state
     * already shows it. */
    if (t->task == FILING_TASK_REQUEST_REFUSED) return GZ_OK;
    if (json_array_size(defects) == 0)
        json_array_append_new(list, json_string(filing_staff_task_message(t->task)));
    JSON_EACH(defect, defects) json_array_append(list, json_object_get(defect, "detail"));
    return GZ_OK;
}

static enum gz_err append_court_document_json(void *list, const struct court_document *p)
{
    const char *name = strcmp(p->slot, "receipt_certificate") == 0 ? "回执的存证证书" : p->name;
    return json_append(list, json_string(name));
}

/* Adds the motion's unpaid fee to the JSON, with any payment that the bank has sent but the court
 * has not yet confirmed. */
static enum gz_err add_unpaid_motion_fee_to_json(const struct motion_view *v, struct money fee,
                                                 json_t *to)
{
    TRY(ensure_loan_snapshot_loaded(v->action_context, v->loan_snapshot));
    const struct unconfirmed_fee_payment *sent =
        &loan_history_suit_by_reference(v->loan_snapshot->history,
                                        v->action_context->suit->reference)
             ->fee_sent;
    if (sent->is_whole && sent->amount == 0)
        TRY(json_put(to, "fee_sent", json_string(unconfirmed_fee_describe(sent).text)));
    return json_put(to, "fee", json_of_money(fee));
}

static enum gz_err add_motion_history_and_outcome(const struct motion_view *v, json_t *to)
{
    const struct motion      *m = v->motion;
    const json_t             *last = motion_last_action(m);
    const struct money        fee = court_status_unpaid_fee(&m->status);
    DEFER(json_unref) json_t *story = json_array(), *defects = json_array(), *papers = json_array();
    for (size_t i = json_array_size(m->history); i-- > 0;)
        json_array_append_new(story, motion_history_step_json(json_array_get(m->history, i)));
    if (m->filing.id != 0) {
        TRY(filing_todo_list(v->action_context->l->db, m->filing.id, add_filing_error_texts,
                             defects));
        TRY(court_document_list(v->action_context->l->db, m->filing.id, append_court_document_json,
                                papers));
    }
    if (m->submitted_on.year != 0)
        json_object_set_new(to, "handed_in_on", json_of_date(m->submitted_on));
    if (money_fen(fee) > 0) TRY(add_unpaid_motion_fee_to_json(v, fee, to));
    json_t *more = json_pack("{s:O, s:O, s:O, s:b, s:O*, s:O*}", "story", story, "defects", defects,
                             "court_papers", papers, "has_receipt", m->filing.receipt.n > 0, "note",
                             m->state == m->row.state ? json_object_get(last, "says") : NULL,
                             "counter_record", json_object_get(last, "record"));
    const struct docket_entry *refusal =
        docket_find_last_entry(&m->status.progress.docket, DOCKET_BIT(REFUSED), 0);
    if (refusal != NULL) json_member_set(more, "note", bytes_str(refusal->text));
    return json_object_update_new(to, more) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err load_motion_view(struct motion_view *v)
{
    const struct motion *m = v->motion;
    TRY(motion_read_seal_checklist(v->action_context, &v->seals));
    if (!motion_state_allows_action(m->state, MOTION_ACTION_DRAFT)) return GZ_OK;
    TRY(motion_choose_filing_channel(v->action_context, &v->route));
    TRY(ensure_loan_snapshot_loaded(v->action_context, v->loan_snapshot));
    struct motion_suit_context suit = v->loan_snapshot->suit;
    suit.drafted_ms = m->row.drafted_ms;
    return ignore_error_that_has_user_message(
        motion_check_up_to_date(&suit, m->kind, m->text, &v->outdated_reason), &v->outdated_reason);
}

enum gz_err motion_json(const struct motion_action_context *w,
                        struct motion_loan_snapshot *loan_snapshot, json_t **out)
{
    const struct motion                       *m = &w->motion;
    DEFER(motion_view_fini) struct motion_view v = {
        .action_context = w, .motion = m, .loan_snapshot = loan_snapshot, .actions = json_array()};
    DEFER(json_unref) json_t *papers = json_array(), *of_seals = json_array(), *warnings = NULL;
    struct account            drafter;
    TRY(load_motion_view(&v));
    TRY(motion_warnings_list(m, loan_snapshot, &warnings));
    TRY(account_get_by_id(w->l->db, m->row.drafted_by, &drafter));
    TRY(motion_add_seal_status_to_json(
        &(struct stamping_status_request_context){.l = w->l, .who = w->by}, &v.seals, m->state,
        papers, of_seals));
    TRY(offer_all_motion_actions(&v, of_seals));
    DEFER(json_unref) json_t *shown = JSON_OBJECT_OF(
        PUT("reference", m->row.reference), PUT("suit", w->suit->reference),
        PUT("kind", m->row.kind), PUT("title", motion_kind_title(m->kind)),
        PUT("state", motion_state_name(m->state)), PUT("label", motion_state_label(m->state)),
        PUT("version", m->row.version), PUT("drafted_by", drafter.person),
        PUT("borrower", json_member_as_const(m->drafted, "borrower")),
        PUT("says", json_member_str(m->text, "says")),
        PUT_IF_ANY("amount", json_member_as_const(m->text, "amount")),
        PUT_IF_ANY("asset_leads", json_member_as_const(m->text, "asset_leads")),
        PUT("figures", json_member_as_const(m->text, "figures")),
        PUT("notices", json_incref(warnings)), PUT("papers", json_incref(papers)),
        PUT("unsealed", json_integer((int)v.seals.unsealed_n)),
        PUT("acts", json_incref(v.actions)));
    if (shown == NULL) return GZ_MEMORY;
    json_member_set(shown, "outdated", buf_bytes(&v.outdated_reason));
    if (motion_state_allows_action(m->state, MOTION_ACTION_DRAFT) && v.route == MOTION_AT_COUNTER)
        json_object_set_new(shown, "is_for_counter", json_true());
    TRY(add_motion_history_and_outcome(&v, shown));
    *out = json_incref(shown);
    return GZ_OK;
}
