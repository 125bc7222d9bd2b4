#include "app/litigation/history/debt/case_balances.h"

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/debt/money_received_for_suit.h"

enum { SHEET_DAY_BASE = 360 };

static int32_t last_booking_out(const struct suit_in_history *suit, int32_t until)
{
    int32_t last = 0;
    POOL_EACH(booking, suit->judged.ledger.bookings_out)
        if (booking->day <= until && booking->day > last) last = booking->day;
    return last;
}

/* A blank sum of a case counts as zero, as it does in its debt. */
static struct judged_balance read_balance(const struct suit_in_history   *suit,
                                          const struct confirmed_balance *b)
{
    const int64_t *sums = b->restart.balances;
    const int64_t  costs = sums[OWED_COURT_FEE] + sums[OWED_COSTS] + sums[OWED_OUTLAYS];
    return (struct judged_balance){
        .source = b,
        .day = b->restart.day,
        .booked_out_on = last_booking_out(suit, b->restart.day),
        .principal = sums[OWED_PRINCIPAL],
        .interest = b->total - sums[OWED_PRINCIPAL] - sums[OWED_DELAY_INTEREST] - costs,
        .costs = costs,
        .delay_interest = sums[OWED_DELAY_INTEREST],
        .rate = b->restart.interest == RESTART_AT_NAMED_RATE ? b->restart.rate.fixed_rate : 0,
        .origin =
            confirmed_balance_is_from_sheet(b->entry) ? BALANCE_FROM_BOOKS : BALANCE_CONFIRMED};
}

/* Money has the day from which the debt deducts it. The shares of a case's money are not known
 * while its loans are read one by one. */
static void list_known_money(const struct loan_history *h, const struct suit_in_history *suit,
                             struct balance_series *s, struct memory_pool *pool)
{
    if (h->is_apart_from_case) return;
    POOL_EACH(waiver, suit->judged.ledger.waivers) POOL_APPEND(pool, s->money, waiver);
    POOL_EACH(m, suit->received_payments) {
        const struct dated_sum paid = {received_payment_day_after(m, s->all->day), m->amount};
        if (!m->is_booked_elsewhere) POOL_APPEND(pool, s->money, &paid);
    }
}

struct balance_series case_balances_judge(const struct loan_history    *h,
                                          const struct suit_in_history *suit, int32_t first_day,
                                          case_balance_test is_void, struct memory_pool *pool)
{
    struct balance_series s = {.booked_out_on = last_booking_out(suit, INT32_MAX),
                               .day_base = SHEET_DAY_BASE,
                               .is_of_case = true};
    POOL_EACH(e, suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_BALANCE)) continue;
        if (is_void != NULL && is_void(h, suit, e)) continue;
        struct confirmed_balance *b = pool_alloc(pool, sizeof *b);
        if (b == NULL) break;
        *b = confirmed_balance_of_entry(suit, e);
        if (b->approval == NULL || b->restart.day < first_day) continue;
        while (s.n > 0 && s.all[s.n - 1].day >= b->restart.day) s.n--;
        const struct judged_balance read = read_balance(suit, b);
        POOL_APPEND(pool, s, &read);
    }
    if (s.n > 1) list_known_money(h, suit, &s, pool);
    balance_verdict_judge_all(&s);
    return s;
}

static bool is_of_staff(const struct loan_history *, const struct suit_in_history *,
                        const struct judgment_entry *balance)
{
    return !confirmed_balance_is_from_sheet(balance);
}

struct balance_series case_balances_of_sheets(const struct loan_history    *h,
                                              const struct suit_in_history *suit,
                                              struct memory_pool           *pool)
{
    return case_balances_judge(h, suit, 0, is_of_staff, pool);
}

static bool is_ledger_only_compared(const struct suit_in_history *suit)
{
    const struct judgment_entry *newest = NULL;
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_BALANCE) && confirmed_balance_is_from_sheet(e))
            newest = e;
    return newest != NULL && confirmed_balance_is_beside_orders(suit, newest);
}

/* A confirmed balance has sums that the ledger never had, so the ledger is held against itself. */
struct balance_series case_balances_of_ledger(const struct loan_history    *h,
                                              const struct suit_in_history *suit,
                                              struct memory_pool           *pool)
{
    if (suit->judged.balance == NULL) return case_balances_judge(h, suit, 0, NULL, pool);
    return is_ledger_only_compared(suit) ? case_balances_of_sheets(h, suit, pool)
                                         : suit->judged.balances;
}

bool case_balances_continues_ledger(const struct suit_in_history *suit,
                                    const struct judged_balance  *b)
{
    const struct confirmed_balance *source = b->source;
    return b->last != NULL && confirmed_balance_is_beside_orders(suit, source->entry);
}

int32_t case_balances_first_day(const struct suit_in_history *suit)
{
    int32_t first = 0;
    POOL_EACH(e, suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_BALANCE)) continue;
        const struct confirmed_balance b = confirmed_balance_of_entry(suit, e);
        if (b.approval != NULL && (first == 0 || b.restart.day < first)) first = b.restart.day;
    }
    return first;
}

int32_t case_balances_last_day(const struct suit_in_history *suit)
{
    int32_t last = 0;
    POOL_EACH(e, suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_BALANCE)) continue;
        const struct confirmed_balance b = confirmed_balance_of_entry(suit, e);
        if (b.approval != NULL && b.restart.day > last) last = b.restart.day;
    }
    return last;
}
