#include "api/litigation/progress/next_decision_on_suit_prompt.h"

#include <string.h>

#include "api/litigation/progress/post_judgment_stage_views.h"
#include "api/litigation/suit/missing_day_action.h"
#include "api/ui_action_button.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/lists/todo_row_text.h"
#include "app/litigation/lists/todo_stake.h"
#include "app/litigation/deadline/earliest_deadlines.h"
#include "app/litigation/judged/judgment_debt_summary.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define PENDING_EVENTS                                                                             \
    "joined dropped answered jurisdiction_objection jurisdiction_ruled proof_due hearing "         \
    "withdrawn deemed_withdrawn dismissed decided decision_served settlement_served effective"
#define IN_FORCE_EVENTS "refunded retrial_asked"
#define MEASURE_EVENTS  "measure measure_lifted distribution_served"

/* For each stage of a suit: the events that can happen next, and the title and message that the
 * suit's page shows at the top when no decision is due. A stage without a title shows no such
 * prompt. */
static const struct suit_stage_guidance {
    const char *possible_events, *title, *message;
} outlooks[SUIT_STAGES_N] = {
    [STAGE_RECEIVED] = {"supplement_due accepted returned refused withdrawn", "待法院审查立案", ""},
    [STAGE_SUPPLEMENT] = {.possible_events = "supplemented accepted returned refused withdrawn"},
    [STAGE_FEE] = {"fee_paid served " PENDING_EVENTS, "待缴纳诉讼费", "逾期未缴纳的，按撤诉处理。"},
    [STAGE_SERVICE] = {"fee_due served " PENDING_EVENTS, "待法院送达起诉状", ""},
    [STAGE_HEARING] = {PENDING_EVENTS, "待开庭", ""},
    [STAGE_HEARD] = {PENDING_EVENTS, "待法院判决", ""},
    [STAGE_JUDGED] = {"decision_served appealed appeal_served appeal_accepted effective",
                      "待判决生效", "各方上诉期届满且无人上诉的，判决生效。"},
    [STAGE_APPEAL] = {"appealed appeal_served appeal_accepted answered hearing final_served "
                      "settlement_served effective appeal_withdrawn appeal_decided",
                      "待二审法院裁判", "二审期间，一审判决不生效。"},
    [STAGE_PAYING] = {IN_FORCE_EVENTS, "待对方履行判决", "履行期届满仍未付清的，可申请执行。"},
    [STAGE_SETTLEMENT] = {"settlement_served effective " IN_FORCE_EVENTS, "待对方履行调解书",
                          "任何一期逾期未付的，可申请执行。"},
    [STAGE_ENFORCEABLE] = {"enforcement " IN_FORCE_EVENTS, "履行期已届满，对方未付清", ""},
    [STAGE_ENFORCING] = {"enforcement_numbered " MEASURE_EVENTS
                         " enforcement_ended " IN_FORCE_EVENTS,
                         "待法院执行", ""},
    [STAGE_SUSPENDED] = {"enforcement " MEASURE_EVENTS " enforcement_ended", "法院已终结本次执行",
                         "发现财产后可随时申请恢复执行。"},
    [STAGE_PAID] = {"enforcement_ended refunded", "本案已结清", ""},
    [STAGE_WITHDRAWN] = {.possible_events = "refunded"},
    [STAGE_REJECTED] = {.possible_events = "appealed appeal_accepted accepted refunded"},
    [STAGE_LOST] = {"decision_served appealed effective retrial_asked", "判决未支持本行的请求", ""},
    [STAGE_SOLD] = {"decision_served appealed effective enforcement_ended refunded", "债权已转让",
                    "催收和申请执行由受让人办理。"},
    [STAGE_UNRECORDED] =
        {"decided decision_served settlement_served effective withdrawn dismissed enforcement",
         "结果待登记", "请对照裁判文书登记。"},
};

