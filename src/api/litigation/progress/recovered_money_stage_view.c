/* Builds the stage 收回的钱 (money recovered): the payments received and the amount still owed. */
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/settle/payment_places.h"
#include "app/litigation/history/settle/suit_totals.h"
#include "api/litigation/progress/post_judgment_stage_views.h"
#include "api/litigation/progress/deduction_view.h"
#include "app/litigation/judged/enter_judgment_details.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/case/case_status.h"

/* Returns the list item of one payment. Takes ownership of `description` and `actions`. */
static json_t *payment_item_json(const struct received_payment *m, json_t *description,
                                 json_t *actions)
{
    return JSON_OBJECT_OF(PUT("key", m->record), PUT("on", m->on),
                          PUT("amount", money_of_fen(m->amount)), PUT("says", description),
                          PUT("acts", actions), PUT_IF(m->has_scan, "scan", m->record));
}

static bool is_doubtful(const struct received_payment *transfer,
                        const struct received_payment *repayment)
{
    POOL_EACH(m, transfer->doubtful_repayments)
        if (whole_payment_has_both(m, repayment)) return true;
    return false;
}

/* Returns a new string with the payer and the parts of a booked payment, each after a comma. */
static json_t *describe_booking(const struct received_payment *m)
{
    return json_sprintf("%s%s%s%s", m->payer[0] == 0 ? "" : "，付款人", m->payer,
                        m->part_names == NULL ? "" : "，其中",
                        m->part_names == NULL ? "" : m->part_names);
}

static void ask_whether_same_money(const struct post_judgment_context *o,
                                   const struct received_payment      *transfer,
                                   const struct received_payment *m, json_t *items)
{
    struct ui_action_button answers[] = {
        {"same", .name = "确认为同一笔", .says = "重合的金额只计一次，计入所登记到账日的月份。"},
        {"apart", .name = "标记为不同款项", .says = "该笔还款为另行支付：两笔均从欠款中扣除。"}};
    json_t *actions = json_array();
    for (size_t i = 0; i < COUNT_OF(answers); i++) {
        answers[i].extra_body_fields =
            json_pack("{s:s, s:s}", "record", m->record, "transfer", transfer->record);
        post_judgment_add_action_button(o, actions, answers[i], NULL);
    }
    DEFER(json_unref) json_t *booking = describe_booking(m);
    json_t *item = payment_item_json(m,
                                     json_sprintf("核心系统另记有该笔还款%s。与上列%s是否为同一笔？"
                                                  "核对前，收回只计较大的金额。",
                                                  booking == NULL ? "" : json_string_value(booking),
                                                  transfer->channel),
                                     actions);
    json_object_set_new(item, "key", json_sprintf("%s/%s", transfer->record, m->record));
    json_object_set_new(item, "is_counted_above", json_true());
    json_array_append_new(items, item);
}

static void list_questions_and_answers(const struct post_judgment_context *o,
                                       const struct received_payment *transfer, json_t *items)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct received_payment_list  doubtful =
        whole_payments_join(transfer->doubtful_repayments, &pool);
    POOL_EACH(m, doubtful) ask_whether_same_money(o, transfer, m, items);
    POOL_EACH(e, o->suit.debt->suit->entries) {
        if (!e->is_in_force || strcmp(e->transfer_record, transfer->record) != 0) continue;
        json_t *actions = json_array();
        post_judgment_add_button_to_revoke_entry(o, actions, "撤销核对", e->record);
        json_t *says = sentence_with_date_json("已核对：与", e->on,
                                               e->kind == ENTRY_IS_DUPLICATE ? "的还款为同一笔"
                                                                             : "的还款为不同款项");
        json_array_append_new(items, JSON_OBJECT_OF(PUT("key", e->record), PUT("says", says),
                                                    PUT("acts", actions),
                                                    PUT("is_counted_above", json_true())));
    }
}

static void list_repayments_duplicating_court_payout(const struct post_judgment_context *o,
                                                     const struct received_payment      *transfer,
                                                     json_t                             *items)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct received_payment_list  matching =
        whole_payments_join(transfer->matching_repayments, &pool);
    POOL_EACH(share, matching) {
        if (is_doubtful(transfer, share)) continue;
        DEFER(json_unref) json_t     *booking = describe_booking(share);
        json_t                       *actions = json_array();
        const struct ui_action_button apart = {.key = "apart",
                                               .extra_body_fields =
                                                   json_pack("{s:s}", "record", share->record),
                                               .name = "标记为不同款项",
                                               .says = "该笔还款为另行支付：两笔均从欠款中扣除。"};
        post_judgment_add_action_button(o, actions, apart, NULL);
        json_t *item =
            payment_item_json(share,
                              json_sprintf("另有该笔还款记录，按同一笔款项计算%s",
                                           booking == NULL ? "" : json_string_value(booking)),
                              actions);
        json_object_set_new(item, "is_counted_above", json_true());
        json_array_append_new(items, item);
    }
}

