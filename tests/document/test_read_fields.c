/* What a scan said: written as an object, and read from objects and from earlier sentences. */
#include "document/read_fields.h"

#include <stdio.h>
#include <stdlib.h>

#include "check.h"
#include "host/json_member.h"
#include "host/json_ref.h"

enum { CHARACTERS_MAX = 8000, BYTES_MAX = 3 * CHARACTERS_MAX };

/* Takes over values. */
static void assert_values(json_t *values, const char *wanted)
{
    char *text = json_dumps(values, JSON_COMPACT);
    assert_string_equal(text, wanted);
    free(text);
    json_decref(values);
}

static void signs_in_a_value_stay_in_it(void **)
{
    static const char wanted[] = "{\"名称\":\"甲；信用代码：1\",\"地址\":\"\\\"东\\\"；3\\\\4\"}";
    DEFER(buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t  *fields =
        json_pack("[{ssss},{ssss},{ssss}]", "name", "名称", "text", "甲；信用代码：1", "name",
                  "类型", "text", "", "name", "地址", "text", "\"东\"；3\\4");
    assert_ok(ocr_fields_encode(NULL, CHARACTERS_MAX, BYTES_MAX, &text));
    assert_int_equal(text.n, 0);
    assert_ok(ocr_fields_encode(fields, CHARACTERS_MAX, BYTES_MAX, &text));
    assert_values(ocr_fields_decode(buf_bytes(&text)), wanted);
}

/* Licences, whose scope of business makes them the longest papers: 300 characters, and 25 for each
 * of eight more fields. */
static json_t *licence_pages(int pages)
{
    json_t *fields = json_array();
    for (int i = 0; i < 9 * pages; i++) {
        DEFER(buf_fini) struct buf text = {0};
        char                       name[64];
        (void)snprintf(name, sizeof name, "代表人%d（第%d页）", i % 9, 1 + i / 9);
        for (int k = 0; k < (i % 9 == 8 ? 300 : 25); k++) assert_ok(buf_add_str(&text, "营"));
        json_array_append_new(fields, json_pack("{ss,ss%}", "name", name, "text", text.p, text.n));
    }
    return fields;
}

static void twelve_pages_fit_and_more_are_told(void **)
{
    DEFER(json_unref) json_t  *twelve = licence_pages(12), *sixty = licence_pages(60);
    DEFER(buf_fini) struct buf text = {0};
    char                       told[64];
    assert_ok(ocr_fields_encode(twelve, CHARACTERS_MAX, BYTES_MAX, &text));
    DEFER(json_unref) json_t *all = read_fields_rows(buf_bytes(&text));
    assert_int_equal(json_object_size(all), json_array_size(twelve));
    assert_null(json_object_get(all, "没有记入"));
    text.n = 0;
    assert_ok(ocr_fields_encode(sixty, CHARACTERS_MAX, 5000, &text));
    DEFER(json_unref) json_t *some = read_fields_rows(buf_bytes(&text));
    assert_in_range(text.n, 4000, 5000);
    (void)snprintf(told, sizeof told, "另有 %zu 项写不下，请看影像",
                   json_array_size(sixty) + 1 - json_object_size(some));
    assert_string_equal(json_member_str(some, "没有记入"), told);
}

static void sentences_stay_readable(void **)
{
    static const char *const all[][2] = {
        {"姓名：王思远；性别：男", "{\"姓名\":\"王思远\",\"性别\":\"男\"}"},
        {"地址：东路；3号；民族：汉", "{\"地址\":\"东路；3号\",\"民族\":\"汉\"}"},
        {"代码：9；名称：甲；代码：1", "{\"代码\":\"9\",\"名称\":\"甲；代码：1\"}"},
        {"没有名称；甲：；", "{\"甲\":\"\"}"},
        {"{姓名：王", "{}"},
        {"", "{}"}};
    for (size_t i = 0; i < COUNT_OF(all); i++)
        assert_values(ocr_fields_decode(bytes_str(all[i][0])), all[i][1]);
}

static void only_an_object_of_texts_is_rows(void **)
{
    static const char *const others[] = {"姓名：王", "{}", "{\"a\":1}", "{\"a\":\"1\"}x",
                                         "{\"a\":\"1\",\"a\":\"2\"}"};
    const struct bytes       json = BYTES_LIT("\"{\\\"a\\\":\\\"1\\\"}\"");
    for (size_t i = 0; i < COUNT_OF(others); i++)
        assert_null(read_fields_rows(bytes_str(others[i])));
    assert_values(read_fields_disclosed(BYTES_LIT("case.scan"), BYTES_LIT(READ_FIELDS), json),
                  "{\"a\":\"1\"}");
    assert_null(read_fields_disclosed(BYTES_LIT("case.scan"), BYTES_LIT("value"), json));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(signs_in_a_value_stay_in_it),
        cmocka_unit_test(twelve_pages_fit_and_more_are_told),
        cmocka_unit_test(sentences_stay_readable),
        cmocka_unit_test(only_an_object_of_texts_is_rows),
    };
    RUN_TESTS(tests);
}
