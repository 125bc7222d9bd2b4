#include "robot/flow_punctuation_check.h"

#include <string.h>

#include "check.h"
#include "robot/built_in_flows.h"

/* "defects|notices": the lines of each. */
static void looks(const char *text, const char *wanted)
{
    DEFER(buf_fini) struct buf defects = {0}, notices = {0}, said = {0};
    assert_ok(flow_check_full_width_punctuation("f", bytes_str(text), &defects, &notices));
    struct bytes both[] = {buf_bytes(&defects), buf_bytes(&notices)};
    for (size_t i = 0; i < 2; i++) {
        for (struct bytes line; bytes_take_line(&both[i], &line);)
            assert_ok(buf_add(&said, bytes_slice(line, 2, 3)));
        assert_ok(buf_add_byte(&said, i == 0 ? '|' : 0));
    }
    if (strcmp((const char *)said.p, wanted) != 0)
        fail_msg("%s: %s, %.*s%.*s", text, (const char *)said.p, (int)defects.n,
                 (const char *)defects.p, (int)notices.n, (const char *)notices.p);
}

static void a_chinese_comma_parts_no_list(void **)
{
    looks("查询: [检索，立即检索，调阅台账]\n", "1|");
    looks("查询: [检索、查找]\n返回: [收起；关闭]\n", "12|");
    looks("查询: [检索, 查找]\n下载: [下载, 打包完成，点击下载]\n", "|2");
    looks("查询：[检索]\n", "1|");
    looks("等待: 甲｜乙\n", "1|");
}

static void a_text_may_have_commas(void **)
{
    looks("查询: ['检索，立即检索']\n说明: 先登录，再查询\n", "|");
    looks("按月付息到期还本: [按月付息，到期还本]\n存续: [存续（在营、开业）, 正常]\n", "|");
    looks("a: [1\n", "|"); /* no YAML: others say that */
}

static void the_programs_own_flows_are_typed_well(void **)
{
    for (size_t i = 0; i < built_in_flows_n; i++) {
        DEFER(buf_fini) struct buf defects = {0}, notices = {0};
        assert_ok(flow_check_full_width_punctuation(built_in_flows[i].name,
                                                    built_in_flows[i].content, &defects, &notices));
        if (defects.n + notices.n > 0)
            fail_msg("%.*s%.*s", (int)defects.n, (const char *)defects.p, (int)notices.n,
                     (const char *)notices.p);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_chinese_comma_parts_no_list),
        cmocka_unit_test(a_text_may_have_commas),
        cmocka_unit_test(the_programs_own_flows_are_typed_well),
    };
    RUN_TESTS(tests);
}