/* The events that most often come next, the likeliest first. */
static const char *const likely_events[SUIT_STAGES_N][5] = {
    [STAGE_READY] = {"filed"},
    [STAGE_RECEIVED] = {"accepted", "supplement_due", "preserved"},
    [STAGE_SUPPLEMENT] = {"supplemented", "accepted"},
    [STAGE_FEE] = {"fee_paid", "hearing", "served", "preserved"},
    [STAGE_SERVICE] = {"hearing", "served", "fee_due", "preserved", "decision_served"},
    [STAGE_HEARING] = {"hearing", "decision_served", "settlement_served", "preserved"},
    [STAGE_HEARD] = {"decision_served", "decided", "settlement_served", "hearing"},
    [STAGE_JUDGED] = {"effective", "decision_served", "appealed"},
    [STAGE_APPEAL] = {"appeal_decided", "final_served", "hearing", "appeal_accepted"},
    [STAGE_PAYING] = {"enforcement", "refunded"},
    [STAGE_SETTLEMENT] = {"effective", "settlement_served", "enforcement"},
    [STAGE_ENFORCEABLE] = {"enforcement", "preserved"},
    [STAGE_ENFORCING] = {"preserved", "measure", "enforcement_numbered", "enforcement_ended"},
    [STAGE_SUSPENDED] = {"enforcement", "preserved", "measure"},
    [STAGE_PAID] = {"enforcement_ended", "released", "refunded"},
    [STAGE_WITHDRAWN] = {"refunded", "released"},
    [STAGE_UNRECORDED] = {"decided", "effective"}};

json_t *next_decision_likely_events_json(enum suit_stage stage)
{
    json_t *list = json_array();
    for (size_t i = 0; i < COUNT_OF(likely_events[stage]) && likely_events[stage][i] != NULL; i++)
        json_array_append_new(list, json_string(likely_events[stage][i]));
    return list;
}

/* The first urgent deadline, the first approaching deadline and the enforcement deadline that the
 * bank must still meet in a suit. Each is NULL if there is none. */
struct pending_bank_deadlines {
    const struct deadline *urgent, *approaching, *enforcement;
};

static struct pending_bank_deadlines find_pending_bank_deadlines(
    const struct next_decision_context *x)
{
    struct pending_bank_deadlines open = {0};
    POOL_EACH(row, x->action_context->loan->rows) {
        if (strcmp(deadline_suit_reference(row), x->suit->row->reference) != 0 ||
            row->who != DEADLINE_OF_BANK || row->state != DEADLINE_RUNNING || row->waits_for_review)
            continue;
        if (open.urgent == NULL && row->level >= DEADLINE_ORANGE) open.urgent = row;
        if (open.approaching == NULL && row->level == DEADLINE_YELLOW) open.approaching = row;
        if (open.enforcement == NULL && row->code == LAST_DAY_ENFORCE) open.enforcement = row;
    }
    return open;
}

static json_t *appeal_prompt_title(const struct next_decision_context *x)
{
    const struct loan_deadlines                                   *loan = x->action_context->loan;
    DEFER(judgment_debt_summary_fini) struct judgment_debt_summary debt = {0};
    if (judgment_debt_summary_read(x->litigation, x->suit, loan->history, loan->today, &debt) !=
            GZ_OK ||
        !debt.is_less_than_claimed)
        return json_string("是否上诉");
    return debt.refused > 0
               ? sentence_with_yuan_json("判决金额比请求少 ", debt.refused, "，是否上诉")
               : json_string("判决未支持全部请求，是否上诉");
}

/* Builds the prompt at the top of a suit's page for an approaching deadline. The page shows the
 * deadline's date and buttons in the prompt, and omits the deadline from the list below. */
static json_t *prompt_for_approaching_deadline_json(const struct next_decision_context *x,
                                                    const struct deadline              *row)
{
    const int place = (int)(row - x->action_context->loan->rows.all);
    if (row->code == LAST_DAY_APPEAL)
        return json_pack("{s:o, s:s, s:i}", "title", appeal_prompt_title(x), "says",
                         "决定不上诉的，请点击“不上诉”。", "row", place);
    if (row->fee_sent[0] != 0)
        return json_pack("{s:s, s:s++, s:i}", "title", row->wording->label, "says", row->fee_sent,
                         "。", row->is_paid ? FEE_SENT_ADVICE : "请缴纳其余部分", "row", place);
    return json_pack("{s:s, s:s, s:i}", "title", row->wording->label, "says",
                     row->wording->required_action, "row", place);
}

