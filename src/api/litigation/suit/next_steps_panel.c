#include "api/litigation/suit/next_steps_panel.h"

#include <string.h>

#include "api/litigation/suit/buttons_to_fix_suit_draft.h"
#include "api/litigation/suit/lacking_question.h"
#include "api/litigation/suit/next_steps_panel_state.h"
#include "api/ui_action_button.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/filing/hand_in_form.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/debt/suit_fees.h"
#include "app/litigation/motion/motion_workflow_actions.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static json_t *auto_corrected_problems_json(const struct next_steps_panel_state *n)
{
    const struct screening_results *findings =
        n->needs_new_draft ? &n->screening_today.findings : &n->view->problems.findings;
    json_t *list = json_array();
    POOL_EACH(f, *findings) {
        const struct screening_result *first = findings->all;
        if (!next_steps_panel_has_work_left(n) || f->level != SCREENING_FIXED) continue;
        while (first->level != SCREENING_FIXED || strcmp(first->reason, f->reason) != 0) first++;
        if (first == f) json_array_append_new(list, json_string(f->reason));
    }
    return list;
}

static size_t count_requested_changes(const struct next_steps_panel_state *n,
                                      enum change_request_source           from)
{
    size_t count = 0;
    POOL_EACH(asked, n->open_items.items) count += asked->from == from;
    return count;
}

static json_t *panel_title_for_requested_changes(const struct next_steps_panel_state *n)
{
    const bool   is_returned = n->view->row.state == SUIT_RETURNED;
    const bool   is_taken = n->view->status.progress.stage == STAGE_SUPPLEMENT;
    const size_t asked = count_requested_changes(n, is_returned ? REQUESTED_BY_REVIEWER
                                                    : is_taken  ? REQUESTED_BY_COURT
                                                                : REQUESTED_BY_COURT_VALIDATION);
    const size_t open = change_requests_count_unanswered(&n->open_items);
    const char  *prefix = is_returned ? "复核人已退回，须修改"
                          : is_taken  ? "法院要求补正"
                                      : "法院未收件，须修改";
    if (asked == 0) return json_string(is_taken ? "法院要求补正" : "法院未收件");
    if (open == 0) return json_sprintf("%s %zu 项，已全部答复", prefix, asked);
    return open >= asked ? json_sprintf("%s %zu 项", prefix, asked)
                         : json_sprintf("%s %zu 项，已答复 %zu 项", prefix, asked, asked - open);
}

static json_t *suit_panel_title(const struct next_steps_panel_state *n)
{
    const struct suit       *s = &n->view->row;
    const unsigned long long version = s->version;
    const size_t             stops = count_blocking_screening_results(&n->view->problems.findings);
    const bool               was_at_court = n->view->status.status->stored != NULL ||
                                            suit_route_is_told_by_staff(n->view->status.route);
    if (s->state == SUIT_DROPPED)
        return json_string(was_at_court ? "本案已结束" : "本案已放弃起诉");
    if (n->is_settled) return json_string("起草后记录有变更，已无逾期未还款项");
    if (n->is_at_court) return json_string("提交法院后记录有变更");
    if (s->id == 0)
        return n->blocking_count > 0 ? json_sprintf("起草前有 %zu 处待处理", n->blocking_count)
                                     : json_string("可以起草，起草后由另一人复核");
    if (s->state == SUIT_RETURNED || (s->state == SUIT_APPROVED && n->court_awaits_corrections))
        return panel_title_for_requested_changes(n);
    if (n->is_outdated) return json_sprintf("第 %llu 版起草后记录有变更，须重新起草", version);
    if (n->hold != SUIT_HOLD_NONE && (s->state == SUIT_APPROVED || n->hold == SUIT_HOLD_CONFLICT))
        return json_sprintf("%s，%s", suit_hold_title(n->hold),
                            n->is_waiting ? "已暂缓提交" : "暂不能提交法院");
    if (stops > 0) return json_sprintf("第 %llu 版有 %zu 处待处理", version, stops);
    if (n->needs_new_draft)
        return json_sprintf("第 %llu 版起草后答复有变更，须重新提交复核", version);
    if (s->state == SUIT_DRAFTED)
        return json_sprintf(n->view->may.approve.is_granted ? "第 %llu 版待您复核"
                                                            : "第 %llu 版待另一人复核",
                            version);
    if (n->view->status.is_filed) return json_string("修改后的材料已复核，可以提交补正");
    return json_string(n->is_by_hand ? "复核已通过，可以下载立案材料" : "复核已通过，可以提交法院");
}

