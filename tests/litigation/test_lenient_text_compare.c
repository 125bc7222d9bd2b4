#include "litigation/lenient_text_compare.h"

#include "check.h"

static void assert_texts(const char *ours, const char *theirs, enum text_match_result wanted)
{
    assert_int_equal(texts_compare_leniently(bytes_str(ours), bytes_str(theirs)), wanted);
}

static void ways_of_writing_make_no_difference(void **)
{
    assert_texts("某某公司（有限合伙）", "某某公司 (有限合伙)", TEXTS_SAME);
    assert_texts("37999919880101123X", "37999919880101123x", TEXTS_SAME);
    assert_texts("扎西·次仁", "扎西・次仁", TEXTS_SAME);
    assert_texts("文澜路１８号（东区）", "文澜路18号(东区)", TEXTS_SAME);
    assert_texts("", "　", TEXTS_SAME);
}

static void an_address_without_its_province_is_the_end_of_it(void **)
{
    const struct bytes whole = BYTES_LIT("山东省云汀市文澜路18号(东区)");
    assert_true(text_ends_with_leniently(whole, BYTES_LIT("云汀市 文澜路１８号（东区）")));
    assert_false(text_ends_with_leniently(whole, BYTES_LIT("云汀市文澜路8号（东区）")));
    assert_false(text_ends_with_leniently(whole, BYTES_LIT(" ")));
}

static void a_character_that_old_systems_lack_is_asked_about(void **)
{
    assert_texts("青棠区𠮷祥面馆", "青棠区吉祥面馆", TEXTS_SAME_BUT_RARE_CHARS);
    assert_texts("金䶮理发店", "金?理发店", TEXTS_SAME_BUT_RARE_CHARS);
    assert_texts("青棠区吉祥面馆", "青棠区𠮷祥面馆", TEXTS_DIFFER); /* ours has no such one */
    assert_texts("𠮷祥面馆", "吉祥饭馆", TEXTS_DIFFER);
    assert_texts("𠮷祥", "吉祥面馆", TEXTS_DIFFER);
}

static void another_text_is_another(void **)
{
    assert_texts("15427999936", "15429799936", TEXTS_DIFFER);
    assert_texts("张三", "", TEXTS_DIFFER);
    assert_texts("张三", "张三丰", TEXTS_DIFFER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ways_of_writing_make_no_difference),
        cmocka_unit_test(a_character_that_old_systems_lack_is_asked_about),
        cmocka_unit_test(an_address_without_its_province_is_the_end_of_it),
        cmocka_unit_test(another_text_is_another),
    };
    RUN_TESTS(tests);
}
