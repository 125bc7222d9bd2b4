#include "host/handwritten_json.h"

#include <stdlib.h>

#include "check.h"
#include "host/json_ref.h"

static void reads_as(struct bytes typed, const char *meant)
{
    DEFER(json_unref) json_t  *value = NULL;
    DEFER(buf_fini) struct buf why = {0};
    if (handwritten_json_parse("f.json", typed, &value, &why) != GZ_OK)
        fail_msg("%s: %.*s", meant, (int)why.n, (const char *)why.p);
    char *text = json_dumps(value, JSON_COMPACT);
    assert_string_equal(text, meant);
    free(text);
}

static void what_people_type_is_read_as_it_was_meant(void **)
{
    static const struct {
        const char *typed, *meant;
    } rows[] = {
        {"\xef\xbb\xbf{\"a\": 1}\r\n", "{\"a\":1}"},
        {"｛“a”：“甲”，“b”：［１，2］｝", "{\"a\":\"甲\",\"b\":[1,2]}"},
        {"{\"a\": \"甲\"、\"b\":　1}", "{\"a\":\"甲\",\"b\":1}"},
        {"{\u00a0\"a\":\u00a0[1, 2,],}", "{\"a\":[1,2]}"},
        {"{“a”: “他说\"好\"”,}", "{\"a\":\"他说\\\"好\\\"\"}"},
        {"```json\n{\"a\": 1, // 甲\n# 乙\n\"b\": \"http://a/#1\",}\n```\n",
         "{\"a\":1,\"b\":\"http://a/#1\"}"},
        /* Texts stay texts. */
        {"{\"a\": \"甲，乙：“丙”,}\",}", "{\"a\":\"甲，乙：“丙”,}\"}"},
        {"{\"a\": \"１２\\\"，\",}", "{\"a\":\"１２\\\"，\"}"},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++) reads_as(bytes_str(rows[i].typed), rows[i].meant);
    reads_as(BYTES_LIT("{\"a\": \"\xbc\xd7\"}"), "{\"a\":\"甲\"}"); /* GB 18030 */
    reads_as((struct bytes){(const uint8_t *)"\xff\xfe[\0\x31\0]\0", 8}, "[1]");
}

static void refuses(const char *typed, const char *says)
{
    json_t                    *value = NULL;
    DEFER(buf_fini) struct buf why = {0};
    assert_err(handwritten_json_parse("f.json", bytes_str(typed), &value, &why), GZ_MALFORMED);
    assert_null(value);
    assert_ok(buf_add_byte(&why, 0));
    if (strstr((const char *)why.p, says) == NULL) fail_msg("%s: %s", typed, (const char *)why.p);
}

static void what_is_wrong_has_its_line(void **)
{
    refuses("{\"a\": 1\n\"b\": 2}", "f.json:2: 不符合 JSON 格式");
    refuses("{\"a\": 1,\n\"a\": 2}", "f.json:2: 同一项重复");
    refuses("{\"a\": [1, 2\n", "内容不完整");
    refuses("{} {}", "有多余的内容");
    refuses("", "f.json:");
    refuses("{\"a\": \xff}", "GB 18030");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_people_type_is_read_as_it_was_meant),
        cmocka_unit_test(what_is_wrong_has_its_line),
    };
    RUN_TESTS(tests);
}
