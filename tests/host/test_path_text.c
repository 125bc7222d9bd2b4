#include "host/path_text.h"

#include <limits.h>

#include "base/text.h"
#include "check.h"

static void becomes(const char *path, const char *text)
{
    char out[PATH_MAX];
    assert_string_equal(path_text(path, out, sizeof out), text);
}

static void a_text_stays_and_bytes_become_one(void **)
{
    becomes("", "");
    becomes("/a/合同 永𠮷.pdf", "/a/合同 永𠮷.pdf");
    becomes("csvgb_\xbb\xb9\xbf\xee.csv", "csvgb_还款.csv");
    becomes("/导出/\xbb\xb9\xbf\xee/还款//", "/导出/还款/还款//");
    becomes("caf\xe9", "caf\\xe9");
    becomes("合\xff\xff", "合\\xff\\xff");
}

static void what_does_not_fit_is_cut(void **)
{
    char out[8], long_name[PATH_TEXT_NAME_SIZE];
    assert_string_equal(path_text("a/还款/b", out, sizeof out), "a/还");
    assert_string_equal(path_text("\xbb\xb9\xbf\xee/b", out, sizeof out), "还款/");
    memset(long_name, 0xff, NAME_MAX);
    long_name[NAME_MAX] = 0;
    char text[PATH_TEXT_NAME_SIZE];
    assert_int_equal(strlen(path_text(long_name, text, sizeof text)), 4 * NAME_MAX);
}

static void every_byte_gives_utf8(void **)
{
    for (unsigned a = 1; a < 256; a++)
        for (unsigned b = 1; b < 256; b++) {
            const char name[] = {'x', (char)a, (char)b, 0};
            char       out[PATH_TEXT_NAME_SIZE];
            assert_true(text_is_utf8(bytes_str(path_text(name, out, sizeof out))));
        }
}

static void the_same_name_in_gbk(void **)
{
    char out[16];
    assert_true(path_text_to_gbk("还款.csv", out, sizeof out));
    assert_string_equal(out, "\xbb\xb9\xbf\xee.csv");
    assert_false(path_text_to_gbk("a.csv", out, sizeof out));
    assert_false(path_text_to_gbk("陆", out, sizeof out)); /* the bytes of ½ */
    assert_false(path_text_to_gbk("还款还款还款还款", out, sizeof out));
    assert_false(path_text_to_gbk("", out, sizeof out));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_text_stays_and_bytes_become_one),
        cmocka_unit_test(what_does_not_fit_is_cut),
        cmocka_unit_test(every_byte_gives_utf8),
        cmocka_unit_test(the_same_name_in_gbk),
    };
    RUN_TESTS(tests);
}
