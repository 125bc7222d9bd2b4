/* A word is added to the dictionary however staff have written and saved it. */
#include "robot/label_dictionary_edit.h"

#include "flow_fixture.h"

static void assert_edited(const char *before, const char *word, const char *after, unsigned line)
{
    DEFER(label_synonym_file_edit_fini) struct label_synonym_file_edit e = {0};
    assert_int_equal(
        label_dictionary_add_synonym(bytes_str(before), BYTES_LIT("查询"), bytes_str(word), &e),
        GZ_OK);
    assert_int_equal(e.line, line);
    assert_non_null(memmem(e.line_text.p, e.line_text.n, "筛", strlen("筛")));
    assert_int_equal(bytes_find(e.line_text, '\r'), e.line_text.n);
    assert_int_equal(buf_add_byte(&e.text, 0), GZ_OK);
    assert_string_equal((const char *)e.text.p, after);
}

static void every_way_to_write_an_entry_takes_a_word(void **)
{
    static const struct {
        const char *before, *after;
        unsigned    line;
    } cases[] = {
        {"# 查询: [x]\n查询: [检索]  # 按钮 ]\n", "# 查询: [x]\n查询: [检索, 筛选]  # 按钮 ]\n", 2},
        {"查询: [']', # ]\n  搜索, ]\n甲: []", "查询: [']', # ]\n  搜索, 筛选, ]\n甲: []", 2},
        {"查询: []\n", "查询: [筛选]\n", 1},
        {"查询:\n甲: []\n", "查询: [筛选]\n甲: []\n", 1},
        {"查询: 金额 # 元\n", "查询: {又叫: [筛选], 类型: 金额} # 元\n", 1},
        {"查询: {代码: [甲], 又叫: [检索]}\n", "查询: {代码: [甲], 又叫: [检索, 筛选]}\n", 1},
        {"查询: {类型: 日期}\n", "查询: {又叫: [筛选], 类型: 日期}\n", 1},
        {"查询:\n  类型: 日期\n", "查询:\n  又叫: [筛选]\n  类型: 日期\n", 2},
        {"查询:\n  - 检索 # 旧\n甲: []\n", "查询:\n  - 检索 # 旧\n  - 筛选\n甲: []\n", 3},
        {"甲: []\n", "甲: []\n查询: [筛选]\n", 2},
        {"甲: [] # 完", "甲: [] # 完\n查询: [筛选]", 2},
        {"查询：[检索]\n甲: []\n", "查询：[检索, 筛选]\n甲: []\n", 1},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        assert_edited(cases[i].before, "筛选", cases[i].after, cases[i].line);
}

static void what_notepad_has_saved_stays_readable_there(void **)
{
    assert_edited("\xef\xbb\xbf查询: [检索]\r\n", "筛选", "\xef\xbb\xbf查询: [检索, 筛选]\r\n", 1);
    assert_edited("甲: []\r\n", "筛选", "甲: []\r\n查询: [筛选]\r\n", 2);
    assert_edited("\xb2\xe9\xd1\xaf: []\r\n", "筛选", "\xef\xbb\xbf查询: [筛选]\r\n", 1);
}

static void a_word_stays_one_word(void **)
{
    DEFER(label_synonym_file_edit_fini) struct label_synonym_file_edit e = {0};
    const struct bytes file = BYTES_LIT("查询: [检索]\n"), name = BYTES_LIT("查询");
    assert_edited("查询: []\n", "筛], '选: #", "查询: ['筛], ''选: #']\n", 1);
    assert_int_equal(label_dictionary_add_synonym(file, name, BYTES_LIT("筛\n选"), &e),
                     GZ_MALFORMED);
    assert_int_equal(label_dictionary_add_synonym(file, name, BYTES_LIT(""), &e), GZ_MALFORMED);
    assert_int_equal(label_dictionary_add_synonym(file, name, BYTES_LIT("\xff"), &e), GZ_MALFORMED);
    assert_int_equal(label_dictionary_add_synonym(file, name, BYTES_LIT("检索"), &e), GZ_CONFLICT);
    assert_int_equal(label_dictionary_add_synonym(BYTES_LIT("查询: [检索\n"), name, name, &e),
                     GZ_MALFORMED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_way_to_write_an_entry_takes_a_word),
        cmocka_unit_test(what_notepad_has_saved_stays_readable_there),
        cmocka_unit_test(a_word_stays_one_word)};
    RUN_TESTS(tests);
}
