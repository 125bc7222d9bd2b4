/* The orders of a paper, as judges write them and as a PDF gives them. All people are invented. */
#include "litigation/judged/orders_comparison.h"

#include "base/buf.h"
#include "litigation/judged/paper_orders.h"
#include "never_says.h"

#define HEAD            "原告请求判令被告偿还本金310,000.00元。\n本院认为，……判决如下：\n"
#define FEE             "案件受理费2,965.84元，由被告张三负担。\n"
#define FOOT            "如不服本判决，可以上诉。\n审 判 员 钟衡\n利息计算表 300,000.00\f"
#define PAY             "一、被告张三于本判决生效之日起十日内向原告偿还借款本金"
#define SUM             "300,000.00元"
#define DATA            PAY SUM "。\n" FEE
#define PAPER_WITH(sum) HEAD PAY sum "。\n" FEE FOOT

static struct orders_comparison compare(const char *data, const char *pages,
                                        struct memory_pool *pool)
{
    struct bytes             names[] = {BYTES_LIT("张三"), BYTES_LIT("李芳")};
    struct orders_comparison out;
    assert_ok(orders_comparison_make(bytes_str(data),
                                     paper_orders_find(bytes_str(pages), DECIDED_BY_JUDGMENT, pool),
                                     (struct orders_names){names, COUNT_OF(names)}, pool, &out));
    return out;
}

static void assert_verdict(const char *data, const char *pages, enum orders_verdict expected)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const enum orders_verdict           verdict = compare(data, pages, &pool).verdict;
    if (verdict != expected) fail_msg("%d in place of %d: %s", verdict, expected, pages);
}

/* Each pair has the data's words and the paper's. */
static void assert_edits(const char *const (*pairs)[2], size_t n, enum orders_verdict expected)
{
    for (size_t i = 0; i < n; i++) {
        DEFER(buf_fini) struct buf data = {0}, paper = {0};
        assert_ok(buf_addf(&data, PAY SUM "，%s。" FEE "%c", pairs[i][0], 0));
        assert_ok(buf_addf(&paper, PAPER_WITH(SUM "，%s") "%c", pairs[i][1], 0));
        assert_verdict((const char *)data.p, (const char *)paper.p, expected);
    }
}

static void a_number_is_equal_however_it_is_written(void **)
{
    static const char *const pairs[][2] = {{"计100,000.00元", "计壹拾万元"},
                                           {"计" SUM, "计３００，０００．０ 元"},
                                           {"计" SUM, "计300 000元"},
                                           {"计" SUM, "计叁拾万圆整"},
                                           {"计305,000.00元", "计30.5万元"},
                                           {"计305,000.00元", "计30万5000元"},
                                           {"计300,500元", "计三十万零五百元"},
                                           {"计3,697.50元", "计叁仟陆佰玖拾柒元伍角"},
                                           {"计78.04元", "计柒拾捌元零肆分"},
                                           {"计0.67元", "计陆角柒分"},
                                           {"计120000000元", "计1.2亿元"},
                                           {"计2,010元", "计两千零一十元"},
                                           {"按6.525%", "按百分之六点五二五"},
                                           {"按5.4%", "按5.40％"},
                                           {"按10.5%", "按百分之十点五"},
                                           {"按0.05%", "按万分之五"},
                                           {"艾·买", "艾・买"},
                                           {"第264条", "第二百六十四条"},
                                           {"至2026年9月30日", "至二〇二六年九月三十日"},
                                           {"至2026年2月4日", "至二O二六年02月04日"}};
    assert_edits(pairs, COUNT_OF(pairs), ORDERS_EQUAL);
}

static void other_figures_parties_and_liabilities_differ(void **)
{
    static const char *const pairs[][2] = {
        {"计" SUM, "计300,000.01元"},
        {"计" SUM, "计300000万元"},
        {"计" SUM, "计300,000.00美元"},
        {"计" SUM, "计3000,00元"},
        {"计" SUM, "计300.000元"},
        {"计30,005元", "计三万五元"},
        {"计105元", "计一百五元"},
        {"计12元", "计一二元"},
        {"计1元", "计1.0000000000001元"},
        {"号99999999999999999999998", "号99999999999999999999999"},
        {"编号A-001", "编号A-01"},
        {"按5.4%", "按5.4‰"},
        {"按年利率", "按月利率"},
        {"十日内", "十个工作日内"},
        {"十日内", "十日后"},
        {"生效之日起", "送达之日起"},
        {"生效之日起", "生效次日起"},
        {"至实际清偿之日", "至生效之日"},
        {"被告张三", "被告张叁"},
        {"被告李芳", "被告李芳芳"},
        {"被告李芳", "被告李芳、王某"},
        {"承担连带责任", "承担责任"},
        {"承担责任", "不承担责任"},
        {"的罚息", "的复利"},
        {"向本院交纳", "向原告交纳"},
        {"LPR上浮50%", "LPR下浮50%"},
        {"第一项至第三项", "第一项、第三项"},
        {"的债务", "的主债务"},
        {"并支付利息", "含利息"},
        {"承担连带", "毋须承担连带"},
        {"不能履行", "不履行"},
        {"向原告", "由原告"},
        {"判决生效之日", "判决之日"},
        {"未按时", "连续多期未按时"},
        {"此外", "此外还要登报公开赔礼道歉"}};
    NEVER_SAYS("判项与文书主文一致", assert_edits(pairs, COUNT_OF(pairs), ORDERS_DIFFER));
}

