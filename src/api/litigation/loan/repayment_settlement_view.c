#include "api/litigation/loan/repayment_settlement_view.h"

#include <stdlib.h>

#include "api/ui_action_button.h"
#include "app/litigation/lists/settlement_cache.h"
#include "app/litigation/settlement/settlement_offer_actions.h"
#include "app/litigation/settlement/settlement_repayment_plan.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum settlement_worklist_group {
    GROUP_AWAITS_USER,
    GROUP_AWAITS_OTHERS,
    GROUP_RUNNING,
    GROUP_ENDED,
    GROUPS_N
};

struct settlement_status_texts {
    const char *state, *tone, *next_step;
};

static struct settlement_status_texts settlement_status_texts_of(
    const struct repayment_settlement *s)
{
    static const struct settlement_status_texts by_state[] = {
        [SETTLEMENT_NONE] = {"暂无方案", "wait", "经办人或借款人均可提出还款方案。"},
        [SETTLEMENT_REFUSED] = {"未达成", "wait", "可以重新提出方案；诉讼不受影响。"},
        [SETTLEMENT_AGREED] = {"履行中", "info", "履行期间不能起诉。任何一期未还足即为违约。"},
        [SETTLEMENT_KEPT] = {"已履行", "ok", "方案所含的借据已无欠款；案件未结的，申请撤诉。"},
        [SETTLEMENT_BROKEN] = {"已违约", "bad", "可以起诉、继续诉讼，或重新提出方案。"}};
    const struct settlement_offer *o = &s->state_machine.newest_offer;
    if (settlement_has_open_offer(s) && o->has_bank_agreed)
        return (struct settlement_status_texts){"待借款人答复", "wait",
                                                "借款人在手机上同意后即达成。"};
    if (settlement_has_open_offer(s))
        return (struct settlement_status_texts){
            money_cmp(o->sum, o->owed) < 0 ? "待负责人审批" : "待复核人审批", "warn",
            o->has_customer_agreed ? "借款人已同意，本行同意后即达成。"
                                   : "本行和借款人均同意后达成。"};
    if (s->is_mediated && settlement_plan_is_in_force(s->state_machine.state))
        return (struct settlement_status_texts){"已出调解书", "info",
                                                s->remainder_to_waive > 0
                                                    ? "调解书已履行完毕：请在核心系统减免余额。"
                                                    : "各期还款以调解书为准，见“案件动态”。"};
    if (s->misjudged.was_acted_on)
        return (struct settlement_status_texts){
            by_state[s->state_machine.state].state, "warn",
            s->misjudged.assumed_state == INSTALMENT_PLAN_BREACHED
                ? "还款记录迟到，借款人并未违约。期间已发出通知或向法院提交材料：请撤回或更正。"
                : "还款被冲正，方案并未履行完毕：请冲正已入账的减免，撤回已向法院提交的申请。"};
    if (s->remainder_to_waive > 0)
        return (struct settlement_status_texts){
            "已履行", "ok", "方案所含的借据已无欠款：请在核心系统减免余额；案件未结的，申请撤诉。"};
    if (settlement_plan_is_running(s) && s->progress.total > money_fen(s->agreed.sum))
        return (struct settlement_status_texts){
            "履行中", "warn",
            "方案已扣除的一笔还款被冲正，该金额并入末期：请告知借款人，或提出新方案。"};
    if (s->needs_confirmation_motion)
        return (struct settlement_status_texts){"履行中", "info",
                                                "案件在审理中：请向法院申请调解书。"};
    return by_state[s->state_machine.state];
}

static void append_settlement_history_row(json_t *list, const struct settlement_history_event *m)
{
    static const char *const labels[] = {
        [SETTLEMENT_PROPOSE] = "提出方案",      [SETTLEMENT_AGREE] = "同意方案",
        [SETTLEMENT_REFUSE] = "拒绝方案",       [SETTLEMENT_LAPSE] = "逾期未答复方案",
        [SETTLEMENT_FULFIL] = "已履行完毕方案", [SETTLEMENT_BREACH] = "未按期履行方案"};
    char    at[TIME_TEXT_SIZE];
    json_t *one = json_pack("{s:s%, s:o, s:s+, s:s}", "at", time_encode(m->at, BEIJING_MINUTES, at),
                            strlen("2026-01-01T00:00"), "what",
                            json_sprintf("%s %lld", labels[m->kind], (long long)m->offer_number),
                            "by", m->by, m->is_by_customer ? "（借款人）" : "", "says", m->text);
    json_array_insert_new(list, 0, one);
}