static const char *advice_on_reporting_loan_changes(const struct next_steps_panel_state *n)
{
    const enum motion_state *state = n->view->status.motions.state;
    if (motion_state_is_at_court(state[MOTION_AMENDMENT]) ||
        motion_state_is_at_court(state[MOTION_EVIDENCE]))
        return "以下为与最初起诉材料的对比。已提交法院的申请和补充证据见“案件动态”。";
    return "起诉材料仍为原内容。如需告知法院，请起草申请书或补充证据清单。";
}

static const char *advice_on_ending_suit(const struct next_steps_panel_state *n)
{
    return n->view->status.is_filed ? "不能继续起诉：请复核人撤诉。" : "不能继续起诉：请放弃起诉。";
}

static const char *suit_panel_message(const struct next_steps_panel_state *n)
{
    const struct suit *s = &n->view->row;
    if (s->state == SUIT_DROPPED) return s->note;
    if (n->is_at_court && n->view->task.from_seq != 0)
        return remedy_text_for_outdated_suit(n->view->task.change_reason_bits);
    if (n->is_at_court) return advice_on_reporting_loan_changes(n);
    if (n->is_settled) return advice_on_ending_suit(n);
    if (n->view->may.release.is_granted) return "期限将满，来不及处理的，可以准许提交。";
    if (n->is_waiting) return "起诉材料尚未发出，原因消除后自动提交。";
    if (n->hold == SUIT_HOLD_IMPORTING && s->state == SUIT_APPROVED)
        return "导入后才能确定该笔贷款有无新的余额：请稍后刷新页面。";
    if (n->needs_new_draft && !n->view->may.draft.is_granted) return "由经办人处理后重新提交复核。";
    if (s->state == SUIT_RETURNED) return "请逐项修改或说明理由，再提交复核。";
    if (n->needs_new_draft && n->court_awaits_corrections)
        return n->view->status.progress.stage == STAGE_SUPPLEMENT
                   ? "请逐项修改或说明理由；经另一人复核后，连同补正说明一次提交。"
                   : "请逐项修改，经另一人复核后再提交。";
    if (n->is_outdated && n->hand_in_fields != NULL)
        return "尚未提交法院的，请重新起草；已将下载的材料提交法院的，请登记已提交。";
    if (n->is_outdated) return "重新起草前，不能复核或提交。";
    if (n->needs_new_draft) return "";
    if (s->state == SUIT_DRAFTED)
        return n->view->may.approve.is_granted ? "查看文书后方可批准。"
                                               : n->view->may.approve.refusal;
    if (n->is_by_hand && n->view->may.file.is_granted)
        return "请将立案材料提交至立案窗口或人民法院在线服务，再登记已提交。";
    return n->view->may.file.refusal;
}

static void add_button_to_draft_suit(const struct next_steps_panel_state *n, json_t *actions)
{
    const struct suit *s = &n->view->row;
    const bool         is_asked = s->state == SUIT_RETURNED || n->court_awaits_corrections;
    if (!n->needs_new_draft && count_blocking_screening_results(&n->screening_today.findings) > 0)
        return;
    DEFER(json_unref) json_t *not_yet =
        n->blocking_count == 0 ? NULL : json_sprintf("尚有 %zu 项未处理", n->blocking_count);
    const struct ui_action_button a = {.key = "draft",
                                       .extra_body_fields =
                                           json_pack("{s:O}", "decisions", n->screening_overrides),
                                       .name = s->id == 0                       ? "起草诉讼"
                                               : n->needs_new_draft && is_asked ? "提交复核"
                                                                                : "重新起草",
                                       .disabled_reason = json_string_value(not_yet),
                                       .is_primary = n->needs_new_draft};
    json_array_append_new(actions, ui_action_button_json(&a));
}

static void add_buttons_to_review_or_return_draft(const struct next_steps_panel_state *n,
                                                  json_t                              *actions)
{
    static const struct form_field lines[] = {
        {"reason", "修改意见", TYPED_LONG, .hint = "每行一项，起草人逐项答复。最多 166 个字。"},
        {0}};
    DEFER(json_unref) json_t     *to = json_sprintf("/review?suit=%s", n->view->row.reference);
    const struct ui_action_button review = {.key = "review",
                                            .name = "前往复核",
                                            .link_path = json_string_value(to),
                                            .is_primary = true};
    const struct ui_action_button back = {.key = "return", .name = "退回起草人", .fields = lines};
    if (!n->needs_new_draft) json_array_append_new(actions, ui_action_button_json(&review));
    json_array_append_new(actions, ui_action_button_json(&back));
}

