/* The unit of a table's amounts, wherever people write it; and what only looks like one. */
#include "intake/sheet_currency_unit.h"

#include <stdio.h>

#include "check.h"
#include "intake/header_text.h"

static void expect_unit(struct sheet_unit unit, const char *text, const char *want)
{
    static const char *const says[] = {[UNIT_UNSAID] = "-",
                                       [UNIT_UNCLEAR] = "unclear",
                                       [UNIT_FOREIGN] = "foreign",
                                       [UNIT_UNKNOWN] = "unknown",
                                       [UNIT_CONFLICTING] = "differs"};
    const char              *got = unit.says == UNIT_YUAN ? sheet_unit_name(unit) : says[unit.says];
    if (strcmp(got, want) != 0) fail_msg("%s: %s instead of %s", text, got, want);
}

static void what_a_text_states(void **)
{
    static const char *const all[][2] = {
        {"单位：万元", "万元"},
        {"单位:千元", "千元"},
        {"金额单位：人民币万元", "万元"},
        {"（单位：百万元）", "百万元"},
        {"单位 ： 亿元", "亿元"},
        {"单　位：万元", "万元"},
        {"单位：元", "元"},
        {"单位（万元）", "万元"},
        {"货币单位为万元", "万元"},
        {"币种：人民币　单位：万元", "万元"},
        {"计量单位：万", "万元"},
        {"单位：分", "分"},
        {"放款台账（金额单位：万元）", "万元"},
        {"2026年3月还款明细表（万元）", "万元"},
        {"万元", "万元"},
        {"人民币千元", "千元"},
        {"RMB'000", "千元"},
        {"本表以万元为单位", "万元"},
        {"金额以千元为单位列示", "千元"},
        {"金额单位：10000元", "万元"},
        {"单位：1,000 元", "千元"},
        {"单位：10000", "unclear"},
        {"单位：10万元", "十万元"},
        {"单位：1万元", "万元"},
        {"单位：10 亿元", "十亿元"},
        {"单位：1元", "元"},
        {"单位：万元人民币", "万元"},
        {"单位：10元", "unknown"},
        {"单位：5万元", "unknown"},
        {"单位：0.1 万元", "unknown"},
        {"单位：１０万元", "unknown"},
        {"单位：10⁴元", "unknown"},
        {"单位：10^4 元", "unknown"},
        {"单位：拾万元", "unknown"},
        {"单位：人民币10万元", "unknown"},
        {"单位：10000亿元", "unknown"},
        {"单位：万亿", "unknown"},
        {"单位：厘", "unknown"},
        {"单位：W", "unknown"},
        {"币种：新台币", "unknown"},
        {"机构：白鹭支行 单位：万元 日期：2026-03-31", "万元"},
        {"币种：美元", "foreign"},
        {"单位：万美元", "foreign"},
        {"USD", "foreign"},
        {"单位：万元，单位：元", "differs"},
        {"美元贷款还款明细", "unclear"},
        {"还款明细万元版", "unclear"},
        {"注册资本（万元）", "unclear"},
        {"工作单位：万元", "unclear"},
        {"Unit: RMB 10K", "unclear"},
        {"(CNY in Thousands)", "unclear"},
        {"单位：RMB mn", "unclear"},
        {"单位：万元 Unit: RMB 10K", "万元"},
        /* of something else */
        {"Repayments of March, column A10K", "-"},
        {"", "-"},
        {"单位：个", "-"},
        {"单位：100人", "-"},
        {"币种：人民币 2026-03-31", "-"},
        {"单位：白鹭支行", "-"},
        {"单位：元氏县支行", "-"},
        {"工作单位：云汀市万里小学", "-"},
        {"单笔5万元以下贷款还款明细", "-"},
        {"合计五十万元", "-"},
        {"共 3,000.00 元", "-"},
        {"万达广场还款明细", "-"},
        {"人民币贷款还款明细", "-"},
        {"2026年3月还款明细", "-"},
    };
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        expect_unit(sheet_unit_stated(bytes_str(all[i][0])), all[i][0], all[i][1]);
}

static void what_stands_around_a_header(void **)
{
    static const char *const all[][3] = {
        {"还本金额（元）", "还本金额", "元"},
        {"还本金额(万元)", "还本金额", "万元"},
        {" *还本金额\n（单位：千元）（必填）", "还本金额", "千元"},
        {"还本金额/万元", "还本金额", "万元"},
        {"还本金额\n万元", "还本金额", "万元"},
        {"还本金额（10万元）", "还本金额", "十万元"},
        {"罚息元", "罚息", "元"},
        {"金元宝", "金元宝", "-"},
        {"资金单元", "资金单元", "-"},
        {"还本金额【人民币元】：", "还本金额", "元"},
        {"还本金额（美元）", "还本金额", "foreign"},
        {"＊合同编号", "合同编号", "-"},
        {"合同编号*", "合同编号", "-"},
        {"借据编号（必填）", "借据编号", "-"},
        {"还款时间（YYYY-MM-DD hh:mm:ss）", "还款时间", "-"},
        {"到期日（格式：2026-01-01）", "到期日", "-"},
        {"余额（本金）", "余额（本金）", "-"},
        {"期限（月）", "期限（月）", "-"},
        {"（元）", "（元）", "-"},
        {"本金/利息", "本金/利息", "-"},
        {"", "", "-"},
    };
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        const struct header_text h = header_text_read(bytes_str(all[i][0]));
        if (!bytes_eq(h.name, bytes_str(all[i][1])))
            fail_msg("%s: %.*s", all[i][0], (int)h.name.n, (const char *)h.name.p);
        expect_unit(h.unit, all[i][0], all[i][2]);
    }
    assert_true(header_text_read(BYTES_LIT("年利率（%）")).is_percent);
    assert_true(header_text_read(BYTES_LIT("年利率（单位：％）")).is_percent);
    assert_false(header_text_read(BYTES_LIT("月利率（‰）")).is_percent);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_a_text_states),
        cmocka_unit_test(what_stands_around_a_header),
    };
    RUN_TESTS(tests);
}
