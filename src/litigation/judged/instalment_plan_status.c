#include "litigation/judged/instalment_plan_status.h"

#include "litigation/judged/debt_restart.h"

/* The day on which the payments reach the sum; OWED_NEVER if they do not. */
static int32_t day_payments_add_up_to_amount(const struct dated_sum *payments, size_t n,
                                             int64_t sum)
{
    for (size_t i = 0; i < n; i++) {
        sum -= payments[i].amount;
        if (sum <= 0) return payments[i].day;
    }
    return OWED_NEVER;
}

/* The same with what confirmed balances have credited. */
static int32_t day_amount_is_met(const struct judgment_debt_terms *t,
                                 const struct dated_sum *payments, size_t n, int64_t sum)
{
    int32_t first = day_payments_add_up_to_amount(payments, n, sum);
    for (size_t i = 0; i < t->restarts.n && t->restarts.all[i].day < first; i++) {
        sum -= t->restarts.all[i].credited;
        first = sum > 0 ? day_payments_add_up_to_amount(payments, n, sum) : 0;
        if (first < t->restarts.all[i].day) first = t->restarts.all[i].day;
    }
    return first;
}

static enum instalment_state state_of_instalment(int32_t due, int32_t paid_on,
                                                 int32_t first_unexpired_day)
{
    if (paid_on <= due) return INSTALMENT_PAID;
    if (paid_on != OWED_NEVER) return INSTALMENT_PAID_LATE;
    return due < first_unexpired_day ? INSTALMENT_OVERDUE : INSTALMENT_OPEN;
}

static struct instalment_plan_status mark_plan_fulfilled_or_broken(struct instalment_plan_status s,
                                                                   int32_t first_unexpired_day)
{
    if (s.first_missed_day == 0) {
        s.state = INSTALMENT_PLAN_FULFILLED;
        s.since = s.paid_on;
    } else if (s.first_missed_day < first_unexpired_day) {
        s.state = INSTALMENT_PLAN_BREACHED;
        s.since = s.first_missed_day + 1;
    }
    return s;
}

struct instalment_plan_status instalment_plan_status_on_day(const struct judgment_debt_terms *t,
                                                            const struct dated_sum *payments,
                                                            size_t n, int32_t first_unexpired_day,
                                                            struct instalment_status *each_status)
{
    struct instalment_plan_status s = {.state = INSTALMENT_PLAN_RUNNING};
    if (t->instalments_n == 0)
        return (struct instalment_plan_status){.state = INSTALMENT_PLAN_NONE};
    for (; n > 0 && payments->day <= t->deducted_until; n--) payments++;
    for (size_t i = 0; i < n; i++) s.paid += payments[i].amount;
    for (size_t i = 0; i < t->restarts.n; i++) s.paid += t->restarts.all[i].credited;
    for (size_t i = 0; i < t->instalments_n; i++) {
        const struct dated_sum due = t->instalments[i];
        s.total += due.amount;
        s.paid_on = day_amount_is_met(t, payments, n, s.total);
        const int64_t lacking = s.total > s.paid ? s.total - s.paid : 0;
        const int64_t left = lacking < due.amount ? lacking : due.amount;
        if (s.paid_on > due.day && s.first_missed_day == 0) s.first_missed_day = due.day;
        if (left > 0 && s.next_number == 0) {
            s.next_number = i + 1;
            s.next_instalment = (struct dated_sum){due.day, left};
        }
        if (each_status != NULL)
            each_status[i] = (struct instalment_status){
                state_of_instalment(due.day, s.paid_on, first_unexpired_day), left};
    }
    return mark_plan_fulfilled_or_broken(s, first_unexpired_day);
}
