/* What a person does becomes a flow: the acts of a page in, the flow as its file has it out. Each
 * is read back and checked as a flow is. */
#include "recorder_fixture.h"

#define LOG_IN                                                                                     \
    "{\"act\":\"fill\",\"name\":\"用户名\",\"value\":\"${账号.用户}\",\"login\":true},"            \
    "{\"act\":\"fill\",\"name\":\"密码\",\"value\":\"${账号.密码}\",\"login\":true},"              \
    "{\"act\":\"click\",\"name\":\"登录\",\"login\":true},"

static void a_log_in_is_apart_and_its_attempts_are_one(void **)
{
    assert_flow(FLOW_COLLECT, "{}", "[" LOG_IN LOG_IN "{\"act\":\"click\",\"name\":\"查询\"}]",
                "登录:\n"
                "  - 打开: 首页\n"
                "  - 填写: {用户名: '${账号.用户}', 密码: '${账号.密码}'}\n"
                "  - 点击: 登录\n"
                "\n步骤:\n"
                "  - 点击: 查询\n");
}

static void a_captcha_is_asked_for_until_somebody_is_signed_in(void **)
{
    assert_flow(
        FLOW_COLLECT, "{}",
        "[{\"act\":\"click\",\"name\":\"我要立案\"},"
        "{\"act\":\"captcha\",\"name\":\"验证码\"}," LOG_IN
        "{\"act\":\"click\",\"name\":\"我的立案申请\"}]",
        "登录:\n"
        "  - 打开: 首页\n"
        "  - 点击: 我要立案\n"
        "  - 重复: 5\n"
        "    直到: {没看到: 'css=input[type=password]'}\n"
        "    步骤:\n"
        "      - 问人: 请输入图中的验证码\n"
        "        图: 验证码\n"
        "        存为: 验证码\n"
        "      - 填写: {验证码: '${验证码}', 用户名: '${账号.用户}', 密码: '${账号.密码}'}\n"
        "      - 点击: 登录\n"
        "      - 如果: {看到: 密码错误|密码不正确|密码不对|密码有误}\n"
        "        那么:\n"
        "          - 停止: 系统不接受该账号或密码\n"
        "    不成:\n"
        "      - 稍后: 验证码多次输入错误\n"
        "\n步骤:\n"
        "  - 点击: 我的立案申请\n");
}

/* What stood there when something was typed was only passed; what opened a menu or was called off
 * did not count. */
static void what_was_looked_at_is_read(void **)
{
    assert_flow(
        FLOW_COLLECT, "{\"合同编号\":\"LS1\"}",
        "[{\"act\":\"click\",\"name\":\"贷后管理\",\"first\":true},"
        "{\"act\":\"undone\",\"first\":true},"
        "{\"act\":\"click\",\"name\":\"贷款台账查询\",\"first\":true},"
        "{\"act\":\"view\",\"first\":true,\"reads\":[{\"verb\":\"读表\",\"names\":[\"甲\"]}]},"
        "{\"act\":\"fill\",\"name\":\"合同编号\",\"value\":\"LS\",\"first\":true},"
        "{\"act\":\"fill\",\"name\":\"合同编号\",\"value\":\"${合同编号}\",\"first\":true},"
        "{\"act\":\"click\",\"name\":\"查询\",\"first\":true},"
        "{\"act\":\"click\",\"name\":\"删除\",\"first\":true},{\"act\":\"undone\"},"
        "{\"act\":\"click\",\"name\":\"查看\",\"near\":\"${合同编号}\",\"first\":true},"
        "{\"act\":\"view\",\"first\":false,"
        "\"reads\":[{\"verb\":\"读取\",\"names\":[\"产品\",\"A b\"]}]},"
        "{\"act\":\"view\",\"first\":true,\"reads\":[{\"verb\":\"读表\",\"names\":[\"背后\"]}]},"
        "{\"act\":\"click\",\"name\":\"还款明细\",\"first\":false},"
        "{\"act\":\"view\",\"first\":false,\"reads\":[{\"verb\":\"读表\",\"names\":[\"还本\"]}]},"
        "{\"act\":\"click\",\"name\":\"导出\",\"first\":false},{\"act\":\"download\"},"
        "{\"act\":\"click\",\"name\":\"退出\",\"first\":true}]",
        "步骤:\n"
        "  - 打开: 首页\n"
        "  - 点击: 贷款台账查询\n"
        "  - 填写: {合同编号: '${合同编号}'}\n"
        "  - 点击: 查询\n"
        "  - 点击: 查看\n"
        "    在: ${合同编号}\n"
        "  - 读取: [产品, 'A b']\n"
        "    存为: 查看\n"
        "  - 点击: 还款明细\n"
        "  - 读表: [还本]\n"
        "    存为: 还款明细\n"
        "  - 下载: 导出\n"
        "    最多: 60\n"
        "    存为: 文件\n"
        "  - 关闭窗口:\n");
}