static void add_button_to_release(const struct next_steps_panel_state *n, json_t *actions)
{
    static const struct form_field reason[] = {
        {"reason", "理由", TYPED_TEXT, .hint = "记入操作记录，请勿填写姓名和号码。"}, {0}};
    const struct ui_action_button release = {
        .key = "release",
        .name = "准许提交",
        .says = "本版本将按原内容提交，所列问题仍须核实。",
        .extra_body_fields = json_pack("{s:I}", "version", (json_int_t)n->view->row.version),
        .fields = reason};
    json_array_append_new(actions, ui_action_button_json(&release));
}

static void add_buttons_to_file_with_court(const struct next_steps_panel_state *n, json_t *actions)
{
    const bool is_supplement = n->view->status.progress.stage == STAGE_SUPPLEMENT;
    const struct ui_action_button file = {
        .key = "file", .name = is_supplement ? "提交补正材料" : "提交法院", .is_primary = true};
    json_array_append_new(actions, ui_action_button_json(&file));
    if (!is_supplement)
        json_array_append_new(actions, ui_action_button_json(&(struct ui_action_button){
                                           .key = "check", .name = "立案预检"}));
}

static json_t *hand_in_button_json(const struct next_steps_panel_state *n, const char *name)
{
    return ui_action_button_json(&(struct ui_action_button){
        .key = "hand-in",
        .name = name,
        .extra_body_fields = json_pack("{s:[s]}", "references", n->view->row.reference),
        .fields_json = json_incref(n->hand_in_fields),
        .disabled_reason = n->hand_in_fields == NULL ? "下载立案材料后方可登记。" : NULL});
}

/* A version that was downloaded may have gone to court, whatever has happened to the draft since.
 */
static void add_buttons_to_hand_in(const struct next_steps_panel_state *n, bool is_ready,
                                   json_t *actions)
{
    const struct ui_action_button package = {
        .key = "package", .name = "下载立案材料", .is_primary = true};
    if (is_ready) json_array_append_new(actions, ui_action_button_json(&package));
    if (is_ready || n->hand_in_fields != NULL)
        json_array_append_new(actions, hand_in_button_json(n, "登记已提交"));
}

static void add_link_to_draft_or_view_motion(const struct next_steps_panel_state *n,
                                             enum motion_kind kind, json_t *actions)
{
    const enum motion_state   state = motion_state_if_not_yet_filed(&n->view->status.motions, kind);
    const char               *title = motion_kind_title(kind), *reference = n->view->row.reference;
    DEFER(json_unref) json_t *name =
        state == 0 ? json_sprintf("起草%s", title)
                   : json_sprintf("查看%s（%s）", title, motion_state_label(state));
    DEFER(json_unref) json_t *to =
        state == 0 ? json_sprintf("/suits/%s?motion=%s", reference, motion_kind_code(kind))
                   : json_sprintf("/suits/%s?view=course", reference);
    const struct ui_action_button a = {.key = motion_kind_code(kind),
                                       .name = json_string_value(name),
                                       .link_path = json_string_value(to),
                                       .is_primary = json_array_size(actions) == 0};
    json_array_append_new(actions, ui_action_button_json(&a));
}

/* Adds the button "change of party" to a suit whose debt the bank has sold. It only links to the
 * suit's filings, because the buyer, not the bank, must apply to become the plaintiff. */
static void add_button_to_substitute_plaintiff(const struct next_steps_panel_state *n,
                                               json_t                              *actions)
{
    DEFER(json_unref) json_t     *to = json_sprintf("/filings?case=%s", n->view->row.reference);
    const struct ui_action_button a = {.key = "substitute",
                                       .name = "变更当事人",
                                       .link_path = json_string_value(to),
                                       .is_primary = true};
    json_array_append_new(actions, ui_action_button_json(&a));
}

/* Adds buttons to draft motions that tell the court how the loan has changed since filing. A reason
 * for not telling the court is entered on the filings page instead. An edit made by hand creates no
 * to-do task, so its button stays until the court has a motion of that kind. */
