/* What a robot did not understand or did not find reaches the collected result, with its place. */
#include "app/robot/robot_result_conversion.h"

#include "check.h"
#include "host/json_member.h"
#include "host/json_ref.h"

static json_t *unknown_of(const char *result_text)
{
    static const char table[] = "地址: {有效: [有效], 经常居住地: [居住地址]}";
    DEFER(suit_term_translations_free) struct suit_term_translations *terms = NULL;
    DEFER(buf_fini) struct buf                                        why = {0};
    DEFER(json_unref) json_t *result = json_loads(result_text, 0, NULL);
    DEFER(json_unref) json_t *list = json_array();
    assert_non_null(result);
    assert_ok(suit_term_translations_parse("t", bytes_str(table), &terms, &why));
    const struct values_read_from_pages_and_scans c = {terms, list, json_array()};
    assert_ok(collected_data_add_task_result(&c, "信贷台账", result));
    return c.unconverted_values;
}

static void remarks_keep_page_label_and_row(void **)
{
    DEFER(json_unref) json_t *unknown = unknown_of(
        "{\"unknown\":[{\"name\":\"还本\",\"label\":\"实收本金\",\"text\":\"见附页\",\"row\":7,"
        "\"page\":\"还款\",\"at\":1790000000000,\"picture\":3},{\"label\":\"备注\"}],"
        "\"lacking\":[{\"name\":\"欠息\",\"sort\":\"标签\",\"page\":\"合同\",\"words\":[\"积欠\"],"
        "\"likely\":\"积欠\",\"change\":{\"file\":\"w\",\"line\":9,\"text\":\"欠息: [积欠]\"}}]}");
    const json_t *unread = json_array_get(unknown, 0), *lacking = json_array_get(unknown, 2);
    assert_string_equal(json_member_str(unread, "label"), "实收本金（第 7 行）");
    assert_string_equal(json_member_str(unread, "page"), "还款");
    assert_int_equal(json_integer_value(json_object_get(unread, "picture")), 3);
    assert_string_equal(json_member_str(lacking, "page"), "合同");
    assert_non_null(strstr(json_member_str(lacking, "remedy"), "w 第 9 行改为：欠息: [积欠]"));
}

static size_t count_unchosen(const char *sort)
{
    DEFER(json_unref) json_t *text =
        json_sprintf("{\"values\":{\"客户\":[{\"档案\":{},\"地址\":[{\"地址类型\":\"%s\","
                     "\"详细地址\":\"同心路1号\"}]}]}}",
                     sort);
    DEFER(json_unref) json_t *unknown = unknown_of(json_string_value(text));
    size_t                    n = 0;
    for (size_t i = 0; i < json_array_size(unknown); i++)
        n += strstr(json_member_str(json_array_get(unknown, i), "value"), sort) != NULL;
    return n;
}

static void addresses_of_unknown_sorts_are_told(void **)
{
    assert_int_equal(count_unchosen("落脚处"), 1);
    assert_int_equal(count_unchosen("居住地址"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(remarks_keep_page_label_and_row),
                                       cmocka_unit_test(addresses_of_unknown_sorts_are_told)};
    RUN_TESTS(tests);
}