static void masked_values_are_shown_for_a_reason(void **)
{
    assert_flow(FLOW_COLLECT, "{\"电话\":\"15400000001\"}",
                "[{\"act\":\"click\",\"name\":\"全景\"},{\"act\":\"reveal\"},"
                "{\"act\":\"click\",\"name\":\"司法诉讼\",\"isReason\":true},"
                "{\"act\":\"view\",\"reads\":[{\"verb\":\"读取\",\"names\":[\"电话\"],"
                "\"same\":{\"电话\":\"${电话}\"}}]}]",
                "步骤:\n"
                "  - 打开: 首页\n"
                "  - 点击: 全景\n"
                "  - 读取: [电话]\n"
                "    核对: {电话: '${电话}'}\n"
                "    存为: 全景\n"
                "    看明文: 司法诉讼\n");
}

/* A form is filled from what the flow is given; filing for good waits for a person to write how it
 * is seen that it was done. */
static void a_suit_is_filed_only_behind_a_look(void **state)
{
    static const char values[] = "{\"申请\":{\"标的额\":\"1\",\"案由\":\"2\","
                                 "\"材料\":{\"起诉状\":[\"/tmp/a.pdf\"]}}}";
    (void)state;
#define SUIT                                                                                       \
    "[{\"act\":\"click\",\"name\":\"同意\",\"agrees\":true},"                                      \
    "{\"act\":\"fill\",\"name\":\"标的额\",\"value\":\"${申请.标的额}\"},"                         \
    "{\"act\":\"fill\",\"name\":\"案由\",\"value\":\"${申请.案由}\"},"                             \
    "{\"act\":\"fill\",\"name\":\"备注\",\"value\":\"a: 'b'\"},"                                   \
    "{\"act\":\"upload\",\"slot\":\"起诉状\",\"files\":[\"a.pdf\"]}"
#define PREPARED                                                                                   \
    "    准备:\n"                                                                                  \
    "      - 读完: 同意\n"                                                                         \
    "        最多: 60\n"                                                                           \
    "      - 填表: ${申请}\n"                                                                      \
    "      - 填写: {备注: 'a: ''b'''}\n"                                                           \
    "      - 上传: ${申请.材料}\n"                                                                 \
    "    步骤:\n"
    assert_flow(FLOW_FILE, values, SUIT "]",
                "步骤:\n"
                "  - 打开: 首页\n"
                "  - 只做一次: 提交立案申请\n"
                "    凭: 收件编号\n"
                "    先查: []\n" PREPARED
                "      - 停止: 提交步骤尚未编写：请先编写“先查”，再在此处编写\n");
    assert_flow(FLOW_FILE, values, SUIT ",{\"act\":\"click\",\"name\":\"提交立案申请\"}]",
                "步骤:\n"
                "  - 打开: 首页\n"
                "  - 只做一次: 提交立案申请\n"
                "    凭: 收件编号\n"
                "    先查:\n"
                "      - 停止: 请在此处写明如何判断该申请已提交，再删去本步骤\n" PREPARED
                "      - 点击: 提交立案申请\n"
                "      - 检查报错: 网站指出\n"
                "      - 读取: [收件编号]\n"
                "        存为: 回执\n"
                "        最多: 60\n"
                "      - 记下: {收件编号: '${回执.收件编号}'}\n");
}

