/* Builds the stages 上诉 (appeal) and 申请执行 (enforcement): the bank's options after a judgment,
 * and their deadlines. */
#include <string.h>

#include "api/litigation/progress/deadline_actions.h"
#include "api/litigation/progress/post_judgment_stage_views.h"
#include "app/litigation/deadline/enforcement_progress.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "base/chinese_date.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/reference_data.h"
#include "litigation/terminated_enforcement.h"

/* Finds the bank's own deadline with this code in the suit, or returns NULL. */
static const struct deadline *find_bank_deadline(const struct post_judgment_context *o,
                                                 enum deadline_code                  code)
{
    POOL_EACH(row, o->loan->rows)
        if (row->code == code && row->who == DEADLINE_OF_BANK &&
            strcmp(row->suit, o->suit.reference) == 0)
            return row;
    return NULL;
}

/* Finds the suit's latest event of this kind for the given party or, if the event is a waiver, for
 * the given deadline. Appeals dated before the judgment are ignored, because they were not against
 * the judgment. */
static const struct loan_event *find_suit_event(const struct post_judgment_context *o,
                                                enum loan_event_kind                kind,
                                                const char *party_or_deadline_code)
{
    const struct loan_event *last = NULL;
    POOL_EACH(e, o->suit.history->events)
        if (e->kind == kind &&
            bytes_equal_c_string(kind == EVENT_WAIVED ? e->code : e->party,
                                 party_or_deadline_code) &&
            bytes_equal_c_string(e->suit, o->suit.reference) &&
            (kind != EVENT_WAIVED ||
             loan_event_days_since_1970(e) >=
                 days_since_1970_or_zero(o->suit.debt->suit->course.remanded_on)) &&
            (kind != EVENT_APPEALED ||
             loan_event_days_since_1970(e) >= days_since_1970_or_zero(o->suit.debt->decided_on)))
            last = e;
    return last;
}

static void add_link_to_draft_a_motion(const struct post_judgment_context *o, const char *kind,
                                       struct ui_action_button     act,
                                       struct post_judgment_stage *stage)
{
    DEFER(json_unref) json_t *to = json_sprintf("/suits/%s?motion=%s", o->suit.reference, kind);
    act.key = kind;
    act.link_path = json_string_value(to);
    if (account_role_allows(o->who, ACT_SUIT_DRAFT))
        post_judgment_add_action_button(o, stage->actions, act, NULL);
}

static void offer_deadline_waiver_action(const struct post_judgment_context *o,
                                         const struct deadline              *row,
                                         struct post_judgment_stage         *stage)
{
    const struct deadline_action_context offer = {o->loan, o->who, NULL};
    json_array_append_new(stage->actions, deadline_waiver_action(&offer, row));
}

static void add_appeal_decision_prompt(const struct post_judgment_context *o,
                                       const struct deadline              *row,
                                       struct post_judgment_stage         *stage)
{
    const struct judgment_debt_summary *debt = o->suit.debt;
    const bool                          is_waiting = row->waits_for_review;
    post_judgment_stage_set_status(stage, is_waiting ? "info" : "warn",
                                   is_waiting ? "不上诉，待复核" : "待本行决定", NULL);
    json_object_set_new(stage->json, "until", json_of_date_or_null(row->last));
    if (debt->is_less_than_claimed)
        post_judgment_stage_add_text(
            stage, debt->refused > 0
                       ? sentence_with_yuan_json("计至同一日并扣除还款后，判决金额比请求少 ",
                                                 debt->refused, "。")
                       : json_string("判决未支持全部请求。"));
    if (!is_waiting)
        post_judgment_stage_add_text(stage, json_string("决定不上诉的，请点击“不上诉”。"));
    offer_deadline_waiver_action(o, row, stage);
    add_link_to_draft_a_motion(o, "appeal", (struct ui_action_button){.name = "上诉"}, stage);
}

/* The bank gave up its appeal against the orders that it knew then. A part that replaces another
 * always has a remark. */
