/* Builds the stage 余额核定: what stops the sum, and the answers and balances that staff have
 * given. */
#include "api/litigation/progress/post_judgment_stage_views.h"
#include "api/litigation/progress/deduction_view.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/state/debt_stop.h"
#include "app/litigation/history/views/suit_papers.h"
#include "app/litigation/judged/balance_entry.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static void add_stop_item(const struct post_judgment_context *o, const struct debt_stop *stop,
                          json_t *items)
{
    const struct debt_stop_key key = debt_stop_key_of(stop);
    json_t                    *actions = json_array();
    bool                       has_scan = false;
    POOL_EACH(e, o->suit.debt->suit->entries)
        has_scan |= e->has_scan && strcmp(e->record, stop->source) == 0;
    if (stop->cause == STOP_IN_KIND)
        post_judgment_add_action_button(
            o, actions,
            (struct ui_action_button){
                "in_kind", .event = "transfer",
                .extra_body_fields =
                    json_pack("{s:s, s:s}", "way", PAID_IN_KIND, "measure", stop->source),
                .name = "登记抵债金额",
                .says = "欠款自裁定生效日起扣减。已登记为回款的，请勿重复登记。"},
            judgment_form_fields_json(define_value_in_kind_form, &o->suit));
    if (stop->cause != STOP_SAME_MONEY && stop->cause != STOP_DEDUCTION_UNSTATED &&
        !debt_stop_needs_fact(stop) && account_role_allows(o->who, ACT_SUIT_CONFIRM))
        post_judgment_add_action_button(
            o, actions,
            (struct ui_action_button){"no_change",
                                      .extra_body_fields = json_pack("{s:s}", "stop", key.text),
                                      .name = "确认不影响欠款",
                                      .says = "已核实该事项不改变金额，欠款按现有登记继续计算。"},
            judgment_form_fields_json(define_reason_only_form, &o->suit));
    if (stop->cause == STOP_DEDUCTION_UNSTATED)
        deduction_view_offer_closing(o, stop->source, actions);
    if (stop->cause == STOP_MARKED)
        post_judgment_add_button_to_revoke_entry(o, actions, "撤销", stop->source);
    json_t *says =
        debt_stop_is_imported_agreement(stop)
            ? json_string(
                  "执行和解的条款未登记：请在“登记进展”中选择“执行措施”，登记和解后再填条款")
            : json_sprintf("%s%s%s", debt_stop_wordings[stop->cause].label,
                           stop->detail[0] == 0 ? "" : "：", stop->detail);
    json_array_append_new(items,
                          JSON_OBJECT_OF(PUT("key", json_string(key.text)), PUT("on", stop->since),
                                         PUT("says", says), PUT("acts", actions),
                                         PUT_IF(has_scan, "scan", stop->source)));
}

static bool is_start_of_debt(const struct suit_in_history *suit, const struct judgment_entry *e)
{
    POOL_EACH(b, suit->judged.balances)
        if (((const struct confirmed_balance *)b->source)->entry == e) return true;
    return false;
}

static enum gz_err describe_balance(const struct post_judgment_context *o,
                                    const struct confirmed_balance *b, struct buf *out)
{
    struct loan_debt debt = {0};
    memcpy(debt.sums.balances, b->restart.balances, sizeof debt.sums.balances);
    const struct suit_in_history *suit = o->suit.debt->suit;
    if (confirmed_balance_is_beside_orders(suit, b->entry) && !is_start_of_debt(suit, b->entry)) {
        TRY(buf_add_all(out, "台账余额，只用于核对",
                        suit->judged.balance == NULL ? "，欠款按判项计算：" : "："));
        return b->total == 0 ? buf_add_str(out, "零") : debt_append_breakdown_text(&debt, out);
    }
    TRY(buf_add_str(out, b->approval == NULL ? "待复核的余额（" : "核定的余额（"));
    TRY(confirmed_balance_name_authors(o->db, b, out));
    TRY(buf_add_all(out, "）：", b->total == 0 ? "已无欠款" : ""));
    TRY(debt_append_breakdown_text(&debt, out));
    if (b->restart.credited > 0) {
        TRY(buf_add_str(out, "。抵作分期款"));
        TRY(money_add_grouped(money_of_fen(b->restart.credited), out));
        TRY(buf_add_str(out, "元"));
    }
    if (confirmed_balance_lacks_interest(b))
        TRY(buf_add_str(out, "。台账未填利息，基准日之前的利息按 0 计算，可能少计"));
    TRY(buf_add_str(out, "。此后的利息"));
    TRY(confirmed_balance_describe_interest(b, out));
    return buf_add_all(out, "，加倍利息", confirmed_balance_delay_label(b), "。理由：",
                       b->entry->entered.reason);
}