static json_t *prompt_to_enter_judgment_json(const struct next_decision_context *x,
                                             const struct suit_in_history       *suit)
{
    DEFER(json_unref) json_t *to =
        json_sprintf("/suits/%s?view=course&enter=judgment", x->suit->row->reference);
    const struct ui_action_button link = {
        .key = "part", .name = "前往登记", .link_path = json_string_value(to)};
    json_t *acts = json_array();
    if (account_role_allows(x->action_context->who, ACT_SUIT_ENTER))
        json_array_append_new(acts, ui_action_button_json(&link));
    if (suit->part != NULL)
        return json_pack("{s:s, s:s, s:o}", "title", "法院的判项有变更，请重新核对", "says",
                         "重新登记前，欠款仍按原登记计算，且不能申请执行。", "acts", acts);
    return json_pack("{s:s, s:s, s:o}", "title", "法院已裁判，请登记判项", "says",
                     "登记前无法计算对方当前欠款，也不能申请执行。", "acts", acts);
}

static json_t *prompt_for_remainder_json(const struct loan_history    *h,
                                         const struct remainder_state *r)
{
    DEFER(buf_fini) struct buf text = {0};
    const bool                 is_overdue = r->overdue_since.year != 0;
    DEFER(json_unref) json_t  *to = json_sprintf("/%s/%s", is_overdue ? "suits" : "loans", h->id);
    const struct ui_action_button link = {.key = "remainder",
                                          .name = is_overdue ? "另行起诉" : "查看贷款",
                                          .link_path = json_string_value(to)};
    if (debt_describe_remainder(r, &text) != GZ_OK) return NULL;
    return json_pack("{s:s, s:o, s:[o]}", "title",
                     is_overdue ? "判决未处理的借款已逾期" : "本案已结清，贷款尚未还清", "says",
                     json_of_bytes(buf_bytes(&text)), "acts", ui_action_button_json(&link));
}

static json_t *prompt_to_enforce_json(const struct next_decision_context *x,
                                      const struct deadline              *row)
{
    return json_pack("{s:s, s:s, s:i}", "title", "履行期已届满，是否申请执行", "says",
                     "对方未付清。", "row", (int)(row - x->action_context->loan->rows.all));
}

static json_t *prompt_for_question_json(const struct next_decision_context    *x,
                                        const struct unresolved_suit_question *q)
{
    return json_pack("{s:s, s:s, s:i}", "title", q->title, "says", q->message, "ask",
                     (int)(q - x->questions->all));
}

static json_t *prompt_for_outlook_json(const struct loan_deadlines  *loan,
                                       const struct suit_in_history *suit, enum suit_stage stage)
{
    const struct debt_suit_and_party_filter scope = {.suit = suit->reference};
    struct loan_debt                        debt;
    if (stage == STAGE_PAID &&
        loan_debt_on_day(loan->history, scope, loan->today, &debt) == GZ_OK &&
        omitted_delay_exists(suit, &debt))
        return json_pack("{s:s++, s:s++, s:b}", "title", "已计入的欠款已付清，",
                         omitted_delay_name(suit, &debt), "未核算", "says", "请核定含",
                         omitted_delay_name(suit, &debt), "的余额；没有或不再主张的填 0。",
                         "is_waiting", true);
    if (stage == STAGE_PAYING && unknown_days_lack_pay_by(loan->history, suit->reference))
        return json_pack("{s:s, s:s, s:b}", "title", "履行期限不详", "says",
                         unknown_days_pay_by_advice(loan->history, suit->reference), "is_waiting",
                         true);
    return json_pack("{s:s, s:s, s:b}", "title", outlooks[stage].title, "says",
                     outlooks[stage].message, "is_waiting", true);
}

/* Chooses the prompt at the top of a suit's page. In order of priority, it is about: a deadline
 * within a week; an obstacle to calculating or enforcing the debt; a deadline within a month; an
 * unresolved question. */
static json_t *choose_next_decision_prompt(const struct next_decision_context *x,
                                           enum suit_stage                     stage)
{
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(x->action_context->loan->history, x->suit->row->reference);
    const struct pending_bank_deadlines open = find_pending_bank_deadlines(x);
    if (open.urgent != NULL) return prompt_for_approaching_deadline_json(x, open.urgent);
    if (suit->part_due_on.year != 0) return prompt_to_enter_judgment_json(x, suit);
    if (stage == STAGE_ENFORCEABLE && suit->enforce_from.year != 0 && open.enforcement != NULL)
        return prompt_to_enforce_json(x, open.enforcement);
    if (open.approaching != NULL) return prompt_for_approaching_deadline_json(x, open.approaching);
    POOL_EACH(q, *x->questions)
        if (strcmp(q->suit, x->suit->row->reference) == 0 &&
            (q->fact_to_verify == NULL || !discrepancy_needs_reviewer(q->fact_to_verify) ||
             account_role_allows(x->action_context->who, ACT_SUIT_CONFIRM)))
            return prompt_for_question_json(x, q);
    if (suit->remainder.principal > 0 &&
        (stage == STAGE_PAID || suit->remainder.overdue_since.year != 0))
        return prompt_for_remainder_json(x->action_context->loan->history, &suit->remainder);
    return prompt_for_outlook_json(x->action_context->loan, suit, stage);
}

