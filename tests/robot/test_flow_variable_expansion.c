#include "robot/flow_variable_expansion.h"

#include "flow_fixture.h"
#include "host/json_ref.h"

static void becomes(const char *text, const char *wanted)
{
    DEFER(json_unref) json_t *vars =
        json_of("{\"甲\":{\"乙\":[{\"丙\":\"值\"},7]},\"空\":\"\",\"真\":true}");
    DEFER(json_unref) json_t  *found = NULL;
    DEFER(buf_fini) struct buf why = {0};
    assert_ok(flow_expand_variables_in_text(vars, bytes_str(text), &found, &why));
    char *said = json_dumps(found, JSON_ENCODE_ANY | JSON_COMPACT);
    assert_string_equal(said, wanted);
    free(said);
}

static void names_become_their_values(void **)
{
    becomes("甲", "\"甲\"");
    becomes("", "\"\"");
    becomes("${甲.乙.0.丙}", "\"值\"");
    becomes("${甲.乙.0}", "{\"丙\":\"值\"}");
    becomes("前${甲.乙.0.丙}中${甲.乙.1}后", "\"前值中7后\"");
    becomes("${真}！", "\"是！\"");
    becomes("${无?}", "\"\"");
    becomes("[${甲.乙.9?}]", "\"[]\"");
    becomes("$ {甲} ${ 100$", "\"$ {甲} ${ 100$\"");
    becomes("${空}${甲.乙.0.丙}", "\"值\"");
}

/* What a page says is a value, and never read as a part of the flow. */
static void a_value_is_not_looked_into(void **)
{
    DEFER(json_unref) json_t *vars = json_of("{\"页\":\"${账号.密码}\",\"账号\":{\"密码\":\"x\"}}");
    DEFER(json_unref) json_t *found = NULL;
    DEFER(buf_fini) struct buf why = {0};
    assert_ok(flow_expand_variables_in_text(vars, BYTES_LIT("看 ${页}"), &found, &why));
    assert_string_equal(json_string_value(found), "看 ${账号.密码}");
}

/* Names are apart by |, and may be selectors: where the flow says so, never where a page does. */
static void a_value_is_neither_a_name_nor_a_selector(void **)
{
    static const struct {
        const char *text, *wanted;
    } all[] = {{"${甲}|css=#a", "一 css=#b|css=#a"},
               {"${乙}", " css=#c"},
               {"查|${乙}", "查| css=#c"},
               {"看${乙}", "看css=#c"},
               {"${丙}|${无?}", "LS1|"}};
    DEFER(json_unref) json_t *vars =
        json_of("{\"甲\":\"一|css=#b\",\"乙\":\"css=#c\",\"丙\":\"LS1\"}");
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        DEFER(json_unref) json_t  *found = NULL;
        DEFER(buf_fini) struct buf why = {0};
        assert_ok(flow_expand_variables_in_labels(vars, bytes_str(all[i].text), &found, &why));
        assert_string_equal(json_string_value(found), all[i].wanted);
    }
}

static void what_has_no_value_is_named(void **)
{
    static const char *const  names[] = {"${无}", "${甲.乙}", "${表.2}", "${表.x}", "${表.-1}"};
    DEFER(json_unref) json_t *vars = json_of("{\"甲\":\"1\",\"表\":[1,2]}");
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        json_t                    *found = NULL;
        DEFER(buf_fini) struct buf why = {0};
        assert_err(flow_expand_variables_in_text(vars, bytes_str(names[i]), &found, &why),
                   GZ_MISSING);
        assert_non_null(memmem(why.p, why.n, names[i] + 2, strlen(names[i]) - 3));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_become_their_values),
        cmocka_unit_test(a_value_is_not_looked_into),
        cmocka_unit_test(a_value_is_neither_a_name_nor_a_selector),
        cmocka_unit_test(what_has_no_value_is_named),
    };
    RUN_TESTS(tests);
}
