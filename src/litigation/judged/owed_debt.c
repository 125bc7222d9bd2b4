#include "litigation/judged/owed_debt.h"

#include <string.h>

#include "litigation/legal_figures.h"

struct owed_walk {
    const struct owed_terms *terms;
    struct owed_debt         debt;
    int32_t                  all_due_on; /* the last day on which not all is overdue */
    int32_t                  day;        /* up to which interest has run */
    int64_t                  paid;
};

static int64_t sum_of_pots(const int64_t pots[OWED_POTS])
{
    int64_t sum = 0;
    for (size_t i = 0; i < OWED_POTS; i++) sum += pots[i];
    return sum;
}

/* LAW 民法典#561
 * LAW 法释〔2014〕8号#4
 * Returns what is left of the amount. */
static int64_t take_from_pots(int64_t pots[OWED_POTS], int64_t amount)
{
    for (size_t i = 0; i < OWED_POTS; i++) {
        const int64_t taken = amount < pots[i] ? amount : pots[i];
        pots[i] -= taken;
        amount -= taken;
    }
    return amount;
}

/* --- what is due when ------------------------------------------------------------------------- */

/* The day of the first instalment that the money until `day` does not cover, else of the last.
 * With OWED_NEVER for the day, each has to be covered on its own. */
static int32_t first_unpaid_day(const struct owed_terms *t, const struct dated_sum *payments,
                                size_t n, int32_t day)
{
    int64_t lacking = 0;
    size_t  next = 0;
    for (size_t i = 0; i + 1 < t->instalments_n; i++) {
        const int32_t until = day == OWED_NEVER ? t->instalments[i].day : day;
        lacking += t->instalments[i].amount;
        for (; next < n && payments[next].day <= until; next++) lacking -= payments[next].amount;
        if (lacking > 0) return t->instalments[i].day;
    }
    return t->instalments[t->instalments_n - 1].day;
}

/* Of the instalments before this day. */
static int64_t overdue_on(const struct owed_walk *w, int32_t day)
{
    const struct owed_terms *t = w->terms;
    int64_t                  due = -w->paid;
    if (day > w->all_due_on) return sum_of_pots(w->debt.left);
    for (size_t i = 0; i < t->instalments_n && t->instalments[i].day < day; i++)
        due += t->instalments[i].amount;
    return due > 0 ? due : 0;
}

/* --- interest --------------------------------------------------------------------------------- */

/* LAW 企业破产法#46 */
static int32_t before_bankruptcy(const struct owed_terms *t, int32_t day)
{
    return t->bankrupt_on != 0 && day >= t->bankrupt_on ? t->bankrupt_on - 1 : day;
}

/* LAW 法释〔2014〕8号#1
 * Of what is overdue, the part that would go to principal and costs. */
static int64_t delay_base_on(const struct owed_walk *w, int32_t day)
{
    const int64_t *left = w->debt.left;
    int64_t        rest[OWED_POTS];
    memcpy(rest, left, sizeof rest);
    (void)take_from_pots(rest, overdue_on(w, day));
    return left[OWED_COSTS] - rest[OWED_COSTS] + left[OWED_PRINCIPAL] - rest[OWED_PRINCIPAL];
}

/* LAW 法释〔2014〕8号#2, 3 */
static int64_t delay_until(const struct owed_walk *w, int32_t day)
{
    const struct owed_terms *t = w->terms;
    exact                    sum = 0;
    int32_t                  from = w->day;
    day = before_bankruptcy(t, day);
    for (size_t i = 0; t->has_delay && from < day; i++) {
        int32_t to = i < t->instalments_n ? t->instalments[i].day : day;
        if (from < w->all_due_on && to > w->all_due_on) to = w->all_due_on;
        if (to > day) to = day;
        if (to <= from) continue;
        sum += (exact)delay_base_on(w, to) * (to - from) * LEGAL_DELAY_DAILY_PPM;
        from = to;
    }
    return (int64_t)exact_round(sum, PPM);
}

static int64_t general_until(const struct owed_walk *w, int32_t day)
{
    const struct owed_terms *t = w->terms;
    const int32_t            from = w->day > t->counted_until ? w->day : t->counted_until + 1;
    const exact              yearly = (exact)w->debt.left[OWED_PRINCIPAL] * t->rate +
                         (exact)w->debt.left[OWED_INTEREST] * t->compound_rate;
    const int32_t days = before_bankruptcy(t, day - 1) + 1 - from;
    if (days <= 0) return 0;
    return (int64_t)exact_round(yearly * days, (exact)RATE_WHOLE * t->day_base);
}

static void run_interest(struct owed_walk *w, int32_t day)
{
    if (day <= w->day) return;
    const int64_t general = general_until(w, day), delay = delay_until(w, day);
    w->debt.left[OWED_PENALTY] += general;
    w->debt.left[OWED_DELAY] += delay;
    w->day = day;
}

/* --- the whole -------------------------------------------------------------------------------- */

static void take_payment(struct owed_walk *w, struct dated_sum payment)
{
    run_interest(w, payment.day);
    w->debt.overpaid += take_from_pots(w->debt.left, payment.amount);
    w->paid += payment.amount;
    if (w->debt.paid_on == OWED_NEVER && sum_of_pots(w->debt.left) == 0)
        w->debt.paid_on = payment.day;
}

struct owed_debt owed_debt_on(const struct owed_terms *terms, const struct dated_sum *payments,
                              size_t n, int32_t day)
{
    struct owed_terms t = *terms;
    struct owed_walk  w = {.terms = &t,
                           .debt = {.pay_by = t.pay_by, .paid_on = OWED_NEVER},
                           .all_due_on = t.pay_by,
                           .day = t.counted_until};
    if (t.deducted_until < w.day) w.day = t.deducted_until;
    memcpy(w.debt.left, t.given, sizeof w.debt.left);
    for (; n > 0 && payments->day <= t.deducted_until; n--) payments++;
    while (n > 0 && payments[n - 1].day > day) n--;
    if (t.pay_by == OWED_NEVER) t.instalments_n = 0;
    if (t.instalments_n > 0) {
        w.debt.pay_by = first_unpaid_day(&t, payments, n, t.is_accelerated ? OWED_NEVER : day);
        w.all_due_on = t.is_accelerated ? w.debt.pay_by : t.instalments[t.instalments_n - 1].day;
    }
    for (size_t i = 0; i < n; i++) take_payment(&w, payments[i]);
    run_interest(&w, day);
    w.debt.total = sum_of_pots(w.debt.left);
    w.debt.due = overdue_on(&w, day) + (day > w.all_due_on ? 0 : w.debt.left[OWED_DELAY]);
    if (w.debt.due > w.debt.total) w.debt.due = w.debt.total;
    w.debt.daily = general_until(&w, day + 1) + delay_until(&w, day + 1);
    return w.debt;
}