static bool is_question_of_task(const struct unresolved_suit_question *q, const struct todo_item *d)
{
    const enum daily_todo_kind task = d->task;
    if (q->is_about_lifting) return d->next_step == todo_next_step_by_id(NEXT_LIFT_FREEZE);
    if (q->fact_to_verify != NULL) return todo_task_of_check[q->fact_to_verify->kind] == task;
    if (q->is_about_end) return task == DAY_END_UNKNOWN || task == DAY_EFFECT_DUE;
    return (task == DAY_UNSERVED && q->unserved_party_key != NULL) ||
           (task == DAY_PARTY_UNCLEAR && q->ambiguous_record != NULL);
}

static json_t *prompt_for_missing_day_json(const struct next_decision_context *x,
                                           const struct todo_item             *d)
{
    const struct deadline_action_context *o = x->action_context;
    const char                           *reference = x->suit->row->reference;
    DEFER(json_unref) json_t             *known =
        JSON_OBJECT_OF(PUT("suit", reference), PUT("party", EVENT_BANK));
    const bool is_of_freezes = d->next_step == todo_next_step_by_id(NEXT_FREEZE_END);
    json_t    *acts = json_array(), *prompt = JSON_OBJECT_OF(PUT("acts", acts));
    if (prompt == NULL) return NULL;
    if (is_of_freezes && account_role_allows(o->who, ACT_SUIT_ENTER))
        missing_day_action_add_for_freezes(o->loan, reference, acts);
    POOL_EACH(q, *x->questions) {
        if (strcmp(q->suit, reference) != 0) continue;
        if (!(is_of_freezes ? q->is_about_freezes : q->is_about_end)) continue;
        DEFER(json_unref) json_t *entries =
            buttons_to_enter_named_events_json(o, q->answering_events, known);
        json_array_extend(acts, entries);
        json_object_set_new(prompt, "ask", json_integer(q - x->questions->all));
    }
    return prompt;
}

/* A freeze without an end day is listed by its latest day. */
static bool is_listed_on(const struct deadline *row, struct date day)
{
    const struct date own = earliest_deadlines_lacks_end_of_freeze(row) ? row->latest : row->last;
    return days_since_1970_or_zero(own) == date_to_days(day);
}

/* Finds the deadline or question that has the item's buttons. */
static json_t *prompt_for_todo_json(const struct next_decision_context *x,
                                    const struct todo_item             *d)
{
    const struct loan_deadlines *loan = x->action_context->loan;
    const char                  *reference = x->suit->row->reference;
    const struct deadline       *enforcement = find_pending_bank_deadlines(x).enforcement;
    if (d->next_step == todo_next_step_by_id(NEXT_FREEZE_END) ||
        d->next_step == todo_next_step_by_id(NEXT_JUDGMENT_RECEIPT))
        return prompt_for_missing_day_json(x, d);
    if (d->task == DAY_PART_DUE)
        return prompt_to_enter_judgment_json(
            x, loan_history_suit_by_reference(loan->history, reference));
    if (d->task == DAY_ENFORCEABLE && enforcement != NULL)
        return prompt_to_enforce_json(x, enforcement);
    POOL_EACH(q, *x->questions)
        if ((q->suit[0] == 0 || strcmp(q->suit, reference) == 0) && is_question_of_task(q, d))
            return prompt_for_question_json(x, q);
    POOL_EACH(row, loan->rows) {
        const char *suit = deadline_suit_reference(row);
        if (strcmp(row->wording->api_name, d->code) != 0 || row->who == DEADLINE_OF_PARTY ||
            (suit[0] != 0 && strcmp(suit, reference) != 0) ||
            (d->due_on.year != 0 && !is_listed_on(row, d->due_on)))
            continue;
        return row->code == LAST_DAY_APPEAL && !row->waits_for_review
                   ? prompt_for_approaching_deadline_json(x, row)
                   : json_pack("{s:i}", "row", (int)(row - loan->rows.all));
    }
    return json_object();
}

