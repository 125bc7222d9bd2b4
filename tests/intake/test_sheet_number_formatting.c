/* Numbers of workbooks as people see them: exact, without a trace of binary fractions. */
#include "intake/sheet_number_formatting.h"

#include "check.h"
#include "intake/sheet_cell.h"

static void expect(const char *value, struct sheet_number_format f,
                   enum spreadsheet_date_epoch epoch, const char *want)
{
    char               out[SHEET_NUMBER_SIZE];
    const struct bytes got =
        sheet_number_format_as_text(bytes_str(value), &f, epoch, SHEET_AS_VALUE, out);
    if (!bytes_eq(got, bytes_str(want)))
        fail_msg("%s: %.*s instead of %s", value, (int)got.n, (const char *)got.p, want);
}

static void numbers_as_shown(void **)
{
    static const char *const all[][3] = {
        {"", "1000", "1000"},
        {"", "0", "0"},
        {"", "-0.0", "0"},
        {"", "0.30000000000000004", "0.3"},
        {"", "4.3499999999999997E-2", "0.0435"},
        {"", "1E3", "1000"},
        {"", "1.0000000000000001E-5", "0.00001"},
        {"", "9.9999999999999996", "10"},
        {"", "-1234.5600000000001", "-1234.56"},
        {"", "0012.50", "12.5"},
        {"", "999999999999999", "999999999999999"},
        {"", "123456789012.34", "123456789012.34"},
        {"", "1234567890123456", "1.23456789012346E+15"},
        {"", "379999199001012345", "3.79999199001012E+17"},
        {"", "6.2170012345678899E+18", "6.21700123456789E+18"},
        {"", "1e-40", "1E-40"},
        {"", "x", ""},
        {"", "1.2.3", ""},
        {"", "1E", ""},
        {"", "1E999999999999", ""},
        {"General", "12", "12"},
        {"G/通用格式", "12", "12"},
        {"0.00E+00", "1200", "1200"},
        {"#,##0.00\"元\"", "1000", "1000"},
        {"_ ¥* #,##0.00_ ;_ ¥* -#,##0.00_ ", "1000.5", "1000.5"},
        {"0.00%", "4.3499999999999997E-2", "4.35%"},
        {"0%", "0", "0%"},
        {"0", "7", "7"},
        {"0_ ", "7", "7"},
        {"00000000", "123", "00000123"},
        {"00000000", "1.5", "1.5"},
        {"\"JJ-\"0000", "12", "JJ-0012"},
        {"\"借\"0000", "12", "借0012"},
        {"0\"元\"", "12", "12"},
        {"@", "12", "12"},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++)
        expect(all[i][1], sheet_format_parse(bytes_str(all[i][0])), SHEET_SINCE_1900, all[i][2]);
}

/* As the same text in a CSV: the field refuses it, or has it as people see it. */
static void units_stay_with_the_number(void **)
{
    static const char *const all[][3] = {
        {"0.00\"万元\"", "23", "23万元"},
        {"0.00万元", "23", "23万元"},
        {"General\"万元\"", "23", "23万元"},
        {"G/通用格式\"万元\"", "23", "23万元"},
        {"@\"万元\"", "23", "23万元"},
        {"0\"万\"", "1000", "1000万"},
        {"[$$-409]#,##0.00", "1000", "$1000"},
        {"[$US$-409]#,##0.00", "1000", "US$1000"},
        {"$#,##0.00", "1000", "$1000"},
        {"\"US$\"#,##0.00", "-1000", "-US$1000"},
        {"#,##0.00\"美元\"", "1000", "1000美元"},
        {"0.00\"‰\"", "7.25", "7.25‰"},
        {"0.00\"%\"", "4.35", "4.35%"},
        {"\"第\"0\"期\"", "3", "第3期"},
        {"(0.00)", "5", "(5)"},
        /* yuan, and what only steers */
        {"[$￥-804]#,##0.00", "1000", "1000"},
        {"[$¥-804]* #,##0.00\\ ", "1000", "1000"},
        {"\"RMB \"#,##0.00", "1000", "1000"},
        {"[DBNum2][$-804]General\"元整\"", "1000", "1000"},
        {"[$CNY] 0.00", "1000", "1000"},
        {"_ [$¥-804]* #,##0.00_ ;_ [$¥-804]* \\-#,##0.00_ ", "1000", "1000"},
        {"0.00_);[Red]\\(0.00\\)", "5", "5"},
        {"000\\-0000\\-0000", "13800001111", "13800001111"},
        {"0000 0000 0000", "622200001111", "622200001111"},
        /* the display alone is divided */
        {"0\\.0,\"万元\"", "230000", "230000"},
        {"0!.0,\"万元\"", "230000", "230000"},
        {"¥0\\.0000\"万\"", "230000", "230000"},
        {"#,##0.00,,\"百万元\"", "230000", "230000"},
        {"0\\.00,,\"亿元\"", "230000000", "230000000"},
        {"#,##0.0,\"K\"", "230000", "230000"},
        {"#,##0.00,", "230000", "230000"},
        {"[>=10000]0\\.0,\"万元\";0.00\"元\"", "230000", "230000"},
        /* what people see is no number, or another one */
        {"0.00,\"万元\"", "230000", SHEET_UNTOLD},
        {"[>=10000]0.00\"元\";0.00\"万元\"", "23", SHEET_UNTOLD},
        {"[=1]\"是\";[=0]\"否\"", "1", SHEET_UNTOLD},
        {"0\"年\"00\"月\"", "306", SHEET_UNTOLD},
        {"\"是\";;\"否\"", "0", SHEET_UNTOLD},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++)
        expect(all[i][1], sheet_format_parse(bytes_str(all[i][0])), SHEET_SINCE_1900, all[i][2]);
}