static const char suit_of_two[] = "{\"申请\":{\"标的额\":\"1\",\"被告\":["
                                  "{\"姓名\":\"甲\",\"性别\":\"女\",\"电话\":\"1\"},"
                                  "{\"姓名\":\"乙\",\"性别\":\"女\",\"电话\":\"2\"}]}}";
#define CLICK(name) "{\"act\":\"click\",\"name\":\"" name "\",\"kind\":\"" name "\"},"
#define FILL(field, value)                                                                         \
    "{\"act\":\"fill\",\"name\":\"" field "\",\"value\":\"" value "\",\"kind\":\"" field "\"},"
/* A value that the other defendant has too. */
#define WOMAN                                                                                      \
    "{\"act\":\"fill\",\"name\":\"性别\",\"value\":\"${申请.被告.0.性别}\","                       \
    "\"from\":[\"${申请.被告.1.性别}\"]},"
#define DEFENDANT(at)                                                                              \
    FILL("姓名", "${申请.被告." at ".姓名}") WOMAN FILL("电话", "${申请.被告." at ".电话}")
#define ONCE                                                                                       \
    "步骤:\n  - 打开: 首页\n  - 只做一次: 提交立案申请\n"                                          \
    "    凭: 收件编号\n    先查: []\n    准备:\n"
#define NOT_WRITTEN "    步骤:\n      - 停止: 提交步骤尚未编写：请先编写“先查”，再在此处编写\n"
#define FAULTS      "      - 检查报错: 网站指出\n"
#define EACH        "      - 逐个: ${申请.被告}\n        叫: 一项\n        步骤:\n"

/* Several of a list are a loop over it, and so is the only one, as the next suit may have more. */
static void what_is_added_one_after_another_is_a_loop(void **)
{
    assert_flow(FLOW_FILE, suit_of_two,
                "[" CLICK("下一步") DEFENDANT("0") CLICK("保存被告") DEFENDANT("1")
                    CLICK("保存被告") "{\"act\":\"click\",\"name\":\"下一步\"}]",
                ONCE "      - 点击: 下一步\n" EACH "          - 填表: ${一项}\n"
                     "          - 点击: 保存被告\n    " FAULTS
                     "      - 点击: 下一步\n" NOT_WRITTEN);
    assert_flow(FLOW_FILE, suit_of_two,
                "[" CLICK("下一步") CLICK("添加被告") DEFENDANT("0")
                    CLICK("保存被告") "{\"act\":\"click\",\"name\":\"下一步\"}]",
                ONCE "      - 点击: 下一步\n" EACH "          - 点击: 添加被告\n"
                     "          - 填表: ${一项}\n          - 点击: 保存被告\n    " FAULTS
                     "      - 点击: 下一步\n" NOT_WRITTEN);
}

/* The form stood open for the first one; later it has to be opened. */
static void what_opens_a_form_belongs_to_the_loop(void **)
{
    assert_flow(FLOW_FILE, suit_of_two,
                "[" DEFENDANT("0") CLICK("保存") CLICK("再来一个") DEFENDANT("1")
                    CLICK("保存") "{\"act\":\"click\",\"name\":\"下一步\"}]",
                ONCE EACH "          - 点击: 再来一个\n            最多: 1\n"
                          "            可没有: 是\n          - 填表: ${一项}\n"
                          "          - 点击: 保存\n    " FAULTS
                          "      - 点击: 下一步\n" NOT_WRITTEN);
    assert_flow(FLOW_FILE, suit_of_two, /* nothing says that one could add another */
                "[" DEFENDANT("0") "{\"act\":\"click\",\"name\":\"下一步\"}]",
                ONCE "      - 填表: ${申请.被告.0}\n      - 点击: 下一步\n" FAULTS NOT_WRITTEN);
}

