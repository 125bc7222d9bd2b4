#include "app/litigation/history/debt/debt_json.h"

#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/record/intake_closed.h"
#include "base/chinese_date.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static const struct {
    const char *code, *explanation;
} debt_bases[] = {
    [DEBT_UNKNOWN] = {"unknown", "现有记录不足以计算欠款。"},
    [DEBT_CONTRACT] = {"contract", "按合同计算逾期借据的欠款，利息计至前一日，不含诉讼费。"},
    [DEBT_JUDGMENT] = {"judgment", "按判项计算，已扣除回款。"},
    [DEBT_SETTLEMENT] = {"settlement", "按调解书计算，已扣除回款。"},
    [DEBT_MIXED] = {"mixed", "已裁判的借据按裁判文书计算，其余逾期借据按合同计算。"},
    [DEBT_BALANCE] = {"contract", "尚无裁判，已扣除回款。"},
};

/* Returns the debt, or a debt marked as unknown on any error, so that an unreadable judgment cannot
 * break a list or a page. */
static struct loan_debt get_debt_or_unknown_on_error(const struct loan_history *h, const char *suit,
                                                     struct date day)
{
    struct loan_debt d;
    return stopped_debt_provisional(h, (struct debt_suit_and_party_filter){.suit = suit}, day,
                                    &d) == GZ_OK
               ? d
               : (struct loan_debt){.basis = DEBT_UNKNOWN};
}

static bool is_debt_total_known(const struct loan_debt *d)
{
    return d->basis != DEBT_UNKNOWN && !d->is_all_sold && d->stop == NULL;
}

struct optional_amount debt_total_owed_on_day(const struct loan_history *h, const char *suit,
                                              struct date day)
{
    const struct loan_debt d = get_debt_or_unknown_on_error(h, suit, day);
    return is_debt_total_known(&d) ? (struct optional_amount){true, money_of_fen(d.sums.total)}
                                   : (struct optional_amount){0};
}

/* --- splitting a debt into its components ----------------------------------------------------- */

/* Splits a debt into named parts that add up to the total. Courts often award penalty and compound
 * interest in one sum with the interest, so the three are one part. */
static struct debt_components split_debt_into_components(const struct judgment_debt *s)
{
    return (struct debt_components){
        {{"本金", s->balances[OWED_PRINCIPAL]},
         {"利息（含罚息、复利）", s->balances[OWED_INTEREST] + s->balances[OWED_PENALTY]},
         {"违约金", s->balances[OWED_DAMAGES] + s->balances[OWED_LATE_PENALTY]},
         {DELAY_INTEREST_PART, s->balances[OWED_DELAY_INTEREST]},
         {"实现债权的费用", s->balances[OWED_COSTS]},
         {"诉讼费", s->balances[OWED_COURT_FEE]},
         {"执行中垫付的费用", s->balances[OWED_OUTLAYS]}}};
}

enum gz_err debt_append_breakdown_text(const struct loan_debt *d, struct buf *out)
{
    const struct debt_components parts = split_debt_into_components(&d->sums);
    const size_t                 begin = out->n;
    for (const struct debt_component *p = parts.all; p < parts.all + DEBT_PARTS; p++) {
        if (p->fen == 0) continue;
        TRY(buf_add_all(out, out->n > begin ? "、" : "", p->name));
        TRY(money_add_grouped(money_of_fen(p->fen), out));
        TRY(buf_add_str(out, "元"));
    }
    return GZ_OK;
}

static json_t *debt_breakdown_json(const struct loan_debt *d)
{
    const struct debt_components parts = split_debt_into_components(&d->sums);
    json_t                      *list = json_array();
    for (const struct debt_component *p = parts.all; p < parts.all + DEBT_PARTS; p++)
        if (p->fen != 0 && is_debt_total_known(d))
            json_array_append_new(list, json_pack("{s:s, s:o}", "name", p->name, "amount",
                                                  json_of_money(money_of_fen(p->fen))));
    return list;
}

/* --- describing a debt as JSON and text ------------------------------------------------------- */

static json_t *json_true_or_omitted(bool flag)
{
    return flag ? json_true() : NULL;
}

/* Returns the date as of which the debt was calculated. For a debt under the contract that is the
 * day on which the loan's history was built, which may be yesterday if the history is cached. */
