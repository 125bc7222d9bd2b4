/* The names of the audit log's acts. tests/api/test_described.py compares them with the routes. */
#include "compliance/audit_name.h"

#include <stdio.h>
#include <string.h>

#include "check.h"
#include "compliance/procedure.h"

static const char *label_of(const char *route, const char *event, const char *detail)
{
    const struct audit_action_display_name *name =
        audit_action_find_display_name((struct logged_action_key){route, event, detail});
    return name == NULL ? "" : name->label;
}

static void the_most_specific_key_wins(void **)
{
    static const char *const rows[][4] = {
        {"POST /api/suits/{id}/review", "approve", "", "批准起诉材料"},
        {"POST /api/suits/{id}/review", "return", "", "退回起诉材料"},
        {"POST /api/suits/{id}/review:drop", "", "", "放弃起诉"},
        {"POST /api/suits/{id}/review", "other", "", ""},
        {"POST /api/reviews", "return", "", "批准起诉材料"},
        {"POST /api/loans/{id}/events", "add", "what=waiver", "补录减免"},
        {"POST /api/loans/{id}/events", "preview", "what=waiver", "预览还款冲抵"},
        {"POST /control/robots:file", "file", "", "通过法院网站提交"},
        {"POST /control/robots:file(task)", "file", "", "机器人上传文件"},
        {"POST /control/certificates(all)", "", "", "下载披露字段的证书"},
        {"POST /control/certificates", "", "", "下载存证证书"},
        {"account.change", "disable", "", "用命令停用账号"},
        {"GET /api/suit", "", "", ""},
        {"", "", "", ""}};
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        assert_string_equal(label_of(rows[i][0], rows[i][1], rows[i][2]), rows[i][3]);
}

static void assert_key_is_sound(const char *key, const struct audit_action_display_name *name)
{
    char        route[160];
    const char *mark = strchr(key, '#');
    (void)snprintf(route, sizeof route, "%.*s", (int)strcspn(key, "#"), key);
    if (strcmp(label_of(route, "", mark == NULL ? "" : mark + 1), name->label) != 0)
        fail_msg("another name has the key %s", key);
    if (label_of(route, "", "")[0] == 0) fail_msg("old lines of %s have no name", route);
}

static void each_name_and_key_occurs_once(void **)
{
    for (const struct audit_action_display_name *a = audit_names; a < audit_names + audit_names_n;
         a++) {
        for (const struct audit_action_display_name *b = audit_names; b < a; b++)
            assert_string_not_equal(a->label, b->label);
        assert_null(strpbrk(a->label, "_."));
        for (const char *const *key = a->keys; *key != NULL; key++) assert_key_is_sound(*key, a);
    }
}

static struct bytes read_given(void *value, struct bytes)
{
    return *(const struct bytes *)value;
}

static void only_details_of_the_table_are_stored(void **)
{
    static const char paper[] = "GET /api/suits/{id}/papers/{name}";
    struct bytes      copy = BYTES_LIT("authority-2.pdf"), typed = BYTES_LIT("林晓岚.pdf"),
                      empty = BYTES_LIT(""), unknown = {0};
    assert_string_equal(audit_find_condition_met_by_request(paper, "", read_given, &copy),
                        "{name}=authority*");
    assert_string_equal(audit_find_condition_met_by_request(paper, "", read_given, &typed), "");
    assert_string_equal(
        audit_find_condition_met_by_request("POST /api/import", "", read_given, &empty),
        "confirmed=");
    assert_string_equal(
        audit_find_condition_met_by_request("POST /api/import", "", read_given, &unknown), "");
}

/* The OpenAPI documents do not list these acts. */
static void each_step_of_a_procedure_has_a_name(void **)
{
    static const char *const routes[] = {"POST /control/grievances", "POST /control/compensations",
                                         "POST /control/incidents", "POST /control/exit"};
    for (size_t kind = 0; kind < COUNT_OF(routes); kind++)
        for (const struct state_machine_event_rule *row = procedure_machines[kind]->event_rules;
             row->name != NULL; row++)
            if (row->allowed_roles != STEP_BIT(ROLE_TIMER) &&
                label_of(routes[kind], row->name, "")[0] == 0)
                fail_msg("%s:%s has no name", routes[kind], row->name);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_most_specific_key_wins),
        cmocka_unit_test(each_name_and_key_occurs_once),
        cmocka_unit_test(only_details_of_the_table_are_stored),
        cmocka_unit_test(each_step_of_a_procedure_has_a_name),
    };
    RUN_TESTS(tests);
}
