#include "base/words.h"

#include "check.h"

static void any_word_is_found_anywhere_in_the_text(void **)
{
    const struct bytes text = BYTES_LIT("连带保证责任");
    assert_true(words_any_in(text, WORDS("连带")));
    assert_true(words_any_in(text, WORDS("抵押", "责任")));
    assert_false(words_any_in(text, WORDS("抵押", "责任人")));
    assert_false(words_any_in(bytes_slice(text, 0, text.n - 1), WORDS("责任")));
    assert_false(words_any_in((struct bytes){0}, WORDS("连带")));
}

static void each_added_dropped_or_replaced_letter_is_one_edit(void **)
{
    const struct word_letters kitten = {6, U"kitten"}, sitting = {7, U"sitting"}, none = {0};
    const struct word_letters longest = {.n = WORD_LETTERS_MAX};
    assert_int_equal(words_edit_distance(&kitten, &kitten), 0);
    assert_int_equal(words_edit_distance(&kitten, &sitting), 3);
    assert_int_equal(words_edit_distance(&sitting, &kitten), 3);
    assert_int_equal(words_edit_distance(&none, &longest), WORD_LETTERS_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(any_word_is_found_anywhere_in_the_text),
        cmocka_unit_test(each_added_dropped_or_replaced_letter_is_one_edit),
    };
    RUN_TESTS(tests);
}
