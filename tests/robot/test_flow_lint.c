/* A flow that lacks a safeguard runs, and who checks it is told which line to add. */
#include "robot/flow_lint.h"

#include "flow_fixture.h"
#include "robot/built_in_flows.h"

static void assert_advice(const char *text, const char *wanted)
{
    DEFER(flow_free) struct flow *f = flow_of(text);
    DEFER(buf_fini) struct buf    out = {0};
    assert_ok(flow_append_lint_warnings(f, &out));
    assert_ok(buf_add_byte(&out, 0));
    assert_string_equal((const char *)out.p, wanted);
}

static void the_shipped_flows_need_none(void **)
{
    for (size_t i = 0; i < built_in_flows_n; i++) {
        DEFER(flow_free) struct flow *f = NULL;
        DEFER(buf_fini) struct buf    out = {0};
        const char                   *path = built_in_flows[i].name;
        if (strstr(path, "words") != NULL || strstr(path, "terms") != NULL) continue;
        assert_ok(flow_parse_yaml(path, built_in_flows[i].content, &f, &out));
        assert_ok(flow_append_lint_warnings(f, &out));
        if (out.n > 0) fail_msg("%.*s", (int)out.n, (const char *)out.p);
    }
}

#define LOST   "会话失效: [已下线]\n"
#define LOG_IN "登录:\n- 填写: {用户名: a, 密码: '${账号.密码}'}\n- 点击: 登录\n"
#define WORK   "步骤:\n- 打开: 首页\n- 点击: 贷款查询\n"

static void a_log_in_needs_its_signs(void **)
{
    assert_advice(FLOW_HEAD LOG_IN WORK,
                  "t.yaml:3: 请注意：缺少“会话失效”：系统不返回登录页时，机器人无法判断会话已失效。"
                  "请按系统的提示文字，在该行之前添加 "
                  "会话失效: [会话已超时, 会话失效, 登录超时, 登录已失效, 登录已过期]\n"
                  "t.yaml:5: 请注意：登录后未校验是否成功，密码错误时也会继续执行。"
                  "请在该步骤之后等待登录后首页特有的文字，如 - 等待: 贷款查询\n");
    assert_advice(FLOW_HEAD LOST LOG_IN "- 等待: 用户名\n" WORK,
                  "t.yaml:7: 请注意：所等待的文字在登录页上同样存在，无法判断是否登录成功。"
                  "请改为登录后首页特有的文字，如 贷款查询\n");
    assert_advice(FLOW_HEAD LOST LOG_IN "- 等待: 营业日期2026-03-01\n" WORK,
                  "t.yaml:7: 请注意：所等待的文字含日期或编号，更换日期或账号后将无法匹配。"
                  "请改为登录后首页特有的文字，如 贷款查询\n");
    assert_advice(FLOW_HEAD LOST LOG_IN "- 等待: 签退\n" WORK, "");
    assert_advice(FLOW_HEAD "登录:\n- 打开: 首页\n" WORK, ""); /* nobody signs in */
}

#define SEARCH "参数: [号]\n步骤:\n- 填写: {合同编号: '${号}'}\n- 点击: 查询\n"

static void what_was_searched_for_is_compared(void **)
{
    assert_advice(FLOW_HEAD SEARCH "- 如果: {看到: 有}\n  那么:\n"
                                   "  - 读取: [合同编号, 借款人]\n    存为: 得\n",
                  "t.yaml:9: 请注意：查询后的该步骤缺少“核对”，页面未刷新时会读取到上一笔的数据。"
                  "请在该步骤添加一行 核对: {合同编号: '${号}'}\n");
    assert_advice(FLOW_HEAD SEARCH "- 读取: [借款人]\n  存为: 得\n- 读取: [电话]\n  存为: 又\n",
                  "t.yaml:7: 请注意：查询后的该步骤缺少“核对”，页面未刷新时会读取到上一笔的数据。"
                  "页面上显示号的，请一并读取；请在该步骤添加一行 核对: {号: '${号}'}\n");
    assert_advice(FLOW_HEAD SEARCH "- 读取: [合同编号]\n  核对: {合同编号: '${号}'}\n  存为: 得\n",
                  "");
    assert_advice(FLOW_HEAD SEARCH "- 读表: [姓名]\n  存为: 名单\n- 逐个: ${名单}\n  叫: 人\n"
                                   "  步骤:\n  - 点击: 查看\n    在: ${人.姓名}\n"
                                   "  - 读取: [电话]\n    存为: 得\n",
                  "");
}