/* What the site refused is filled in rightly by the flow, so that the second click has no page. */
static void a_refused_click_is_not_made_again(void **)
{
    assert_flow(
        FLOW_FILE, suit_of_two,
        "[" FILL("标的额", "l") CLICK("下一步") "{\"act\":\"undone\",\"isRed\":true}," FILL(
            "标的额", "${申请.标的额}") "{\"act\":\"click\",\"name\":\"下一步\"}]",
        ONCE "      - 填写: {标的额: '${申请.标的额}'}\n      - 点击: 下一步\n" FAULTS NOT_WRITTEN);
}

#define SEARCH(text) FILL("合同编号", text) CLICK("查询")
#define ROW(near)    "{\"act\":\"click\",\"name\":\"查看\",\"near\":\"" near "\",\"kind\":\"row\"},"
#define VIEW(names)  "{\"act\":\"view\",\"reads\":[{\"verb\":\"读取\",\"names\":[" names "]}]},"
#define LOOK_UP                                                                                    \
    "步骤:\n  - 打开: 首页\n  - 填写: {合同编号: '${合同编号}'}\n"                                 \
    "  - 点击: 查询\n  - 点击: 查看\n    在: ${合同编号}\n"                                        \
    "  - 读取: [甲]\n    存为: 查看\n"

/* A mistyped number, the wrong row, a site that was busy. */
static void what_was_in_vain_is_left_out(void **)
{
    static const char *const ways[] = {
        "[" SEARCH("LS2") SEARCH("${合同编号}") ROW("${合同编号}") VIEW("\"甲\"") "{}]",
        "[" SEARCH("${合同编号}") SEARCH("${合同编号}") ROW("${合同编号}") VIEW("\"甲\"") "{}]",
        "[" SEARCH("LS2") ROW("某人") VIEW("\"甲\"") CLICK("返回") SEARCH("${合同编号}")
            ROW("${合同编号}") VIEW("\"甲\"") "{}]",
        "[" SEARCH("${合同编号}") ROW("某人")
            VIEW("\"甲\"") "{\"act\":\"back\"}," ROW("${合同编号}") VIEW("\"甲\"") "{}]",
        "[" SEARCH("${合同编号}") CLICK("别的") "{\"act\":\"back\"}," ROW("${合同编号}")
            VIEW("\"甲\"") "{}]"};
    for (size_t i = 0; i < COUNT_OF(ways); i++)
        assert_flow(FLOW_COLLECT, "{\"合同编号\":\"LS1\"}", ways[i], LOOK_UP);
}

/* The first click had lacked what was filled in behind it. */
static void a_click_is_made_once_all_is_filled_in(void **)
{
    assert_flow(FLOW_COLLECT, "{}",
                "[" CLICK("下载") CLICK("确定") FILL("用途", "诉讼") CLICK("确定") "{}]",
                "步骤:\n  - 打开: 首页\n  - 点击: 下载\n  - 填写: {用途: 诉讼}\n"
                "  - 点击: 确定\n");
}

#define TAB(name)                                                                                  \
    "{\"act\":\"click\",\"name\":\"" name "\",\"says\":\"" name "\",\"kind\":\"tab\","             \
    "\"beside\":[\"缴费\",\"押品\",\"走访\"]},"

/* A tab that was looked at again, and a window that was closed too early. */
static void what_is_opened_twice_is_opened_once(void **)
{
    assert_flow(FLOW_COLLECT, "{}",
                "[" TAB("缴费") VIEW("\"甲\"") TAB("押品") VIEW("\"乙\"") TAB("缴费") VIEW("\"甲\"")
                    TAB("走访") VIEW("\"丙\"") "{}]",
                "步骤:\n  - 打开: 首页\n  - 点击: 缴费\n  - 读取: [甲]\n    存为: 缴费\n"
                "  - 点击: 押品\n  - 读取: [乙]\n    存为: 押品\n"
                "  - 点击: 走访\n  - 读取: [丙]\n    存为: 走访\n");
    assert_flow(
        FLOW_COLLECT, "{}",
        "[{\"act\":\"click\",\"name\":\"明细\",\"first\":true},"
        "{\"act\":\"view\",\"first\":false,\"reads\":[{\"verb\":\"读取\",\"names\":[\"甲\"]}]},"
        "{\"act\":\"click\",\"name\":\"明细\",\"first\":true},"
        "{\"act\":\"click\",\"name\":\"缴费\",\"first\":false},"
        "{\"act\":\"view\",\"first\":false,\"reads\":[{\"verb\":\"读取\",\"names\":[\"乙\"]}]}]",
        "步骤:\n  - 打开: 首页\n  - 点击: 明细\n  - 读取: [甲]\n    存为: 明细\n"
        "  - 点击: 缴费\n  - 读取: [乙]\n    存为: 缴费\n  - 关闭窗口:\n");
}

