#include "api/litigation/progress/suit_progress_stages.h"

#include <string.h>

#include "api/litigation/progress/hearing_view.h"
#include "api/ui_action_button.h"
#include "app/litigation/deadline/earliest_deadlines.h"
#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/lists/court_fee_status.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "base/chinese_date.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/case/case_status.h"
#include "litigation/reference_data.h"
#include "litigation/case/service.h"

/* The working data while one stage of a suit is encoded as JSON. The stage is shown only if it has
 * a status or at least one step. */
struct suit_stage_builder {
    const struct suit_progress_inputs *source;
    const struct loan_history         *history;
    const struct suit_in_history      *suit;
    /* The stage's JSON object, and borrowed pointers to its arrays of facts and actions. */
    json_t                            *json, *facts, *actions;
    bool                               has_state;
};

static const struct loan_event *last_suit_event_of_kinds(const struct suit_stage_builder *g,
                                                         loan_event_set                   kinds)
{
    return suit_last_event_of_kinds(g->history, g->source->reference, kinds);
}

/* Finds this suit's deadline with this code, or returns NULL. A NULL `party` matches any party. The
 * result is borrowed. */
static const struct deadline *find_suit_deadline(const struct suit_stage_builder *g,
                                                 enum deadline_code code, const char *party)
{
    POOL_EACH(row, g->source->action_context.loan->rows)
        if (row->code == code && strcmp(row->suit, g->source->reference) == 0 &&
            (party == NULL || strcmp(row->party, party) == 0))
            return row;
    return NULL;
}

static void set_stage_state(struct suit_stage_builder *g, const char *tone, const char *state,
                            const char *date_text)
{
    g->has_state = true;
    json_object_set_new(g->json, "tone", json_string(tone));
    json_object_set_new(g->json, "state", json_string(state));
    json_member_set(g->json, "on", bytes_str(date_text));
}

static void set_stage_message(struct suit_stage_builder *g, const char *message)
{
    json_member_set(g->json, "says", bytes_str(message));
}

/* Adds a line with the label `name` and the value `text` to a stage of the suit's progress page,
 * unless `text` is empty. Takes ownership of `text`. */
static void add_labelled_text_to_suit_stage(struct suit_stage_builder *g, const char *name,
                                            json_t *text, const char *tone)
{
    DEFER(json_unref) json_t *own = text;
    if (json_string_length(own) > 0)
        json_array_append_new(
            g->facts, json_pack("{s:s, s:O, s:s*}", "name", name, "says", own, "tone", tone));
}

/* Adds a link to the URL `path_prefix` + the suit's reference + `path_suffix`. */
static void add_link_to_suit_stage(struct suit_stage_builder *g, const char *label,
                                   const char *path_prefix, const char *path_suffix)
{
    DEFER(json_unref) json_t *to =
        json_sprintf("%s%s%s", path_prefix, g->source->reference, path_suffix);
    json_array_append_new(g->actions,
                          ui_action_button_json(&(struct ui_action_button){
                              .key = label, .name = label, .link_path = json_string_value(to)}));
}

/* Formats a date between `prefix` and `suffix`, as in "3月2日送达" (served on 2 March). The year
 * appears only if it is not the current one. */
static json_t *format_day_phrase(const struct suit_stage_builder *g, const char *prefix,
                                 struct date d, const char *suffix)
{
    if (d.year == 0) return json_string("");
    if (d.year == g->source->action_context.loan->today.year)
        return json_sprintf("%s%d月%d日%s", prefix, d.month, d.day, suffix);
    return json_sprintf("%s%s%s", prefix, date_in_chinese(d).text, suffix);
}

static bool is_suit_decided_or_ended(const struct suit_stage_builder *g)
{
    return suit_event_ending_without_judgment(g->history, g->source->reference) != NULL ||
           suit_has_known_decision(g->history, g->source->reference);
}

/* --- the stages from filing to service on the defendants -------------------------------------- */

