/* Numbers that are one however they are typed, and those that are not. */
#include "base/folded_number.h"

#include "check.h"

static void fold(const char *number, struct buf *out)
{
    out->n = 0;
    assert_ok(folded_number_add(bytes_str(number), out));
}

static void one_number_in_many_typings(void **)
{
    static const char *const   typed[] = {"JJ-1", "jj-1",  "JJ 1",    "jj_1",  "ＪＪ－１",  "JJ—1",
                                          "JJ–1", "-JJ-1", "JJ - 1 ", "JJ(1)", "（JJ）　1", "jJ−1"};
    DEFER(buf_fini) struct buf got = {0};
    for (size_t i = 0; i < COUNT_OF(typed); i++) {
        fold(typed[i], &got);
        if (!bytes_eq(buf_bytes(&got), BYTES_LIT("JJ-1"))) fail_msg("%s", typed[i]);
        assert_int_equal(loan_number_is_normalised(bytes_str(typed[i])), i == 0);
    }
}

static void other_numbers_stay_apart(void **)
{
    static const char *const others[][2] = {
        {"JJ1", "JJ1"}, {"JJ-01", "JJ-01"}, {"云农商（2026）借字第1号", "云农商-2026-借字第1号"},
        {"é1", "é1"},   {"——", ""},         {"", ""}};
    DEFER(buf_fini) struct buf got = {0};
    for (size_t i = 0; i < COUNT_OF(others); i++) {
        fold(others[i][0], &got);
        if (!bytes_eq(buf_bytes(&got), bytes_str(others[i][1]))) fail_msg("%s", others[i][0]);
    }
    assert_false(loan_number_is_normalised(BYTES_LIT("JJ--1")));
    assert_false(loan_number_is_normalised(BYTES_LIT("JJ-1-")));
}

static void alike_numbers_have_the_same_parts(void **)
{
    static const char *const rows[][2] = {
        {"JJ01", "JJ-1"}, {"ｊｊ－００１", "JJ-1"},   {"JJ-1-01", "JJ-1-1"},
        {"000", "0"},     {"借10字00", "借-10-字-0"}, {"A-B", "A-B"},
        {"--", ""}};
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(buf_fini) struct buf parts = {0};
        assert_ok(append_number_for_fuzzy_match(bytes_str(rows[i][0]), &parts));
        assert_true(bytes_eq(buf_bytes(&parts), bytes_str(rows[i][1])));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(alike_numbers_have_the_same_parts),
        cmocka_unit_test(one_number_in_many_typings),
        cmocka_unit_test(other_numbers_stay_apart),
    };
    RUN_TESTS(tests);
}