static struct date debt_calculation_date(const struct loan_history *h, const struct loan_debt *d,
                                         struct date day)
{
    return loan_sums_total(d->contract_debt) > 0 ? h->day : day;
}

bool debt_stop_is_imported_agreement(const struct debt_stop *stop)
{
    return stop->cause == STOP_MARKED && strcmp(stop->detail, AGREEMENT_STOP) == 0;
}

static const char *label_of_stop(const struct debt_stop *stop)
{
    return debt_stop_wordings[debt_stop_is_imported_agreement(stop) ? STOP_AGREEMENT : stop->cause]
        .label;
}

json_t *debt_stop_json(const struct loan_debt *d)
{
    if (d->stop == NULL) return NULL;
    const struct debt_stop_wording *cause = &debt_stop_wordings[d->stop->cause];
    return JSON_OBJECT_OF(PUT("on", d->stop->since), PUT("cause", cause->code),
                          PUT("says", label_of_stop(d->stop)),
                          PUT_IF(d->basis != DEBT_UNKNOWN, "total", money_of_fen(d->sums.total)),
                          PUT_IF(d->basis != DEBT_UNKNOWN, "principal",
                                 money_of_fen(d->sums.balances[OWED_PRINCIPAL])));
}

enum gz_err debt_append_stop_text(const struct loan_debt *d, struct buf *out)
{
    TRY(buf_add_all(out, "欠款待核定：", label_of_stop(d->stop), "。"));
    if (d->basis == DEBT_UNKNOWN) return GZ_OK;
    TRY(buf_add_all(out, "暂计至", date_in_chinese(d->stop->since).text, "为 "));
    TRY(money_add_grouped(money_of_fen(d->sums.total), out));
    const char *deducted = d->stop->cause == STOP_OTHER_BORROWER ? "待划分的还款未扣除"
                           : intake_is_closed()                  ? "服务终止后只扣除人工登记的回款"
                                                                 : "此后的回款已扣除";
    return buf_add_all(out, " 元，", deducted,
                       d->basis == DEBT_MIXED ? "，含照常计算的其他欠款。" : "。");
}

/* Returns the remainder that this suit has left, or with NULL the loan's, while it is owed. */
static const struct remainder_state *find_open_remainder(const struct loan_history *h,
                                                         const char                *suit)
{
    POOL_EACH(one, h->suits)
        if (one->remainder.principal > 0 && (suit == NULL || strcmp(suit, one->reference) == 0))
            return &one->remainder;
    return NULL;
}

json_t *debt_remainder_json(const struct remainder_state *r)
{
    if (r == NULL || r->principal <= 0) return NULL;
    return JSON_OBJECT_OF(PUT("principal", money_of_fen(r->principal)),
                          PUT_IF(r->next_amount > 0, "next_due", r->next_due),
                          PUT_IF(r->next_amount > 0, "next_amount", money_of_fen(r->next_amount)),
                          PUT_IF_ANY("overdue_since", json_of_date_unless_unset(r->overdue_since)));
}

enum gz_err debt_describe_remainder(const struct remainder_state *r, struct buf *out)
{
    if (r == NULL || r->principal <= 0) return GZ_OK;
    TRY(buf_add_str(out, "判决未处理的本金尚有 "));
    TRY(money_add_grouped(money_of_fen(r->principal), out));
    TRY(buf_add_str(out, " 元，仍按合同履行"));
    if (r->overdue_since.year != 0)
        return buf_add_all(out, "，自", date_in_chinese(r->overdue_since).text, "起逾期。");
    if (r->next_amount == 0) return buf_add_str(out, "。");
    TRY(buf_add_all(out, "，下一期于", date_in_chinese(r->next_due).text, "应还 "));
    TRY(money_add_grouped(money_of_fen(r->next_amount), out));
    return buf_add_str(out, " 元。");
}

static json_t *debt_summary_json(const struct loan_history *h, const struct loan_debt *d,
                                 struct date day)
{
    return json_pack(
        "{s:s, s:o*, s:o, s:o*, s:o*, s:o*, s:o*}", "basis",
        debt_bases[d->stop != NULL ? DEBT_UNKNOWN : d->basis].code, "stopped", debt_stop_json(d),
        "on", json_of_date(debt_calculation_date(h, d, day)), "total",
        is_debt_total_known(d) ? json_of_money(money_of_fen(d->sums.total)) : NULL, "is_estimate",
        json_true_or_omitted(d->is_estimate || d->has_unreliable_records), "is_sold",
        json_true_or_omitted(d->is_all_sold), "is_written_off",
        json_true_or_omitted(d->is_written_off));
}

