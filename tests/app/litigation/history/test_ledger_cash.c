#include "app/litigation/history/settle/suit_totals.h"

#include <stdio.h>

#include "base/date.h"
#include "check.h"

/* Days are written as 20261031. */
static int32_t day_of(int n)
{
    return (int32_t)date_to_days((struct date){n / 10000, n / 100 % 100, n % 100});
}

struct example {
    struct dated_sum in_all[5], in_year[5], payments[3];
    int              typed_on;
};

static void describe(const char *front, struct dated_sums list, char *text, size_t size)
{
    char day[DATE_TEXT_SIZE];
    POOL_EACH(one, list) {
        if (front[0] == 0 && one->amount == 0) continue; /* The total has not risen. */
        (void)snprintf(text + strlen(text), size - strlen(text), "%s%s:%lld ", front,
                       date_encode(date_of_days(one->day), day), (long long)one->amount);
    }
}

static void add_totals(const struct dated_sum *all, int typed_on, struct stated_totals *list,
                       struct memory_pool *pool)
{
    for (; all->day != 0; all++)
        ledger_cash_add_total(
            list, (struct stated_total){{day_of(all->day), all->amount}, all->day == typed_on},
            pool);
}

/* Returns the last unknown day. */
static struct date assert_cash(struct example e, const char *expected)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct ledger_cash_input            in = {.imported_on = day_of(20261105)};
    char                                text[256] = "";
    add_totals(e.in_all, e.typed_on, &in.in_all, &pool);
    add_totals(e.in_year, 0, &in.in_year, &pool);
    for (const struct dated_sum *p = e.payments; p->day != 0; p++)
        POOL_APPEND(&pool, in.payments, (&(struct dated_sum){day_of(p->day), p->amount}));
    const struct ledger_cash cash = ledger_cash_calculate(&in, &pool);
    describe("", cash.rises, text, sizeof text);
    describe("rest ", cash.year_rests, text, sizeof text);
    assert_string_equal(text, expected);
    return cash.unknown_until;
}

static void a_rise_counts_less_the_payments_between_the_two_days(void **)
{
    assert_cash((struct example){{{20261031, 100}, {20261130, 190}},
                                 .payments = {{20261031, 7}, {20261130, 20}}},
                "2026-11-30:70 ");
    assert_cash((struct example){{{20261031, 100}, {20261130, 110}, {20261231, 150}},
                                 .payments = {{20261129, 30}}},
                "2026-12-31:20 ");
}

static void a_correction_is_no_cash(void **)
{
    assert_cash((struct example){.in_all = {{20261031, 100}, {20261031, 190}}}, "");
    assert_cash((struct example){.in_all = {{20261031, 100}, {20261130, 900}, {20261231, 130}}},
                "2026-11-30:30 ");
    assert_cash(
        (struct example){{{20261031, 100}, {20261130, 900}, {20261231, 930}}, .typed_on = 20261130},
        "2026-12-31:30 ");
}

static void a_years_sum_counts_once(void **)
{
    assert_cash((struct example){{{20261031, 100}, {20261130, 190}},
                                 {{20261031, 40}, {20261130, 130}},
                                 .payments = {{20251231, 9}, {20260301, 5}}},
                "2026-11-30:90 rest 2026-11-30:35 ");
    assert_cash((struct example){.in_year = {{20261031, 40}, {20261231, 50}, {20270131, 6}}},
                "2026-12-31:10 2027-01-31:6 rest 2026-12-31:40 rest 2027-01-31:0 ");
}

static void months_are_unknown_until_the_first_sheet(void **)
{
    assert_int_equal(assert_cash((struct example){.in_all = {{20261031, 100}}}, "").day, 31);
    assert_int_equal(assert_cash((struct example){.in_all = {{20261130, 100}}}, "").day, 4);
    assert_int_equal(assert_cash((struct example){0}, "").day, 4);
    assert_int_equal(assert_cash((struct example){.in_all = {{20261031, 0}}}, "").year, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_rise_counts_less_the_payments_between_the_two_days),
        cmocka_unit_test(a_correction_is_no_cash),
        cmocka_unit_test(a_years_sum_counts_once),
        cmocka_unit_test(months_are_unknown_until_the_first_sheet),
    };
    RUN_TESTS(tests);
}