static void add_button_for_remainder(const struct post_judgment_context *o,
                                     const struct received_payment *m, json_t *actions)
{
    if (!may_enter_repayment_for_remainder(o->suit.debt->suit, m)) return;
    const struct ui_action_button act = {.key = "for_remainder",
                                         .extra_body_fields =
                                             json_pack("{s:s}", "record", m->record),
                                         .name = "改为归还未判决部分",
                                         .says = "仅适用于还款人付款时指定了用途的还款。"};
    post_judgment_add_action_button(o, actions, act,
                                    judgment_form_fields_json(define_reason_only_form, &o->suit));
}

static void offer_confirmation(const struct post_judgment_context *o,
                               const struct received_payment *m, json_t *actions)
{
    if (!whole_payment_is_unconfirmed(o->suit.history, o->suit.debt->suit, m)) return;
    POOL_EACH(transfer, o->suit.debt->received)
        if (is_doubtful(transfer, m)) return;
    const struct ui_action_button act = {
        "court_money", .event = "transfer",
        .extra_body_fields = json_pack("{s:s, s:s}", "way", MONEY_FROM_COURT, "booking", m->record),
        .name = "确认执行款", .says = "确认后按法院划转的金额计算，核心系统的入账不另计。"};
    post_judgment_add_action_button(o, actions, act, judgment_form_court_money_fields(&o->suit, m));
}

static void add_remainder_to_stage(const struct post_judgment_context *o,
                                   struct post_judgment_stage         *stage)
{
    DEFER(buf_fini) struct buf    text = {0};
    const struct suit_in_history *suit = o->suit.debt->suit;
    if (debt_describe_remainder(&suit->remainder, &text) == GZ_OK && text.n > 0)
        post_judgment_stage_add_text(stage, json_of_bytes(buf_bytes(&text)));
    POOL_EACH(e, suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_FOR_REMAINDER) ||
            !judgment_remainder_exists(suit))
            continue;
        const struct received_payment m = {e->on, e->amount, .record = e->record};
        json_t                       *actions = json_array();
        post_judgment_add_button_to_revoke_entry(o, actions, "撤销", e->record);
        json_array_append_new(
            stage->items,
            payment_item_json(&m, json_string("还款人指定归还未判决部分，不计入本案"), actions));
    }
}

/* Returns a new string that tells a share of the case's money from a whole payment. */
static json_t *describe_share(const struct received_payment *m)
{
    DEFER(json_unref) json_t *whole = sentence_with_yuan_json("。该款共 ", m->divided_amount, "");
    if (whole == NULL || m->divided_amount <= m->amount)
        return m->other_contract == NULL ? json_string("")
                                         : json_sprintf("，登记在合同 %s", m->other_contract);
    return json_sprintf("%s，其余抵充同案其他贷款%s%s", json_string_value(whole),
                        m->other_contract == NULL ? "" : "，登记在合同 ",
                        m->other_contract == NULL ? "" : m->other_contract);
}

/* Appends an item for each payment received, newest first. */
static void add_received_payment_items(const struct post_judgment_context *o, json_t *items)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct judgment_debt_summary *debt = o->suit.debt;
    const struct received_payment_list  payments = whole_payments_join(debt->received, &pool);
    bool                                has_transfer = false;
    POOL_EACH(m, debt->received) has_transfer |= m->is_staff_entered_transfer;
    for (size_t i = payments.n; i-- > 0;) {
        const struct received_payment *m = &payments.all[i];
        const char                    *place = payment_places_label(debt->suit, m);
        DEFER(json_unref) json_t *seized = sentence_with_date_json("，利息计至", m->seized_on, "");
        DEFER(json_unref) json_t *share = describe_share(m);
        json_t                   *actions = json_array();
        json_t                   *description = json_sprintf(
            "%s%s%s%s%s%s%s%s", m->payer, m->payer[0] == 0 ? "" : "，", m->channel,
            seized == NULL ? "" : json_string_value(seized), place[0] == 0 ? "" : "（", place,
            place[0] == 0 ? "" : "）", share == NULL ? "" : json_string_value(share));
        if (m->is_staff_entered_transfer && m->other_contract == NULL)
            post_judgment_add_button_to_revoke_entry(o, actions, "撤销", m->record);
        if (m->not_duplicate_record[0] != 0 && has_transfer)
            post_judgment_add_button_to_revoke_entry(o, actions, "标记为同一笔执行款",
                                                     m->not_duplicate_record);
        offer_confirmation(o, m, actions);
        add_button_for_remainder(o, m, actions);
        deduction_view_offer_correction(o, m, actions);
        json_array_append_new(items, payment_item_json(m, description, actions));
        list_repayments_duplicating_court_payout(o, m, items);
        list_questions_and_answers(o, m, items);
    }
}