static void add_waived_appeal(const struct post_judgment_context *o, struct date on,
                              struct post_judgment_stage *stage)
{
    const struct suit_in_history      *suit = o->suit.debt->suit;
    const struct court_operative_part *sent = suit->built->court_part;
    const int32_t                      day = days_since_1970_or_zero(on);
    const struct date corrected_on = correcting_ruling_last_day(suit->course.corrections);
    const bool        is_corrected = days_since_1970_or_zero(corrected_on) >= day ||
                                     (sent != NULL && sent->remark[0] != 0 &&
                                      days_since_1970_or_zero(sent->confirmed_on) >= day);
    if (!is_corrected || judgment_debt_summary_full_win(o->suit.debt) != NULL) {
        post_judgment_stage_set_status(stage, "ok", "本行决定不上诉", iso_date_text_of(on).text);
        return;
    }
    post_judgment_stage_set_status(stage, "warn", "不上诉的决定待核对", iso_date_text_of(on).text);
    post_judgment_stage_add_text(stage,
                                 json_string("法院补正了判决或另行确认了判项，请核对是否仍不上诉。"
                                             "上诉期仍自收到判决书起算，系统不再提醒。"));
    add_link_to_draft_a_motion(o, "appeal", (struct ui_action_button){.name = "上诉"}, stage);
}

#define EFFECT_IN_DOUBT "公告送达待核对"

static bool is_effect_in_doubt(const struct judgment_debt_summary *debt)
{
    return debt_stop_has_cause(debt->suit, STOP_EARLY_SERVICE);
}

void post_judgment_fill_appeal_stage(const struct post_judgment_context *o,
                                     struct post_judgment_stage         *stage)
{
    const struct judgment_debt_summary *debt = o->suit.debt;
    const struct deadline              *row = find_bank_deadline(o, LAST_DAY_APPEAL);
    const struct loan_event            *own = find_suit_event(o, EVENT_APPEALED, EVENT_BANK);
    const struct loan_event            *waiver = find_suit_event(o, EVENT_WAIVED, "appeal");
    const bool is_appealed = suit_judgment_is_appealed(o->suit.history, o->suit.reference);
    const bool is_pending = suit_appeal_is_pending(o->suit.history, o->suit.reference);
    const bool is_in_force = debt->calculated.is_in_force;
    if (!debt->is_decided_on_appeal && debt->decision_kind == DECIDED_BY_SETTLEMENT) return;
    if (!debt->is_decided_on_appeal && row != NULL) add_appeal_decision_prompt(o, row, stage);
    else if (is_effect_in_doubt(debt))
        post_judgment_stage_set_status(stage, "warn", EFFECT_IN_DOUBT, NULL);
    else if (debt->is_decided_on_appeal)
        post_judgment_stage_set_status(stage, "ok", "二审结束，不能再上诉", NULL);
    else if ((is_in_force || (debt->unknown_days & UNKNOWN_EFFECT)) && !is_appealed &&
             debt->suit->is_entered)
        post_judgment_stage_set_status(stage, "info", "未登记上诉", NULL);
    else if (is_in_force)
        post_judgment_stage_set_status(stage, "ok", is_appealed ? "上诉已终结" : "无人上诉", NULL);
    else if (is_appealed && !is_pending)
        post_judgment_stage_set_status(stage, "wait", "上诉已撤回", NULL);
    else if (is_appealed)
        post_judgment_stage_set_status(stage, "info",
                                       own != NULL              ? "本行已上诉"
                                       : debt->suit->is_entered ? "二审中"
                                                                : "对方已上诉",
                                       iso_date_text_of(loan_event_date(own)).text);
    else if (waiver != NULL) add_waived_appeal(o, loan_event_date(waiver), stage);
    else if (find_suit_event(o, EVENT_DECISION_SERVED, EVENT_BANK) != NULL)
        post_judgment_stage_set_status(stage, "wait", "本行上诉期已届满", NULL);
    else post_judgment_stage_set_status(stage, "wait", "自收到判决书后起算", NULL);
    if (row != NULL && is_pending) post_judgment_stage_add_text(stage, json_string("对方已上诉。"));
    POOL_EACH(stop, debt->suit->judged.stops)
        if (stop->cause == STOP_EARLY_SERVICE)
            post_judgment_stage_add_text(stage, json_string(stop->detail));
}