static void fill_filing_stage(struct suit_stage_builder *g)
{
    const struct loan_event *accepted = last_suit_event_of_kinds(g, ON(ACCEPTED)),
                            *filed = last_suit_event_of_kinds(g, ON(FILED));
    const char *number = g->suit->case_number;
    if (accepted != NULL)
        set_stage_state(g, "ok", number[0] == 0 ? "已立案" : number,
                        iso_date_text_of(accepted->on).text);
    else if (filed != NULL)
        set_stage_state(g, is_suit_decided_or_ended(g) ? "wait" : "info",
                        is_suit_decided_or_ended(g) ? "法院曾收件" : "法院已收件，尚未立案",
                        iso_date_text_of(filed->on).text);
    add_labelled_text_to_suit_stage(g, "法院", json_string(g->suit->court), NULL);
    add_labelled_text_to_suit_stage(g, "审判员", json_string(g->suit->course.judge), NULL);
}

static void fill_court_fee_stage(struct suit_stage_builder *g)
{
    DEFER(buf_fini) struct buf    state = {0};
    const struct deadline        *row = find_suit_deadline(g, LAST_DAY_FEE, NULL);
    const struct loan_event      *paid = last_suit_event_of_kinds(g, ON(FEE_PAID));
    const struct court_fee_status fee =
        court_fee_status_of_suit(g->history, g->suit, &g->source->action_context.loan->rows);
    const bool has_refund = fee.refund_by.year != 0;
    if (row == NULL && paid == NULL && !has_refund) return;
    const bool    is_due = row != NULL && !row->is_paid;
    const int64_t sum = row == NULL ? fee.paid
                        : is_due    ? fee.to_pay
                                    : fee.unconfirmed_payment.amount;
    if (sum > 0 && money_add_grouped(money_of_fen(sum), &state) == GZ_OK)
        (void)buf_add_str(&state, " 元");
    /* An ended suit has no fee deadline any more, so compare the amounts to see whether the court
     * has confirmed the payment. */
    const bool is_unconfirmed =
        has_refund && suit_event_ending_without_judgment(g->history, g->suit->reference) != NULL &&
        money_cmp(g->suit->fee_credited.sum, g->suit->fee.sum) < 0;
    const bool  is_settled = row == NULL && !is_unconfirmed;
    const char *word = is_settled ? "已缴" : is_due ? "待缴" : DETAIL_FEE_SENT_WORDS;
    if (buf_add_str(&state, word) != GZ_OK || buf_add_byte(&state, 0) != GZ_OK) return;
    set_stage_state(g, is_settled ? "ok" : "warn", (const char *)state.p,
                    iso_date_text_of(row != NULL ? row->last : loan_event_date(paid)).text);
    if (is_unconfirmed)
        set_stage_message(g, "案件已结束，法院未确认收到该款：请向法院核实，并申请退费。");
    else if (fee.account.due_early > 0 && !fee.account.is_appeal_fee_latest && has_refund)
        set_stage_message(g, "本行多缴了诉讼费：请向法院申请退费。");
    if (row == NULL) return;
    json_object_set_new(g->json, "is_last_day", json_true());
    add_labelled_text_to_suit_stage(g, "付款", json_string(row->fee_sent), NULL);
    set_stage_message(g, is_due ? "逾期未缴的，按撤诉处理。" : FEE_SENT_ADVICE "。");
    if (is_due && g->source->court_record != NULL)
        add_link_to_suit_stage(g, "查看缴款码", "/filings?case=", "");
}

/* Returns the latest docket entry about a failed attempt to serve documents on this party or on an
 * unnamed party. NULL if there is none. */
static const struct docket_entry *find_last_failed_service_on_party(
    const struct suit_stage_builder *g, const char *party)
{
    const struct docket_entry *last = NULL;
    DOCKET_EACH(e, &g->source->docket)
        if (e->code == DOCKET_SERVICE_FAILED &&
            (e->party == 0 || strcmp(docket_entry_party_key(g->source, e), party) == 0))
            last = e;
    return last;
}

/* Returns whether an amendment was filed after the last failed attempt to serve a defendant. The
 * bank gives the court a new address by filing an amendment. */