/* Returns the settlement's history, newest first. Whether the repayment plan was fulfilled or
 * broken is calculated here. So the events that earlier program versions stored for that outcome
 * are skipped. */
static json_t *settlement_history_json(const struct repayment_settlement *s)
{
    const int64_t                   since = s->progress.since;
    struct settlement_history_event outcome = {
        s->progress.state == INSTALMENT_PLAN_FULFILLED ? SETTLEMENT_FULFIL : SETTLEMENT_BREACH,
        beijing_midnight(date_of_days(since)), s->agreed.number, .by = "", .text = ""};
    bool    is_outcome_listed = since == 0 || s->is_mediated;
    json_t *list = json_array();
    POOL_EACH(m, s->events) {
        const bool is_of_plan = m->offer_number == s->agreed.number;
        if (is_of_plan && (m->kind == SETTLEMENT_FULFIL || m->kind == SETTLEMENT_BREACH)) continue;
        if (!is_outcome_listed && m->offer_number > s->agreed.number && m->at.s >= outcome.at.s) {
            append_settlement_history_row(list, &outcome);
            is_outcome_listed = true;
        }
        if (m->at.s > outcome.at.s) outcome.at = m->at;
        append_settlement_history_row(list, m);
    }
    if (!is_outcome_listed) append_settlement_history_row(list, &outcome);
    return list;
}

static void add_button_to_settlement_actions(const struct repayment_settlement *s,
                                             struct ui_action_button act, json_t *actions)
{
    const bool binds = strcmp(act.key, "propose") == 0 || strcmp(act.key, "agree") == 0;
    DEFER(json_unref) json_t *text =
        binds ? json_pack("s+", s->claimed_payments_text, act.says) : NULL;
    if (text != NULL) act.says = json_string_value(text);
    act.extra_body_fields =
        json_pack("{s:I}", "number", (json_int_t)s->state_machine.newest_offer.number);
    json_array_append_new(actions, ui_action_button_json(&act));
}

static void add_link_to_settlement_actions(const char *key, const char *label, json_t *path,
                                           json_t *actions)
{
    json_array_append_new(actions,
                          json_pack("{s:s, s:s, s:o}", "key", key, "name", label, "to", path));
}

static json_t *settlement_actions_json(const struct repayment_settlement *s,
                                       const struct account              *who)
{
    static const struct ui_action_button agree = {
        .key = "agree",
        .name = "同意方案",
        .is_primary = true,
        .says = "双方均同意即达成和解并存证。按期还清的，不再收取方案以外的利息。履行期间不能起诉，"
                "未提交法院的起诉材料随即作废；已立案的，由经办人申请调解书。",
        .success_text = "已同意方案。"};
    static const struct ui_action_button note = {
        .key = "note", .name = "标记已知悉", .success_text = "已移出待办事项。"};
    json_t *actions = json_array();
    if (settlement_check_event_allowed(s, who, SETTLEMENT_AGREE) == STEP_ACCEPTED)
        add_button_to_settlement_actions(s, agree, actions);
    if (settlement_check_event_allowed(s, who, SETTLEMENT_REFUSE) == STEP_ACCEPTED)
        add_button_to_settlement_actions(
            s,
            (struct ui_action_button){"refuse", .name = "拒绝方案", .success_text = "已拒绝方案。",
                                      .fields = FORM_FIELDS(settlement_reason_field)},
            actions);
    if (!account_role_allows(who, ACT_SETTLEMENT_PROPOSE)) return actions;
    if (s->needs_confirmation_motion)
        add_link_to_settlement_actions(
            "request", "申请调解书", json_sprintf("/suits/%s?motion=settlement", s->suit), actions);
    if (s->has_unacknowledged_outcome || s->misjudged.was_acted_on)
        add_button_to_settlement_actions(s, note, actions);
    return actions;
}

static void add_button_to_propose_repayment_plan(const struct settlement_being_updated *c,
                                                 json_t                                *actions)
{
    DEFER(form_fini) struct form form = {.today = c->today};
    settlement_plan_define_form(&form, money_of_fen(c->debt.sums.total));
    const struct ui_action_button propose = {
        .key = "propose",
        .name =
            c->settlement.state_machine.state == SETTLEMENT_NONE ? "提出还款方案" : "提出新方案",
        .says = "借款人在手机上即可看到，须在 15 日内且不晚于首期还款日答复；本行另须审批。"
                "待答复的方案随即作废，履行中的方案在新方案达成前仍然有效。",
        .success_text = "已提出方案。",
        .disabled_reason = settlement_why_no_offer_is_possible(c, false),
        .has_preview = true,
        .fields_json = json_incref(form.fields)};
    add_button_to_settlement_actions(&c->settlement, propose, actions);
}

