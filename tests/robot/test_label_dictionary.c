#include "robot/label_dictionary.h"

#include <string.h>

#include "check.h"
#include "host/json_ref.h"

static struct label_dictionary *words_of(const char *text)
{
    struct label_dictionary *w = NULL;
    struct buf               why = {0};
    if (label_dictionary_parse("w.yaml", bytes_str(text), &w, &why) != GZ_OK)
        fail_msg("%.*s", (int)why.n, (const char *)why.p);
    buf_fini(&why);
    return w;
}

static void a_thing_has_all_its_names_in_order(void **)
{
    DEFER(label_dictionary_free) struct label_dictionary *w =
        words_of("查询: [检索, 搜索]\n性别: []\n金额: {又叫: [额], 类型: 金额}\n");
    DEFER(json_unref) json_t *all =
        label_dictionary_list_synonyms(w, BYTES_LIT("查询|css=#go|别的"));
    char *text = json_dumps(all, JSON_COMPACT);
    assert_string_equal(text, "[\"查询\",\"检索\",\"搜索\",\"css=#go\",\"别的\"]");
    free(text);
    assert_int_equal(label_dictionary_entry_count(w), 3);
    assert_int_equal(label_dictionary_find_entry(w, BYTES_LIT("金额"))->type, WORD_MONEY);
    assert_int_equal(label_dictionary_find_entry(w, BYTES_LIT("性别"))->type, WORD_TEXT);
    assert_null(label_dictionary_find_entry(w, BYTES_LIT("检索")));
}

static void every_defect_has_its_line(void **)
{
    DEFER(label_dictionary_free) struct label_dictionary *w = NULL;
    DEFER(buf_fini) struct buf                            why = {0};
    assert_err(
        label_dictionary_parse("w.yaml", BYTES_LIT("甲: {类型: 钱}\n乙: [丙]\n丁: 某\n"), &w, &why),
        GZ_MALFORMED);
    assert_ok(buf_add_byte(&why, 0));
    assert_string_equal((const char *)why.p,
                        "w.yaml:1: 类型：只能写 又叫 (列表)、类型、代码 (对照或列表)\n"
                        "w.yaml:3: 丁：须是别名的列表，或者类型\n");
    assert_null(w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_thing_has_all_its_names_in_order),
        cmocka_unit_test(every_defect_has_its_line),
    };
    RUN_TESTS(tests);
}
