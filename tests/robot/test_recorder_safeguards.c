/* A recorded flow has what makes it safe, bears the bank's names, and the recorder says what is
 * left to a person. */
#include "recorder_fixture.h"

struct recording {
    struct buf text, report;
};

static void recording_fini(struct recording *r)
{
    buf_fini(&r->text);
    buf_fini(&r->report);
}

static struct recording record_loan(const char *acts)
{
    struct recording r = {0};
    record_acts(FLOW_COLLECT, "{`合同编号`:`LS01`}", acts, &r.text, &r.report);
    return r;
}

static void assert_has(const struct buf *text, const char *part)
{
    if (strstr((const char *)text->p, part) == NULL) fail_msg("no %s in\n%s", part, text->p);
}

static void assert_lacks(const struct buf *text, const char *part)
{
    if (strstr((const char *)text->p, part) != NULL) fail_msg("%s in\n%s", part, text->p);
}

#define CLICK(name)      "{`act`:`click`,`name`:`" name "`,`kind`:`" name "`,`known`:[`" name "`]},"
#define SEARCH           "{`act`:`fill`,`name`:`合同编号`,`value`:`${合同编号}`}," CLICK("查询")
#define PASSWORD         "{`act`:`fill`,`name`:`密码`,`value`:`${账号.密码}`,`login`:true},"
#define ENTER(text)      "{`act`:`click`,`name`:`登录`,`login`:true,`text`:`" text "`},"
#define LOG_IN           PASSWORD ENTER("贷款检索系统密码登录")
#define SIGNS(all)       "{`act`:`signs`,`signs`:[" all "]},"
#define SEEK             "{`name`:`查询`,`words`:[`查询`,`检索`]}"
#define LEAVE            "{`name`:`签退`,`words`:[`签退`,`退出`]}"
#define LOST(words)      "{`act`:`lost`,`words`:`" words "`},"
#define VIEW(verb, more) "{`act`:`view`,`reads`:[{`verb`:`" verb "`," more "}]},"
#define OWN(name)        VIEW("读取", "`names`:[`" name "`]")

/* --- the session ------------------------------------------------------------------------------ */

static void the_sign_is_of_the_first_page_and_not_of_the_sign_in_page(void **)
{
    DEFER(recording_fini) struct recording r = record_loan(
        "[" SIGNS("{`name`:`门户`,`words`:[`门户`]}") LOG_IN SIGNS(SEEK) SIGNS(SEEK "," LEAVE)
            CLICK("台账") SIGNS("{`name`:`后来`,`words`:[`后来`]}") "{}]");
    assert_has(&r.text, "  - 点击: 登录\n  - 等待: 签退\n");
    DEFER(recording_fini) struct recording none =
        record_loan("[" LOG_IN SIGNS(SEEK) CLICK("台账") "{}]");
    assert_lacks(&none.text, "等待");
    assert_has(&none.report, "登录后未校验是否成功");
}

static void a_wrong_password_is_not_tried_with_each_captcha(void **)
{
    DEFER(recording_fini) struct recording r =
        record_loan("[{`act`:`captcha`,`name`:`验证码`}," PASSWORD ENTER("密码错误五次将被锁定")
                        SIGNS(LEAVE) CLICK("台账") "{}]");
    assert_has(&r.text, "    直到: {看到: 签退}\n");
    assert_has(&r.text, "      - 等待: 签退\n        可没有: 是\n"
                        "      - 如果: {没看到: 签退, 看到: 密码不正确|密码不对|密码有误}\n"
                        "        那么:\n          - 停止: 系统不接受该账号或密码\n");
}

/* 登录超时 stands on a page on which work goes on. What was done in vain before the session ended
 * is forgotten, what was read is not. */
static void what_a_sign_in_followed_shows_a_lost_session(void **)
{
    DEFER(recording_fini) struct recording r =
        record_loan("[" LOG_IN LOST("登录超时") CLICK("台账") OWN("甲") CLICK("白点")
                        LOST("被迫下线") CLICK("重新登录") LOG_IN CLICK("押品") OWN("乙") "{}]");
    assert_has(&r.text, "会话失效: [被迫下线, 会话已超时, 会话失效, 登录已失效, 登录已过期]\n");
    assert_has(&r.text, "    存为: 台账\n  - 关闭窗口:\n  - 点击: 押品\n");
    assert_has(&r.report, "出现“被迫下线”时重新登录");
}

/* --- the bank's names ------------------------------------------------------------------------- */

#define MODEL(as, sure, found, more)                                                               \
    "`model`:{`as`:`" as "`,`isSure`:" sure ",`found`:[" found "]" more "}"
