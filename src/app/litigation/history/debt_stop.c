#include "app/litigation/history/debt_stop.h"

#include <stdio.h>

#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/case_balances.h"
#include "app/litigation/history/stopped_debt.h"
#include "app/record/intake_closed.h"
#include "base/beijing.h"
#include "litigation/suit_field_schema.h"
#include "litigation/judged/debt_calculation_steps.h"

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
    [STOP_IN_KIND] = {"in_kind", "以物抵债的金额未登记"},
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

/* These causes leave open how much is owed, but do not question a debt that is paid. */
static bool spares_paid_debt(const struct debt_stop *stop)
{
    return stop->cause == STOP_APPEAL_UNSTATED || stop->cause == STOP_PAPER_DIFFERS ||
           stop->cause == STOP_SERVICE_ENDED;
}

bool debt_stop_all_spare_paid_debt(const struct suit_in_history *suit)
{
    POOL_EACH(stop, suit->judged.stops)
        if (!spares_paid_debt(stop)) return false;
    return true;
}

/* --- deciding which causes are open ----------------------------------------------------------- */

bool debt_stop_needs_fact(const struct debt_stop *stop)
{
    if (stop->cause == STOP_PAY_BY_UNKNOWN) return strcmp(stop->source, STOP_SOURCE_DAYS) == 0;
    return stop->cause == STOP_RATE_UNSTATED || stop->cause == STOP_EFFECT_UNKNOWN ||
           stop->cause == STOP_OTHER_BORROWER || stop->cause == STOP_SERVICE_ENDED;
}

static bool names_stop(const struct judgment_entry *e, const struct debt_stop *stop)
{
    if (!e->is_in_force || e->answered_stops[0] == 0 || debt_stop_needs_fact(stop)) return false;
    const struct debt_stop_key key = debt_stop_key_of(stop);
    return spaced_list_contains_word(bytes_str(e->answered_stops), bytes_str(key.text));
}

bool debt_stop_is_harmless(const struct suit_in_history *suit, const struct debt_stop *stop)
{
    POOL_EACH(e, suit->entries)
        if (e->kind == ENTRY_IS_NO_CHANGE && names_stop(e, stop)) return true;
    return false;
}

bool debt_stop_is_answered(const struct suit_in_history *suit, const struct debt_stop *stop)
{
    POOL_EACH(e, suit->entries)
        if (suit->judged.balance != NULL && names_stop(e, stop) &&
            confirmed_balance_of_entry(suit, e).approval != NULL)
            return true;
    return debt_stop_is_harmless(suit, stop);
}

/* The orders have replaced this balance. Principal that it shows as repaid after their sums must
 * not be claimed again. */
static void stop_if_balance_had_less_principal(struct loan_history *h, struct suit_in_history *suit,
                                               const struct judgment_entry *balance)
{
    const struct judgment_debt_terms *terms = &suit->judged.terms;
    const struct debt_restart         then = confirmed_balance_of_entry(suit, balance).restart;
    const int64_t                     paid = confirmed_balance_money_until(suit, then.day);
    if (then.day <= terms->deducted_until) return;
    if (then.balances[OWED_PRINCIPAL] + paid + LOAN_LITTLE_FEN >= terms->awarded[OWED_PRINCIPAL])
        return;
    debt_stop_add(
        h, suit,
        (struct debt_stop){STOP_BOOKS, balance->on, balance->record,
                           .detail = "台账的本金少于判项：请登记其间的回款，或核定余额。"});
}

/* Returns the newest approved balance that is not booked out, even if the orders replace it. */
static const struct judgment_entry *find_newest_balance(struct loan_history          *h,
                                                        const struct suit_in_history *suit)
{
    const struct balance_series all = case_balances_judge(h, suit, 0, NULL);
    for (size_t i = all.n; i-- > 0;)
        if (!balance_verdict_is_void(&all.all[i]) &&
            !case_balances_continues_ledger(suit, &all.all[i]))
            return ((const struct confirmed_balance *)all.all[i].source)->entry;
    return NULL;
}

static void add_stops_of_entries(struct loan_history *h, struct suit_in_history *suit)
{
    const struct judgment_entry *part = judgment_current_operative_part(h, suit->reference);
    const struct judgment_entry *balance = find_newest_balance(h, suit);
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_STOP))
            debt_stop_add(
                h, suit,
                (struct debt_stop){STOP_MARKED, e->on, e->record, .detail = e->entered.reason});
    if (part != NULL && suit_lacks_appeal_result(h, suit->reference))
        debt_stop_add(h, suit,
                      (struct debt_stop){STOP_APPEAL_UNSTATED,
                                         suit_summarise_decision(h, suit->reference).latest_on,
                                         .source = part->record});
    if (part != NULL && part->part->further_orders[0] != 0)
        debt_stop_add(h, suit,
                      (struct debt_stop){STOP_FURTHER_ORDERS, part->on, part->record,
                                         .detail = part->part->further_orders});
    const bool is_replaced =
        balance != NULL && balance->related_record[0] == 0 && suit->judged.balance == NULL;
    if (part != NULL && is_replaced) stop_if_balance_had_less_principal(h, suit, balance);
    else if (part != NULL && balance != NULL && strcmp(balance->related_record, part->record) != 0)
        debt_stop_add(h, suit,
                      (struct debt_stop){STOP_NEWER_PART, balance->on, .source = part->record});
}

/* Whether a decision is in force does not depend on its orders, so that doubt needs no part. */
static bool lacks_its_part(const struct suit_in_history *suit, const struct debt_stop *stop)
{
    return suit->part == NULL && stop->cause != STOP_EARLY_SERVICE;
}

