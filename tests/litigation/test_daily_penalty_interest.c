/* One day's penalty interest: exact over all notes, rounded once. */
#include "litigation/daily_penalty_interest.h"

#include "check.h"

static int64_t fen_of_day(int64_t overdue_fen, const char *rate, int day_base)
{
    struct daily_penalty_interest_sum d = {0};
    assert_ok(
        daily_interest_add_loan_note(&d, money_of_fen(overdue_fen), bytes_str(rate), day_base));
    return money_fen(daily_interest_rounded_total(&d));
}

static void a_day_is_rate_by_base(void **)
{
    assert_int_equal(fen_of_day(24000000, "6.525", 360), 4350);
    assert_int_equal(fen_of_day(80000000, "5.775", 360), 12833);
    assert_int_equal(fen_of_day(36500000, "10", 365), 10000);
    assert_int_equal(fen_of_day(0, "6.525", 360), 0);
}

/* A third of a fen each: three notes make a whole one. */
static void notes_are_rounded_together(void **)
{
    struct daily_penalty_interest_sum d = {0};
    assert_int_equal(fen_of_day(1200, "10", 360), 0);
    for (int i = 0; i < 3; i++)
        assert_ok(daily_interest_add_loan_note(&d, money_of_fen(1200), BYTES_LIT("10"), 360));
    assert_int_equal(money_fen(daily_interest_rounded_total(&d)), 1);
}

static void other_forms_are_refused(void **)
{
    static const char *const          wrong[] = {"",   ".",     "6.",  ".5",           "6,5",
                                                 "-6", "1.2.3", "201", "6.52500000001"};
    struct daily_penalty_interest_sum d = {0};
    for (size_t i = 0; i < COUNT_OF(wrong); i++)
        assert_err(daily_interest_add_loan_note(&d, money_of_fen(1), bytes_str(wrong[i]), 360),
                   GZ_MALFORMED);
    assert_err(daily_interest_add_loan_note(&d, money_of_fen(1), BYTES_LIT("6"), 366),
               GZ_MALFORMED);
    assert_int_equal(money_fen(daily_interest_rounded_total(&d)), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_day_is_rate_by_base),
        cmocka_unit_test(notes_are_rounded_together),
        cmocka_unit_test(other_forms_are_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
