/* By when a court has to be told that a loan's records have changed. */
#include "litigation/suit_outdated_reasons.h"

#include "check.h"

static void assert_last_day(unsigned reasons, struct date hearing, const char *wanted)
{
    const struct date before_the_holidays = {2026, 9, 29};
    char              text[DATE_TEXT_SIZE];
    assert_string_equal(
        date_encode(deadline_to_act_on_outdated_suit(reasons, before_the_holidays, hearing), text),
        wanted);
}

static void the_weightiest_reason_gives_the_working_days(void **)
{
    const struct date none = {0};
    assert_last_day(CHANGE_SETTLED | CHANGE_PAID, none, "2026-09-30");
    assert_last_day(CHANGE_PARTY | CHANGE_PAID, none, "2026-10-08");
    assert_last_day(CHANGE_PAID, none, "2026-10-09");
}

static void a_hearing_that_comes_sooner_is_the_last_day(void **)
{
    assert_last_day(CHANGE_PAID, (struct date){2026, 10, 8}, "2026-10-08");
    assert_last_day(CHANGE_PAID, (struct date){2026, 10, 20}, "2026-10-09");
    assert_last_day(CHANGE_PAID, (struct date){2026, 9, 1}, "2026-10-09");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_weightiest_reason_gives_the_working_days),
        cmocka_unit_test(a_hearing_that_comes_sooner_is_the_last_day)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
