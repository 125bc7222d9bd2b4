#include "app/litigation/history/state/debt_stop.h"

#include <stdio.h>

#include "app/record/intake_closed.h"
#include "litigation/suit_field_schema.h"

const struct debt_stop_wording debt_stop_wordings[STOP_CAUSES] = {
    [STOP_NONE] = {"", ""},
    [STOP_FURTHER_ORDERS] = {"further_orders", "文书另有判项"},
    [STOP_APPEAL_UNSTATED] = {"appeal_unstated", "二审结果未登记"},
    [STOP_CORRECTION] = {"correction", "法院作出了补正裁定"},
    [STOP_NEWER_DATA] = {"newer_data", "法院的判项有变更"},
    [STOP_PAPER_DIFFERS] = {"paper_differs", "判项数据与文书不一致"},
    [STOP_REMAINDER_UNSTATED] = {"remainder_unstated", "判决的本金少于未还本金"},
    [STOP_REMAINDER_UNCLEAR] = {"remainder_unclear", "判决未处理的部分须人工核算"},
    [STOP_DEDUCTION_UNSTATED] = {"deduction_unstated", "还款是否已扣除不明"},
    [STOP_RATE_UNSTATED] = {"rate_unstated", "后续利息的利率未写明"},
    [STOP_SAME_MONEY] = {"same_money", "两笔回款可能是同一笔"},
    [STOP_WAIVER] = {"waiver", "减免尚未计入欠款"},
    [STOP_WAIVER_CHANGED] = {"waiver_changed", "已扣除的减免又经更正或冲正"},
    [STOP_BOOKS] = {"books", "账面余额减少，回款未登记"},
    [STOP_REFUND_UNCONFIRMED] = {"refund_unconfirmed", "退费是否冲减欠款不明"},
    [STOP_IN_KIND] = {"in_kind", "以物抵债的金额未登记"},
    [STOP_SALE_UNRULED] = {"sale_unruled", "成交裁定未登记"},
    [STOP_AGREEMENT] = {"agreement", "执行和解的条款未登记"},
    [STOP_AGREEMENT_LATE] = {"agreement_late", "执行和解已付清，但有迟延"},
    [STOP_STAY] = {"stay", "因再审或审查中止执行"},
    [STOP_STAY_UNSTATED] = {"stay_unstated", "中止执行的原因未登记"},
    [STOP_MEASURE_LIFTED] = {"measure_lifted", "影响欠款的措施已解除"},
    [STOP_UNMATCHED_MONEY] = {"unmatched_money", "还款记录可能重复、已冲正或未计入"},
    [STOP_EFFECT_UNKNOWN] = {"effect_unknown", "生效日不详"},
    [STOP_EARLY_SERVICE] = {"early_service", "公告送达的日期或生效日过早"},
    [STOP_PAY_BY_UNKNOWN] = {"pay_by_unknown", "履行期限届满日不详"},
    [STOP_OTHER_BORROWER] = {"other_borrower", "同一合同编号下有另一借款人的记录"},
    [STOP_PAPER_CONTRADICTS] = {"paper_contradicts", "文书与登记的判项不符"},
    [STOP_SUPPLIED_VALUE] = {"supplied_value", "判项有未经核对的内容"},
    [STOP_CASE_SHARE] = {"case_share", "涉及同案其他贷款的事项待核对"},
    [STOP_SERVICE_ENDED] = {"service_ended", SERVICE_ENDED "，不再接收还款数据"},
    [STOP_MARKED] = {"marked", "有影响欠款的事项"},
    [STOP_NEWER_PART] = {"newer_part", "核定余额后判项有变更"}};

void debt_stop_add(struct loan_history *h, struct suit_in_history *suit, struct debt_stop stop)
{
    stop.source = pool_copy_string(&h->pool, bytes_str(stop.source == NULL ? "" : stop.source));
    stop.detail = pool_copy_string(&h->pool, bytes_str(stop.detail == NULL ? "" : stop.detail));
    POOL_APPEND(&h->pool, suit->judged.stops, &stop);
}

struct debt_stop_key debt_stop_key_of(const struct debt_stop *stop)
{
    struct debt_stop_key key;
    (void)snprintf(key.text, sizeof key.text, "%s:%s", debt_stop_wordings[stop->cause].code,
                   stop->source);
    return key;
}

const struct debt_stop *debt_stop_first(const struct suit_in_history *suit, struct date day)
{
    const struct debt_stop *first = NULL;
    if (suit->part == NULL) return NULL; /* There is no sum to stop. */
    POOL_EACH(stop, suit->judged.stops)
        if (first == NULL || date_to_days(stop->since) < date_to_days(first->since)) first = stop;
    return first != NULL && date_to_days(first->since) <= date_to_days(day) ? first : NULL;
}

bool debt_stop_has_cause(const struct suit_in_history *suit, enum debt_stop_cause cause)
{
    POOL_EACH(stop, suit->judged.stops)
        if (stop->cause == cause) return true;
    return false;
}

bool debt_stop_spares_paid_debt(const struct debt_stop *stop)
{
    return stop->cause == STOP_APPEAL_UNSTATED || stop->cause == STOP_PAPER_DIFFERS ||
           stop->cause == STOP_SERVICE_ENDED;
}

bool debt_stop_all_spare_paid_debt(const struct suit_in_history *suit)
{
    POOL_EACH(stop, suit->judged.stops)
        if (!debt_stop_spares_paid_debt(stop)) return false;
    return true;
}

/* --- deciding which causes are open ----------------------------------------------------------- */

bool debt_stop_needs_fact(const struct debt_stop *stop)
{
    if (stop->cause == STOP_PAY_BY_UNKNOWN) return strcmp(stop->source, STOP_SOURCE_DAYS) == 0;
    return stop->cause == STOP_RATE_UNSTATED || stop->cause == STOP_EFFECT_UNKNOWN ||
           stop->cause == STOP_OTHER_BORROWER || stop->cause == STOP_SERVICE_ENDED;
}

bool debt_stop_is_named_by(const struct judgment_entry *e, const struct debt_stop *stop)
{
    if (!e->is_in_force || e->answered_stops[0] == 0 || debt_stop_needs_fact(stop)) return false;
    const struct debt_stop_key key = debt_stop_key_of(stop);
    return spaced_list_contains_word(bytes_str(e->answered_stops), bytes_str(key.text));
}

bool debt_stop_is_harmless(const struct suit_in_history *suit, const struct debt_stop *stop)
{
    POOL_EACH(e, suit->entries)
        if (e->kind == ENTRY_IS_NO_CHANGE && debt_stop_is_named_by(e, stop)) return true;
    return false;
}