static void add_buttons_to_draft_motions(const struct next_steps_panel_state *n, json_t *actions)
{
    bool is_wanted[MOTION_KINDS] = {0};
    JSON_EACH(change, n->loan_changes) {
        const enum motion_kind kind =
            json_member_is(change, "topic", "evidence") ? MOTION_EVIDENCE : MOTION_AMENDMENT;
        is_wanted[kind] =
            !n->is_settled && !motion_state_is_at_court(n->view->status.motions.state[kind]);
    }
    if (n->view->task.from_seq != 0)
        is_wanted[n->is_settled ? MOTION_WITHDRAWAL : MOTION_AMENDMENT] = true;
    if ((n->view->task.change_reason_bits & CHANGE_CURED) != 0) is_wanted[MOTION_AMENDMENT] = true;
    if (!n->is_settled && n->view->task.from_seq != 0 &&
        (n->view->task.change_reason_bits & CHANGE_SOLD) != 0)
        add_button_to_substitute_plaintiff(n, actions);
    for (enum motion_kind kind = 0; kind < MOTION_KINDS; kind++)
        if (is_wanted[kind]) add_link_to_draft_or_view_motion(n, kind, actions);
}

static json_t *suit_panel_actions_json(const struct next_steps_panel_state *n)
{
    const struct suit *s = &n->view->row;
    json_t            *actions = json_array();
    if (s->state == SUIT_DRAFTED && n->view->may.approve.is_granted)
        add_buttons_to_review_or_return_draft(n, actions);
    if (n->view->may.release.is_granted) add_button_to_release(n, actions);
    const bool is_ready =
        next_steps_panel_has_work_left(n) && !n->needs_new_draft && n->view->may.file.is_granted;
    if (n->is_by_hand) add_buttons_to_hand_in(n, is_ready, actions);
    else if (is_ready) add_buttons_to_file_with_court(n, actions);
    if (next_steps_panel_has_work_left(n) && !n->is_settled && n->view->may.draft.is_granted)
        add_button_to_draft_suit(n, actions);
    if (next_steps_panel_has_work_left(n) && s->id != 0 && n->view->may.drop.is_granted &&
        n->view->status.progress.stage != STAGE_SUPPLEMENT)
        draft_problem_add_abandon_suit_button(n->is_settled, actions);
    if (n->is_at_court && account_role_allows(&n->call->who, ACT_SUIT_DRAFT))
        add_buttons_to_draft_motions(n, actions);
    const bool                    is_dropped = s->state == SUIT_DROPPED;
    DEFER(json_unref) json_t     *to = is_dropped ? json_sprintf("/suits/%s", n->view->facts.matter)
                                                  : json_sprintf("/filings?case=%s", s->reference);
    const struct ui_action_button on = {
        .key = "on",
        .name = is_dropped ? "查看该笔贷款现状" : "查看法院办理情况",
        .link_path = json_string_value(to),
        .is_primary = n->is_at_court && json_array_size(actions) == 0};
    const bool has_filing_details =
        n->view->status.route == SUIT_ROUTE_ONLINE || n->view->status.open_tasks != 0;
    if (is_dropped || has_filing_details)
        json_array_append_new(actions, ui_action_button_json(&on));
    return actions;
}

/* While the courts' rules are still to be fetched, the platform may yet take the suit. */
static enum gz_err is_served_by_platform(const struct next_steps_panel_state *n, bool *out)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    char                                                 code[COURT_CODE_MAX + 1];
    *out = false;
    if (!n->l->has_court) return GZ_OK;
    TRY(court_sync_state_get(n->l->db, &feed));
    const struct bytes court = json_member_bytes(n->view->suit, "court");
    *out = court_find_code_by_name(&feed, court, code) != GZ_MISSING;
    return GZ_OK;
}

static enum gz_err goes_by_hand(const struct next_steps_panel_state *n, bool *out)
{
    const struct suit_view *v = n->view;
    bool                    has_platform;
    *out = suit_route_is_told_by_staff(v->status.route);
    if (v->status.is_filed || v->row.id == 0) return GZ_OK;
    TRY(is_served_by_platform(n, &has_platform));
    if (has_platform) return GZ_OK;
    const bool has_robots = v->robots != NULL && v->robots->can_file_suits != NULL;
    *out = !has_robots || !v->robots->can_file_suits(v->robots->ctx, n->l->db);
    return GZ_OK;
}

static enum gz_err load_hand_in(struct next_steps_panel_state *n)
{
    if (!next_steps_panel_has_work_left(n) && !n->view->status.is_version_unknown) return GZ_OK;
    TRY(goes_by_hand(n, &n->is_by_hand));
    if (!n->is_by_hand || !account_role_allows(&n->call->who, ACT_SUIT_ENTER)) return GZ_OK;
    return hand_in_form_fields(n->l, &n->view->loaded, n->view->today, &n->hand_in_fields);
}

