/* Which names, numbers and papers are another court's. The courts of 云汀 are invented. */
#include "litigation/trial_court.h"

#include "check.h"

#define OWN    "云汀市青棠区人民法院"
#define NUMBER "（2026）鲁9902民初1号"
#define OTHER  "（2026）鲁9921民初7号"

static void an_abbreviated_name_is_the_same_court(void **)
{
    static const char *const same[] = {"山东省" OWN,   "青棠区法院", "青棠法院", "山东省青棠区法院",
                                       OWN "槐安法庭", "鲁9902",     ""};
    for (size_t i = 0; i < COUNT_OF(same); i++)
        assert_false(trial_court_names_differ(OWN, same[i]));
    assert_false(trial_court_names_differ("济南中院", trial_court_of_code("鲁01")));
    assert_true(trial_court_names_differ(OWN, "云汀市中级人民法院"));
    assert_true(trial_court_names_differ("枣庄市市中区人民法院", trial_court_of_code("鲁0103")));
}

static void only_two_whole_codes_of_trials_differ(void **)
{
    assert_true(trial_court_numbers_differ(NUMBER, OTHER));
    assert_false(trial_court_numbers_differ(NUMBER, "(2027)9902民初8号"));
    assert_false(trial_court_numbers_differ(NUMBER, "（2026）鲁99民终7号"));
    assert_false(trial_court_numbers_differ(NUMBER, ""));
}

static bool is_doubted(const char *heading, const char *printed)
{
    DEFER(buf_fini) struct buf text = {0}, doubts = {0};
    const struct case_number   number = case_number_read(bytes_str(printed));
    assert_ok(buf_add_all(&text, heading, "\n民事判决书\n", printed, "\n白鹭县人民法院\n"));
    assert_ok(trial_court_add_doubt((struct trial_court){OWN, NUMBER}, buf_bytes(&text), &number,
                                    &doubts));
    return doubts.n > 0;
}

static void the_name_above_the_title_decides_and_else_the_code(void **)
{
    assert_true(is_doubted("正本\n\n 澜 屿 县 人 民 法 院", NUMBER));
    assert_true(is_doubted("", OTHER));
    assert_false(is_doubted("", NUMBER));
    assert_false(is_doubted("山东省" OWN, OTHER));
    assert_false(is_doubted("抄送：澜屿县人民法院", NUMBER));
    assert_false(is_doubted("云汀市中级人民法院", "（2026）鲁99民终7号"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_abbreviated_name_is_the_same_court),
        cmocka_unit_test(only_two_whole_codes_of_trials_differ),
        cmocka_unit_test(the_name_above_the_title_decides_and_else_the_code)};
    RUN_TESTS(tests);
}
