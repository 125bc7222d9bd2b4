/* Signs for nothing, hidden parts and numbers that became days, and what only looks like them. */
#include "intake/cell_sign.h"

#include "base/err.h"
#include "check.h"

static void signs_for_nothing(void **)
{
    static const struct {
        enum cell_placeholder_kind want;
        const char                *cells[32];
    } rows[] = {
        {SIGN_PROGRAM, {"NULL", "null", "(null)", "<NULL>", "[null]", "\\N", "NaN", "undefined"}},
        {SIGN_PERSON, {"-",    "--",     "—",    "——",     "－", "/",    "／",     "\\",
                       "N/A",  "无",     "暂无", "（空）", "空", "不详", "【无】", "没有",
                       "未填", "待补充", "缺失", "不适用", "無", "−",    "‐"}},
        {SIGN_ABOVE, {"同上", "〃", "\"", "″", "同前", "（同上）"}},
        {SIGN_VALUE,
         {"无锡路1号", "NULL-1", "nanny", "-1", "LS-1", "空军大院3号", "无需担保", "0", "a/b",
          "周梅", "同上村12号", "- 1", "()", "N", "nada"}},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        for (const char *const *c = rows[i].cells; *c != NULL; c++)
            if (cell_sign_of(bytes_str(*c)) != rows[i].want) fail_msg("%s", *c);
}

static void hidden_parts(void **)
{
    static const char *const
        names[] = {"周*梅", "周＊",  "**梅", "周某",       "周某某",  "周XX",
                   "周xx",  "周×梅", "某某", "山东省****", "XX路1号", "槐荫巷38xx号"},
        *const numbers[] = {"JJ-****0001", "370***********091X", "JJ●●01"},
        *const whole[] = {"周梅",  "XXL服饰店", "Max Wu", "LS-2026-0001", "云汀市槐荫巷“甲”1—2号",
                          "Exxon", "周X",       "某公司", "某人",         "3XXL服饰店"};
    for (size_t i = 0; i < COUNT_OF(names); i++)
        if (!cell_sign_is_masked(bytes_str(names[i]), MASKED_NAME)) fail_msg("%s", names[i]);
    for (size_t i = 0; i < COUNT_OF(numbers); i++)
        if (!cell_sign_is_masked(bytes_str(numbers[i]), MASKED_NUMBER)) fail_msg("%s", numbers[i]);
    for (size_t i = 0; i < COUNT_OF(whole); i++)
        if (cell_sign_is_masked(bytes_str(whole[i]), MASKED_NAME)) fail_msg("%s", whole[i]);
    assert_false(cell_sign_is_masked(BYTES_LIT("JJ-XX-01"), MASKED_NUMBER));
    assert_false(cell_sign_is_masked(BYTES_LIT("云汀银（2026）某支1号"), MASKED_NUMBER));
}

static void numbers_that_became_days(void **)
{
    static const struct {
        const char   *cell;
        enum made_day want;
    } rows[] = {
        {"3月12日", MADE_DAY},
        {"12-Mar", MADE_DAY},
        {"Mar-12", MADE_DAY},
        {"12-Mar-26", MADE_DAY},
        {"2026年3月", MADE_DAY},
        {"2026年3月12日", MADE_DAY},
        {"2026/3/12", MADE_DAY_LIKELY},
        {"2026-03-12", MADE_DAY_LIKELY},
        {"2026-03-12 00:00:00", MADE_DAY_LIKELY},
        {"3-12", MADE_NO_DAY},
        {"LS-2026-0001", MADE_NO_DAY},
        {"2026-0001", MADE_NO_DAY},
        {"12-Marina", MADE_NO_DAY},
        {"3月", MADE_NO_DAY},
        {"20260312", MADE_NO_DAY},
        {"2026-03-12-01", MADE_NO_DAY},
        {"Mar-", MADE_NO_DAY},
        {"", MADE_NO_DAY},
        {"2026年第3号", MADE_NO_DAY},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        if (cell_sign_made_day(bytes_str(rows[i].cell)) != rows[i].want)
            fail_msg("%s", rows[i].cell);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(signs_for_nothing),
        cmocka_unit_test(hidden_parts),
        cmocka_unit_test(numbers_that_became_days),
    };
    RUN_TESTS(tests);
}
