#include "app/litigation/history/day_range.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/history/unknown_days.h"
#include "base/beijing.h"
#include "litigation/deadline/deadline_types.h"
#include "litigation/json_value_parsers.h"

#define ON_STEPS_BEFORE_EFFECT                                                                     \
    (ON(FILED) | ON(ACCEPTED) | ON(DECIDED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED) |        \
     ON(APPEAL_DECIDED) | ON(FINAL_SERVED))

static struct date later_of_known(struct date a, struct date b)
{
    return days_since_1970_or_zero(a) > days_since_1970_or_zero(b) ? a : b;
}

static struct date earlier_of_known(struct date a, struct date b)
{
    if (a.year == 0 || b.year == 0) return a.year == 0 ? b : a;
    return date_to_days(a) < date_to_days(b) ? a : b;
}

/* A case number begins with the year in which the court registered the case. */
static struct day_range year_of_case_number(const char *number)
{
    const char *digits = number + strcspn(number, "0123456789");
    if (strspn(digits, "0123456789") != strlen("2024")) return (struct day_range){0};
    const int              year = (int)strtol(digits, NULL, 10);
    const struct day_range whole = {{year, 1, 1}, {year, 12, 31}};
    return input_date_is_in_accepted_years(whole.earliest) ? whole : (struct day_range){0};
}

/* --- the time to pay -------------------------------------------------------------------------- */

/* A step of unknown day was imported as past, and nothing was entered for the suit before that. */
static struct date day_of_import_at_the_latest(const struct loan_history    *h,
                                               const struct suit_in_history *suit)
{
    return suit->entries.n == 0 ? h->day : date_in_beijing(suit->entries.all[0].entered.at);
}

/* A court enforces only after the time to pay has ended. LAW 民事诉讼法#250 */
static struct date day_enforcement_had_begun(const struct loan_history    *h,
                                             const struct suit_in_history *suit)
{
    struct date first = {0};
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED)) &&
            bytes_equal_c_string(e->suit, suit->reference))
            first = earlier_of_known(first, e->on.year != 0 ? e->on
                                                            : day_of_import_at_the_latest(h, suit));
    if (first.year == 0) return first;
    POOL_EACH(e, h->enforcement_steps) {
        if (!bytes_equal_c_string(e->suit, suit->reference)) continue;
        first = earlier_of_known(first, e->on);
        if (e->kind == EVENT_ENFORCEMENT_NUMBERED)
            first = earlier_of_known(
                first, year_of_case_number(loan_event_text_as_c_string(e->code)).latest);
    }
    return first;
}

/* Delay interest in a balance shows that the debt was overdue. So does a reviewer's answer to the
 * stop with which earlier releases asked just that. */
static struct date day_balance_was_overdue(const struct suit_in_history *suit)
{
    static const struct debt_stop asked = {STOP_PAY_BY_UNKNOWN, .source = ""};
    POOL_EACH(r, suit->judged.terms.restarts)
        if (r->balances[OWED_DELAY_INTEREST] > 0 || debt_stop_is_answered(suit, &asked))
            return date_of_days(r->day);
    return (struct date){0};
}

struct date day_range_latest_pay_by(const struct loan_history    *h,
                                    const struct suit_in_history *suit)
{
    return earlier_of_known(day_enforcement_had_begun(h, suit), day_balance_was_overdue(suit));
}

struct date day_range_earliest_pay_by(const struct loan_history    *h,
                                      const struct suit_in_history *suit)
{
    const struct judgment_debt_terms *terms = &suit->judged.terms;
    const struct date                 effect = day_range_of_effect(h, suit).earliest;
    const int                         days = staff_entered_days_to_pay(suit);
    if (unknown_days_lack_time_to_pay(h, suit->reference)) return effect;
    if (terms->instalments_n > 0)
        return later_of_known(effect, date_of_days(terms->instalments[0].day));
    return effect.year == 0 || days <= 0 ? effect : date_of_days(date_to_days(effect) + days);
}

/* --- the effect, and freezes ------------------------------------------------------------------ */

/* A small claim and a 调解书 can take effect on the day of the decision, so no period for appeal
 * is added. LAW 民事诉讼法#100, LAW 民事诉讼法#165 */
struct day_range day_range_of_effect(const struct loan_history    *h,
                                     const struct suit_in_history *suit)
{
    struct day_range range = {year_of_case_number(suit->case_number).earliest,
                              earlier_of_known(unknown_days_stated_pay_by(h, suit->reference),
                                               day_range_latest_pay_by(h, suit))};
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, ON_STEPS_BEFORE_EFFECT) &&
            bytes_equal_c_string(e->suit, suit->reference))
            range.earliest = later_of_known(range.earliest, e->on);
    return range;
}

/* A freeze may precede its suit by the time that the bank then has to sue. LAW 民事诉讼法#104 */
struct date day_range_earliest_freeze(const struct loan_history    *h,
                                      const struct suit_in_history *suit)
{
    struct date filed = loan_event_date(suit_last_event_of_kinds(h, suit->reference, ON(FILED)));
    if (filed.year == 0) filed = year_of_case_number(suit->case_number).earliest;
    if (filed.year == 0) return filed;
    return date_of_days(date_to_days(filed) -
                        deadline_length_in_days(LAST_DAY_SUE, DOMICILE_MAINLAND));
}
