/* A scanned sheet is the printed page in spite of what readers commonly mistake, and is not where a
 * figure, a name or a sentence is another. */
#include "document/scan_text_comparison.h"

#include "check.h"

#define NAME  "被告：高文博，住青棠区同心路211号\n"
#define CLAIM "截至2026年9月6日尚欠153,545.26元\n"
#define TAIL  "具状人（签字、盖章）：\n第6页，共6页\n"

static const char printed[] = NAME CLAIM TAIL;

static void assert_compared(const char *scanned, const char *difference)
{
    DEFER(comparable_text_fini) struct normalised_text_for_comparison a = {0}, b = {0};
    DEFER(buf_fini) struct buf                                        words = {0};
    assert_ok(normalise_text_for_comparison(bytes_str(printed), &a));
    assert_ok(normalise_text_for_comparison(bytes_str(scanned), &b));
    assert_err(scan_compare_with_printed_text(&a, &b, 1, &words),
               difference[0] == 0 ? GZ_OK : GZ_MISMATCH);
    assert_ok(buf_add_byte(&words, 0));
    assert_string_equal((const char *)words.p, difference);
    assert_true(comparable_text_similarity(&a, &b) >= SHEET_ALIKE);
}

static void mistakes_of_reading_pass(void **)
{
    assert_compared(CLAIM TAIL NAME, "");
    assert_compared("被告:高文博,住青常区同心路2l1号\n截至2O26年9月6日尚欠153545.26元\n" TAIL, "");
    assert_compared(NAME CLAIM TAIL "冯志强\n", "");
}

static void another_text_is_told(void **)
{
    assert_compared(NAME "截至2026年9月6日尚欠153,545.28元\n" TAIL, "未识别到“15354526”");
    assert_compared(NAME "截至2026年9月7日尚欠153,545.26元\n" TAIL, "未识别到“6日”");
    assert_compared(NAME "截至2026年9月6日尚欠1,153,545.26元\n" TAIL, "多出“115354526”");
    assert_compared("被告：何丽华，住青棠区同心路211号\n" CLAIM TAIL, "未识别到“高文博”");
    assert_compared(NAME CLAIM "原告放弃其余全部请求\n" TAIL, "多出“原告放弃其余全部请求”");
}

static void a_second_reading_mends_the_first(void **)
{
    DEFER(comparable_text_fini) struct normalised_text_for_comparison a = {0}, b = {0}, c = {0};
    DEFER(buf_fini) struct buf                                        words = {0};
    assert_ok(normalise_text_for_comparison(bytes_str(printed), &a));
    assert_ok(normalise_text_for_comparison(BYTES_LIT(NAME TAIL "8888\n"), &b));
    assert_ok(normalise_text_for_comparison(BYTES_LIT(CLAIM TAIL), &c));
    assert_ok(scan_compare_with_printed_text(&a, (struct normalised_text_for_comparison[]){b, c}, 2,
                                             &words));
    assert_err(scan_compare_with_printed_text(&a, (struct normalised_text_for_comparison[]){c, c},
                                              2, &words),
               GZ_MISMATCH);
}

static enum gz_err compare_draft(const char *now, const char *before, const char *scanned)
{
    DEFER(comparable_text_fini) struct normalised_text_for_comparison page = {0}, former = {0},
                                                                      read = {0};
    DEFER(buf_fini) struct buf                                        words = {0};
    assert_ok(normalise_text_for_comparison(bytes_str(now), &page));
    assert_ok(normalise_text_for_comparison(bytes_str(before), &former));
    assert_ok(normalise_text_for_comparison(bytes_str(scanned), &read));
    assert_ok(mark_text_changed_since_previous_draft(&page, &former));
    return scan_compare_with_printed_text(&page, &read, 1, &words);
}

static void a_print_of_the_former_draft_is_told(void **)
{
    static const char now[] = "被告：王建华，住青棠区东\n", before[] = "被告：王建国，住青棠区东\n";
    static const char number[] = "号码37999919850411064X，住青棠区\n";
    assert_err(compare_draft(now, before, before), GZ_MISMATCH);
    assert_ok(compare_draft(now, before, "被告：王建华，住青常区东\n"));
    assert_err(compare_draft(number, number, "号码37999919850417064X，住青棠区\n"), GZ_MISMATCH);
    assert_ok(compare_draft(number, number, "号码37999919850411064×，住青棠区\n"));
}

static void another_paper_is_not_alike(void **)
{
    DEFER(comparable_text_fini) struct normalised_text_for_comparison a = {0}, b = {0}, blank = {0};
    assert_ok(normalise_text_for_comparison(bytes_str(printed), &a));
    assert_ok(
        normalise_text_for_comparison(BYTES_LIT("营业执照\n统一社会信用代码\n第1页，共1页"), &b));
    assert_ok(normalise_text_for_comparison(BYTES_LIT(" ·\n1"), &blank));
    assert_int_equal(comparable_text_similarity(&a, &a), SHEET_SAME);
    assert_true(comparable_text_similarity(&a, &b) < SHEET_ALIKE);
    assert_true(comparable_text_is_blank(&blank) && !comparable_text_is_blank(&b));
    assert_err(normalise_text_for_comparison(BYTES_LIT("\xe8\xa2"), &blank), GZ_MALFORMED);
}

static void a_rare_character_at_a_line_start_costs_no_neighbour(void **)
{
    static const char page[] = "被申请人：经营者高\n若䶮\n" CLAIM;
    assert_ok(compare_draft(page, page, "被申请人：经营者高\n若龚\n" CLAIM));
    assert_err(compare_draft(page, page, "被申请人：经营者高\n文博\n" CLAIM), GZ_MISMATCH);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(mistakes_of_reading_pass),
        cmocka_unit_test(another_text_is_told),
        cmocka_unit_test(a_second_reading_mends_the_first),
        cmocka_unit_test(a_print_of_the_former_draft_is_told),
        cmocka_unit_test(a_rare_character_at_a_line_start_costs_no_neighbour),
        cmocka_unit_test(another_paper_is_not_alike)};
    RUN_TESTS(tests);
}