static void add_debtor_asset_leads_to_stage(const struct post_judgment_context *o,
                                            struct post_judgment_stage         *stage)
{
    static const struct ui_action_button add = {.key = "lead", .name = "登记财产线索"};
    POOL_EACH(e, o->suit.debt->suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_ASSET_LEAD)) continue;
        json_t *acts = json_array();
        post_judgment_add_button_to_revoke_entry(o, acts, "删除线索", e->record);
        json_array_append_new(stage->items, json_pack("{s:s, s:s++, s:o}", "key", e->record, "says",
                                                      e->party_name, "的财产线索：", e->asset_lead,
                                                      "acts", acts));
    }
    post_judgment_add_action_button(
        o, stage->actions, add,
        judgment_form_fields_json(define_tip_on_debtor_assets_form, &o->suit));
}

static json_t *deadline_sentence_json(struct date day, const char *ending)
{
    if (day.year == 0) return NULL;
    return json_sprintf("%s%s%s", date_in_chinese(day).text, reference_data_holiday_note(day),
                        ending);
}

static void add_enforcement_dates(const struct post_judgment_context *o, const struct deadline *row,
                                  struct post_judgment_stage *stage)
{
    const struct judgment_debt_summary *debt = o->suit.debt;
    const bool                          is_sure = debt->calculated.is_in_force;
    if (is_sure)
        post_judgment_stage_add_labelled_row(
            stage, "生效", sentence_with_date_json("", debt->calculated.effective_on, ""));
    post_judgment_stage_add_labelled_row(
        stage, "最早申请日",
        deadline_sentence_json(debt->enforce_from,
                               is_sure ? "，即履行期届满次日" : "，以无人上诉为前提"));
    if (row != NULL)
        post_judgment_stage_add_labelled_row(
            stage, row->is_earliest ? "截止日期（最早可能）" : "截止日期",
            deadline_sentence_json(row->last, "，逾期对方可提出异议"));
}

static void offer_enforcement_application(const struct post_judgment_context *o,
                                          const struct deadline *row, bool is_waived,
                                          struct post_judgment_stage *stage)
{
    const struct judgment_debt_summary *debt = o->suit.debt;
    if (row == NULL && !is_waived && !(debt->unknown_days & (UNKNOWN_EFFECT | UNKNOWN_PAY_BY)))
        post_judgment_stage_add_text(
            stage,
            json_string("贷款账面已结清，不再提醒。判决中尚未履行的部分，两年内仍可申请执行。"));
    if (debt->operative_part != NULL && judgment_debt_summary_awaits_pay_by(debt))
        post_judgment_stage_add_text(
            stage, json_string(unknown_days_pay_by_advice(o->suit.history, o->suit.reference)));
    else if (debt->operative_part != NULL)
        add_link_to_draft_a_motion(
            o, "enforcement",
            (struct ui_action_button){.name = "申请执行", .is_primary = !is_waived}, stage);
    else post_judgment_stage_add_text(stage, json_string("登记判项或核定余额后方可起草申请书。"));
}

static const char *describe_right_to_apply(const struct loan_event *last_end)
{
    if (last_end == NULL) return "可申请执行";
    return bytes_equal_c_string(last_end->code, TERMINATED_CODE) ? "已终结执行，可再次申请"
                                                                 : "申请已撤回，可再次申请";
}

/* Fills the page's enforcement stage for a suit in which no enforcement is running. `step` is the
 * latest enforcement event, or NULL. */
