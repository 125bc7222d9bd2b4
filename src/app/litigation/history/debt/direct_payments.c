#include "app/litigation/history/debt/direct_payments.h"

#include <string.h>

#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/plan_status.h"

bool direct_payments_is_from_court(const struct received_payment *m)
{
    return m->is_staff_entered_transfer ? strcmp(m->channel, COSTS_FROM_PAYER) != 0
                                        : strcmp(m->channel, MONEY_FROM_COURT) == 0;
}

/* Returns how much of a booking may repeat a transfer. Staff are asked about that, and until then
 * it has its own task. In a case with several loans it comes first off the share of the loan that
 * has recorded the booking. */
static int64_t doubted_share(struct received_payment_list list, const struct received_payment *m)
{
    int64_t doubted = m->other_contract == NULL ? 0 : m->amount - m->divided_amount;
    POOL_EACH(transfer, list)
        POOL_EACH(booking, transfer->doubtful_repayments)
            if (strcmp(booking->record, m->record) == 0) doubted += booking->doubted;
    if (doubted < 0) return 0;
    return doubted < m->amount ? doubted : m->amount;
}

int64_t direct_payments_share(struct received_payment_list list, const struct received_payment *m)
{
    if (direct_payments_is_from_court(m) || m->place == PAYMENT_IN_CLAIM ||
        m->place == PAYMENT_IN_PAPER || m->place == PAYMENT_ASKED)
        return 0;
    return m->amount - doubted_share(list, m);
}

void direct_payments_add_sum(struct dated_sum sum, struct memory_pool *pool,
                             struct dated_sums *list)
{
    if (sum.amount == 0) return;
    POOL_EACH(one, *list) {
        if (one->day != sum.day) continue;
        one->amount += sum.amount;
        return;
    }
    POOL_APPEND(pool, *list, &sum);
    if (pool->has_failed) return;
    size_t at = list->n - 1;
    for (; at > 0 && list->all[at - 1].day > sum.day; at--) list->all[at] = list->all[at - 1];
    list->all[at] = sum;
}

static struct dated_sum sum_of_payment(const struct received_payment *m)
{
    return (struct dated_sum){days_since_1970_or_zero(m->on), m->amount};
}

void direct_payments_add(struct received_payment_list list, struct memory_pool *pool,
                         struct direct_payments *out)
{
    POOL_EACH(m, list) {
        const struct dated_sum sum = sum_of_payment(m);
        if (!direct_payments_is_from_court(m)) {
            const int64_t direct = direct_payments_share(list, m);
            direct_payments_add_sum((struct dated_sum){sum.day, direct}, pool, &out->direct);
            direct_payments_add_sum((struct dated_sum){sum.day, sum.amount - direct}, pool,
                                    &out->other);
            continue;
        }
        if (sum.day > out->court_paid_on) out->court_paid_on = sum.day;
        if (!m->is_staff_entered_transfer) direct_payments_add_sum(sum, pool, &out->other);
        POOL_EACH(booking, m->matching_repayments)
            direct_payments_add_sum(sum_of_payment(booking), pool, &out->other);
    }
}

static int64_t sum_of_day(struct dated_sums list, int32_t day)
{
    POOL_EACH(one, list)
        if (one->day == day) return one->amount;
    return 0;
}

/* A known payment that has since turned out to be the court's own money is not reversed. */
struct dated_sums direct_payments_beyond(const struct direct_payments *now, struct dated_sums known,
                                         struct memory_pool *pool)
{
    struct dated_sums beyond = {0};
    POOL_EACH(one, now->direct) {
        const int64_t more = one->amount - sum_of_day(known, one->day);
        if (more > 0) direct_payments_add_sum((struct dated_sum){one->day, more}, pool, &beyond);
    }
    POOL_EACH(one, known) {
        const int64_t less =
            sum_of_day(now->direct, one->day) + sum_of_day(now->other, one->day) - one->amount;
        if (less < 0) direct_payments_add_sum((struct dated_sum){one->day, less}, pool, &beyond);
    }
    return beyond;
}

/* The court that has recorded an 执行和解 waits until the bank asks it to resume, even if an
 * instalment is late. It knows nothing of a broken plan that it has never seen.
 * LAW 执行和解规定#2 */
int32_t direct_payments_agreed_from(const struct loan_history    *h,
                                    const struct suit_in_history *suit)
{
    const struct enforcement_agreement a = enforcement_agreement_of(h, suit);
    const int32_t                      signed_on = loan_event_days_since_1970(a.measure);
    const struct loan_event           *applied =
        suit_last_event_of_kinds(h, suit->reference, ON(ENFORCEMENT));
    const bool is_offer = enforcement_agreement_is_offer(h, suit, a.measure);
    if (a.measure == NULL || a.is_lifted || loan_event_days_since_1970(applied) > signed_on)
        return enforcement_agreement_is_offer(h, suit, NULL) &&
                       h->plan.standing.state == INSTALMENT_PLAN_RUNNING
                   ? h->plan.agreed_day
                   : OWED_NEVER;
    if (is_offer) return h->plan.standing.next_number != 0 ? h->plan.agreed_day : OWED_NEVER;
    return a.entry == NULL || a.standing.next_number != 0 ? signed_on : OWED_NEVER;
}