static void a_day_picked_from_a_calendar_is_filled_in(void **)
{
    assert_flow(FLOW_COLLECT, "{}",
                "[" CLICK("查询") CLICK("下月") CLICK(
                    "15") "{\"act\":\"picked\",\"clicks\":2}," FILL("起始日", "2026-03-15") "{}]",
                "步骤:\n  - 打开: 首页\n  - 点击: 查询\n  - 填写: {起始日: '2026-03-15'}\n");
}

/* Back from a page that was read. */
static void the_way_back_is_a_step(void **)
{
    assert_flow(FLOW_COLLECT, "{}",
                "[" CLICK("台账") VIEW("\"甲\"") "{\"act\":\"back\"},"
                                                 "" CLICK("图片") VIEW("\"乙\"") "{}]",
                "步骤:\n  - 打开: 首页\n  - 点击: 台账\n  - 读取: [甲]\n    存为: 台账\n"
                "  - 后退:\n  - 点击: 图片\n  - 读取: [乙]\n    存为: 图片\n");
}

static void what_a_person_has_to_mend_is_told(void **)
{
    DEFER(json_unref) json_t *values = json_pack("{s:s, s:s}", "甲", "1", "甲乙", "2");
    DEFER(json_unref) json_t *fill =
        json_loads("{\"act\":\"fill\",\"name\":\"用途\",\"value\":\"诉讼\"}", 0, NULL);
    DEFER(json_unref) json_t *other =
        json_loads("{\"act\":\"fill\",\"name\":\"编号\",\"value\":\"${甲乙}\"}", 0, NULL);
    DEFER(json_unref) json_t *upload =
        json_loads("{\"act\":\"upload\",\"slot\":\"起诉状\",\"files\":[\"a.pdf\"]}", 0, NULL);
    DEFER(flow_recorder_free) struct flow_recorder *r = NULL;
    assert_ok(flow_recorder_new(values, FLOW_COLLECT, &r));
    assert_ok(flow_recorder_add_user_action(r, fill));
    assert_ok(flow_recorder_add_user_action(r, other));
    assert_ok(flow_recorder_add_user_action(r, upload));
    DEFER(json_unref) json_t *literals = recorder_fields_with_constant_values(r);
    assert_int_equal(json_array_size(literals), 1);
    assert_string_equal(json_string_value(json_array_get(literals, 0)), "用途");
    assert_true(recorder_uses_parameter(r, "甲乙"));
    assert_false(recorder_uses_parameter(r, "甲"));
    assert_non_null(json_object_get(recorder_files_to_upload(r), "起诉状"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_log_in_is_apart_and_its_attempts_are_one),
        cmocka_unit_test(a_captcha_is_asked_for_until_somebody_is_signed_in),
        cmocka_unit_test(what_was_looked_at_is_read),
        cmocka_unit_test(masked_values_are_shown_for_a_reason),
        cmocka_unit_test(a_suit_is_filed_only_behind_a_look),
        cmocka_unit_test(what_is_added_one_after_another_is_a_loop),
        cmocka_unit_test(what_opens_a_form_belongs_to_the_loop),
        cmocka_unit_test(a_refused_click_is_not_made_again),
        cmocka_unit_test(what_was_in_vain_is_left_out),
        cmocka_unit_test(a_click_is_made_once_all_is_filled_in),
        cmocka_unit_test(what_is_opened_twice_is_opened_once),
        cmocka_unit_test(a_day_picked_from_a_calendar_is_filled_in),
        cmocka_unit_test(the_way_back_is_a_step),
        cmocka_unit_test(what_a_person_has_to_mend_is_told),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