static bool is_suit_amended_since_failed_service(const struct suit_stage_builder *g)
{
    const docket_code_set codes = DOCKET_BIT(AMENDMENT) | DOCKET_BIT(SERVICE_FAILED);
    return docket_entry_has_code(docket_find_last_entry(&g->source->docket, codes, 0),
                                 DOCKET_BIT(AMENDMENT));
}

struct served_defendant_counts {
    size_t      served, failed;
    const char *last_served_on;
};

/* Returns a phrase on the party's running publication of the complaint, or NULL. */
static json_t *describe_publication(const struct suit_stage_builder *g, const char *party)
{
    const struct docket *d = &g->source->docket;
    DOCKET_EACH(e, d) {
        if (e->published_service != DOCKET_SERVED || !service_is_open_publication(d, e) ||
            strcmp(docket_entry_party_key(g->source, e), party) != 0)
            continue;
        return e->published_on.year == 0
                   ? json_string("公告送达的日期过早，待法院更正")
                   : format_day_phrase(g, "公告中，", service_end_of_publication(d, e), "期满");
    }
    return NULL;
}

static void add_service_status_of_defendant(struct suit_stage_builder *g,
                                            const json_t *service_dates, const char *party,
                                            struct served_defendant_counts *tally)
{
    DEFER(json_unref) json_t  *name = manual_entry_party_label(g->history, party);
    const char                *on = json_member_str(service_dates, party);
    const struct docket_entry *failure =
        on[0] == 0 ? find_last_failed_service_on_party(g, party) : NULL;
    struct date day = json_member_date(service_dates, party);
    json_t     *publication = on[0] == 0 ? describe_publication(g, party) : NULL;
    if (publication != NULL)
        return add_labelled_text_to_suit_stage(g, json_string_value(name), publication, NULL);
    if (failure != NULL && failure->on.year != 0) {
        tally->failed++;
        const bool is_named = failure->party != 0;
        add_labelled_text_to_suit_stage(
            g, json_string_value(name),
            format_day_phrase(g, "", failure->on,
                              is_named ? "未能送达" : "有被告未能送达，法院未指明具体被告"),
            "bad");
        return;
    }
    if (on[0] == 0)
        return add_labelled_text_to_suit_stage(
            g, json_string_value(name),
            json_string(g->suit->is_entered ? "未登记送达" : "尚未送达"), NULL);
    const struct deadline    *row = find_suit_deadline(g, LAST_DAY_ANSWER, party);
    DEFER(json_unref) json_t *answer =
        row == NULL
            ? json_string("")
            : format_day_phrase(g, "，答辩期至", row->last, reference_data_holiday_note(row->last));
    tally->served++;
    if (strcmp(on, tally->last_served_on) > 0) tally->last_served_on = on;
    DEFER(json_unref) json_t *rest = json_sprintf("送达%s", json_string_value(answer));
    add_labelled_text_to_suit_stage(g, json_string_value(name),
                                    format_day_phrase(g, "", day, json_string_value(rest)), NULL);
}

static void fill_service_stage(struct suit_stage_builder *g)
{
    DEFER(json_unref) json_t *sued = defendant_service_dates_json(g->history, g->source->reference);
    struct served_defendant_counts count = {.last_served_on = ""};
    const char                    *party;
    json_t                        *on;
    if (last_suit_event_of_kinds(g, ON(ACCEPTED) | ON(SERVED)) == NULL) return;
    json_object_foreach(sued, party, on) add_service_status_of_defendant(g, sued, party, &count);
    const size_t open = json_object_size(sued) - count.served;
    if (open == 0 && count.served > 0)
        return set_stage_state(g, "ok", "已全部送达", count.last_served_on);
    if (open == 0 || is_suit_decided_or_ended(g))
        return set_stage_state(g, "wait", "无全部送达的记录", "");
    if (count.failed > 0 && is_suit_amended_since_failed_service(g))
        return set_stage_state(g, "info", "已提交变更申请，待法院再次送达", "");
    DEFER(json_unref) json_t *state = count.failed > 0
                                          ? json_sprintf("%zu 名被告未能送达", count.failed)
                                          : json_sprintf("%zu 名被告待法院送达", open);
    set_stage_state(g, count.failed > 0 ? "bad" : "info", json_string_value(state), "");
    if (count.failed == 0) return;
    set_stage_message(g, "请先更正该被告的地址和电话，再起草申请书告知法院。无法查明新地址的，"
                         "请申请公告送达。");
    if (!account_role_allows(g->source->action_context.who, ACT_SUIT_DRAFT)) return;
    add_link_to_suit_stage(g, "更正地址", "/suits/", "?view=parties");
    add_link_to_suit_stage(g, "向法院告知新地址", "/suits/", "?motion=amendment");
}