json_t *debt_brief_json(const struct loan_history *h, const char *suit, struct date day)
{
    const struct loan_debt d = get_debt_or_unknown_on_error(h, suit, day);
    json_t                *owed = debt_summary_json(h, &d, day);
    if (suit != NULL && omitted_delay_is_statutory(loan_history_suit_by_reference(h, suit), &d))
        json_object_set_new(owed, "omits_delay", json_true());
    const struct suit_in_history *own =
        suit == NULL ? NULL : loan_history_suit_by_reference(h, suit);
    if (own != NULL && omitted_delay_lacks_rate(own))
        json_object_set_new(owed,
                            own->judged.balance->lacks_rate ? "lacks_rate" : "lacks_compound_rate",
                            json_true());
    if (own != NULL && omitted_delay_lacks_interest(own))
        json_object_set_new(owed, "lacks_interest", json_true());
    json_object_set_new(owed, "remainder", debt_remainder_json(find_open_remainder(h, suit)));
    return owed;
}

static bool awaits_service_of_complaint(const struct loan_history *h)
{
    POOL_EACH(suit, h->suits)
        if (suit->declaration.awaits_service && !suit_has_known_decision(h, suit->reference))
            return true;
    return false;
}

static enum gz_err explain_awaited_service(const struct loan_history *h, struct buf *out)
{
    size_t debtors = 0;
    POOL_EACH(party, h->parties) debtors += !party->is_guarantor && !party->is_owner;
    return buf_add_all(out, "起诉状已宣布提前到期，送达借款人的日期尚未登记",
                       debtors > 1 ? "（有几人的，以最后送达的为准）" : "",
                       "：未到期的本金暂按合同利率计息，保证期间暂自起诉之日起算。");
}

static enum gz_err explain_unknown_days(const struct loan_history *h, const char *suit,
                                        const struct loan_debt *d, struct buf *out)
{
    if (d->basis == DEBT_JUDGMENT && !d->is_in_force && !d->is_enforced_with_shortfall)
        TRY(buf_add_str(out, unknown_days_of(h, suit) & UNKNOWN_EFFECT ? "生效日不详。"
                                                                       : "判决尚未生效。"));
    return omitted_delay_describe(loan_history_suit_by_reference(h, suit), d, out);
}

/* A payment that the sums lack lowers the debt only after their day. */
static bool awaits_deduction(const struct suit_in_history *suit, struct date day)
{
    POOL_EACH(m, suit->received_payments)
        if (suit->part != NULL && date_to_days(m->on) <= date_to_days(day) &&
            judgment_day_of_recovery(m, &suit->judged) > date_to_days(day))
            return true;
    return false;
}