static json_t *question_about_version_json(const struct next_steps_panel_state *n)
{
    json_t *actions = json_array();
    if (n->hand_in_fields != NULL)
        json_array_append_new(actions, hand_in_button_json(n, "确认提交的版本"));
    return json_pack("{s:s, s:o, s:[], s:[], s:[], s:o}", "title", "无法确定提交法院的是哪一版",
                     "says",
                     json_sprintf("本页的起诉材料为第 %llu 版，不能视为法院收到的版本。%s"
                                  "请向法院调取起诉状；变更诉讼请求和补充证据的，请自行起草。",
                                  (unsigned long long)n->view->row.version,
                                  n->hand_in_fields != NULL
                                      ? "请对照留存的起诉状确认提交的版本。所列版本均不是的，"
                                      : ""),
                     "demands", "changes", "fixed", "acts", actions);
}

static enum gz_err add_lone_lacking_question(const struct next_steps_panel_state *n, json_t *page)
{
    if (!lacking_question_is_open(n->view)) return GZ_OK;
    return json_put(page, "now", lacking_question_panel(&n->call->who, n->view, "", json_array()));
}

/* The panel's title, message and actions. */
static json_t *panel_head_json(const struct next_steps_panel_state *n)
{
    json_t *acts = suit_panel_actions_json(n);
    if (lacking_question_is_open(n->view))
        return lacking_question_panel(&n->call->who, n->view,
                                      n->is_outdated ? suit_panel_message(n) : "", acts);
    return json_pack("{s:o, s:s, s:o}", "title", suit_panel_title(n), "says", suit_panel_message(n),
                     "acts", acts);
}

/* Once the suit is withdrawn, the defendants have no reason left to pay its fees. */
static enum gz_err name_fees_of_withdrawal(const struct next_steps_panel_state *n, json_t *now)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    DEFER(buf_fini) struct buf                    says = {0};
    struct suit_view                             *v = n->view;
    if (!n->is_at_court || (v->task.change_reason_bits & CHANGE_SETTLED) == 0) return GZ_OK;
    TRY(loan_history_build_for_suit(n->l, &v->loaded, NULL, v->today, &h));
    TRY(buf_add_all(&says, json_member_str(now, "says"), "。"));
    const size_t before = says.n;
    TRY(suit_fees_describe_withdrawal(h, loan_history_suit_by_reference(h, v->row.reference),
                                      &says));
    return says.n == before ? GZ_OK : json_put(now, "says", json_of_bytes(buf_bytes(&says)));
}

enum gz_err next_steps_panel_add_to_page(const struct litigation_context *l,
                                         const struct page_call *call, struct suit_view *v,
                                         json_t *page)
{
    DEFER(next_steps_panel_fini) struct next_steps_panel_state n = {
        .l = l, .call = call, .view = v};
    if (v->status.route == SUIT_ROUTE_ENTERED) return add_lone_lacking_question(&n, page);
    TRY(next_steps_panel_load(&n));
    TRY(load_hand_in(&n));
    if (n.is_at_court && v->status.is_version_unknown)
        return lacking_question_is_open(v) ? add_lone_lacking_question(&n, page)
                                           : json_put(page, "now", question_about_version_json(&n));
    if (n.is_at_court && !n.is_outdated) return add_lone_lacking_question(&n, page);
    const struct change_request_answer end =
        change_requests_find_answer(&n.open_items, OPEN_ITEM_END);
    if (next_steps_panel_has_work_left(&n) && end.is_given)
        return json_put(page, "now", next_steps_panel_json_if_not_suing(&n, &end));
    TRY(next_steps_panel_list_problems(&n));
    const struct date due = n.is_at_court ? v->task.due : v->status.status->supplement.due_by;
    json_t           *now = panel_head_json(&n);
    (void)json_object_update_new(now, json_pack("{s:o*, s:O, s:O, s:o}", "due",
                                                json_of_date_unless_unset(due), "demands",
                                                n.problems_json, "changes", n.loan_changes, "fixed",
                                                auto_corrected_problems_json(&n)));
    if (v->row.state == SUIT_APPROVED && next_steps_panel_has_work_left(&n) &&
        suit_gate_hold(&v->problems, SUIT_WAY_SEAL) == SUIT_HOLD_NONE &&
        (!n.needs_new_draft || court_status_asks_only_for_missing_seal(v->status.status)))
        json_object_set_new(now, "may_seal", json_true());
    if (n.screening_today.facts.rows.unpublished > 0)
        json_object_set_new(now, "is_unsigned", json_true());
    TRY(json_put(page, "now", now));
    return name_fees_of_withdrawal(&n, now);
}