/* --- the stages from asset preservation to the end of the suit -------------------------------- */

/* The list of property has each freeze. The stage says only what is to be done. */
static void fill_preservation_stage(struct suit_stage_builder *g)
{
    const struct deadline *first = NULL;
    size_t                 frozen = 0, lapsed = 0;
    bool                   lacks_end = false;
    POOL_EACH(row, g->source->action_context.loan->rows) {
        if (row->code != LAST_DAY_RENEW ||
            strcmp(deadline_suit_reference(row), g->source->reference) != 0)
            continue;
        const bool is_over = row->state == DEADLINE_EXPIRED;
        frozen += !is_over;
        lacks_end |= !is_over && earliest_deadlines_is_end_assumed(row);
        if (first == NULL && !is_over) first = row;
        lapsed += is_over;
    }
    if (first == NULL && lapsed > 0) set_stage_state(g, "bad", "保全已失效", "");
    if (first == NULL) return;
    if (needless_freezes_include(first)) return set_stage_state(g, "warn", "待申请解除保全", "");
    const bool                is_near = first->level != DEADLINE_QUIET;
    DEFER(json_unref) json_t *state = lapsed > 0 ? json_string("部分保全已失效")
                                      : is_near  ? json_string("待申请续行保全")
                                                 : json_sprintf("%zu 项保全中", frozen);
    char                      ending[192];
    (void)snprintf(ending, sizeof ending, "申请%s%s。%s", first->is_earliest ? "（最早可能）" : "",
                   reference_data_holiday_note(first->last),
                   lacks_end ? "到期日不详的，请对照裁定补齐。" : "");
    DEFER(json_unref) json_t *text = format_day_phrase(g, "需续行的，最迟于", first->last, ending);
    set_stage_state(g,
                    lapsed > 0             ? "bad"
                    : is_near || lacks_end ? "warn"
                                           : "ok",
                    json_string_value(state), "");
    set_stage_message(g, json_string_value(text));
    json_array_append_new(g->actions,
                          link_to_motion_for_deadline_json(&g->source->action_context, first));
}

static void fill_upcoming_hearing(struct suit_stage_builder          *g,
                                  const struct suit_progress_request *c)
{
    DEFER(buf_fini) struct buf attendee = {0};
    const struct hearing      *h = &c->hearing,
                         *clash = hearing_list_find_clash(&c->all_hearings, h, &h->attendee);
    const struct iso_date_text on = iso_date_text_of(h->slot.on);
    if (clash != NULL) set_stage_state(g, "bad", "出庭人员另有庭审", on.text);
    else if (h->attendee.person[0] == 0) set_stage_state(g, "warn", "未指定出庭人员", on.text);
    else set_stage_state(g, "info", "待开庭", on.text);
    json_member_set(g->json, "hour", bytes_str(h->hour));
    set_stage_message(g, "无人到庭的，按撤诉处理。");
    add_labelled_text_to_suit_stage(g, "地点", json_sprintf("%s%s", h->court, h->room), NULL);
    add_labelled_text_to_suit_stage(g, "审判员", json_string(h->judge), NULL);
    (void)buf_add_all(&attendee, h->attendee.person,
                      hearing_is_moved(h) ? "（按原开庭日期指定，请告知其已改期）" : "",
                      clash == NULL ? "" : "：");
    if (clash != NULL) (void)hearing_describe_clash(h, clash, &attendee);
    add_labelled_text_to_suit_stage(g, "出庭人员", json_of_bytes(buf_bytes(&attendee)),
                                    clash == NULL ? NULL : "bad");
    add_labelled_text_to_suit_stage(g, "携带材料", hearing_checklist_json(h, c->suit_json), NULL);
    if (account_role_allows(g->source->action_context.who, ACT_SUIT_ASSIGN))
        json_array_append_new(
            g->actions, hearing_assign_attendee_action(&c->all_hearings, h, &c->attendee_choices));
}

