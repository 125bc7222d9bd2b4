#include "app/litigation/judged/balance_entry.h"

#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/instalment_recoveries.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/settle/judged_contract.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define NO_PART "本案尚无欠款金额：请先登记判项，或核定余额"
#define ASK(form, known, ...)                                                                      \
    form_declare_and_read_field(form, &(struct form_field){__VA_ARGS__}, known)

/* --- the forms -------------------------------------------------------------------------------- */

void balance_entry_define_stop_form(struct form *form, const struct decided_suit_context *)
{
    ASK(form, NULL, "on", "发生日", TYPED_DAY, .hint = "欠款暂计至该日。");
    ASK(form, NULL, "reason", "事项", TYPED_TEXT, .max = JUDGED_LINE_MAX,
        .hint = "如抵销、债务免除。");
    ASK(form, NULL, "proof", "扫描件", TYPED_FILE, .is_optional = true);
}

/* No amount is prefilled, because the program's own figures are the ones in doubt. */
void balance_entry_define_form(struct form *form, const struct decided_suit_context *s)
{
    static const enum judgment_debt_component order[] = {
        OWED_PRINCIPAL, OWED_INTEREST,  OWED_PENALTY, OWED_DELAY_INTEREST,
        OWED_COSTS,     OWED_COURT_FEE, OWED_DAMAGES, OWED_LATE_PENALTY};
    const char *const *runs = confirmed_balance_interest_labels, *const *delay =
                                                                     confirmed_balance_delay_labels;
    const bool has_orders = judgment_current_operative_part(s->history, s->reference) != NULL;
    ASK(form, NULL, "on", "核定基准日", TYPED_DAY,
        .hint = "填写扣除该日及此前回款后的余额，利息计至前一日，加倍利息计至当日。"
                "加倍利息不详的留空，没有的填 0；其余未填的金额为 0。");
    for (size_t i = 0; i < COUNT_OF(order); i++) {
        const struct balance_component *c = &confirmed_balance_components[order[i]];
        if (order[i] != OWED_LATE_PENALTY || s->debt->decision_kind == DECIDED_BY_SETTLEMENT)
            ASK(form, NULL, c->key, c->label, TYPED_MONEY, .is_optional = i > 0,
                .may_be_zero = true);
    }
    if (s->debt->suit->fees.account.advanced > 0)
        ASK(form, NULL, confirmed_balance_components[OWED_OUTLAYS].key,
            confirmed_balance_components[OWED_OUTLAYS].label, TYPED_MONEY, .may_be_zero = true,
            .hint = "该日尚未收回的评估费等，不计利息。已收回或不再主张的填 0。");
    if (s->debt->suit->judged.terms.instalments_n > 0)
        ASK(form, NULL, "credited", "抵作分期款的金额", TYPED_MONEY, .may_be_zero = true,
            .hint = "如抵销的金额，视为基准日付款。不含回款和此前各日已核定的；各期照付的填 0。");
    ASK(form, NULL, "runs", "此后的利息", TYPED_CHOICE,
        .choices = has_orders
                       ? FORM_CHOICES({.word = runs[0]}, {.word = runs[1]}, {.word = runs[2]})
                       : FORM_CHOICES({.word = runs[1]}, {.word = runs[2]}));
    ASK(form, NULL, "rate_text", "另定的利率", TYPED_TEXT, .is_optional = true,
        .max = JUDGED_RATE_TEXT_MAX, .hint = "如“年利率6%”。");
    ASK(form, NULL, "compound_rate", "复利的利率", TYPED_TEXT, .is_optional = true, .max = 16,
        .hint = "另定利率且有期内利息的须填写。不计复利的填“" BALANCE_NO_COMPOUND "”。");
    ASK(form, NULL, "base", "计息本金", TYPED_MONEY, .is_optional = true,
        .hint = "仅部分本金继续计息的，请填写。");
    ASK(form, delay[!has_orders || s->debt->suit->judged.terms.has_delay], "delay",
        "此后的加倍利息", TYPED_CHOICE,
        .choices = FORM_CHOICES({.word = delay[true]}, {.word = delay[false]}));
    ASK(form, NULL, "reason", "理由", TYPED_TEXT, .hint = "将写入提交法院的执行标的计算表。");
    ASK(form, NULL, "proof", "依据的文书", .type = TYPED_FILE);
}