#define GUARANTORS                                                                                 \
    VIEW("读表",                                                                                   \
         "`names`:[`姓名`,`电话`]," MODEL("担保", "false", "`担保人姓名`,`电话`,`地址`", ""))

static void what_the_bank_reads_bears_its_names(void **)
{
    DEFER(recording_fini) struct recording r =
        record_loan("[" SEARCH CLICK("担保信息") GUARANTORS "{}]");
    assert_has(&r.text, "结果: [担保]\n");
    assert_has(&r.text, "  - 读表: [担保人姓名, 证件类型, 证件号码, 电话, 地址]\n"
                        "    必有: [担保人姓名]\n");
    assert_has(&r.report, "银行需要“担保”中的 证件号码");
    assert_has(&r.report, "银行需要“还款”，该流程无法提供");
}

#define PLAN CLICK("还款计划") VIEW("读表", "`names`:[`本金`]," MODEL("还款", "true", "`还本`", ""))

static void what_only_resembles_it_does_not(void **)
{
    static const char *const ways[] = {"[" SEARCH CLICK("联系人") GUARANTORS "{}]",
                                       "[" SEARCH CLICK("担保") OWN("甲") "{}]",
                                       "[" SEARCH PLAN "{}]"};
    static const char *const results[] = {"结果: [联系人]", "结果: [担保2]", "结果: [还款计划]"};
    for (size_t i = 0; i < COUNT_OF(ways); i++) {
        DEFER(recording_fini) struct recording r = record_loan(ways[i]);
        assert_has(&r.text, results[i]);
        assert_lacks(&r.report, "银行需要");
    }
}

#define DOUBTS   ",`codes`:[`产品`],`guesses`:{`贷款余额`:`在贷本金`},`unused`:[`分类`]"
#define SAME     ",`same`:{`合同编号`:`${合同编号}`}"
#define FOUND    "`合同编号`,`借款人`,`产品`"
#define CONTRACT VIEW("读取", "`isMasked`:true," MODEL("合同", "true", FOUND, SAME DOUBTS))
#define CODES    VIEW("读表", MODEL("代码表", "true", "`参数类别`,`代码`,`含义`", ""))

static void what_is_left_to_a_person_is_told_with_its_line(void **)
{
    DEFER(recording_fini) struct recording r =
        record_loan("[" SEARCH "{`act`:`click`,`name`:`详情`,`heads`:`甲|乙`}," CONTRACT "{}]");
    assert_has(&r.text, "    必有: [借款人, 贷款余额]\n    可缺: [信用代码, 法定代表人, 保证人]\n"
                        "    核对: {合同编号: '${合同编号}'}\n    存为: 合同\n");
    assert_has(&r.report, "  第 14 行：读取“合同”的 28 项，必有 借款人、贷款余额；核对合同编号\n"
                          "需人工核对的内容：\n"
                          "  第 14 行（合同）：词典未收录以下名称，须先用下面的 learn 确认："
                          "“在贷本金”疑似贷款余额\n");
    assert_has(&r.report, "分类 银行不需要或未能识别");
    assert_has(&r.report, "产品 显示的是代码");
    assert_has(&r.report, "看明文: 诉讼");
    assert_has(&r.report, "“详情”每次点击的都是列表中最前面的一行");
}

static void the_list_of_codes_is_read_once_for_a_session(void **)
{
    static const char *const ways[] = {
        "[" LOG_IN SIGNS(LEAVE) CLICK("字典") CODES CLICK("台账") SEARCH CONTRACT "{}]",
        "[" LOG_IN SIGNS(LEAVE) CLICK("台账") SEARCH CONTRACT CLICK("字典") CODES "{}]"};
    for (size_t i = 0; i < COUNT_OF(ways); i++) {
        DEFER(recording_fini) struct recording r = record_loan(ways[i]);
        assert_has(&r.text, "  - 等待: 签退\n  - 点击: 字典\n  - 读表: [参数类别, 代码, 含义]\n");
        assert_has(&r.text, "    存为: 代码表\n\n步骤:\n  - 点击: 台账\n");
        assert_has(&r.text, "结果: [合同]\n");
        assert_lacks(&r.report, "显示的是代码");
    }
}

static void a_list_that_was_passed_is_not_read_on_the_way_back(void **)
{
    DEFER(recording_fini) struct recording r = record_loan(
        "[" SEARCH "{`act`:`tick`,`near`:`${合同编号}`,`heads`:`甲|乙`}," CLICK("详情") OWN("丙")
            CLICK("返回") VIEW("读表", "`names`:[`甲`],`heads`:`甲|乙`") "{}]");
    assert_has(&r.text, "结果: [详情]\n");
}

