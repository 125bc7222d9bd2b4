/* Values as papers write them, and as the records do. */
#include "check.h"

#include "document/recognition/typed_value_parser.h"

/* expected NULL: there is no such value. */
static void expect(enum value_format form, const char *text, const char *expected)
{
    DEFER(value_found_in_text_fini) struct value_found_in_text v = {0};
    const enum gz_err e = find_value_of_format(form, bytes_str(text), &v);
    if (expected == NULL) {
        assert_int_equal(e, GZ_MISSING);
        return;
    }
    assert_ok(e);
    assert_ok(buf_add_byte(&v.text, 0));
    assert_string_equal((const char *)v.text.p, expected);
    assert_true(v.from < v.to && v.to <= strlen(text));
}

static void days(void **)
{
    expect(VALUE_DATE, "1968年10月12日", "1968-10-12");
    expect(VALUE_DATE, "1968 年 3 月 1 日", "1968-03-01");
    expect(VALUE_DATE, "2014.10.12-长期", "2014-10-12");
    expect(VALUE_DATE, "成立于20260321", "2026-03-21");
    expect(VALUE_DATE, "2026年13月1日", NULL);
    expect(VALUE_DATE, "日利率=年利率÷360", NULL);
    expect(VALUE_SECOND_DATE, "自 2026-11-24 起至 2027-11-24 止", "2027-11-24");
    expect(VALUE_LAST_DAY, "2014.10.12-2034.10.12", "2034-10-12");
    expect(VALUE_LAST_DAY, "2014.10.12-长期", "长期");
}

static void numbers(void **)
{
    expect(VALUE_ID_NUMBER, "37999919681012009x", "37999919681012009X");
    expect(VALUE_ID_NUMBER, "379999 19681012 0O99", "379999196810120099");
    expect(VALUE_ID_NUMBER, "6200990000700496500", NULL); /* a digit more is another number */
    expect(VALUE_CREDIT_CODE, "代码92379999MAO7YARR96。", "92379999MA07YARR96");
    expect(VALUE_PHONE, "手机号 15400194444 与地址", "15400194444");
    expect(VALUE_NUMBER, "：LS2026112401000001）的", "：LS2026112401000001");
    expect(VALUE_NUMBER, "（以下简称甲方）", NULL);
}

static void amounts(void **)
{
    expect(VALUE_MONEY, "肆拾捌万元整（¥480,000.00）", "480000.00");
    expect(VALUE_MONEY, "借款48万元整", "480000.00");
    expect(VALUE_MONEY, "1234.5元", "1234.50");
    expect(VALUE_MONEY, "第6条，年利率4.35%", NULL);
    expect(VALUE_CAPITALS, "（大写）肆拾捌万元整（¥", "肆拾捌万元整");
    expect(VALUE_CAPITALS, "480,000元整（大写：肆拾捌万元整）", "肆拾捌万元整");
    expect(VALUE_CAPITALS, "人民币拾万元整", "拾万元整");
    expect(VALUE_CAPITALS, "借款48万元整", NULL);
    expect(VALUE_CAPITALS, "壹拾贰", NULL);
    expect(VALUE_RATE, "年利率（单利）3.45%。", "3.45");
    expect(VALUE_RATE, "按 360 天", NULL);
}

/* Names may begin with 为. */
static void words(void **)
{
    expect(VALUE_LONG_TEXT, "：为民大药房", "为民大药房");
    expect(VALUE_TEXT, "为民大药房", "为民大药房");
    expect(VALUE_NAME, "：为民大药房（盖章）", "为民大药房");
    expect(VALUE_PHRASE, "为采购货物、支付租金。其他", "采购货物、支付租金");
    expect(VALUE_PHRASE, "：为民大药房进货，不得", "为民大药房进货");
}

static void capitals_are_counted(void **)
{
    static const struct {
        const char *text;
        int64_t     fen;
    } rows[] = {
        {"肆拾捌万元整", 48000000},          {"贰拾玖万伍仟柒佰捌拾肆元肆角肆分", 29578444},
        {"壹佰贰拾万零伍佰元整", 120050000}, {"拾万元整", 10000000},
        {"壹亿零叁拾元零伍分", 10000003005}, {"叁佰元柒角整", 30070},
        {"壹亿贰仟万元整", 12000000000},     {"壹拾贰亿叁仟肆佰伍拾陆万柒仟元整", 123456700000}};
    int64_t fen;
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        assert_ok(financial_numerals_to_fen(bytes_str(rows[i].text), &fen));
        assert_int_equal(fen, rows[i].fen);
    }
    assert_err(financial_numerals_to_fen(bytes_str("肆拾捌万"), &fen), GZ_MALFORMED);
    assert_err(financial_numerals_to_fen(bytes_str("48万元"), &fen), GZ_MALFORMED);
    assert_err(financial_numerals_to_fen(bytes_str("叁万万元"), &fen), GZ_MALFORMED);
    assert_err(financial_numerals_to_fen(bytes_str("玖亿亿亿亿亿亿亿元"), &fen), GZ_MALFORMED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(days),
        cmocka_unit_test(numbers),
        cmocka_unit_test(amounts),
        cmocka_unit_test(words),
        cmocka_unit_test(capitals_are_counted),
    };
    RUN_TESTS(tests);
}
