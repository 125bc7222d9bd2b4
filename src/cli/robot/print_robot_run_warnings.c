#include "cli/robot/print_robot_run_warnings.h"

#include <stdio.h>

#include "host/json_type_conversions.h"

static void print_run_warning_prefix(const char *flow, const json_t *warning)
{
    const char *page = json_member_str(warning, "page");
    fprintf(stderr, "%s:%d: 请注意：", flow, (int)json_member_int(warning, "line"));
    if (page[0] != 0) fprintf(stderr, "《%s》", page);
}

/* Warns that a value on a page could not be parsed. The warning omits the text itself, which may be
 * personal data and appears only on standard output. */
static void warn_of_unparsed_value(const char *flow, const json_t *warning)
{
    const char *name = json_member_str(warning, "name"), *label = json_member_str(warning, "label");
    const int   row = (int)json_member_int(warning, "row");
    print_run_warning_prefix(flow, warning);
    if (name[0] == 0) {
        fprintf(stderr, "页面要求填写“%s”，流程缺少该项\n", label);
        return;
    }
    if (row > 0) fprintf(stderr, "表格第 %d 行", row);
    const char *rival = json_member_str(json_object_get(warning, "rival"), "label");
    if (rival[0] != 0) {
        fprintf(
            stderr,
            "“%s”和“%s”都可能是%s，但内容不同，银行不会采用。请在该步骤写明其一，如 标签: {%s: %s}\n",
            label, rival, name, name, rival);
        return;
    }
    if (label[0] != 0) fprintf(stderr, "“%s”处", label);
    fprintf(stderr, "无法解析“%s”，原文见 unknown\n", name);
}

void robot_print_run_warnings(const char *flow, const struct flow_result *r)
{
    JSON_EACH(one, r->unparsed_values) warn_of_unparsed_value(flow, one);
    JSON_EACH(one, r->missing_labels) {
        DEFER(buf_fini) struct buf advice = {0};
        if (flow_write_missing_label_advice(one, &advice) != GZ_OK) return;
        print_run_warning_prefix(flow, one);
        fprintf(stderr, "%.*s\n", (int)advice.n, (const char *)advice.p);
    }
}