/* --- stopping the sum, and ending a stop without a balance ------------------------------------ */

static enum gz_err store_balance_act(struct judgment_entry_request *x, const json_t *entry,
                                     const char *event, const char *title, const char *audit_action)
{
    return store_judgment_record(
        x, entry, (struct judgment_record_and_audit_labels){event, title, audit_action, x});
}

enum gz_err balance_entry_mark_stop(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t *entry = NULL;
    if (x->suit.debt->operative_part == NULL) return refuse(x->why, GZ_CONFLICT, NO_PART);
    TRY(read_judgment_entry_form(x, balance_entry_define_stop_form, &entry));
    const struct judgment_entry e = judgment_entry_decode(entry, NULL);
    POOL_EACH(stop, x->suit.debt->suit->judged.stops)
        if (stop->cause == STOP_MARKED && strcmp(stop->detail, e.entered.reason) == 0)
            return refuse(x->why, GZ_CONFLICT, "该事项已登记：请核定余额");
    return store_balance_act(x, entry, "stop", "登记影响欠款的事项", "sum_stopped");
}

enum gz_err balance_entry_agree_no_change(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t *entry = NULL;
    if (!account_role_allows(x->by.who, ACT_SUIT_CONFIRM))
        return refuse(x->why, GZ_DENIED, permission_refusal(ACT_SUIT_CONFIRM));
    TRY(read_judgment_entry_form(x, define_reason_only_form, &entry));
    POOL_EACH(stop, x->suit.debt->suit->judged.stops) {
        const struct debt_stop_key key = debt_stop_key_of(stop);
        if (!judgment_request_names(x, "stop", key.text)) continue;
        if (stop->cause == STOP_SAME_MONEY) return refuse(x->why, GZ_CONFLICT, SAME_MONEY_ADVICE);
        if (stop->cause == STOP_DEDUCTION_UNSTATED || debt_stop_needs_fact(stop))
            return refuse(x->why, GZ_CONFLICT, stop->detail);
        TRY(json_put(entry, "stops", json_string(key.text)));
        return store_balance_act(x, entry, "no_change", "确认不影响欠款", "stop_ended");
    }
    return refuse(x->why, GZ_CONFLICT, "该事项已处理或已有变化：请刷新页面");
}

/* --- entering and approving a balance --------------------------------------------------------- */

/* Returns what a balance of this day can still credit. It replaces another of the same day. */
static int64_t unmet_instalments(const struct judged_debt_inputs *judged, int32_t day)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct dated_sums             recoveries = instalment_recoveries_list(judged, &pool);
    int64_t                             left = 0;
    for (size_t i = 0; i < judged->terms.instalments_n; i++)
        left += judged->terms.instalments[i].amount;
    POOL_EACH(paid, recoveries)
        if (paid->day <= day) left -= paid->amount;
    POOL_EACH(r, judged->terms.restarts)
        if (r->day < day) left -= r->credited;
    return left;
}