static enum gz_err explain_debt(const struct loan_history *h, const struct loan_debt *d,
                                struct date day, struct buf *out)
{
    const char *suit = loan_newest_suit_reference(h);
    if (d->is_all_sold) return buf_add_str(out, "债权已转让，欠款请向受让人核对。");
    if (d->stop != NULL) return debt_append_stop_text(d, out);
    if (d->basis == DEBT_UNKNOWN && suit != NULL &&
        (suit_has_known_decision(h, suit) ||
         loan_history_suit_by_reference(h, suit)->is_end_unknown))
        return buf_add_str(out, "裁判结果或判项尚未登记，欠款以裁判文书为准。");
    if (d->is_plan_fulfilled && d->sums.total == 0)
        return buf_add_str(out, "和解方案已履行完毕，借款人和保证人均无欠款。");
    const bool has_balance =
        suit != NULL && loan_history_suit_by_reference(h, suit)->judged.balance != NULL;
    const bool is_ahead_of_payment = (d->basis == DEBT_JUDGMENT || d->basis == DEBT_SETTLEMENT) &&
                                     !has_balance && suit != NULL &&
                                     awaits_deduction(loan_history_suit_by_reference(h, suit), day);
    if (is_ahead_of_payment)
        TRY(buf_add_str(out, "按裁判文书计算，文书未扣除的回款自次日起扣除。"));
    else if (!has_balance || d->basis == DEBT_UNKNOWN || d->basis == DEBT_MIXED)
        TRY(buf_add_str(out, debt_bases[d->basis].explanation));
    if (d->basis == DEBT_UNKNOWN) return GZ_OK;
    if (has_balance) TRY(buf_add_str(out, "按核定的余额续算，已扣除此后的回款。"));
    if (loan_sums_total(d->contract_debt) > 0 && awaits_service_of_complaint(h))
        TRY(explain_awaited_service(h, out));
    TRY(debt_describe_remainder(find_open_remainder(h, NULL), out));
    if (h->plan.standing.state == INSTALMENT_PLAN_RUNNING)
        TRY(buf_add_str(out, "和解方案履行中，此为违约后的应还金额。"));
    if (suit != NULL) TRY(explain_unknown_days(h, suit, d, out));
    if (loan_debt_awaits_enforcement_proceeds(d))
        TRY(buf_add_str(out, "已执行完毕，款项待到账：不再计息，也不再向债务人催收。"));
    else if (d->is_enforced_with_shortfall)
        TRY(buf_add_str(out, "已执行完毕，未到账的差额已经复核确认。"));
    if (d->has_unreliable_records) TRY(buf_add_all(out, "金额待核对：", h->doubt, "。"));
    else if (d->is_estimate) TRY(buf_add_str(out, "金额为估算。"));
    if (d->is_sold) TRY(buf_add_str(out, "其中部分借据已转让。"));
    return d->is_written_off ? buf_add_str(out, "贷款已核销，债权仍存续。") : GZ_OK;
}

enum gz_err debt_statement_for_printing(const struct loan_history *h, struct date day,
                                        struct printed_debt_statement *out, struct buf *explanation)
{
    const struct loan_debt d = get_debt_or_unknown_on_error(h, NULL, day);
    *out = (struct printed_debt_statement){.on = debt_calculation_date(h, &d, day)};
    if (is_debt_total_known(&d)) {
        out->total = (struct optional_amount){true, money_of_fen(d.sums.total)};
        out->components = split_debt_into_components(&d.sums);
    }
    return explain_debt(h, &d, day, explanation);
}

static bool awaits_adoption_of_court_part(const struct loan_history *h, const char *suit,
                                          const struct loan_debt *d)
{
    if (suit == NULL) suit = loan_newest_suit_reference(h);
    return d->basis == DEBT_UNKNOWN && d->stop == NULL && !d->is_all_sold && suit != NULL &&
           h->built != NULL && /* The cache lacks the court's part. */
           court_operative_part_to_prefill(loan_history_suit_by_reference(h, suit)) != NULL;
}

json_t *debt_full_json(const struct loan_history *h, const char *suit, struct date day)
{
    DEFER(buf_fini) struct buf explanation = {0};
    const struct loan_debt     d = get_debt_or_unknown_on_error(h, suit, day);
    DEFER(json_unref) json_t  *owed = debt_summary_json(h, &d, day);
    const bool                 awaits_adoption = awaits_adoption_of_court_part(h, suit, &d);
    if ((awaits_adoption ? buf_add_str(&explanation, "法院已确认判项，核对并采用后即可计算欠款。")
                         : explain_debt(h, &d, day, &explanation)) != GZ_OK)
        return NULL;
    if (awaits_adoption) json_object_set_new(owed, "awaits_adoption", json_true());
    const struct date lagging = note_in_history_lagging_day(h, suit);
    const bool        is_paid = is_debt_total_known(&d) && d.sums.total == 0;
    if (date_is_known(lagging) && !is_paid &&
        buf_add_all(&explanation, date_in_chinese(lagging).text, "的" LAGGING_BALANCE_WORDS,
                    "，未予采用。") != GZ_OK)
        return NULL;
    json_object_set_new(owed, "remainder", debt_remainder_json(find_open_remainder(h, suit)));
    json_t *more = json_pack("{s:o, s:s%, s:o*}", "parts", debt_breakdown_json(&d), "says",
                             (const char *)explanation.p, explanation.n, "principal",
                             is_debt_total_known(&d)
                                 ? json_of_money(money_of_fen(d.sums.balances[OWED_PRINCIPAL]))
                                 : NULL);
    return json_object_update_new(owed, more) == 0 ? json_incref(owed) : NULL;
}