static void days_and_times(void **)
{
    static const char *const all[][3] = {
        {"yyyy/m/d h:mm", "46086.395833333336", "2026-03-05 09:30:00"},
        {"yyyy\\-mm\\-dd\\ hh:mm:ss", "46117.586909722224", "2026-04-05 14:05:09"},
        {"[$-F400]h:mm:ss AM/PM", "0.395833333333333", "09:30:00"},
        {"yyyy\"年\"m\"月\"d\"日\" h\"时\"mm\"分\"", "46086.395833333336", "2026-03-05 09:30:00"},
        {"[$-804]yyyy\"年\"m\"月\"d\"日\";@", "46086", "2026-03-05"},
        {"e/m/d", "46086", "2026-03-05"},
        {"e-m-d", "46086", "2026-03-05"},
        {"yyyy/m/d", "46086.999999", "2026-03-05"},
        {"yyyy/m/d h:mm AM/PM", "46086.99999999", "2026-03-06 00:00:00"},
        {"[Red]dddd, mmmm dd, yyyy", "46086", "2026-03-05"},
        {"m\"月\"d\"日\"", "46086", "3月5日"},
        {"yyyy\"年\"m\"月\"", "46086", "2026年3月"},
        {"mm:ss", "0.5", "12:00:00"},
        {"[h]:mm", "0.5", "12:00:00"},
        {"yyyy/m/d", "1", "1900-01-01"},
        {"yyyy/m/d", "59", "1900-02-28"},
        {"yyyy/m/d", "60", "1900-02-29"}, /* which there was not: refused as a date */
        {"yyyy/m/d", "61", "1900-03-01"},
        {"yyyy/m/d", "0", "1900-01-00"},
        {"yyyy/m/d", "2958465", "9999-12-31"},
        {"yyyy/m/d", "2958466", "####"},
        {"yyyy/m/d", "-1", "####"},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++)
        expect(all[i][1], sheet_format_parse(bytes_str(all[i][0])), SHEET_SINCE_1900, all[i][2]);
    expect("44624.395833333336", sheet_format_of_built_in_id(22), SHEET_SINCE_1904,
           "2026-03-05 09:30:00");
    expect("0", sheet_format_of_built_in_id(14), SHEET_SINCE_1904, "1904-01-01");
    expect("46086", sheet_format_of_built_in_id(31), SHEET_SINCE_1900, "2026-03-05");
    expect("46086", sheet_format_of_built_in_id(57), SHEET_SINCE_1900, "2026年3月");
    expect("46086", sheet_format_of_built_in_id(0), SHEET_SINCE_1900, "46086");
    expect("0.05", sheet_format_of_built_in_id(10), SHEET_SINCE_1900, "5%");
}

static void expect_shown(const char *value, const char *code, enum number_to_text_mode as,
                         const char *want)
{
    char                             out[SHEET_NUMBER_SIZE];
    const struct sheet_number_format f = sheet_format_parse(bytes_str(code));
    const struct bytes               got =
        sheet_number_format_as_text(bytes_str(value), &f, SHEET_SINCE_1900, as, out);
    if (!bytes_eq(got, bytes_str(want)))
        fail_msg("%s as %s: %.*s instead of %s", value, code, (int)got.n, (const char *)got.p,
                 want);
}

/* An amount has the places that people see, a version its zeros; nothing else changes. */
static void what_people_see(void **)
{
    expect_shown("37.4583333333333", "0.00", SHEET_AS_AMOUNT, "37.46");
    expect_shown("37.4549999999999997", "#,##0.00", SHEET_AS_AMOUNT, "37.46");
    expect_shown("999.999", "0.00_ ", SHEET_AS_AMOUNT, "1000");
    expect_shown("0.004", "0.00", SHEET_AS_AMOUNT, "0");
    expect_shown("0.006", "0.00", SHEET_AS_AMOUNT, "0.01");
    expect_shown("0.0004", "0.00", SHEET_AS_AMOUNT, "0");
    expect_shown("37.4583", "0.00", SHEET_AS_VALUE, "37.4583");
    expect_shown("37.4583", "General", SHEET_AS_AMOUNT, "37.4583");
    expect_shown("1234.56", "0", SHEET_AS_AMOUNT, "1234.56");
    expect_shown("1234.56", "0.0", SHEET_AS_AMOUNT, "1234.56");
    expect_shown("234567.891", "0.00,", SHEET_AS_AMOUNT, "234567.891");
    expect_shown("2026.1", "0.00", SHEET_AS_TEXT, "2026.10");
    expect_shown("6.1", "0.000", SHEET_AS_TEXT, "6.100");
    expect_shown("2026.1", "General", SHEET_AS_TEXT, "2026.1");
    expect_shown("1001", "0.00", SHEET_AS_TEXT, "1001");
    assert_int_equal(sheet_format_of_built_in_id(2).decimal_places, 2);
    assert_int_equal(sheet_format_of_built_in_id(4).decimal_places, 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(numbers_as_shown),
        cmocka_unit_test(units_stay_with_the_number),
        cmocka_unit_test(days_and_times),
        cmocka_unit_test(what_people_see),
    };
    RUN_TESTS(tests);
}
