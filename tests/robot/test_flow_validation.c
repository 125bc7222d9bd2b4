/* What is wrong with a flow is said at once, each with its line, before any browser opens. */
#include "flow_fixture.h"

static void says(const char *text, const char *wanted)
{
    DEFER(flow_free) struct flow *f = NULL;
    DEFER(buf_fini) struct buf    why = {0};
    assert_err(flow_parse_yaml("t.yaml", bytes_str(text), &f, &why), GZ_MALFORMED);
    assert_null(f);
    assert_ok(buf_add_byte(&why, 0));
    assert_string_equal((const char *)why.p, wanted);
}

static void a_sound_flow_is_taken(void **)
{
    DEFER(flow_free) struct flow *f =
        flow_of(FLOW_HEAD "用途: 采集\n人工分钟: 12\n参数: [号]\n结果: [表]\n"
                          "步骤:\n- 填写: {合同编号: '${号}'}\n- 读表: [甲]\n  存为: 表\n");
    assert_int_equal(f->steps->count, 2);
    assert_int_equal(f->manual_work_minutes, 12);
    assert_int_equal(f->purpose, FLOW_COLLECT);
}

static void all_defects_come_at_once(void **)
{
    says(
        FLOW_HEAD "步骤:\n"
                  "- 点及: 查询\n"
                  "- 点击: 查询\n  再: 1\n"
                  "- 填写: 文字\n"
                  "- 读取: [甲]\n"
                  "- 点击: ${谁}\n"
                  "- 如果: {看见: 甲}\n  那么:\n  - 完成:\n",
        "t.yaml:4: 点及：无此步骤；是否应为“点击”？\n"
        "t.yaml:6: 再：该步骤无此选项\n"
        "t.yaml:7: 填写：后面须写“名称: 值”\n"
        "t.yaml:8: 读取：须写 存为: 变量名\n"
        "t.yaml:9: 谁：该变量此前未出现过\n"
        "t.yaml:10: 看见：条件可写 看到、没看到、能点、有、没有、相同、不同、包含、不包含、属于、不属于\n");
}

static void a_parameter_is_not_set(void **)
{
    says(FLOW_HEAD "参数: [号]\n步骤:\n- 读取: [号]\n  存为: 号\n- 记下: {号: '1'}\n",
         "t.yaml:6: 号：该名称是参数，步骤不能改写：请更换变量名\n"
         "t.yaml:7: 号：该名称是参数，步骤不能改写：请更换变量名\n");
}

static void what_is_never_reached_is_named(void **)
{
    says(FLOW_HEAD "步骤:\n- 停止: 到此\n- 点击: 查询\n", "t.yaml:5: 点击：不可达：上一步已结束\n");
    says(FLOW_HEAD
         "步骤:\n- 如果: {看到: 甲}\n  那么:\n  - 完成:\n  否则:\n  - 停止: 没有\n- 点击: 乙\n",
         "t.yaml:9: 点击：不可达：上一步已结束\n");
    DEFER(flow_free) /* one branch goes on */
    struct flow *f =
        flow_of(FLOW_HEAD "步骤:\n- 如果: {看到: 甲}\n  那么:\n  - 完成:\n- 点击: 乙\n");
    assert_non_null(f);
}

/* A branch that no run can take, or that every run takes. */
static void a_condition_that_cannot_change_is_named(void **)
{
    says(FLOW_HEAD "步骤:\n- 如果: {相同: [甲, 乙]}\n  那么:\n  - 点击: 乙\n",
         "t.yaml:4: 相同：条件中无变量，结果恒定\n");
    says(FLOW_HEAD "步骤:\n- 如果: {有: 甲}\n  那么:\n  - 点击: 乙\n",
         "t.yaml:4: 有：条件中无变量，结果恒定\n");
}

static void filing_is_done_once_or_not_at_all(void **)
{
    says(FLOW_HEAD "用途: 立案\n步骤:\n- 点击: 提交\n", "t.yaml:4: 立案：提交须放在“只做一次”中\n");
    says(FLOW_HEAD "用途: 立案\n步骤:\n- 只做一次: 提交\n  步骤:\n  - 点击: 提交\n",
         "t.yaml:5: 只做一次：须写 先查: 判断是否已执行的步骤\n"
         "t.yaml:5: 只做一次：须写 凭: 执行成功后才有的变量，如 收件编号\n");
    says(FLOW_HEAD "步骤:\n- 重复: 2\n  步骤:\n  - 安全点: 甲\n",
         "t.yaml:6: 安全点：只能写在最外层的步骤中\n");
}