static void add_outstanding_amount_rows(const struct judgment_debt_amounts *owed,
                                        struct post_judgment_stage         *stage)
{
    const struct {
        const char *code, *label;
        int64_t     fen;
    } lines[] = {{"principal", "本金", owed->principal},
                 {"interest", "利息、罚息、复利", owed->interest},
                 {"damages", "违约金", owed->damages},
                 {"costs", "费用和诉讼费", owed->costs},
                 {"delay", "迟延履行加倍利息", owed->delay_interest},
                 {"total", "合计", owed->total},
                 {"daily", "每日增加", owed->daily_increase}};
    json_t *rows = json_array();
    for (size_t i = 0; i < COUNT_OF(lines); i++)
        if (lines[i].fen > 0)
            json_array_append_new(rows, JSON_OBJECT_OF(PUT("code", lines[i].code),
                                                       PUT("what", lines[i].label),
                                                       PUT("owed", money_of_fen(lines[i].fen))));
    json_object_set_new(stage->json, "owed", rows);
}

static void add_sentence_with_amount_to_stage(struct post_judgment_stage *stage, const char *before,
                                              int64_t amount_fen, const char *after)
{
    if (amount_fen > 0)
        post_judgment_stage_add_text(stage, sentence_with_yuan_json(before, amount_fen, after));
}

static void add_notes_on_bankrupt_or_defunct_debtors(const struct judgment_debt_summary *debt,
                                                     struct post_judgment_stage         *stage)
{
    post_judgment_stage_add_text(
        stage,
        sentence_with_date_json("借款人破产，利息自", debt->interest_stopped_on, "起停止计算。"));
    POOL_EACH(one, debt->liable) {
        if (one->bankrupt_on.year != 0)
            post_judgment_stage_add_text(
                stage,
                json_sprintf(
                    "%s已进入破产程序：不能对其申请执行，请向管理人申报债权，利息计至受理前一日。",
                    one->name));
        if (one->ceased_on.year != 0 && one->judged.liability != LIABLE_NONE)
            post_judgment_stage_add_text(
                stage,
                json_sprintf("%s已死亡或注销：须向其遗产管理人、继承人或权利义务承受人主张。",
                             one->name));
        if (party_has_paid_liability_cap(one))
            post_judgment_stage_add_text(stage, json_sprintf("%s已付足最高额。", one->name));
    }
}

static void add_warnings_on_uncertain_debt_amount(const struct judgment_debt_summary *debt,
                                                  struct post_judgment_stage         *stage)
{
    if (debt->calculated.sums.lacks_late_penalty_figures) {
        post_judgment_stage_set_status(stage, "warn", "违约责任待登记", NULL);
        post_judgment_stage_add_text(
            stage,
            json_string("对方曾逾期付款，调解书约定的违约责任尚未计入欠款。"
                        "请更正判项，填写逾期违约金或逾期利率；不再主张的，逾期违约金填 0。"));
    } else if (debt->is_estimate && !debt->calculated.is_delay_deferred) {
        post_judgment_stage_add_text(
            stage, json_string("利息按系统所载最近一期 LPR 估算：请运维人员导入此后公布的 LPR。"));
    }
}

static bool omits_some_interest(const struct judgment_debt_summary *debt)
{
    DEFER(buf_fini) struct buf note = {0};
    return omitted_delay_describe(debt->suit, &debt->calculated, &note) == GZ_OK && note.n > 0;
}