json_t *settlement_panel_json(const struct settlement_being_updated *c, const struct account *who)
{
    const struct settlement_status_texts caption = settlement_status_texts_of(&c->settlement);
    json_t                              *actions = settlement_actions_json(&c->settlement, who);
    if (account_role_allows(who, ACT_SETTLEMENT_PROPOSE))
        add_button_to_propose_repayment_plan(c, actions);
    return JSON_OBJECT_OF(PUT("terms", settlement_encode_for_web_ui(&c->settlement)),
                          PUT("state", caption.state), PUT("tone", caption.tone),
                          PUT("next", caption.next_step),
                          PUT_IF_ANY("owed", c->debt.basis == DEBT_UNKNOWN
                                                 ? NULL
                                                 : json_of_money(money_of_fen(c->debt.sums.total))),
                          PUT_IF(c->settlement.remainder_to_waive > 0, "remainder",
                                 money_of_fen(c->settlement.remainder_to_waive)),
                          PUT_IF(c->settlement.claimed_payments_text[0] != 0, "claims",
                                 c->settlement.claimed_payments_text),
                          PUT("is_doubtful", c->debt.has_unreliable_records), PUT("acts", actions),
                          PUT("story", settlement_history_json(&c->settlement)));
}

struct listed_settlement {
    enum settlement_worklist_group group;
    int64_t                        due, loan_id; /* `due` is in days since 1970; 0 if none. */
    json_t                        *item;
};
struct settlement_list_builder {
    const struct account *who;
    struct buf            items; /* An array of struct listed_settlement. */
    size_t                running_count;
    int64_t               outstanding_fen;
};

static json_t *format_yuan_sum(const char *prefix, struct money sum)
{
    DEFER(buf_fini) struct buf text = {0};
    if (buf_add_str(&text, prefix) != GZ_OK || money_add_grouped(sum, &text) != GZ_OK) return NULL;
    return json_pack("s%+", text.p, text.n, " 元");
}

static json_t *repayment_plan_description_json(const struct settlement_offer *o)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    return settlement_plan_describe(o, &text) == GZ_OK ? json_pack("s%", text.p, text.n) : NULL;
}

static void add_labelled_settlement_detail(json_t *facts, const char *name, json_t *text)
{
    json_array_append_new(facts, json_pack("{s:s, s:o}", "name", name, "says", text));
}

static json_t *settlement_detail_rows_json(const struct repayment_settlement *s)
{
    json_t *facts = json_array();
    if (s->state_machine.newest_offer.number != s->agreed.number) {
        add_labelled_settlement_detail(
            facts, settlement_has_open_offer(s) ? "待答复方案" : "未达成方案",
            repayment_plan_description_json(&s->state_machine.newest_offer));
        add_labelled_settlement_detail(facts, "提出时欠款",
                                       format_yuan_sum("", s->state_machine.newest_offer.owed));
    }
    if (s->agreed.number != 0) {
        add_labelled_settlement_detail(facts, "已达成方案",
                                       repayment_plan_description_json(&s->agreed));
        add_labelled_settlement_detail(facts, "已还金额",
                                       format_yuan_sum("", money_of_fen(s->progress.paid)));
    }
    if (s->remainder_to_waive > 0)
        add_labelled_settlement_detail(facts, "待减免金额",
                                       format_yuan_sum("", money_of_fen(s->remainder_to_waive)));
    return facts;
}

static enum settlement_worklist_group worklist_group_of_settlement(
    const struct repayment_settlement *s, const struct account *who)
{
    const bool needs_officer = s->has_unacknowledged_outcome || s->needs_confirmation_motion ||
                               s->remainder_to_waive > 0 || s->misjudged.was_acted_on;
    if (settlement_check_event_allowed(s, who, SETTLEMENT_AGREE) == STEP_ACCEPTED ||
        (needs_officer && account_role_allows(who, ACT_SETTLEMENT_PROPOSE)))
        return GROUP_AWAITS_USER;
    if (needs_officer || settlement_has_open_offer(s)) return GROUP_AWAITS_OTHERS;
    return settlement_plan_is_running(s) ? GROUP_RUNNING : GROUP_ENDED;
}

