/* An operative part against the text of its paper, as judges write it and as a PDF gives it. */
#include "litigation/judged/operative_part_pdf_check.h"

#include "check.h"
#include "litigation/judged/court_document_figures.h"
#include "litigation/judged/pdf_continuous_text.h"

enum { SEPTEMBER_30 = 20726, JANUARY_20 = 20473, FEBRUARY_24 = 20508 }; /* of 2026 */

#define HEAD                  "原告请求判令被告偿还本金310,000.00元。\n本院认为，……判决如下：\n"
#define OTHER_SUMS            "、利息3,697.50元、罚息5,002.50元、复利78.04元"
#define RATE_WORDS            "（暂计至2026年9月30日，此后按年利率6.525%计算）。"
#define REST                  OTHER_SUMS RATE_WORDS "\n案件受理费2,965.84元，由被告负担。\f"
#define WITH_PRINCIPAL(words) HEAD "一、被告偿还本金" words REST

static struct operative_part first_example(struct memory_pool *pool)
{
    struct operative_part            p = operative_part_make_empty(DECIDED_BY_JUDGMENT);
    const struct continuing_interest rate =
        continuing_interest_make_fixed_rate(ACCRUES_ON_PRINCIPAL, 30000000, 65250000000, pool);
    p.sums = (struct awarded_sums){30000000, 369750, 500250, 7804, .fee = 296584};
    p.fee_total = p.sums.fee;
    p.counted_until = SEPTEMBER_30;
    POOL_APPEND(pool, p.continuing_interest, &rate);
    return p;
}

static void assert_missing(const struct operative_part *p, const char *pages, const char *expected)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(buf_fini) struct buf          all = {0};
    struct operative_part_pdf_check     check;
    assert_ok(operative_part_check_against_pdf(p, bytes_str(pages), &pool, &check));
    POOL_EACH(one, check.missing) assert_ok(buf_add_str(&all, *one));
    assert_ok(buf_add_byte(&all, 0));
    if (strcmp((const char *)all.p, expected) != 0) fail_msg("%s lacks %s", pages, all.p);
    assert_int_equal(check.match, expected[0] == 0 ? ORDERS_MATCH_PDF : ORDERS_DIFFER_FROM_PDF);
}

static void a_sum_is_found_however_it_is_written(void **state)
{
    (void)state;
    static const char *const papers[] = {
        WITH_PRINCIPAL("300,000.00元"),
        WITH_PRINCIPAL("300000元"),
        WITH_PRINCIPAL("３００，０００．０ 元"),
        WITH_PRINCIPAL("300 000元"),
        WITH_PRINCIPAL("30万元"),
        WITH_PRINCIPAL("29.5万元及5000元，合计30.00万元"),
        WITH_PRINCIPAL("三十万元"),
        WITH_PRINCIPAL("人民币叁拾万元整"),
        WITH_PRINCIPAL("300,0\n00.00元"),
        WITH_PRINCIPAL("300,\n000.\n00\n元"),
        WITH_PRINCIPAL("300,0\n- 1 -\n\f00.00元"),
        WITH_PRINCIPAL("300,0\n第 1 页 共 2 页\n\f00.00元"),
        WITH_PRINCIPAL("3000\n1\n\f00元"),
        WITH_PRINCIPAL("3000\n\f2\n00元"),
        WITH_PRINCIPAL("300,0\n副\n本\n00.00元"),
        WITH_PRINCIPAL("30\n仅供内部使用\n万元"),
        WITH_PRINCIPAL("3000\n钟衡 2026-12-17 10:22\n1\n\f钟衡 2026-12-17 10:22\n00元"),
        "判 决 如 下\n项目 本金 利息 罚息 复利\n300000.00 3697.50 5002.50 78.04\n2965.84\n"
        "2026.9.30起百分之六点五二五\f"};
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct operative_part         p = first_example(&pool);
    for (size_t i = 0; i < COUNT_OF(papers); i++) assert_missing(&p, papers[i], "");
}

static void only_a_whole_value_behind_the_last_lead_in_counts(void **state)
{
    (void)state;
    static const char *const papers[] = {
        WITH_PRINCIPAL("1,300,000.00元"),
        WITH_PRINCIPAL("300,000.01元"),
        WITH_PRINCIPAL("3,000,000元"),
        WITH_PRINCIPAL("300000万元"),
        WITH_PRINCIPAL("300000\n- 1 -\n\f0元"),
        WITH_PRINCIPAL("（合同第300000号）"),
        WITH_PRINCIPAL("99999999999999999999999999999999999999999999999万亿亿亿亿元"),
        "一审判决如下：本金300,000.00元。\n" WITH_PRINCIPAL("250,000.00元")};
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct operative_part               p = first_example(&pool);
    for (size_t i = 0; i < COUNT_OF(papers); i++)
        assert_missing(&p, papers[i], "“本金”300,000.00元");
    p.sums.costs = 31000000;
    p.counted_until--;
    p.continuing_interest.all[0] =
        continuing_interest_make_fixed_rate(ACCRUES_ON_PRINCIPAL, 30000000, 65200000000, &pool);
    assert_missing(&p, WITH_PRINCIPAL("30万元"),
                   "“律师费等费用”310,000.00元“计息截止日”2026年9月29日“另定利率”年利率6.52%");
}