/* Whether the panel about the complaint (next_steps_panel.h) already offers this step. */
static bool is_step_about_complaint(const struct todo_item *d)
{
    for (enum daily_todo_kind k = DAY_APPROVE; k <= DAY_HELD; k++)
        if (d->next_step == todo_next_step_for_task_kind(k)) return true;
    if (d->next_step == todo_next_step_for_task_kind(DAY_LACKING)) return true;
    return d->task == DAY_CHANGED || d->task == DAY_UNTAKEN || strcmp(d->code, "supplement") == 0 ||
           d->next_step == todo_next_step_by_id(NEXT_AWAIT_REVIEW);
}

static enum gz_err describe_next_todo(const struct next_decision_context *x,
                                      const struct todo_item *d, json_t **out)
{
    DEFER(wiped_buf_fini) struct buf says = {0}, to = {0};
    const struct todo_display_row    r = {x->todos, d, 1};
    TRY(todo_row_describe(&r, &says));
    TRY(todo_row_append_action_url(&r, &to));
    json_t *todo = JSON_OBJECT_OF(
        PUT("kind", todo_row_kind(&r)), PUT("code", d->code), PUT("act", todo_row_button_label(&r)),
        PUT("to", buf_bytes(&to)), PUT_IF(d->due_on.year != 0, "on", d->due_on),
        PUT_IF(d->text.missed != 0, "missed", todo_list_text_at(x->todos, d->text.missed)),
        PUT("is_about_complaint", is_step_about_complaint(d)));
    DEFER(json_unref) json_t *next = JSON_OBJECT_OF(
        PUT("title", todo_row_kind(&r)), PUT("says", buf_bytes(&says)), PUT("todo", todo));
    if (json_object_update_new(next, prompt_for_todo_json(x, d)) != 0) return GZ_MEMORY;
    *out = json_incref(next);
    return GZ_OK;
}

enum gz_err prompt_for_next_decision_on_suit_json(const struct next_decision_context *x,
                                                  json_t                            **out)
{
    const struct loan_deadlines *loan = x->action_context->loan;
    const struct suit           *suit = x->suit->row;
    struct case_status           status;
    for (size_t i = 0; i < todo_list_size(x->todos); i++) {
        const struct todo_item *d = todo_list_at(x->todos, i);
        if (todo_stake_is_of_case(x->todos, d, suit->matter_id, suit->reference))
            return describe_next_todo(x, d, out);
    }
    TRY(suit_stage_read(x->suit, suit->reference, loan->history, loan->today, &status));
    if (outlooks[status.stage].title == NULL) return GZ_OK;
    return json_assign_or_fail_if_null(out, choose_next_decision_prompt(x, status.stage));
}

/* Appends the names of the events that can happen next. Events that can happen at any stage of a
 * suit, such as a bankruptcy, come first. */
enum gz_err append_possible_event_names(const struct deadline_action_context *o, struct buf *names)
{
    const struct loan_deadlines *loan = o->loan;
    bool                         is_sued = false;
    TRY(buf_add_str(names, "promised applied obstacle bankruptcy preserved"));
    POOL_EACH(row, loan->rows)
        TRY(buf_add_all(names, " ", event_names_that_satisfy_deadline(o, row)));
    POOL_EACH(suit, loan->history->suits) {
        struct case_status_known_to_bank facts;
        TRY(suit_stage_facts_from_history(loan->history, suit->reference, loan->today, &facts));
        const enum suit_stage stage =
            suit_stage_from_facts(facts, SUIT_APPROVED, (struct filing_steps_not_yet_in_docket){0},
                                  loan->today)
                .stage;
        if (outlooks[stage].possible_events != NULL)
            TRY(buf_add_all(names, " ", outlooks[stage].possible_events));
        const struct suit_decision_summary j =
            suit_summarise_decision(loan->history, suit->reference);
        if (j.appeal_result == RESULT_UNKNOWN) TRY(buf_add_str(names, " appeal_decided"));
        if (j.is_decided_on_appeal && stage == STAGE_JUDGED)
            TRY(buf_add_str(names, " final_served"));
        if (suit->course.appeal_result == RESULT_REMANDED && !j.is_decided)
            TRY(buf_add_str(names, " accepted"));
        is_sued |=
            facts.milestones.is_received && stage != STAGE_WITHDRAWN && stage != STAGE_REJECTED;
    }
    return is_sued ? GZ_OK : buf_add_str(names, " filed");
}
