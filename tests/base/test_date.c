/* Comparing days, of which one may be unknown. */
#include "base/date.h"
#include "check.h"

static const struct date unknown = {0}, new_year = {2027, 1, 1}, its_eve = {2026, 12, 31};

static void test_known_days_are_ordered(void **)
{
    assert_true(date_is_before(its_eve, new_year));
    assert_false(date_is_before(new_year, its_eve));
    assert_false(date_is_before(new_year, new_year));
    assert_true(date_is_same(new_year, new_year));
    assert_false(date_is_same(new_year, (struct date){2027, 1, 2}));
    assert_true(date_is_same(date_earlier(new_year, its_eve), its_eve));
    assert_true(date_is_same(date_earlier(its_eve, new_year), its_eve));
    assert_true(date_is_same(date_later(new_year, its_eve), new_year));
    assert_true(date_is_same(date_later(its_eve, new_year), new_year));
}

static void test_an_unknown_day_has_no_place_in_the_order(void **)
{
    assert_false(date_is_known(unknown));
    assert_false(date_is_before(unknown, new_year));
    assert_false(date_is_before(new_year, unknown));
    assert_false(date_is_same(unknown, unknown));
    assert_true(date_is_same(date_earlier(unknown, new_year), new_year));
    assert_true(date_is_same(date_earlier(new_year, unknown), new_year));
    assert_true(date_is_same(date_later(unknown, new_year), new_year));
    assert_true(date_is_same(date_later(new_year, unknown), new_year));
    assert_false(date_is_known(date_later(unknown, unknown)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_known_days_are_ordered),
        cmocka_unit_test(test_an_unknown_day_has_no_place_in_the_order),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
