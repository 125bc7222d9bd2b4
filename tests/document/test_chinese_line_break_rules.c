/* Where lines of forms may end: | stands at each such place of the expected text. */
#include "check.h"

#include "base/text.h"
#include "document/chinese_line_break_rules.h"

enum { RUNES_MAX = 128 };

static void expect(const char *marked)
{
    char         found[512] = "";
    struct bytes text = bytes_str(marked);
    uint32_t     runes[RUNES_MAX];
    bool         tied[RUNES_MAX];
    size_t       n = 0, length = 0;
    for (size_t at = 0; at < text.n;) {
        const uint32_t rune = text_next_rune(text, &at);
        if (rune != '|') runes[n++] = rune;
    }
    line_breaks_mark_forbidden(runes, n, tied);
    for (size_t i = 0, at = 0; i < n; i++) {
        if (i > 0 && !tied[i]) found[length++] = '|';
        while (marked[at] == '|') at++;
        const size_t from = at;
        (void)text_next_rune(text, &at);
        memcpy(found + length, marked + from, at - from);
        length += at - from;
    }
    found[length] = 0;
    assert_string_equal(found, marked);
}

static void numbers_stay_whole(void **)
{
    expect("欠|240,000.00元，|自|2026年12月1日|止");
    expect("年|利|率|6.525%|的，|4.35%/年");
    expect("加|135个基|点，|第1项、|第2项");
    expect("编|号|HT-20250910-0417，|电|话|15420260417。");
    expect("第六百七十五条、|第九条");
    expect("240,000.00元|（大写：|人民币贰拾肆万元整）");
    expect("1. 甲|乙；|2. 丙");
}

static void titles_and_marks(void **)
{
    expect("见|《保证合同》；|《利息计算表》。");
    expect("《最|高|人|民|法|院|关|于|适|用|〈中|华|人|民|共|和|国|民|事|诉|讼|法〉|的|解|释》");
    expect("其|其|格·娜|仁|（保|证|人），|住");
    expect("代|表|人/|负|责|人");
}

static void options_keep_their_boxes(void **)
{
    expect("类|型：|股份有限公司☑ |上市公司□");
    expect("国有☑|（控股☑ |参股□） |民营□");
    expect("是☑ |提前还款（加速到期）☑ / |解除合同□");
    expect("按|月|计|息、|到期一次性还本□");
    expect("短信☑15410000012 |微信□");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(numbers_stay_whole),
                                       cmocka_unit_test(titles_and_marks),
                                       cmocka_unit_test(options_keep_their_boxes)};
    RUN_TESTS(tests);
}
