#include "robot/robot_account_file.h"

#include "check.h"
#include "host/json_ref.h"

/* NULL: refused; *why with its NUL. */
static json_t *account_of(const char *text, struct buf *why)
{
    json_t           *values = NULL;
    const enum gz_err e = account_file_decode("a.yaml", bytes_str(text), &values, why);
    assert_ok(buf_add_byte(why, 0));
    assert_int_equal(e == GZ_OK, values != NULL);
    assert_int_equal(e == GZ_OK, why->n == 1);
    return values;
}

static void every_password_is_taken_as_typed(void **)
{
    static const struct {
        const char *typed, *meant;
    } rows[] = {
        {"Ab12#9", "Ab12#9"},
        {"'Ab12 #9'", "Ab12 #9"},
        {"'#Ab129'", "#Ab129"},
        {"0123", "0123"},
        {"1e5", "1e5"},
        {"yes", "yes"},
        {"null", "null"},
        {"2026-01-02", "2026-01-02"},
        {"Ab%&*!1", "Ab%&*!1"},
        {"Ab${用户}", "Ab${用户}"},
        {"A:b,c", "A:b,c"},
        {"' Ab '", " Ab "},
        {"\"A\\\\b\"", "A\\b"},
        {"'it''s'", "it's"},
        {"'%{[&*!@`|>'", "%{[&*!@`|>"},
        {"Ab，｛：“1", "Ab，｛：“1"},
        {"-Ab", "-Ab"},
        {"'x' # 注", "x"},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(buf_fini) struct buf text = {0}, why = {0};
        assert_ok(buf_addf(&text, "用户: '370112' # 张三\r\n密码: %s\r\n%c", rows[i].typed, 0));
        DEFER(json_unref) json_t *values = account_of((const char *)text.p, &why);
        if (values == NULL) fail_msg("%s: %s", rows[i].typed, (const char *)why.p);
        assert_string_equal(json_string_value(json_object_get(values, "密码")), rows[i].meant);
        assert_string_equal(json_string_value(json_object_get(values, "用户")), "370112");
    }
}

/* Never a shorter one: the account would be locked. */
static void what_yaml_would_change_is_refused(void **)
{
    static const char *const all[] = {
        "Ab12 #9", "#Ab129",  "# Ab129",  "Ab12 # 9",   "Ab12 ",  "  Ab12", "{Ab12}", "[Ab12]",
        "&Ab12",   "*Ab12",   "!Ab12",    "%Ab12",      "@Ab12",  "`Ab12",  "|Ab12",  ">Ab12",
        "Ab: 12",  "'Ab'12'", "\"A\\t\"", "\"A\\x41\"", "“Ab12”", "‘Ab12’", "",       "Ab\n  12",
    };
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        DEFER(buf_fini) struct buf text = {0}, why = {0};
        assert_ok(buf_addf(&text, "用户: 370112\n密码: %s\n%c", all[i], 0));
        DEFER(json_unref) json_t *values = account_of((const char *)text.p, &why);
        if (values != NULL) fail_msg("“%s” is taken", all[i]);
        if (strstr((const char *)why.p, "a.yaml:2: ") == NULL ||
            strstr((const char *)why.p, "Ab12"))
            fail_msg("“%s”: %s", all[i], (const char *)why.p);
    }
}

static void values_may_stand_one_below_the_other(void **)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *values =
        account_of("地址:   http://a/ # 台账\n用户名: 甲\n密码:   Ab12\n", &why);
    assert_non_null(values);
    assert_string_equal(json_string_value(json_object_get(values, "密码")), "Ab12");
    assert_string_equal(json_string_value(json_object_get(values, "地址")), "http://a/");
}

static void other_addresses_must_be_addresses(void **)
{
    static const char *const wrong[] = {"其他地址: 10.1.2.4\n", "其他地址: http://a，http://b\n",
                                        "其他地址:\n  - http://a\n"};
    for (size_t i = 0; i < COUNT_OF(wrong); i++) {
        DEFER(buf_fini) struct buf why = {0};
        assert_null(account_of(wrong[i], &why));
        assert_non_null(strstr((const char *)why.p, "http://"));
    }
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *values = account_of("其他地址: http://a:8080 https://b/x\n", &why);
    assert_non_null(values);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_password_is_taken_as_typed),
        cmocka_unit_test(what_yaml_would_change_is_refused),
        cmocka_unit_test(values_may_stand_one_below_the_other),
        cmocka_unit_test(other_addresses_must_be_addresses),
    };
    RUN_TESTS(tests);
}
