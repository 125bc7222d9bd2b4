/* Which numbers in a free text are masked, and that a masked text can be restored. */
#include "compliance/personal_numbers.h"

#include "check.h"

static void expect_restored(const char *edited, const char *original, const char *wanted)
{
    DEFER(buf_fini) struct buf out = {0};
    assert_ok(personal_numbers_restore(bytes_str(edited), bytes_str(original), &out));
    assert_ok(buf_add_byte(&out, 0));
    assert_string_equal((const char *)out.p, wanted);
}

static void expect_masked(const char *text, const char *wanted)
{
    DEFER(buf_fini) struct buf out = {0};
    assert_ok(personal_numbers_mask(bytes_str(text), NULL, NULL, &out));
    assert_ok(buf_add_byte(&out, 0));
    assert_string_equal((const char *)out.p, wanted);
    expect_restored(wanted, text, text);
}

static void numbers_are_masked_as_people_write_them(void **)
{
    expect_masked("379999198704120115", "3****************5");
    expect_masked("妻37999919870412006x。", "妻3****************X。");
    expect_masked("379999 19870412 0115", "3****************5");
    expect_masked("379999870412011", "3*************1");
    expect_masked("15410000007/154-1000-0008 15410000009", "154****0007/154****0008 154****0009");
    expect_masked("１５４１０００００07", "154****0007");
    expect_masked("+86 15410000007，+8615410000008", "+86 154****0007，+86154****0008");
    expect_masked("0599-12345678、(010)12345678", "0599****5678、(010****5678");
    expect_masked("(0531) 88880015", "(0531****0015");
    expect_masked("379999 1987 04 12 0115", "3****************5");
    expect_masked("154.1000.0012，154—1000—0016", "154****0012，154****0016");
    expect_masked("卡6200990011223344556", "卡620099*********4556");
    expect_masked("6200 9900 1122 3341 2024", "620099******3341 2024");
    expect_masked("154****0007 15410000007 15499990007", "154****0007 154****0007 154****0007");
}

static void other_figures_stay(void **)
{
    static const char *const texts[] = {"",
                                        "2024-01-05 2024-02-06",
                                        "2021 2022 2023 2024",
                                        "1,369,626.70 元",
                                        "154100000.07",
                                        "1541.00 120.00",
                                        "2024.01.05 2024.02.06 10",
                                        "（2024）鲁9901民初12345号",
                                        "6200990011223344557",
                                        "154100000071",
                                        "15410000007154100000071541",
                                        "\xff\xef\xbc"};
    for (size_t i = 0; i < COUNT_OF(texts); i++) expect_masked(texts[i], texts[i]);
}

static void an_edit_keeps_the_numbers_that_it_leaves_masked(void **)
{
    expect_restored("停机 154****0008", "15410000007，15410000008", "停机 15410000008");
    expect_restored("154****0009", "15410000007", "154****0009");
}

static void an_edit_beside_a_shared_mask_is_a_conflict(void **)
{
    static const char          original[] = "父15410000007；母15499990007";
    DEFER(buf_fini) struct buf out = {0};
    for (const char *const *edited =
             (const char *const[]){"母154****0007", "母154****0007；父154****0007", NULL};
         *edited != NULL; edited++)
        assert_int_equal(personal_numbers_restore(bytes_str(*edited), bytes_str(original), &out),
                         GZ_CONFLICT);
    expect_restored("母15499990007", original, "母15499990007");
    expect_restored("154****0007", "15410000007，15410000007", "15410000007");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(numbers_are_masked_as_people_write_them),
        cmocka_unit_test(other_figures_stay),
        cmocka_unit_test(an_edit_keeps_the_numbers_that_it_leaves_masked),
        cmocka_unit_test(an_edit_beside_a_shared_mask_is_a_conflict),
    };
    RUN_TESTS(tests);
}
