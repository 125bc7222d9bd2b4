/* The conversions of json_type_conversions.h, and the objects that json_object_builder.h builds
 * from them. */
#include "host/json_object_builder.h"
#include "host/json_parse.h"
#include "host/json_ref.h"

#include "check.h"

static void assert_json(json_t *taken, const char *expected)
{
    char *text = json_dumps(taken, JSON_COMPACT);
    assert_non_null(text);
    assert_string_equal(text, expected);
    free(text);
    json_decref(taken);
}

static void members_of_another_form_read_as_nothing(void **)
{
    DEFER(json_unref) json_t *o =
        json_loads("{\"n\":7,\"is\":true,\"on\":\"2026-03-05\",\"sum\":\"12.50\"}", 0, NULL);
    assert_int_equal(json_member_int(o, "n"), 7);
    assert_true(json_member_bool(o, "is"));
    assert_int_equal(json_member_date(o, "on").day, 5);
    assert_int_equal(money_fen(json_member_money(o, "sum")), 1250);
    assert_int_equal(json_member_int(o, "sum"), 0);
    assert_false(json_member_bool(o, "n"));
    assert_int_equal(json_member_date(o, "sum").year, 0);
    assert_int_equal(money_fen(json_member_money(NULL, "sum")), 0);
}

static void a_loop_can_skip_and_stop(void **)
{
    DEFER(json_unref) json_t *list = json_pack("[i, i, i, i, i]", 1, 2, 3, 4, 5);
    json_int_t                sum = 0;
    JSON_EACH(item, list) {
        if (json_integer_value(item) == 2) continue;
        if (json_integer_value(item) == 4) break;
        sum += json_integer_value(item);
    }
    JSON_EACH(item, NULL) sum += 100;
    assert_int_equal(sum, 1 + 3);
}

static void values_are_converted_by_their_types(void **)
{
    const struct date day = {2026, 3, 5};
    const struct time moment = {0, 5000000};
    assert_json(JSON_OBJECT_OF(PUT("a", "甲"), PUT("b", (struct bytes){0}), PUT("c", day),
                               PUT("d", money_of_fen(1250)), PUT("e", moment),
                               PUT("f", (bool)(day.day > 1)), PUT("g", sizeof(uint16_t))),
                "{\"a\":\"甲\",\"b\":\"\",\"c\":\"2026-03-05\",\"d\":\"12.50\","
                "\"e\":\"1970-01-01T08:00:00.005+08:00\",\"f\":true,\"g\":2}");
}

static void absent_values_are_left_out_or_null(void **)
{
    const struct date no_day = {0};
    const char       *no_text = NULL;
    assert_json(JSON_OBJECT_OF(PUT_IF_ANY("a", no_text), PUT_OR_NULL("b", no_text),
                               PUT_IF(no_day.year != 0, "c", no_day),
                               PUT("d", json_of_date_or_null(no_day)),
                               PUT_IF_ANY("e", json_of_date_unless_unset(no_day))),
                "{\"b\":null,\"d\":null}");
}

static void a_missing_value_releases_all_others(void **)
{
    DEFER(json_unref) json_t *held = json_array();
    const json_t             *shared = held;
    assert_null(JSON_OBJECT_OF(PUT("a", shared), PUT("b", (const char *)NULL),
                               PUT("c", json_incref(held))));
    assert_int_equal(held->refcount, 1);
}

static void assert_parsed_as_by_jansson(const char *text, size_t n)
{
    DEFER(json_unref) json_t *expected = json_loadb(text, n, 0, NULL);
    json_t                   *parsed = json_parse((struct bytes){(const uint8_t *)text, n});
    if (expected == NULL) {
        assert_null(parsed);
        return;
    }
    char *expected_text = json_dumps(expected, JSON_COMPACT);
    assert_json(parsed, expected_text);
    free(expected_text);
}

/* Each text is also cut short at every byte, and has every byte replaced by every value. */
static void parsing_gives_the_same_results_as_jansson(void **)
{
    static const char *const texts[] = {
        " {\"a\":[0, 10,true,false,null,{},[]],\"\":\"\",\"b\":\"甲\",\"a\":1}\n",
        "{\"\\u0010\\n\":\"\\u0001\\\"\\\\\\/\\ud842\\udfb7\"}",
        "[9007199254740991,9007199254740992,9223372036854775807]",
        "[-1,1.5,1e2]",
        "[-10,-9007199254740991]",
        "[[[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]]]",
        "\"a\"",
    };
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        const size_t n = strlen(texts[i]);
        for (size_t at = 0; at < n; at++) {
            char changed[128];
            memcpy(changed, texts[i], n);
            assert_parsed_as_by_jansson(changed, at);
            for (int byte = 0; byte <= UINT8_MAX; byte++) {
                changed[at] = (char)byte;
                assert_parsed_as_by_jansson(changed, n);
            }
        }
    }
}

static void unwanted_members_are_checked_and_skipped(void **)
{
    static const char *const names[] = {"b", "z", NULL};
    assert_json(json_parse_members(BYTES_LIT("{\"a\":{\"b\":[-1]},\"\\u0062\":{\"a\":2}}"), names),
                "{\"b\":{\"a\":2}}");
    assert_json(json_parse_members(BYTES_LIT("{\"a\":1.5,\"b\":2}"), names), "{\"a\":1.5,\"b\":2}");
    assert_null(json_parse_members(BYTES_LIT("{\"b\":2,\"a\":[}"), names));
    assert_null(json_parse_members((struct bytes){0}, names));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(members_of_another_form_read_as_nothing),
        cmocka_unit_test(a_loop_can_skip_and_stop),
        cmocka_unit_test(values_are_converted_by_their_types),
        cmocka_unit_test(absent_values_are_left_out_or_null),
        cmocka_unit_test(a_missing_value_releases_all_others),
        cmocka_unit_test(parsing_gives_the_same_results_as_jansson),
        cmocka_unit_test(unwanted_members_are_checked_and_skipped),
    };
    RUN_TESTS(tests);
}