static void add_enforcement_decision_prompt(const struct post_judgment_context *o,
                                            const struct loan_event            *step,
                                            struct post_judgment_stage         *stage)
{
    const struct judgment_debt_summary *debt = o->suit.debt;
    const struct deadline              *row = find_bank_deadline(o, LAST_DAY_ENFORCE);
    const int32_t                       from = days_since_1970_or_zero(debt->enforce_from);
    const bool is_due = debt->calculated.is_in_force && !is_effect_in_doubt(debt) &&
                        from <= date_to_days(o->suit.today);
    const bool is_waived = row == NULL && find_suit_event(o, EVENT_WAIVED, "enforce") != NULL;
    add_enforcement_dates(o, row, stage);
    if (loan_event_has_choice_value(step, ENFORCEMENT_END_NO_ASSETS)) {
        post_judgment_stage_set_status(stage, "wait", "终结本次执行",
                                       iso_date_text_of(loan_event_date(step)).text);
        post_judgment_stage_add_text(stage,
                                     json_string("法院未查到财产。发现财产后可随时申请恢复执行。"));
    } else if (is_waived) post_judgment_stage_set_status(stage, "wait", "本行决定不申请", NULL);
    else if (row != NULL && row->waits_for_review)
        post_judgment_stage_set_status(stage, "info", "不申请，待复核", NULL);
    else if (is_effect_in_doubt(debt))
        post_judgment_stage_set_status(stage, "warn", EFFECT_IN_DOUBT, NULL);
    else if ((debt->unknown_days & UNKNOWN_EFFECT) && !debt->calculated.is_in_force)
        post_judgment_stage_set_status(stage, "warn", "生效日不详", NULL);
    else if (is_due && judgment_debt_summary_awaits_pay_by(debt))
        post_judgment_stage_set_status(stage, "warn", "履行期限不详", NULL);
    else if (is_due)
        post_judgment_stage_set_status(stage, "warn", describe_right_to_apply(step), NULL);
    else
        post_judgment_stage_set_status(
            stage, "wait", debt->calculated.is_in_force ? "履行期未届满" : "尚未生效", NULL);
    if (debt->calculated.effective_on.year == 0 && debt->decision_kind == DECIDED_BY_SETTLEMENT)
        post_judgment_stage_add_text(
            stage, json_string("调解书自最后一方签收起生效：法院未告知的，请在“登记进展”中登记。"));
    if (!is_due) return;
    offer_enforcement_application(o, row, is_waived, stage);
    if (row != NULL && step == NULL) offer_deadline_waiver_action(o, row, stage);
}

void post_judgment_fill_enforcement_stage(const struct post_judgment_context *o,
                                          struct post_judgment_stage         *stage)
{
    const struct judgment_debt_summary *debt = o->suit.debt;
    const struct loan_event            *step = suit_last_event_of_kinds(
        o->suit.history, o->suit.reference, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
    const bool  is_running = loan_event_kind_is_in(step, ON(ENFORCEMENT));
    const char *number = enforcement_case_number(o->suit.history, o->suit.reference);
    if (number[0] != 0)
        post_judgment_stage_add_labelled_row(stage, "执行案号", json_string(number));
    if (debt->is_paid && !loan_event_has_choice_value(step, ENFORCEMENT_END_PAID) &&
        omitted_delay_exists(debt->suit, &debt->calculated)) {
        post_judgment_stage_set_status(stage, "warn", DETAIL_RESERVED_WORDS, NULL);
        post_judgment_stage_add_text(
            stage, json_sprintf("结案或解除查封之前，请核定含%s的余额；没有或不再主张的填 0。",
                                omitted_delay_name(debt->suit, &debt->calculated)));
        return;
    }
    if (debt->is_paid) {
        if (is_running)
            post_judgment_stage_add_text(stage,
                                         json_string("请告知执行法官结案，解除查封、冻结。"));
        post_judgment_stage_set_status(stage, is_running ? "info" : "ok",
                                       is_running ? "已清偿，待法院结案"
                                       : loan_event_has_choice_value(step, ENFORCEMENT_END_PAID)
                                           ? "执行完毕"
                                           : "无需申请",
                                       NULL);
        return;
    }
    if (debt->calculated.is_enforced_with_shortfall) {
        post_judgment_stage_set_status(stage, "info", "执行完毕",
                                       iso_date_text_of(loan_event_date(step)).text);
        return;
    }
    if (debt->operative_part != NULL && debt->owed.total == 0 && debt->calculated.stop == NULL)
        return;
    if (step == NULL && judgment_is_neither_final_nor_recorded(o)) return;
    if (debt->calculated.is_sold) {
        post_judgment_stage_set_status(stage, "wait", "债权已转让", NULL);
        post_judgment_stage_add_text(
            stage, json_string("申请执行由受让人办理；已在执行的，由其申请变更申请执行人。"));
        return;
    }
    if (is_running)
        post_judgment_stage_set_status(stage, "info", "执行中",
                                       iso_date_text_of(loan_event_date(step)).text);
    else add_enforcement_decision_prompt(o, step, stage);
    if ((debt->unknown_days & UNKNOWN_EFFECT) && debt->calculated.is_in_force)
        post_judgment_stage_add_text(stage, json_string("生效日不详，请补填。"));
    add_debtor_asset_leads_to_stage(o, stage);
}