/* In a case with several loans, money is left only after all that its payer answers for. */
static void add_excess_to_stage(const struct post_judgment_context *o,
                                struct post_judgment_stage         *stage)
{
    const int64_t overpaid = o->suit.debt->owed.overpaid;
    if (omits_some_interest(o->suit.debt))
        add_sentence_with_amount_to_stage(
            stage, "回款超出已计入的欠款 ", overpaid,
            omitted_delay_is_ordinary(o->suit.debt->suit)
                ? "，可能正是这部分利息：请先核定含这部分利息的余额。"
                : "，可能正是这部分加倍利息：请先核定含加倍利息的余额。");
    else if (shared_case_of_suit(o->suit.history, o->suit.reference) == NULL)
        add_sentence_with_amount_to_stage(stage, "回款超出应付金额 ", overpaid,
                                          "：请核对，多收部分应予退还。");
    else
        add_sentence_with_amount_to_stage(stage, "回款超出付款人在本案各笔贷款中应负的金额 ",
                                          overpaid, "：请核对付款人，确属多收的应予退还。");
}

static void set_paid_status(const struct judgment_debt_summary *debt,
                            struct post_judgment_stage         *stage)
{
    const struct iso_date_text on = iso_date_text_of(date_of_days(debt->calculated.sums.paid_on));
    if (debt->calculated.is_enforced_with_shortfall)
        post_judgment_stage_set_status(stage, "ok", "已结清，差额已确认", on.text);
    else if (omitted_delay_exists(debt->suit, &debt->calculated))
        post_judgment_stage_set_status(stage, "warn", DETAIL_RESERVED_WORDS, on.text);
    else post_judgment_stage_set_status(stage, "ok", "已清偿", on.text);
}

void post_judgment_fill_recovery_stage(const struct post_judgment_context *o,
                                       struct post_judgment_stage         *stage)
{
    static const struct ui_action_button transfer = {
        .key = "transfer",
        .name = "登记执行款",
        .says =
            "法院划转的款项到账后在此登记。核心系统报送的还款与其流水号或金额相同的，只计一次。"};
    const struct judgment_debt_summary *debt = o->suit.debt;
    const struct optional_amount all_cash = suit_totals_all_cash(o->suit.history, debt->suit);
    const int64_t recovered = all_cash.is_known ? money_fen(all_cash.sum) : debt->recovered;
    const int64_t in_doubt = whole_payments_in_doubt(debt->suit, o->suit.today);
    DEFER(json_unref) json_t *sum = sentence_with_yuan_json("已收回 ", recovered, "");
    if (debt->received.n == 0 && judgment_is_neither_final_nor_recorded(o)) return;
    if (debt->is_paid && debt->operative_part != NULL && debt->operative_part->is_stand_in &&
        debt->calculated.sums.paid_on == debt->operative_part->deducted_until) {
        post_judgment_stage_set_status(stage, "info", "核定时已无欠款", NULL);
    } else if (debt->is_paid) {
        set_paid_status(debt, stage);
    } else if (debt->calculated.is_enforced_with_shortfall) {
        post_judgment_stage_set_status(stage, "warn", DETAIL_AWAITING_MONEY_WORDS, NULL);
        add_outstanding_amount_rows(&debt->owed, stage);
        add_warnings_on_uncertain_debt_amount(debt, stage);
    } else {
        post_judgment_stage_set_status(stage, recovered > 0 ? "info" : "wait",
                                       recovered > 0 ? json_string_value(sum) : "暂无回款", NULL);
        add_outstanding_amount_rows(&debt->owed, stage);
        add_notes_on_bankrupt_or_defunct_debtors(debt, stage);
        add_warnings_on_uncertain_debt_amount(debt, stage);
    }
    if (debt->calculated.stop != NULL)
        json_object_set_new(stage->json, "provisional_on",
                            json_of_date(debt->calculated.stop->since));
    if (in_doubt == 0) add_excess_to_stage(o, stage);
    add_sentence_with_amount_to_stage(
        stage, "已执行完毕，按判项计算仍有 ", debt->calculated.shortfall,
        debt->is_paid ? "未到账，已经复核确认。此后到账的，仍请登记。"
                      : "未到账：到账后请登记；确实不会到账的，由复核人确认差额。");
    add_sentence_with_amount_to_stage(stage, "另有 ", in_doubt,
                                      "可能与执行款重复：核对前不计入收回，暂计的欠款已扣除该款。");
    add_sentence_with_amount_to_stage(stage, "另有减免 ", debt->suit->waived_fen, "，不属于回款。");
    add_sentence_with_amount_to_stage(stage, "另有以物抵债 ", debt->in_kind, "，不计入现金收回。");
    deduction_view_add_declined(o, stage);
    add_received_payment_items(o, stage->items);
    add_remainder_to_stage(o, stage);
    post_judgment_add_action_button(
        o, stage->actions, transfer,
        judgment_form_fields_json(define_money_received_form, &o->suit));
    post_judgment_offer_stop(o, stage->actions);
}
