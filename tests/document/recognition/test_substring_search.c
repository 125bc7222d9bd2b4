#include "document/recognition/substring_search.h"

#include "check.h"

static void the_first_occurrence_is_found_within_the_length(void **)
{
    const struct bytes text = BYTES_LIT("吉林吉祥");
    assert_ptr_equal(text_find_substring(text, BYTES_LIT("吉")), text.p);
    assert_ptr_equal(text_find_substring(text, BYTES_LIT("吉祥")), text.p + 6);
    assert_true(text_contains_substring(text, "林吉"));
    assert_false(text_contains_substring(text, "吉林吉祥路"));
    assert_false(text_contains_substring(bytes_slice(text, 0, 9), "吉祥"));
}

static void empty_text_contains_nothing(void **)
{
    const struct bytes text = BYTES_LIT("吉"), none = {0};
    assert_false(text_contains_substring(none, "吉"));
    assert_null(text_find_substring(none, none));
    assert_null(text_find_substring(bytes_slice(text, 0, 0), none));
    assert_ptr_equal(text_find_substring(text, none), text.p);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_first_occurrence_is_found_within_the_length),
        cmocka_unit_test(empty_text_contains_nothing),
    };
    RUN_TESTS(tests);
}