static void no_other_word_is_equal(void **)
{
    static const char *const pairs[][2] = {{"向李芳偿还", "向李芳归还"},
                                           {"如果未按", "如未按"},
                                           {"计" SUM, "计人民币" SUM},
                                           {"李芳于本判决", "李芳应于判决"},
                                           {"生效之日起十日内", "生效后十日内"},
                                           {"由李芳负担", "由李芳承担"},
                                           {"二、被告", "2.被告"},
                                           {"生效", "发生法律效力"},
                                           {"1元为基数", "1元作为基数"},
                                           {"偿还", "一次性偿还"},
                                           {"实现债权的费用", "律师费"},
                                           {"甲，乙", "甲；乙"},
                                           {"甲；乙", "甲。乙"}};
    assert_edits(pairs, COUNT_OF(pairs), ORDERS_DIFFER);
}

static void page_numbers_and_running_heads_are_left_out(void **)
{
    static const char *const papers[] = {
        PAPER_WITH("300,\n000.\n00\n元"),
        PAPER_WITH("300,0\n- 1 -\n\f00.00元"),
        PAPER_WITH("300,0\n第 1 页 共 2 页\n\f00.00元"),
        PAPER_WITH("3000\n1\n\f00元"),
        PAPER_WITH("3000\n\f2\n00元"),
        "青棠区人民法院 第1页\n" PAPER_WITH("3000\n\f青棠区人民法院 第2页\n00元"),
        "被告称，另案判决如下：驳回。\n" PAPER_WITH(SUM),
        HEAD DATA "义务人拒不履行的，可被纳入失信名单。\n" FOOT,
        HEAD DATA "义务人应主动履行，否则可被限制高消费。\n" FOOT,
        HEAD DATA "如不服本判决，可以上诉。上诉费为50元。\n审判员",
        "作出如下判决：\n" DATA FOOT,
        "民事判决书\n民初1号\n" PAPER_WITH("3000\n第一页\n\f民初1号\n00元"),
        HEAD DATA "审判员 钟衡"};
    for (size_t i = 0; i < COUNT_OF(papers); i++) assert_verdict(DATA, papers[i], ORDERS_EQUAL);
}

static void no_order_hides_at_an_edge(void **)
{
    static const char *const papers[] = {
        PAPER_WITH("300000\n- 1 -\n\f0元"),
        PAPER_WITH("300000\n1\n- 1 -\n\f元"),
        "被告李芳不承担责任\n" PAPER_WITH(SUM "\n\f被告李芳不承担责任\n"),
        HEAD DATA "保全费500元，由被告负担。\n" FOOT,
        HEAD DATA "李芳不承担保证责任。\n" FOOT,
        HEAD DATA "以上债务准予延期。\n否则限制高消费。\n" FOOT,
        HEAD DATA "如不服本判决，可以上诉。\n保全费500元，由张三负担。\n审判员",
        "判决如下（李芳除外）：\n" DATA         FOOT,
        HEAD PAY "1元。\n原稿判决如下：\n" DATA FOOT,
        HEAD DATA "如不服本判决\n" PAPER_WITH("1元")};
    for (size_t i = 0; i < COUNT_OF(papers); i++) assert_verdict(DATA, papers[i], ORDERS_DIFFER);
    assert_verdict(DATA, "裁定如下：\n" DATA FOOT, ORDERS_NOT_FOUND);
    assert_verdict("", HEAD FOOT, ORDERS_NOT_FOUND);
    assert_verdict(DATA, HEAD "驳回上诉，维持原判。\n二审案件受理费50元，由上诉人负担。" FOOT,
                   ORDERS_DIFFER);
}

static void only_the_differing_sentences_are_listed(void **)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct orders_differences           list =
        compare("被告偿还本金。" FEE, HEAD "被告归还本金。" FEE FOOT, &pool).differences;
    assert_int_equal(list.n, 1);
    assert_string_equal(list.all[0].data, "被告偿还本金。");
    assert_string_equal(list.all[0].paper, "被告归还本金。");
    list = compare(DATA, PAPER_WITH(SUM "。\n二、被告张三支付律师费6,000元"), &pool).differences;
    assert_int_equal(list.n, 1);
    assert_string_equal(list.all[0].data, "");
    assert_string_equal(list.all[0].paper, "二、被告张三支付律师费6,000元。");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_number_is_equal_however_it_is_written),
        cmocka_unit_test(other_figures_parties_and_liabilities_differ),
        cmocka_unit_test(no_other_word_is_equal),
        cmocka_unit_test(page_numbers_and_running_heads_are_left_out),
        cmocka_unit_test(no_order_hides_at_an_edge),
        cmocka_unit_test(only_the_differing_sentences_are_listed),
    };
    RUN_TESTS(tests);
}