/* No sum is stopped on a day before the figures from which it is calculated. */
static enum gz_err keep_open_stops(const struct loan_history *h, struct suit_in_history *suit)
{
    struct debt_stops *stops = &suit->judged.stops;
    struct loan_debt   debt = {0};
    size_t             kept = 0;
    if (stops->n == 0) return GZ_OK;
    const enum gz_err e = stopped_debt_ignoring_stops(h, suit->reference, h->day, &debt);
    if (e != GZ_CORRUPT) TRY(e);
    const bool    is_paid = debt.basis != DEBT_UNKNOWN && debt.sums.total == 0;
    const int32_t first =
        suit->judged.balance != NULL
            ? suit->judged.balance->restart.day
            : days_since_1970_or_zero(suit_summarise_decision(h, suit->reference).orders_on);
    POOL_EACH(stop, *stops) {
        if (upgrade_mark_is_paid(&suit->upgrade) && upgrade_mark_covers_stop(&suit->upgrade, stop))
            continue;
        if (lacks_its_part(suit, stop) || debt.is_all_sold || (is_paid && spares_paid_debt(stop)) ||
            debt_stop_is_answered(suit, stop))
            continue;
        if (days_since_1970_or_zero(stop->since) < first) stop->since = date_of_days(first);
        stops->all[kept++] = *stop;
    }
    stops->n = kept;
    return GZ_OK;
}

enum gz_err debt_stop_resolve_all(struct loan_history *h, struct suit_in_history *suit)
{
    add_stops_of_entries(h, suit);
    return keep_open_stops(h, suit);
}

/* --- tasks and adjustments -------------------------------------------------------------------- */

/* The officer's task rests while a reviewer has the balance. */
static enum gz_err add_task_about_stops(struct loan_history *h, const struct suit_in_history *suit)
{
    DEFER(buf_fini) struct buf   causes = {0};
    const struct judgment_entry *pending = confirmed_balance_pending(suit);
    const struct debt_stop      *first = debt_stop_first(suit, h->day);
    if (pending != NULL)
        discrepancy_add_to_history(
            h,
            (struct discrepancy_to_verify){CHECK_BALANCE, suit->reference, pending->record,
                                           .since = date_in_beijing(pending->entered.at)},
            BYTES_LIT(""));
    if (pending != NULL || first == NULL) return GZ_OK;
    if (suit->judged.stops.n == 1 && first->cause == STOP_OTHER_BORROWER)
        return GZ_OK; /* own task */
    if (suit->judged.stops.n == 1 && first->cause == STOP_NEWER_DATA)
        return GZ_OK; /* The task is to accept those data. */
    /* Imported cases that lack a day have their own list. */
    if (suit->judged.stops.n == 1 && suit_reference_is_imported(suit->reference) &&
        debt_stop_needs_fact(first))
        return GZ_OK;
    for (enum debt_stop_cause cause = 0; cause < STOP_CAUSES; cause++)
        if (debt_stop_has_cause(suit, cause))
            TRY(buf_add_all(&causes, debt_stop_wordings[cause].label, "。"));
    const enum discrepancy_kind kind =
        upgrade_mark_explains_stops(suit) ? CHECK_UPGRADE_STOP : CHECK_SUM_STOPPED;
    discrepancy_add_to_history(
        h, (struct discrepancy_to_verify){kind, suit->reference, "", .since = first->since},
        buf_bytes(&causes));
    return GZ_OK;
}

/* Without an operative part no sum is stopped, so this doubt needs a task of its own. */
static void add_task_about_early_service(struct loan_history *h, const struct suit_in_history *suit)
{
    POOL_EACH(stop, suit->judged.stops) {
        if (suit->part != NULL || stop->cause != STOP_EARLY_SERVICE) continue;
        discrepancy_add_to_history(h,
                                   (struct discrepancy_to_verify){CHECK_EARLY_SERVICE,
                                                                  suit->reference, "",
                                                                  .since = stop->since},
                                   bytes_str(stop->detail));
        return;
    }
}

static enum gz_err add_adjustments(struct loan_history *h, struct suit_in_history *suit)
{
    DEFER(debt_steps_fini) struct debt_calculation_steps steps = {0};
    const enum gz_err e = loan_debt_list_calculation_steps(h, suit->reference, h->day, &steps);
    POOL_EACH(step, steps) {
        const struct debt_adjustment one = {step->day, step->amount, step->split[OWED_PRINCIPAL]};
        if (suit->part->is_stand_in && step->day == suit->part->deducted_until) continue;
        if (step->kind == DEBT_STEP_RESTART) POOL_APPEND(&h->pool, suit->judged.adjustments, &one);
    }
    return e == GZ_CORRUPT ? GZ_OK : e;
}

/* Nobody can answer this cause, so it comes after the tasks. A sum under the contract has no stop,
 * and is marked as doubtful instead. */
static enum gz_err stop_sums_after_service(struct loan_history *h)
{
    h->doubt = debt_stop_wordings[STOP_SERVICE_ENDED].label;
    POOL_EACH(suit, h->suits) {
        debt_stop_add(h, suit,
                      (struct debt_stop){STOP_SERVICE_ENDED, intake_closed_on(),
                                         .detail = "欠款请以核心系统为准。"});
        TRY(keep_open_stops(h, suit));
    }
    return GZ_OK;
}

enum gz_err debt_stop_finish_history(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        TRY(keep_open_stops(h, suit)); /* A kept plan may have paid the debt meanwhile. */
        TRY(add_task_about_stops(h, suit));
        add_task_about_early_service(h, suit);
        if (upgrade_mark_is_paid(&suit->upgrade))
            suit->judged.adjustments = suit->upgrade.adjustments;
        else if (suit->judged.balance != NULL) TRY(add_adjustments(h, suit));
    }
    return intake_is_closed() ? stop_sums_after_service(h) : GZ_OK;
}