static void what_is_handed_back_needs_its_names(void **)
{
    assert_advice(FLOW_HEAD "结果: [得, 都]\n步骤:\n"
                            "- 读取: [保证人, 借款人, 贷款余额]\n  存为: 得\n"
                            "- 读表: [押品, 估价]\n  存为: 押\n- 记入: {都: {押: '${押}'}}\n"
                            "- 读表: [甲, 乙]\n  存为: 只看看\n",
                  "t.yaml:5: 请注意：该步骤缺少“必有”，缺失关键项时也会照常返回。"
                  "请在该步骤添加一行 必有: [借款人, 贷款余额]\n"
                  "t.yaml:7: 请注意：该步骤缺少“必有”，缺失关键项时也会照常返回。"
                  "请在该步骤添加一行 必有: [押品]\n");
}

#define ONCE                                                                                       \
    "用途: 立案\n参数: [申请]\n步骤:\n- 只做一次: 交\n  凭: 号\n  先查: []\n"                      \
    "  步骤:\n  - 停止: 没有写\n  准备:\n"

static void a_form_that_was_sent_is_looked_at(void **)
{
    assert_advice(FLOW_HEAD ONCE "  - 填表: ${申请}\n  - 点击: 下一步\n  - 点击: 再下一步\n",
                  "t.yaml:13: 请注意：提交表单后缺少“检查报错”，网站拒收时也会继续执行。"
                  "除网站平时即有提示框或红字外，请在该步骤之后添加 - 检查报错: 网站指出\n");
    assert_advice(FLOW_HEAD ONCE "  - 填写: {被告: 甲}\n  - 点击: 查询\n  - 填表: ${申请}\n"
                                 "  - 点击: 下一步\n  - 停顿: 1\n  - 检查报错: 网站指出\n",
                  "");
    assert_advice(FLOW_HEAD "步骤:\n- 填写: {用途: 诉讼}\n- 点击: 确定\n", "");
}

static void a_flow_in_place_of_one_of_the_bank_brings_the_same(void **)
{
    assert_advice(
        "流程: 试\n系统: 客户系统\n参数: [姓名]\n结果: [客户]\n步骤:\n"
        "- 读取: [客户名称, 电话]\n  必有: [客户名称]\n  存为: 人\n"
        "- 记入: {客户: {档案: '${人}'}}\n",
        "t.yaml:6: 请注意：银行需要“档案”中的 证件号码，该步骤未读取。"
        "请加入待读取的名称，并写成 必有: [客户名称, 证件号码]\n"
        "t.yaml:4: 请注意：银行需要“客户的地址”，该流程无法提供。请将 客户 写入“结果”，"
        "并添加步骤 - {读表: [地址类型, 详细地址, 地址来源, 更新日期, 地址状态], 存为: 地址}"
        "，每读完一位再 - 记入: {客户: {地址: '${地址}'}}\n"
        "t.yaml:3: 请注意：银行交办采集时仅提供合同编号、客户名称（或写作借款人）和证件号码。"
        "请从中选用，如 参数: [合同编号]\n");
    assert_advice("流程: 影像调阅\n系统: 新平台\n参数: [合同编号]\n步骤:\n- 点击: 查询\n",
                  "t.yaml:4: 请注意：银行需要“影像”，该流程无法提供。请将 影像 写入“结果”，"
                  "并添加步骤 - {下载: 下载, 存为: 影像}\n");
    assert_advice("流程: 影像调阅\n系统: 新平台\n参数: [合同编号]\n结果: [文件]\n步骤:\n"
                  "- {下载: 下载, 存为: 文件}\n",
                  "");
    assert_advice("流程: 影像调阅\n系统: 新平台\n参数: [客户名称, 证件号码]\n结果: [文件]\n"
                  "步骤:\n- {下载: 下载, 存为: 文件}\n",
                  "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_shipped_flows_need_none),
        cmocka_unit_test(a_log_in_needs_its_signs),
        cmocka_unit_test(what_was_searched_for_is_compared),
        cmocka_unit_test(what_is_handed_back_needs_its_names),
        cmocka_unit_test(a_form_that_was_sent_is_looked_at),
        cmocka_unit_test(a_flow_in_place_of_one_of_the_bank_brings_the_same),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