static enum gz_err add_settlement_to_listing(void *ctx, const struct repayment_settlement *s,
                                             const struct loan_branch *)
{
    struct settlement_list_builder      *x = ctx;
    const struct settlement_status_texts caption = settlement_status_texts_of(s);
    const struct dated_sum               next = s->progress.next_instalment;
    json_t *actions = settlement_actions_json(s, x->who), *summary = NULL;
    int64_t day = 0;
    if (settlement_has_open_offer(s)) {
        day = date_to_days(settlement_offer_deadline(&s->state_machine.newest_offer));
        summary = format_yuan_sum("合计 ", s->state_machine.newest_offer.sum);
    } else if (settlement_plan_is_running(s) && next.amount > 0) {
        day = next.day;
        summary = format_yuan_sum("本期待还 ", money_of_fen(next.amount));
    }
    x->running_count += settlement_plan_is_running(s);
    if (settlement_plan_is_running(s)) x->outstanding_fen += s->progress.total - s->progress.paid;
    add_link_to_settlement_actions(
        "open", "查看详情",
        json_sprintf("/suits/%s?view=settlement", s->suit[0] != 0 ? s->suit : s->handle), actions);
    json_t *item = JSON_OBJECT_OF(
        PUT("key", s->handle), PUT("number", s->contract_no), PUT("title", s->borrower),
        PUT("state", caption.state), PUT("tone", caption.tone),
        PUT_IF(day != 0, "due", date_of_days(day)), PUT_IF_ANY("says", summary),
        PUT("next", caption.next_step), PUT("facts", settlement_detail_rows_json(s)),
        PUT("acts", actions), PUT("story", settlement_history_json(s)));
    const struct listed_settlement listed = {worklist_group_of_settlement(s, x->who), day,
                                             s->loan_id, item};
    const struct bytes             bytes = {(const uint8_t *)&listed, sizeof listed};
    const enum gz_err              e = item == NULL ? GZ_MEMORY : buf_add(&x->items, bytes);
    if (e != GZ_OK) json_decref(item);
    return e;
}

static int compare_settlements_by_due_date(const void *a, const void *b)
{
    const struct listed_settlement *x = a, *y = b;
    if (x->due != y->due) return x->due < y->due ? -1 : 1;
    return (x->loan_id > y->loan_id) - (x->loan_id < y->loan_id);
}

static void settlement_list_builder_fini(struct settlement_list_builder *x)
{
    const struct listed_settlement *all = (const void *)x->items.p;
    for (size_t i = 0; i < x->items.n / sizeof *all; i++) json_decref(all[i].item);
    buf_fini(&x->items);
}

/* Groups the settlements by status: awaiting this user, awaiting others, running, or ended.
 * *awaiting_user_count receives the size of the first group. */
static json_t *settlements_grouped_by_status_json(struct settlement_list_builder *x,
                                                  size_t *awaiting_user_count)
{
    static const char *const  names[GROUPS_N] = {"待处理", "待他方办理", "履行中", "已结束"};
    struct listed_settlement *all = (void *)x->items.p;
    const size_t              n = x->items.n / sizeof *all;
    json_t                   *groups = json_array();
    if (n > 0) qsort(all, n, sizeof *all, compare_settlements_by_due_date);
    for (size_t group = 0; group < GROUPS_N; group++) {
        json_t *items = json_array();
        for (size_t i = 0; i < n; i++)
            if (all[i].group == group) json_array_append(items, all[i].item);
        if (group == GROUP_AWAITS_USER) *awaiting_user_count = json_array_size(items);
        json_array_append_new(groups,
                              json_pack("{s:s, s:o}", "name", names[group], "items", items));
    }
    return groups;
}

enum gz_err settlement_list_json(struct deadline_cache *deadlines, const struct account *who,
                                 const struct permission_request *permit, struct date today,
                                 json_t **out)
{
    DEFER(settlement_list_builder_fini) struct settlement_list_builder x = {.who = who};
    size_t                                                             mine = 0;
    TRY(deadline_cache_each_settlement(deadlines, permit,
                                       date_to_days(today) - SETTLEMENT_LISTED_DAYS,
                                       add_settlement_to_listing, &x));
    DEFER(json_unref) json_t *groups = settlements_grouped_by_status_json(&x, &mine);
    DEFER(json_unref) json_t *left = format_yuan_sum("", money_of_fen(x.outstanding_fen));
    if (left == NULL) return GZ_MEMORY;
    *out = json_pack(
        "{s:o, s:o, s:[], s:O}", "title",
        mine == 0 ? json_string("暂无待处理的和解") : json_sprintf("%zu 件和解待处理", mine),
        "context",
        x.running_count == 0
            ? json_string("还款方案在案件的“和解”中提出，借款人也可在手机上提出。")
            : json_sprintf("%zu 件履行中，尚余 %s。", x.running_count, json_string_value(left)),
        "begin", "groups", groups);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