#define LOANS(more)                                                                                \
    VIEW("读表", "`heads`:`甲|乙`," more MODEL("借据", "true", "`发放日`,`借据余额`", ""))
#define OPEN_LOAN "{`act`:`click`,`name`:`查看`,`near`:`${合同编号}`,`heads`:`甲|乙`},"

static void a_list_of_loans_is_not_taken_for_their_notes(void **)
{
    DEFER(recording_fini) struct recording r = record_loan("[" SEARCH LOANS(
        "`isUsed`:true,") OPEN_LOAN CLICK("借据信息") LOANS("") CLICK("其他") OWN("甲") "{}]");
    assert_lacks(&r.text, "存为: 借据");
}

#define FILES(nth)    "`files`:{`name`:`下载`,`list`:`文件名称`,`count`:3,`nth`:" #nth "}"
#define ROW_LINK(nth) "{`act`:`click`,`name`:`下载`,`near`:`立冬" #nth ".jpg`," FILES(nth) "},"
#define NAMELESS(nth) "{`act`:`dropped`,`why`:`点击`," FILES(nth) "},"
#define FILE_COMES    "{`act`:`download`},"
#define EVERY_ROW                                                                                  \
    "步骤:\n  - 打开: 首页\n  - 下载: 下载\n    列表: 文件名称\n    最多: 60\n    存为: 文件\n"

static void the_files_of_a_list_are_one_step(void **)
{
    assert_flow(FLOW_COLLECT, "{}", "[" ROW_LINK(0) FILE_COMES ROW_LINK(1) FILE_COMES "{}]",
                EVERY_ROW);
    assert_flow(FLOW_COLLECT, "{}", "[" ROW_LINK(0) ROW_LINK(1) FILE_COMES FILE_COMES "{}]",
                EVERY_ROW);
    DEFER(recording_fini) struct recording alike =
        record_loan("[" ROW_LINK(0) FILE_COMES NAMELESS(1) FILE_COMES "{}]");
    assert_has(&alike.text, EVERY_ROW);
    assert_lacks(&alike.text, "只取首行");
    assert_lacks(&alike.report, "未能录制");
    DEFER(recording_fini) struct recording first = record_loan("[" ROW_LINK(0) FILE_COMES "{}]");
    assert_has(&first.text, "    只取首行: 是\n");
    assert_has(&first.report, "只下载了列表的第一行");
}

#define PERSON(name)                                                                               \
    "{`act`:`click`,`name`:`" name "`,`heads`:`名`,`list`:{`as`:`名单`,`isOnName`:true}},"
#define FILE_OF(more) VIEW("读取", MODEL("档案", "true", "`客户名称`,`证件号码`," more, ""))

/* The second one whom the person opens is a firm. */
static void one_customer_stands_for_each(void **)
{
    DEFER(recording_fini) struct recording r =
        record_loan("[" SEARCH PERSON("韩立冬") FILE_OF("`性别`") CLICK("押品") OWN("甲")
                        CLICK("返回") SEARCH PERSON("立冬商行") FILE_OF("`信用代码`") "{}]");
    assert_has(&r.text, "结果: [客户]\n");
    assert_has(&r.text, "  - 逐个: ${名单}\n    叫: 一位\n    步骤:\n"
                        "      - 如果: {有: '${客户?}'}\n        那么:\n          - 关闭窗口:\n");
    assert_has(&r.text, "          - 打开: 首页\n          - 填写: {合同编号: '${合同编号}'}\n"
                        "          - 点击: 查询\n      - 点击: ${一位.客户名称}\n");
    assert_has(&r.text, "      - 记入: {客户: {档案: '${档案}', 押品: '${押品}', ");
    assert_lacks(&r.text, "立冬");
    DEFER(recording_fini) struct recording one = record_loan("[" SEARCH FILE_OF("`性别`") "{}]");
    assert_has(&one.text, "    存为: 档案\n  - 记入: {客户: {档案: '${档案}'}}\n");
}

/* --- menus and forms -------------------------------------------------------------------------- */

static void a_menu_is_opened_by_the_pointer(void **)
{
    assert_flow(FLOW_COLLECT, "{}",
                "[{`act`:`click`,`name`:`台账`,`over`:[`贷后`,`押品`]},"
                "{`act`:`click`,`name`:`表格`,`over`:[`导出`]},{`act`:`download`}]",
                "步骤:\n  - 打开: 首页\n  - 点击: 台账\n    悬停: [贷后, 押品]\n"
                "  - 下载: 表格\n    悬停: [导出]\n    最多: 60\n    存为: 文件\n");
}

