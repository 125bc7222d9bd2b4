#include "litigation/contract_text.h"

#include "check.h"

static bool mentions(const char *text, const char *wanted)
{
    return contract_text_mentions(bytes_str(text), bytes_str(wanted));
}

static void ways_of_printing_make_no_difference(void **)
{
    assert_true(mentions("编号：ｈｔ－2026\n－001 2026年1月3日", "HT-2026-001"));
    assert_true(mentions("（云汀）农商借字〔2026〕第12号", "(云汀)农商借字(2026)第12号"));
    assert_true(mentions("借款人：扎 西•次 仁", "扎西·次仁"));
    assert_true(mentions("借款人：金?理发店", "金䶮理发店"));
}

static void a_part_of_another_number_is_not_found(void **)
{
    assert_false(mentions("编号 HT-12", "HT-1"));
    assert_false(mentions("证件号码 379999202601015", "20260101"));
    assert_true(mentions("HT-12 的补充：HT-1", "HT-1"));
    assert_false(mentions("借款人：林晓", "林晓岚"));
}

static void a_watermark_is_no_text(void **)
{
    assert_false(contract_text_is_readable(BYTES_LIT("\f\f")));
    assert_false(contract_text_is_readable(
        BYTES_LIT("扫描全能王 创建 第1页\f扫描全能王 创建 第2页 2026-03-19 14:57\f")));
    assert_false(contract_text_is_readable(BYTES_LIT("Scanned by CamScanner")));
    assert_true(contract_text_is_readable(BYTES_LIT("增值税普通发票 销售方：云汀建材")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(ways_of_printing_make_no_difference),
                                       cmocka_unit_test(a_part_of_another_number_is_not_found),
                                       cmocka_unit_test(a_watermark_is_no_text)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