/* Fills the stage about the hearing. The program never learns whether a hearing took place, only
 * that its date has passed. */
static void fill_hearing_stage(struct suit_stage_builder *g)
{
    const struct loan_event *set = last_suit_event_of_kinds(g, ON(HEARING));
    const struct deadline   *proof = find_suit_deadline(g, LAST_DAY_PROOF, NULL);
    const int64_t            today = date_to_days(g->source->action_context.loan->today);
    if (g->source->next_hearing != NULL) {
        fill_upcoming_hearing(g, g->source->next_hearing);
    } else if (set != NULL) {
        const bool is_past = date_to_days(set->until) <= today;
        set_stage_state(g, "wait", is_past ? "开庭日已过" : "无需出庭",
                        iso_date_text_of(set->until).text);
        json_member_set(g->json, "hour", set->time);
        if (is_past)
            add_labelled_text_to_suit_stage(g, "指定的出庭人员",
                                            json_string(g->source->attendee->person), NULL);
    } else if (proof != NULL) {
        set_stage_state(g, "info", "尚未排期", "");
    }
    if (proof == NULL) return;
    add_labelled_text_to_suit_stage(
        g, "举证期限",
        format_day_phrase(g, "至", proof->last, reference_data_holiday_note(proof->last)), NULL);
    json_array_append_new(g->actions,
                          link_to_motion_for_deadline_json(&g->source->action_context, proof));
}

static void fill_suit_ended_stage(struct suit_stage_builder *g)
{
    const struct loan_event *end =
        suit_event_ending_without_judgment(g->history, g->source->reference);
    if (end == NULL) return;
    set_stage_state(g, "bad", suit_end_title(end), iso_date_text_of(end->on).text);
    const struct deadline *refusal = find_suit_deadline(g, LAST_DAY_REFUSAL, NULL);
    if (refusal != NULL)
        json_array_append_new(
            g->actions, link_to_motion_for_deadline_json(&g->source->action_context, refusal));
}

/* The stages of a suit, each with the function that sets its displayed status. Judgment, appeal and
 * enforcement are not here, because the page of a decided suit computes their status. */
static const struct {
    const char *key, *name;
    void (*compose)(struct suit_stage_builder *g);
} progress_stages[] = {
    {"ended", "撤诉、驳回", fill_suit_ended_stage},
    {"hearing", "开庭", fill_hearing_stage},
    {"preservation", "保全", fill_preservation_stage},
    {"service", "送达", fill_service_stage},
    {"fee", "缴费", fill_court_fee_stage},
    {"filing", "立案", fill_filing_stage},
};

json_t *suit_progress_stages_json(const struct suit_progress_inputs *s)
{
    const struct loan_history *history = s->action_context.loan->history;
    json_t                    *list = json_array();
    for (size_t i = 0; i < COUNT_OF(progress_stages); i++) {
        struct suit_stage_builder g = {s, history,
                                       loan_history_suit_by_reference(history, s->reference),
                                       .facts = json_array(), .actions = json_array()};
        DEFER(json_unref) json_t *shown = g.json =
            JSON_OBJECT_OF(PUT("key", progress_stages[i].key), PUT("name", progress_stages[i].name),
                           PUT("facts", g.facts), PUT("acts", g.actions));
        if (shown == NULL) continue;
        progress_stages[i].compose(&g);
        if (g.has_state) json_array_append(list, shown);
    }
    return list;
}