static void errors_are_looked_for_where_a_good_form_gets_no_remark(void **)
{
    DEFER(recording_fini) struct recording r = {0};
    record_acts(
        FLOW_FILE, "{`合同编号`:`LS01`}",
        "[" SEARCH "{`act`:`fill`,`name`:`甲`,`value`:`1`}," CLICK(
            "保存") "{`act`:`remark`},{`act`:`fill`,`name`:`乙`,`value`:`2`}," CLICK("下一步")
            CLICK("预览") "{}]",
        &r.text, &r.report);
    assert_has(&r.text, "      - 点击: 查询\n      - 填写: {甲: 1}\n      - 点击: 保存\n"
                        "      - 填写: {乙: 2}\n      - 点击: 下一步\n      - 检查报错: 网站指出\n"
                        "      - 点击: 预览\n    步骤:\n");
    assert_has(&r.report, "点击“保存”后网站平时即有提示框或红字");
}

#define SUBMIT(name) "{`act`:`click`,`name`:`" name "`,`kind`:`" name "`,`submits`:true},"
#define TYPE(name)   "{`act`:`fill`,`name`:`" name "`,`value`:`1`},"

static void a_submission_of_another_name_is_no_preparation(void **)
{
    DEFER(recording_fini) struct recording r = {0};
    record_acts(FLOW_FILE, "{}",
                "[" TYPE("甲") SUBMIT("提交本页") TYPE("乙") SUBMIT("递交法院")
                    SUBMIT("确认递交") "{}]",
                &r.text, &r.report);
    assert_has(&r.text, "    先查:\n      - 停止: ");
    assert_has(&r.text, "      - 填写: {乙: 1}\n    步骤:\n      - 点击: 递交法院\n");
}

#define SEND "{`act`:`click`,`name`:`发送催收函`,`changes`:true},"

static void a_click_that_changes_data_is_told(void **)
{
    DEFER(recording_fini) struct recording r =
        record_loan("[" TYPE("甲") SUBMIT("提交") SEND OWN("乙") "{}]");
    assert_has(&r.report, "“发送催收函”可能会改动");
    assert_lacks(&r.report, "“提交”可能会");
}

static void an_action_that_no_step_says_is_told(void **)
{
    DEFER(recording_fini) struct recording r =
        record_loan("[" SEARCH "{`act`:`dropped`,`why`:`点击整行`},"
                    "{`act`:`download`}," OWN("乙") "{}]");
    assert_has(&r.report, "以下操作未能录制");
    assert_has(&r.report, "点击整行");
    assert_has(&r.text, "点击: 查询");
    DEFER(recording_fini) struct recording whole = record_loan("[" SEARCH OWN("乙") "{}]");
    assert_lacks(&whole.report, "未能录制");
}

#define STRANGE ",`guesses`:{`还本`:`实收本金`},`unused`:[`账务动作`]"

static void on_a_strange_page_all_that_the_bank_needs_is_demanded(void **)
{
    DEFER(recording_fini) struct recording r = record_loan(
        "[" SEARCH CLICK("清偿流水") VIEW("读表", MODEL("还款", "true", "", STRANGE)) "{}]");
    assert_has(&r.text, "必有: [还款日期, 交易类型, 还本, ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_sign_is_of_the_first_page_and_not_of_the_sign_in_page),
        cmocka_unit_test(a_wrong_password_is_not_tried_with_each_captcha),
        cmocka_unit_test(what_a_sign_in_followed_shows_a_lost_session),
        cmocka_unit_test(what_the_bank_reads_bears_its_names),
        cmocka_unit_test(what_only_resembles_it_does_not),
        cmocka_unit_test(what_is_left_to_a_person_is_told_with_its_line),
        cmocka_unit_test(the_list_of_codes_is_read_once_for_a_session),
        cmocka_unit_test(a_list_that_was_passed_is_not_read_on_the_way_back),
        cmocka_unit_test(a_list_of_loans_is_not_taken_for_their_notes),
        cmocka_unit_test(the_files_of_a_list_are_one_step),
        cmocka_unit_test(one_customer_stands_for_each),
        cmocka_unit_test(a_menu_is_opened_by_the_pointer),
        cmocka_unit_test(errors_are_looked_for_where_a_good_form_gets_no_remark),
        cmocka_unit_test(a_submission_of_another_name_is_no_preparation),
        cmocka_unit_test(a_click_that_changes_data_is_told),
        cmocka_unit_test(an_action_that_no_step_says_is_told),
        cmocka_unit_test(on_a_strange_page_all_that_the_bank_needs_is_demanded),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
