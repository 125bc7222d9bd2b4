#include "host/typed_word.h"

#include "check.h"

static void letters_differ_in_case_width_and_dashes(void **)
{
    static const char *const same[] = {"utf-8", "UTF-8", "utf8", "Utf_8", "ＵＴＦ－８", "　utf-8 "};
    static const char *const others[] = {"", "utf", "utf-88", "utf 8", "-", "一"};
    for (size_t i = 0; i < COUNT_OF(same); i++)
        if (!typed_is_word(bytes_str(same[i]), "utf-8")) fail_msg("%s", same[i]);
    for (size_t i = 0; i < COUNT_OF(others); i++)
        if (typed_is_word(bytes_str(others[i]), "utf-8")) fail_msg("%s", others[i]);
}

static void truths_have_many_words(void **)
{
    static const char *const words[][2] = {
        {"true", "false"}, {"True", "FALSE"}, {"yes", "No"}, {"on", "off"}, {"是", "否"}};
    bool out = false;
    for (size_t i = 0; i < COUNT_OF(words); i++) {
        assert_true(typed_truth(bytes_str(words[i][0]), &out) && out);
        assert_true(typed_truth(bytes_str(words[i][1]), &out) && !out);
    }
    assert_false(typed_truth(BYTES_LIT("1"), &out));
    assert_false(typed_truth(BYTES_LIT("truly"), &out));
    assert_false(typed_truth(BYTES_LIT(""), &out));
}

static void numbers_of_the_input_method_are_numbers(void **)
{
    uint8_t held[TYPED_WORD_MAX];
    assert_true(bytes_eq(typed_narrow(BYTES_LIT("１８０８４"), held), BYTES_LIT("18084")));
    assert_true(bytes_eq(typed_narrow(BYTES_LIT("甲　乙　"), held), BYTES_LIT("甲　乙")));
    assert_true(bytes_eq(typed_narrow(BYTES_LIT(" 80 "), held), BYTES_LIT("80")));
    assert_true(bytes_eq(typed_narrow(BYTES_LIT("\xff"), held), BYTES_LIT("\xff")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(letters_differ_in_case_width_and_dashes),
        cmocka_unit_test(truths_have_many_words),
        cmocka_unit_test(numbers_of_the_input_method_are_numbers),
    };
    RUN_TESTS(tests);
}
