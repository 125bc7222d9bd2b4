/* What an operator's quotes do to interest, and how a load's changes are listed. All added and
 * corrected rates are invented. */
#include "litigation/reference_changes.h"

#include "check.h"
#include "litigation/judged/judgment_interest_rate.h"

static const struct date today = {2027, 2, 1};

static void decode(const char *text, struct reference_data *out)
{
    DEFER(buf_fini) struct buf why = {0};
    if (reference_data_decode(bytes_str(text), today, out, &why) != GZ_OK)
        fail_msg("%.*s", (int)why.n, why.p);
}

static int64_t one_year_ppm_on(const struct reference_data *data, struct date day)
{
    const struct judgment_rate lpr = {.term = LPR_ONE_YEAR, .lpr_multiple_ppm = 1};
    const int32_t              first = (int32_t)date_to_days(day);
    reference_data_install(data);
    const exact rate = judgment_rate_sum_of_daily_values(&lpr, first, first + 1);
    reference_data_install(reference_data_built_in());
    return (int64_t)rate;
}

static void a_correction_holds_until_the_next_quote(void **)
{
    static const struct {
        struct date day;
        int64_t     ppm;
    } cases[] = {{{2024, 7, 22}, 34500},  {{2024, 7, 23}, 33500},
                 {{2024, 10, 20}, 33500}, {{2025, 4, 21}, 29000},
                 {{2025, 5, 19}, 29000},  {{2025, 5, 20}, 30000},
                 {{2026, 1, 19}, 30000},  {{2026, 1, 20}, 28000},
                 {{2026, 2, 23}, 28000}, /* the last day of the Spring Festival */
                 {{2026, 2, 24}, 30000},  {{2026, 12, 20}, 27000},
                 {{2026, 12, 21}, 26000}};
    struct reference_data data;
    decode("LPR 2026-12-21 2.6 3.3\n更正 LPR 2026-01-20 2.8 3.3\n更正 LPR 2026-11-20 2.7 3.3\n"
           "更正 LPR 2024-07-23 3.35 3.85\n更正 LPR 2025-04-21 2.9 3.3",
           &data);
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        assert_int_equal(one_year_ppm_on(&data, cases[i].day), cases[i].ppm);
    decode("更正 LPR 2026-01-20 2.8 3.3", &data);
    assert_int_not_equal(data.version, 0);
    assert_int_equal(data.calendar_version, 0);
}

static void a_line_that_repeats_the_table_changes_nothing(void **)
{
    struct reference_data data;
    decode("LPR 2026-01-20 3 3.5\nLPR 2025-05-20 3 3.5", &data);
    assert_int_equal(data.version, 0);
    assert_int_equal(data.ignored_line, 0);
}

static void a_line_that_would_not_count_is_refused(void **)
{
    static const char *const cases[][2] = {
        {"#\nLPR 2026-01-20 2.8 3.3", "更正"},
        {"#\nLPR 2025-05-21 3 3.5", "更正"},
        {"#\nLPR 2019-07-22 4.25 4.85", "2019 年 8 月"},
        {"#\n上班 2027-03-03", "本来就是工作日"},
        {"更正 LPR 2026-01-20 2.8 3.3\nLPR 2026-01-20 3 3.5", "只保留一行"},
        {"LPR 2026-12-21 3 3.5\nLPR 2026-12-21 2.9 3.5", "修改原来的一行"},
        {"LPR 2026-12-21 3 3.5\n更正 LPR 2026-12-21 2.9 3.5", "修改原来的一行"}};
    struct reference_data data;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(buf_fini) struct buf why = {0};
        assert_err(reference_data_decode(bytes_str(cases[i][0]), today, &data, &why), GZ_MALFORMED);
        assert_true(bytes_starts(buf_bytes(&why), BYTES_LIT("第 2 行")));
        assert_non_null(memmem(why.p, why.n, cases[i][1], strlen(cases[i][1])));
    }
}

static void such_a_line_of_a_release_stays_without_effect(void **)
{
    struct reference_data data;
    assert_ok(reference_data_decode_stored(
        BYTES_LIT("LPR 2026-01-20 2.8 3.3\nLPR 2026-12-21 2.9 3.4"), &data, &(struct buf){0}));
    assert_int_equal(data.ignored_line, 1);
    assert_int_equal(one_year_ppm_on(&data, (struct date){2026, 1, 25}), 30000);
    assert_int_equal(one_year_ppm_on(&data, (struct date){2026, 12, 25}), 29000);
}

static void changes_are_listed_in_the_words_of_the_text(void **)
{
    DEFER(buf_fini) struct buf lines = {0};
    struct reference_data      before, after;
    decode("放假 2027-05-08 2027-05-16 临时\n上班 2027-03-06\nLPR 2026-12-21 3 3.5", &before);
    decode("放假 2027-05-08 2027-05-14 临时\n上班 2027-05-16\n上班 2027-03-06\n"
           "LPR 2026-12-21 2.95 3.5\n更正 LPR 2026-01-20 2.875 3.3",
           &after);
    assert_ok(reference_changes_list(&after, &after, &lines));
    assert_ok(reference_changes_list(&before, &after, &lines));
    assert_ok(buf_add_byte(&lines, 0));
    assert_string_equal(lines.p, "删除 放假 2027-05-15 至 2027-05-16\n"
                                 "新增 上班 2027-05-16\n"
                                 "删除 LPR 2026-12-21 3.00% 3.50%\n"
                                 "新增 更正 LPR 2026-01-20 2.8750% 3.30%\n"
                                 "新增 LPR 2026-12-21 2.95% 3.50%\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_correction_holds_until_the_next_quote),
        cmocka_unit_test(a_line_that_repeats_the_table_changes_nothing),
        cmocka_unit_test(a_line_that_would_not_count_is_refused),
        cmocka_unit_test(such_a_line_of_a_release_stays_without_effect),
        cmocka_unit_test(changes_are_listed_in_the_words_of_the_text)};
    RUN_TESTS(tests);
}
