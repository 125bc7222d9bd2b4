#include "robot/normalise_field_value.h"

#include <string.h>

#include "check.h"
#include "host/json_ref.h"

static const char dictionary[] =
    "金额: {类型: 金额}\n日期: {类型: 日期}\n利率: {又叫: [月利率], 类型: 利率}\n号: {类型: 编号}\n"
    "代码: [码值]\n状态: {又叫: [贷款状态], 代码: {'1': 正常, '2': 逾期}}\n";

static void becomes(const char *name, const char *label, const char *text, const json_t *codes,
                    const char *wanted, enum normalise_result wanted_end)
{
    DEFER(label_dictionary_free) struct label_dictionary *w = NULL;
    DEFER(buf_fini) struct buf                            out = {0}, why = {0};
    enum normalise_result                                 end;
    assert_ok(label_dictionary_parse("w", bytes_str(dictionary), &w, &why));
    const struct displayed_value from = {.text = bytes_str(text), .label = bytes_str(label)};
    assert_ok(normalise_field_value(label_dictionary_find_entry(w, bytes_str(name)), &from, codes,
                                    &out, &end));
    assert_ok(buf_add_byte(&out, 0));
    assert_string_equal((const char *)out.p, wanted);
    assert_int_equal(end, wanted_end);
}

struct form {
    const char *label, *text, *wanted;
};
static void all_become(const char *name, const struct form *forms, size_t n)
{
    for (size_t i = 0; i < n; i++)
        becomes(name, forms[i].label, forms[i].text, NULL, forms[i].wanted, NORMALISE_DONE);
}

static void money_has_two_places_and_its_unit(void **)
{
    static const struct form forms[] = {
        {"金额", "1,234,567.8", "1234567.80"},
        {"金额(元)", "￥5", "5.00"},
        {"金额（万元）", "24.394140", "243941.40"},
        {"金额", "12.5万元", "125000.00"},
        {"金额", "-0.05", "-0.05"},
        {"金额", "−300.00", "-300.00"},
        {"金额", "0.00", "0.00"},
        {"金额", "", ""},
        {"金额", "--", ""},
        {"金额", "（300.00）", "-300.00"},
        {"金额(亿元)", "1.5", "150000000.00"},
        {"金额（千元）", "1.5", "1500.00"},
        {"金额", "人民币120,000.00元", "120000.00"},
        {"金额", "RMB 1 200.5 元整", "1200.50"},
        {"金额", "１２．５千元", "12500.00"},
        {"金额", "1.2亿", "120000000.00"},
        {"金额", "12.00(万元)", "120000.00"},
        {"金额/百万元", "1.5", "1500000.00"},
        {"余额（折人民币万元）", "1.5", "15000.00"},
        {"金额(分)", "1250", "12.50"},
        {"金额(美元)", "0.00", "0.00"},
    };
    all_become("金额", forms, COUNT_OF(forms));
    becomes("金额", "金额", "约五千", NULL, "约五千", NORMALISE_UNRECOGNISED);
    static const char *const odd[] = {"1万2", "12,50", "1.234,56", "5%", "3期"};
    for (size_t i = 0; i < COUNT_OF(odd); i++)
        becomes("金额", "金额", odd[i], NULL, odd[i], NORMALISE_UNRECOGNISED);
    becomes("金额", "金额(万元)", "120000元", NULL, "120000元", NORMALISE_UNCLEAR_UNIT);
    becomes("金额", "金额(万美元)", "12", NULL, "12", NORMALISE_FOREIGN_CURRENCY);
    becomes("金额", "金额", "12.00 USD", NULL, "12.00 USD", NORMALISE_FOREIGN_CURRENCY);
    becomes("金额", "金额", "1.2.3", NULL, "1.2.3", NORMALISE_UNRECOGNISED);
    becomes("金额", "金额", "1234567890123456789012", NULL, "1234567890123456789012",
            NORMALISE_UNRECOGNISED);
    becomes("金额", "金额(亿元)", "99999999999999999", NULL, "99999999999999999",
            NORMALISE_UNRECOGNISED);
}

/* A year in per cent, whatever the label states. */
static void rates_are_of_a_year(void **)
{
    static const struct form forms[] = {
        {"月利率‰", "3.62500", "4.35"},
        {"执行年利率(%)", "4.3500", "4.35"},
        {"月利率(‰)", "3.20833", "3.85"},
        {"年利率", "4.35%", "4.35"},
        {"年利率", "10.766251%", "10.766251"},
        {"日利率（万分之）", "1.5", "5.4"},
        {"月利率", "0.3625%", "4.35"},
        {"利率", "3.625‰（月）", "4.35"},
        {"年利率(‰)", "43.5", "4.35"},
        {"年利率", "0.0435", "4.35"},
        {"月利率", "0.003625", "4.35"},
        {"日利率", "0.0005", "18"},
        {"利率", "0.3625%/月", "4.35"},
        {"利率", "月息3.625‰", "4.35"},
        {"年利率", "4.35%（按月调整）", "4.35"},
        {"利率", "3.625（‰）", "4.35"},
        {"月利率", "3.625（一年期）", "4.35"},
        {"年利率", "1.00", "1"},
        {"年利率", "10", "10"},
    };
    all_become("利率", forms, COUNT_OF(forms));
    static const char *const unlikely[][2] = {
        {"年利率(%)", "0.0435"}, {"年利率", "43.5"},   {"月利率", "0.3625"}, {"月利率", "1.2"},
        {"利率", "0.3625%"},     {"利率", "0.003625"}, {"利率", "43.5‰"},    {"日利率", "0.05"}};
    for (size_t i = 0; i < COUNT_OF(unlikely); i++)
        becomes("利率", unlikely[i][0], unlikely[i][1], NULL, unlikely[i][1],
                NORMALISE_IMPLAUSIBLE_RATE);
    becomes("利率", "年利率", "LPR+50BP", NULL, "LPR+50BP", NORMALISE_UNRECOGNISED);
}

