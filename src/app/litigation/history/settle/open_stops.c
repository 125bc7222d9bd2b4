#include "app/litigation/history/settle/open_stops.h"

#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/case_balances.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/debt/suit_fees.h"
#include "app/litigation/history/state/upgrade_mark.h"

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
    const struct balance_series all = case_balances_judge(h, suit, 0, NULL, &h->pool);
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

/* A debt that was paid before the refund stays paid, whatever the refund was of. */
static void add_stop_for_refund(struct loan_history *h, struct suit_in_history *suit)
{
    const int32_t        day = suit->fees.account.unconfirmed_refund_on;
    struct loan_debt     before;
    struct iso_date_text source;
    if (day == 0 ||
        (stopped_debt_ignoring_stops(h, suit->reference, date_of_days(day - 1), &before) == GZ_OK &&
         before.sums.paid_on != OWED_NEVER))
        return;
    debt_stop_add(h, suit, suit_fees_stop_for_refund(day, &source));
}

/* Whether a decision is in force does not depend on its orders, so that doubt needs no part. */
static bool lacks_its_part(const struct suit_in_history *suit, const struct debt_stop *stop)
{
    return suit->part == NULL && stop->cause != STOP_EARLY_SERVICE;
}

enum gz_err keep_open_stops(const struct loan_history *h, struct suit_in_history *suit)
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
        if (lacks_its_part(suit, stop) || debt.is_all_sold ||
            (is_paid && debt_stop_spares_paid_debt(stop)) || debt_stop_is_answered(suit, stop))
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
    add_stop_for_refund(h, suit);
    /* The loop of the stops: a paid debt drops some stops, and a stop withholds the debt. So the
     * debt is asked here as if nothing had stopped it. */
    return keep_open_stops(h, suit);
}

/* Returns the record's place in the order of arrival, or the number of records. */
static size_t place_of_record(const struct loan_facts *f, const char *record)
{
    size_t i = 0;
    while (i < f->rows.records_n && !bytes_equal_c_string(f->rows.records[i].id, record)) i++;
    return i;
}

static struct bytes recorded_with_measure(const struct loan_facts *f,
                                          const struct loan_event *measure, const char *field)
{
    const size_t i = place_of_record(f, measure->record);
    if (i == f->rows.records_n) return (struct bytes){0};
    return voucher_recorded(&f->rows.records[i], bytes_str(field));
}

static bool is_measure_of(const struct suit_in_history *suit, const struct loan_event *e)
{
    return e->kind == EVENT_MEASURE && bytes_equal_c_string(e->suit, suit->reference);
}

/* LAW 法释〔2014〕8号#3
 * A balance from before the stay's end was entered cannot know when delay interest runs again. */
static void stop_for_stay(const struct loan_facts *f, struct loan_history *h,
                          struct suit_in_history *suit, const struct loan_event *e)
{
    const struct bytes       reason = recorded_with_measure(f, e, "stay_reason");
    const struct loan_event *end = enforcement_measure_lifting(h, e);
    if (bytes_equal_c_string(reason, STAY_FOR_OTHER_REASON)) return;
    debt_stop_add(h, suit,
                  (struct debt_stop){reason.n == 0 ? STOP_STAY_UNSTATED : STOP_STAY, e->on,
                                     e->record,
                                     reason.n == 0 ? "请在“案件动态”中更正该条，选择中止原因。"
                                                   : "中止期间不计加倍利息，请核定余额。"});
    const struct confirmed_balance *b = suit->judged.balance;
    if (end == NULL || b == NULL || b->restart.day < date_to_days(e->on)) return;
    if (b->restart.day < date_to_days(end->on) ||
        place_of_record(f, b->entry->record) < place_of_record(f, end->record))
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_MEASURE_LIFTED, end->on, end->record,
                               .detail = "中止已结束，加倍利息恢复计算，请重新核定余额。"});
}

void enforcement_measure_add_stops(const struct loan_facts *f, struct loan_history *h,
                                   struct suit_in_history *suit)
{
    POOL_EACH(e, h->enforcement_steps) {
        if (!is_measure_of(suit, e)) continue;
        if (e->choice == MEASURE_STAY) stop_for_stay(f, h, suit, e);
        const struct loan_event *end = enforcement_measure_lifting(h, e);
        if (e->choice == MEASURE_AGREEMENT && end == NULL &&
            !enforcement_measure_concerns_borrower(h, e))
            debt_stop_add(h, suit,
                          (struct debt_stop){STOP_AGREEMENT, e->on, e->record,
                                             "仅与担保人达成的和解须人工核算。"});
    }
}

/* Delay interest may run from any day after the effect. A debt that is paid even with the most of
 * it is paid in any case. */
static void stop_for_time_to_pay(struct loan_history *h, struct suit_in_history *suit)
{
    struct loan_debt debt;
    if (stopped_debt_ignoring_stops(h, suit->reference, h->day, &debt) != GZ_OK ||
        debt.sums.total == 0 || debt.effective_on.year == 0)
        return;
    if (debt.is_in_force)
        debt_stop_add(h, suit,
                      (struct debt_stop){STOP_PAY_BY_UNKNOWN, debt.effective_on, STOP_SOURCE_DAYS,
                                         unknown_days_pay_by_advice(h, suit->reference)});
    else if (h->look_again.year == 0 ||
             date_to_days(debt.effective_on) < date_to_days(h->look_again))
        h->look_again = debt.effective_on;
}

/* A sum that leaves out delay interest is the least that is owed, so paying it settles nothing. */
static void stop_if_least_sum_is_paid(struct loan_history *h, struct suit_in_history *suit)
{
    struct loan_debt debt;
    if (stopped_debt_ignoring_stops(h, suit->reference, h->day, &debt) != GZ_OK ||
        debt.sums.paid_on == OWED_NEVER || debt.is_enforced_with_shortfall)
        return;
    debt_stop_add(h, suit,
                  (struct debt_stop){STOP_PAY_BY_UNKNOWN, date_of_days(debt.sums.paid_on), "paid",
                                     .detail = "已计入的欠款已付清，但可能另有加倍利息。"
                                               "请补齐付款期限，或由复核人确认不影响欠款。"});
}

/* A balance is the debt whatever came before it, but the orders' interest may end with the effect.
 */
static bool sum_needs_day_of_effect(const struct suit_in_history *suit)
{
    const struct confirmed_balance *b = suit->judged.balance;
    if (b == NULL) return true;
    if (b->total == 0 || b->restart.interest != RESTART_AS_JUDGED) return false;
    return suit->part->interest_end != UNTIL_PAID && suit->part->interest_end != UNTIL_NAMED_DAY;
}

void unknown_days_stop_sum(struct loan_history *h, struct suit_in_history *suit)
{
    if ((unknown_days_of(h, suit->reference) & UNKNOWN_EFFECT) && sum_needs_day_of_effect(suit))
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_EFFECT_UNKNOWN, .detail = "请登记或更正“判决或调解书生效”。"});
    else if (unknown_days_defer_delay_interest(h, suit)) stop_if_least_sum_is_paid(h, suit);
    else if (suit->judged.balance == NULL && unknown_days_lack_time_to_pay(h, suit->reference) &&
             !unknown_days_are_overtaken(h, suit))
        stop_for_time_to_pay(h, suit);
}