static enum gz_err check_balance(const struct judgment_entry_request *x,
                                 const struct confirmed_balance      *b)
{
    const struct debt_restart *r = &b->restart;
    int32_t first = confirmed_balance_first_day(x->suit.history, x->suit.debt->suit);
    if (x->suit.debt->suit->judged.balance != NULL)
        first = x->suit.debt->suit->judged.balance->restart.day;
    POOL_EACH(stop, x->suit.debt->suit->judged.stops)
        if (days_since_1970_or_zero(stop->since) > first &&
            date_to_days(stop->since) <= date_to_days(x->suit.today))
            first = days_since_1970_or_zero(stop->since);
    if (r->day < first)
        return refuse_all(x->why, GZ_MALFORMED,
                          "“核定基准日”早于裁判、上次核定或待核定的事项：请填写",
                          date_in_chinese(date_of_days(first)).text, "或此后的日期");
    if (b->is_unreadable)
        return refuse(x->why, GZ_MALFORMED,
                      "“另定的利率”未填写，或利率无法识别：请按“年利率6%”的格式填写");
    if (r->interest == RESTART_AT_NAMED_RATE && r->balances[OWED_INTEREST] > 0 &&
        b->compound_text[0] == 0)
        return refuse(x->why, GZ_MALFORMED,
                      "“复利的利率”未填写：请按文书填写，不计复利的填“" BALANCE_NO_COMPOUND "”");
    if (r->interest != RESTART_AT_NAMED_RATE && (b->rate_text[0] != 0 || b->compound_text[0] != 0))
        return refuse(x->why, GZ_MALFORMED, "已填写利率：请选择“按另定的利率”，或清空该项");
    if (r->base > (r->interest == RESTART_WITHOUT_INTEREST ? 0 : r->balances[OWED_PRINCIPAL]))
        return refuse(x->why, GZ_MALFORMED,
                      "“计息本金”大于本金，或已选择不再计息：请修改或清空该项");
    if (r->base > 0 && r->interest == RESTART_AS_JUDGED &&
        judged_contract_lacks_one_rate(&x->suit.debt->suit->judged.contract, r->day))
        return refuse(x->why, GZ_MALFORMED,
                      "各借据的利率不一：填写“计息本金”的，请选择“按另定的利率”并写明利率");
    if (r->credited > 0 && r->credited > unmet_instalments(&x->suit.debt->suit->judged, r->day))
        return refuse(x->why, GZ_MALFORMED, "“抵作分期款的金额”大于未付的各期合计：请修改");
    return x->scan.n > 0 ? GZ_OK : refuse(x->why, GZ_MALFORMED, "请上传“依据的文书”");
}

enum gz_err balance_entry_enter(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t     *entry = NULL;
    DEFER(buf_fini) struct buf    stops = {0};
    const struct suit_in_history *suit = x->suit.debt->suit;
    const struct judgment_entry  *part =
        judgment_current_operative_part(x->suit.history, x->suit.reference);
    if (confirmed_balance_pending(suit) != NULL)
        return refuse(x->why, GZ_CONFLICT, "已有余额核定待复核：请等待复核，或先撤销");
    TRY(read_judgment_entry_form(x, balance_entry_define_form, &entry));
    const struct judgment_entry    e = judgment_entry_decode(entry, NULL);
    const struct confirmed_balance b = confirmed_balance_of_entry(suit, &e);
    TRY(check_balance(x, &b));
    /* Without a part the form has listed no cause, so the balance answers none. */
    POOL_EACH(stop, suit->judged.stops)
        if (suit->part != NULL && days_since_1970_or_zero(stop->since) <= b.restart.day)
            TRY(buf_add_all(&stops, stops.n == 0 ? "" : " ", debt_stop_key_of(stop).text));
    json_t *known =
        JSON_OBJECT_OF(PUT_IF(stops.n > 0, "stops", buf_bytes(&stops)),
                       PUT_IF(part != NULL, "about", part->record),
                       PUT_IF(b.rate_text[0] != 0, "rate_text",
                              json_sprintf("%s%s", b.restart.rate.assumed_period, b.rate_text)));
    if (json_object_update_new(entry, known) != 0) return GZ_MEMORY;
    return store_balance_act(x, entry, "balance", "余额核定", "balance_entered");
}

const char *balance_entry_approval_obstacle(const struct judgment_entry *balance,
                                            const struct account        *who)
{
    if (!account_role_allows(who, ACT_SUIT_CONFIRM)) return permission_refusal(ACT_SUIT_CONFIRM);
    return strcmp(balance->entered.account, who->name) == 0 ? "本人登记的内容须由另一人复核" : NULL;
}

enum gz_err balance_entry_approve(struct judgment_entry_request *x)
{
    const struct judgment_entry *pending = confirmed_balance_pending(x->suit.debt->suit);
    if (pending == NULL || !judgment_request_names(x, "record", pending->record))
        return refuse(x->why, GZ_CONFLICT, "该余额核定已被批准或撤销：请刷新页面");
    const char *obstacle = balance_entry_approval_obstacle(pending, x->by.who);
    if (obstacle != NULL) return refuse(x->why, GZ_DENIED, obstacle);
    DEFER(json_unref) json_t *entry = JSON_OBJECT_OF(PUT("about", pending->record));
    return store_balance_act(x, entry, "balance_approved", "批准余额核定", "balance_approved");
}