static void days_are_written_one_way(void **)
{
    static const struct form forms[] = {
        {"日", "20260321", "2026-03-21"},
        {"日", "2026/3/1", "2026-03-01"},
        {"日", "2026年3月21日", "2026-03-21"},
        {"日", "2026-03-21 09:30:00", "2026-03-21"},
        {"日", "20260321093000", "2026-03-21"},
        {"日", "2026.03.21", "2026-03-21"},
        {"日", "2024-02-29", "2024-02-29"},
        {"日", "2026-03-04T16:00:00.000Z", "2026-03-05"},
        {"日", "2026-03-04 15:59:59 UTC", "2026-03-04"},
        {"日", "2026-02-28T16:00:00+0000", "2026-03-01"},
        {"日", "2026-03-04T11:00:00-05:00", "2026-03-05"},
        {"日", "2026-03-05T00:00:00+08:00", "2026-03-05"},
        {"日", "2026-03-05 09:00-11:00", "2026-03-05"},
    };
    all_become("日期", forms, COUNT_OF(forms));
    static const char *const bad[] = {"2026-02-30", "20261301",   "明天",
                                      "2026",       "21/03/2026", "1-2-3"};
    for (size_t i = 0; i < COUNT_OF(bad); i++)
        becomes("日期", "日", bad[i], NULL, bad[i], NORMALISE_UNRECOGNISED);
}

/* The system's own list goes before ours, and only the part of it that is about this field. */
static void codes_mean_what_their_system_says(void **)
{
    DEFER(json_unref) json_t *codes =
        json_pack("[{s:s,s:s,s:s},{s:s,s:s,s:s}]", "参数类别", "五级分类", "代码", "2", "含义",
                  "关注", "参数类别", "贷款状态", "代码", "2", "含义", "呆滞");
    becomes("状态", "贷款状态", "2", codes, "呆滞", NORMALISE_DONE);
    becomes("状态", "贷款状态", "2", NULL, "逾期", NORMALISE_DONE);
    becomes("状态", "贷款状态", "逾期", codes, "逾期", NORMALISE_DONE);
    becomes("状态", "贷款状态", "呆滞", codes, "呆滞", NORMALISE_DONE);
    becomes("状态", "贷款状态", "7", codes, "7", NORMALISE_UNRECOGNISED);
    becomes("号", "号", "0012", NULL, "0012", NORMALISE_DONE);
}

static void traditional_and_wide_characters_are_read(void **)
{
    DEFER(json_unref) json_t *codes =
        json_pack("[{s:s,s:s,s:s}]", "参数类别", "狀態", "代码", "8", "含义", "核銷");
    becomes("日期", "日", "２０２６年３月５號", NULL, "2026-03-05", NORMALISE_DONE);
    becomes("日期", "日", "二〇二六年三月五日", NULL, "二〇二六年三月五日", NORMALISE_UNRECOGNISED);
    becomes("金额", "餘額", "人民幣１２．５萬圓", NULL, "125000.00", NORMALISE_DONE);
    becomes("利率", "日利率（萬分之）", "1.5", NULL, "5.4", NORMALISE_DONE);
    becomes("号", "案號", "（２０２６）魯9902民初１號", NULL, "（2026）鲁9902民初1号",
            NORMALISE_DONE);
    becomes("状态", "狀態", "２", NULL, "逾期", NORMALISE_DONE);
    becomes("状态", "狀態", "8", codes, "核销", NORMALISE_DONE);
    becomes("姓名", "姓名", "張國樑", NULL, "張國樑", NORMALISE_DONE);
}

static void a_line_may_be_a_code(void **)
{
    DEFER(json_unref) json_t *codes =
        json_pack("[{s:s,s:s,s:s}]", "参数类别", "状态", "代码", "-", "含义", "冲正");
    becomes("代码", "代码", "-", NULL, "-", NORMALISE_DONE);
    becomes("状态", "状态", "-", codes, "冲正", NORMALISE_DONE);
    becomes("状态", "状态", "-", NULL, "", NORMALISE_DONE);
    becomes("金额", "金额", "-", codes, "", NORMALISE_DONE);
}

static void a_name_is_brought_in_its_characters(void **)
{
    becomes("姓名", "姓名", "\u2f45\u2f29\u2f5f", NULL, "方小玉", NORMALISE_DONE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(money_has_two_places_and_its_unit),
        cmocka_unit_test(rates_are_of_a_year),
        cmocka_unit_test(traditional_and_wide_characters_are_read),
        cmocka_unit_test(a_line_may_be_a_code),
        cmocka_unit_test(a_name_is_brought_in_its_characters),
        cmocka_unit_test(days_are_written_one_way),
        cmocka_unit_test(codes_mean_what_their_system_says),
    };
    RUN_TESTS(tests);
}