static void add_answer_item(const struct post_judgment_context *o, const struct judgment_entry *e,
                            json_t *items)
{
    DEFER(wiped_buf_fini) struct buf says = {0};
    DEFER(json_unref) json_t        *name = post_judgment_staff_name_json(o, e->entered.account);
    const bool                       is_balance = e->kind == ENTRY_IS_BALANCE;
    const struct confirmed_balance   b = confirmed_balance_of_entry(o->suit.debt->suit, e);
    if (name == NULL || (is_balance ? describe_balance(o, &b, &says)
                                    : buf_add_all(&says, json_string_value(name), e->entered.title,
                                                  e->entered.reason[0] == 0 ? "" : "：",
                                                  e->entered.reason)) != GZ_OK)
        return;
    json_t *actions = json_array();
    post_judgment_add_button_to_revoke_entry(o, actions, "撤销", e->record);
    json_array_append_new(items,
                          JSON_OBJECT_OF(PUT("key", e->record), PUT_IF(is_balance, "on", e->on),
                                         PUT_IF(is_balance, "amount", money_of_fen(b.total)),
                                         PUT("says", buf_bytes(&says)), PUT("acts", actions),
                                         PUT_IF(e->has_scan, "scan", e->record)));
}

static void offer_approval(const struct post_judgment_context *o,
                           const struct judgment_entry *pending, struct post_judgment_stage *stage)
{
    struct loan_debt then;
    post_judgment_stage_set_status(stage, "warn", "待复核", NULL);
    if (stopped_debt_ignoring_stops(o->suit.history, o->suit.reference, pending->on, &then) ==
            GZ_OK &&
        then.basis != DEBT_UNKNOWN) {
        const int64_t more =
            confirmed_balance_of_entry(o->suit.debt->suit, pending).total - then.sums.total;
        post_judgment_stage_add_text(
            stage, sentence_with_yuan_json(more < 0 ? "与按现有登记计至基准日的金额相比，调减 "
                                                    : "与按现有登记计至基准日的金额相比，调增 ",
                                           more < 0 ? -more : more, "。批准后生效。"));
    }
    if (!account_role_allows(o->who, ACT_SUIT_CONFIRM)) return;
    post_judgment_add_action_button(
        o, stage->actions,
        (struct ui_action_button){
            "approve_balance", .extra_body_fields = json_pack("{s:s}", "record", pending->record),
            .name = "批准余额",
            .says = "已对照文书核实。欠款、函件、申请书和客户所见金额均从该余额起算。",
            .disabled_reason = balance_entry_approval_obstacle(pending, o->who),
            .is_primary = true},
        NULL);
}

static void offer_balance_form(const struct post_judgment_context *o, json_t *actions)
{
    post_judgment_add_action_button(
        o, actions,
        (struct ui_action_button){
            "balance", .name = "核定余额",
            .says = "复核人批准后，欠款从该余额起算。差额在报表中列为调整，不计入收回。",
            .is_primary = o->suit.debt->calculated.stop != NULL &&
                          !debt_stop_has_cause(o->suit.debt->suit, STOP_EFFECT_UNKNOWN) &&
                          !debt_stop_has_cause(o->suit.debt->suit, STOP_DEDUCTION_UNSTATED)},
        judgment_form_fields_json(balance_entry_define_form, &o->suit));
}

void post_judgment_offer_stop(const struct post_judgment_context *o, json_t *actions)
{
    static const struct ui_action_button stop = {
        "stop", .name = "登记影响欠款的事项",
        .says = "用于系统不计算的事项。登记后欠款标为待核定，客户页面不再显示金额，直至核定余额。"};
    if (o->suit.debt->operative_part == NULL &&
        confirmed_balance_pending(o->suit.debt->suit) == NULL)
        offer_balance_form(o, actions);
    if (o->suit.debt->operative_part != NULL && !o->suit.debt->calculated.is_all_sold)
        post_judgment_add_action_button(
            o, actions, stop, judgment_form_fields_json(balance_entry_define_stop_form, &o->suit));
}

void post_judgment_fill_balance_stage(const struct post_judgment_context *o,
                                      struct post_judgment_stage         *stage)
{
    const struct suit_in_history *suit = o->suit.debt->suit;
    const struct judgment_entry  *pending = confirmed_balance_pending(suit);
    POOL_EACH(stop, suit->judged.stops) add_stop_item(o, stop, stage->items);
    if (debt_stop_has_cause(suit, STOP_DEDUCTION_UNSTATED))
        deduction_view_offer_question(o, stage->actions);
    for (size_t i = suit->entries.n; i-- > 0;) {
        const struct judgment_entry *e = &suit->entries.all[i];
        if (e->is_in_force && (e->kind == ENTRY_IS_BALANCE || e->kind == ENTRY_IS_NO_CHANGE ||
                               e->kind == ENTRY_IS_DEDUCTION))
            add_answer_item(o, e, stage->items);
    }
    if (json_array_size(stage->items) == 0 || (suit->part == NULL && pending == NULL)) return;
    const bool is_stopped = suit->judged.stops.n > 0;
    post_judgment_stage_set_status(stage, is_stopped ? "warn" : "info",
                                   is_stopped ? "待核定" : "已核定", NULL);
    if (debt_stop_has_cause(suit, STOP_EFFECT_UNKNOWN))
        post_judgment_stage_add_text(stage, json_string("补齐生效日后，方可按判项计算欠款。"));
    else if (is_stopped && !debt_stop_has_cause(suit, STOP_DEDUCTION_UNSTATED))
        post_judgment_stage_add_text(stage, json_string("函件和申请书可先按暂计金额起草。"));
    if (pending != NULL) offer_approval(o, pending, stage);
    else offer_balance_form(o, stage->actions);
}