/* What a run would not understand, or would not look at. */
static void an_option_that_does_nothing_is_named(void **)
{
    says(FLOW_HEAD "步骤:\n"
                   "- 点击: 甲\n  最多: 60秒\n  可没有: 否\n"
                   "- 读取: [甲, 乙]\n  必有: [丙]\n  核对: {丁: '1'}\n  至少: 3\n  存为: 值\n"
                   "- 读表: [甲]\n  必有: 甲\n  存为: 表\n"
                   "- 问人: 甲\n  最多: 9\n  存为: 话\n"
                   "- 稍后: 乙\n  过: 5分钟\n",
         "t.yaml:5: 最多：须是秒数，1 到 600 的整数\n"
         "t.yaml:6: 可没有：只可写“是”；不需要时请删去该行\n"
         "t.yaml:8: 丙：该步骤未读取此项：请加入待读取的名称\n"
         "t.yaml:9: 丁：该步骤未读取此项：请加入待读取的名称\n"
         "t.yaml:10: 至少：须是整数，不超过该步骤读取的名称数量\n"
         "t.yaml:13: 必有：须是列表：[甲, 乙]\n"
         "t.yaml:16: 最多：该步骤无此选项\n"
         "t.yaml:19: 过：须是分钟数，1 到 10080 的整数\n");
}

static void what_the_log_in_sets_is_not_known_behind_it(void **)
{
    says(FLOW_HEAD "登录:\n- 读表: [甲]\n  存为: 表\n- 点击: ${表.0.甲}\n步骤:\n"
                   "- 点击: ${会话.表.0.甲}\n- 点击: ${表.0.甲}\n",
         "t.yaml:9: 表：该变量此前未出现过\n");
}

/* Else a robot would never find what it has filed, and file it again. */
static void the_proof_of_what_is_done_once_is_set_before_and_after(void **state)
{
    (void)state;
#define ONCE "步骤:\n- 只做一次: 提交\n  凭: 收件编号\n  先查:\n"
#define NOTE "  - 记下: {收件编号: '1'}\n"
    says(FLOW_HEAD ONCE "  - 记下: {收件编码: '1'}\n  步骤:\n" NOTE,
         "t.yaml:5: 收件编号：“先查”中未得出该变量，无法判断是否已执行，将重复执行\n");
    says(FLOW_HEAD ONCE NOTE "  步骤:\n  - 点击: 提交\n",
         "t.yaml:5: 收件编号：“步骤”中未得出该变量，无法判断是否执行成功，将重复执行\n");
    static const char *const sound[] = {
        FLOW_HEAD ONCE "  - 停止: 请写\n  步骤:\n" NOTE,
        FLOW_HEAD ONCE "  - 如果: {看到: 甲}\n    那么:\n    - 读取: [甲]\n      存为: 收件编号\n"
                       "  步骤:\n" NOTE,
    };
    for (size_t i = 0; i < COUNT_OF(sound); i++) {
        DEFER(flow_free) struct flow *f = flow_of(sound[i]);
        assert_non_null(f);
    }
}

static void a_head_that_lacks_something_is_refused(void **)
{
    says("流程: 试\n步骤:\n- 完成:\n", "t.yaml:1: 缺少“系统”\n");
    says("流程: 试\n系统: 台账\n", "t.yaml:1: 缺少“步骤”\n");
    says(FLOW_HEAD "目的: 甲\n步骤:\n- 完成:\n",
         "t.yaml:3: 目的：无此项；可用的项：流程 说明 系统 用途 参数 结果 人工分钟 登录 会话失效 "
         "无记录代码 无关请求 步骤\n");
    says("- 甲\n", "t.yaml:1: 流程文件以“流程: 名称”开头\n");
    says(FLOW_HEAD "结果: [表]\n步骤:\n- 完成:\n", "t.yaml:3: 表：结果中的变量未出现过\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_sound_flow_is_taken),
        cmocka_unit_test(all_defects_come_at_once),
        cmocka_unit_test(a_parameter_is_not_set),
        cmocka_unit_test(what_is_never_reached_is_named),
        cmocka_unit_test(a_condition_that_cannot_change_is_named),
        cmocka_unit_test(filing_is_done_once_or_not_at_all),
        cmocka_unit_test(an_option_that_does_nothing_is_named),
        cmocka_unit_test(what_the_log_in_sets_is_not_known_behind_it),
        cmocka_unit_test(the_proof_of_what_is_done_once_is_set_before_and_after),
        cmocka_unit_test(a_head_that_lacks_something_is_refused),
    };
    RUN_TESTS(tests);
}