static void figures_are_read_in_chinese_numerals(void **state)
{
    (void)state;
    static const struct {
        const char      *text;
        enum figure_kind kind;
        int64_t          value;
    } cases[] = {{"至二〇二六年九月三十日止", FIGURE_DAY, SEPTEMBER_30},
                 {"二○二六年一月二十日", FIGURE_DAY, JANUARY_20},
                 {"二O二六年二月二十四日", FIGURE_DAY, FEBRUARY_24},
                 {"2026 年 09\n月 30 日", FIGURE_DAY, SEPTEMBER_30},
                 {"自2026年7月1日至9月30日", FIGURE_DAY, SEPTEMBER_30},
                 {"1.2026年1月20日前", FIGURE_DAY, JANUARY_20},
                 {"叁仟陆佰玖拾柒元伍角", FIGURE_SUM, 369750},
                 {"柒拾捌元零肆分", FIGURE_SUM, 7804},
                 {"三十万零五百元", FIGURE_SUM, 30050000},
                 {"十二万元", FIGURE_SUM, 12000000},
                 {"1.2亿元", FIGURE_SUM, 12000000000},
                 {"被告一30万5000元", FIGURE_SUM, 30500000},
                 {"为5002.50，78.04元", FIGURE_SUM, 7804},
                 {"日万分之一点七五", FIGURE_RATE, 175000000},
                 {"6.52\n5％", FIGURE_RATE, 65250000000},
                 {"16.1‰", FIGURE_RATE, 16100000000}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        DEFER(buf_fini) struct buf          text = {0};
        assert_ok(pdf_pages_to_continuous_text(bytes_str(cases[i].text), &text));
        if (!document_figures_contain(document_figures_in_text(buf_bytes(&text), &pool),
                                      (struct document_figure){cases[i].kind, cases[i].value}))
            fail_msg("%s", cases[i].text);
    }
}

static void a_rate_is_sought_as_the_judge_has_typed_it(void **state)
{
    (void)state;
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct operative_part               p = first_example(&pool);
    assert_true(continuing_interest_parse_rate(p.continuing_interest.all, "万分之五", 360, &pool));
    assert_missing(&p, WITH_PRINCIPAL("30万元，按日0.05%计息"), "");
    assert_missing(&p, WITH_PRINCIPAL("30万元"), "“另定利率”日利率万分之五");
    assert_true(
        continuing_interest_parse_rate(p.continuing_interest.all, "LPR的1.5倍", 360, &pool));
    assert_missing(&p, WITH_PRINCIPAL("30万元，按一年期贷款市场报价利率的1.5倍"), "");
    assert_missing(&p, WITH_PRINCIPAL("30万元，按合同利率的1.5倍"), "“另定利率”LPR的1.5倍");
}

static void a_settlement_has_its_own_lead_in_and_its_instalments(void **state)
{
    (void)state;
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct dated_sum                    plan[] = {{JANUARY_20, 3354199}, {FEBRUARY_24, 3354200}};
    struct operative_part               p = operative_part_make_empty(DECIDED_BY_SETTLEMENT);
    struct operative_part_pdf_check     check;
    p.sums.principal = 6708399;
    p.counted_until = JANUARY_20 - 9;
    p.instalments = (struct dated_sums){plan, COUNT_OF(plan)};
#define AGREED "当事人自愿达成如下协议：\n截至2026年1月11日欠67083.99元，于1月20日前付33541.99元，"
    assert_missing(&p, AGREED "于2月24日前付33542元。", "");
    assert_missing(&p, AGREED "于2月25日前付33541.99元。", "“分期”2026年2月24日“分期”33,542.00元");
    assert_ok(
        operative_part_check_against_pdf(&p, BYTES_LIT(WITH_PRINCIPAL("30万元")), &pool, &check));
    assert_int_equal(check.match, ORDERS_HEADING_NOT_IN_PDF);
    assert_ok(operative_part_check_against_pdf(&p, BYTES_LIT("\f\f"), &pool, &check));
    assert_int_equal(check.match, ORDERS_PDF_HAS_NO_TEXT);
    assert_ok(operative_part_check_against_pdf(&p, (struct bytes){0}, &pool, &check));
    assert_int_equal(check.match, ORDERS_PDF_HAS_NO_TEXT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_sum_is_found_however_it_is_written),
        cmocka_unit_test(only_a_whole_value_behind_the_last_lead_in_counts),
        cmocka_unit_test(figures_are_read_in_chinese_numerals),
        cmocka_unit_test(a_rate_is_sought_as_the_judge_has_typed_it),
        cmocka_unit_test(a_settlement_has_its_own_lead_in_and_its_instalments),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
