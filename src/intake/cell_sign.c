#include "intake/cell_sign.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/ascii.h"
#include "base/err.h"
#include "base/text.h"

enum {
    SIGN_MAX = 24, /* A cell of more bytes than this is never a placeholder such as NULL or 无. */
    DAY_MAX = 24,
};

static bool is_ascii_letter(uint8_t c)
{
    return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
}

/* --- detecting placeholders such as NULL or N/A ----------------------------------------------- */

static const struct {
    struct bytes               text; /* The placeholder's text, in lowercase. */
    enum cell_placeholder_kind sign;
} signs[] = {
    {BYTES_LIT("null"), SIGN_PROGRAM},      {BYTES_LIT("\\n"), SIGN_PROGRAM},
    {BYTES_LIT("nan"), SIGN_PROGRAM},       {BYTES_LIT("nil"), SIGN_PROGRAM},
    {BYTES_LIT("undefined"), SIGN_PROGRAM}, {BYTES_LIT("/"), SIGN_PERSON},
    {BYTES_LIT("//"), SIGN_PERSON},         {BYTES_LIT("\\"), SIGN_PERSON},
    {BYTES_LIT("／"), SIGN_PERSON},         {BYTES_LIT("n/a"), SIGN_PERSON},
    {BYTES_LIT("n.a."), SIGN_PERSON},       {BYTES_LIT("none"), SIGN_PERSON},
    {BYTES_LIT("无"), SIGN_PERSON},         {BYTES_LIT("無"), SIGN_PERSON},
    {BYTES_LIT("暂无"), SIGN_PERSON},       {BYTES_LIT("没有"), SIGN_PERSON},
    {BYTES_LIT("空"), SIGN_PERSON},         {BYTES_LIT("空白"), SIGN_PERSON},
    {BYTES_LIT("空值"), SIGN_PERSON},       {BYTES_LIT("无数据"), SIGN_PERSON},
    {BYTES_LIT("无信息"), SIGN_PERSON},     {BYTES_LIT("暂缺"), SIGN_PERSON},
    {BYTES_LIT("缺失"), SIGN_PERSON},       {BYTES_LIT("未填"), SIGN_PERSON},
    {BYTES_LIT("未填写"), SIGN_PERSON},     {BYTES_LIT("未录入"), SIGN_PERSON},
    {BYTES_LIT("未登记"), SIGN_PERSON},     {BYTES_LIT("未提供"), SIGN_PERSON},
    {BYTES_LIT("未知"), SIGN_PERSON},       {BYTES_LIT("不详"), SIGN_PERSON},
    {BYTES_LIT("不适用"), SIGN_PERSON},     {BYTES_LIT("待补"), SIGN_PERSON},
    {BYTES_LIT("待补充"), SIGN_PERSON},     {BYTES_LIT("待填"), SIGN_PERSON},
    {BYTES_LIT("待定"), SIGN_PERSON},       {BYTES_LIT("同上"), SIGN_ABOVE},
    {BYTES_LIT("同前"), SIGN_ABOVE},        {BYTES_LIT("同上行"), SIGN_ABOVE},
    {BYTES_LIT("同上一行"), SIGN_ABOVE},    {BYTES_LIT("〃"), SIGN_ABOVE},
    {BYTES_LIT("″"), SIGN_ABOVE},           {BYTES_LIT("\""), SIGN_ABOVE},
    {BYTES_LIT("”"), SIGN_ABOVE},           {BYTES_LIT("''"), SIGN_ABOVE},
    {BYTES_LIT("ditto"), SIGN_ABOVE},
};

/* Strips one pair of enclosing brackets, as in (null), <NULL>, （空） or 【无】. */
static struct bytes strip_enclosing_brackets(struct bytes text)
{
    static const char *const pairs[][2] = {{"(", ")"},   {"<", ">"},   {"[", "]"},  {"{", "}"},
                                           {"（", "）"}, {"【", "】"}, {"〈", "〉"}};
    for (size_t i = 0; i < COUNT_OF(pairs); i++) {
        const struct bytes opens = bytes_str(pairs[i][0]), closes = bytes_str(pairs[i][1]);
        if (text.n > opens.n + closes.n && bytes_starts(text, opens) && bytes_ends(text, closes))
            return bytes_slice(text, opens.n, text.n - closes.n);
    }
    return text;
}

static bool is_dash(uint32_t rune)
{
    return rune == '-' || (rune >= 0x2010 && rune <= 0x2015) || rune == 0x2212 || rune == 0xff0d;
}

bool cell_sign_is_line(struct bytes text)
{
    for (size_t at = 0; at < text.n;)
        if (!is_dash(text_next_rune(text, &at))) return false;
    return text.n > 0;
}

/* A bit set for quickly ruling out that a cell is a Chinese placeholder such as 无 ("none"). It
 * holds the second UTF-8 byte of every such placeholder: 无 is e6 97 a0, so 0x97 is in the set. */
static const uint64_t second_bytes =
    1ULL << (0x80 & 63) | 1ULL << (0x84 & 63) | 1ULL << (0x88 & 63) | 1ULL << (0x90 & 63) |
    1ULL << (0x97 & 63) | 1ULL << (0x9a & 63) | 1ULL << (0x9c & 63) | 1ULL << (0xa9 & 63) |
    1ULL << (0xb2 & 63) | 1ULL << (0xb8 & 63) | 1ULL << (0xbc & 63) | 1ULL << (0xbe & 63);

/* Returns false if the cell's length or first bytes show that it is no placeholder such as NULL.
 * This rules out most cells quickly. */
static bool may_be_placeholder_text(struct bytes text)
{
    const uint8_t c = text.p[0];
    if (text.n > SIGN_MAX || ascii_is_digit(c)) return false;
    if (c < 0x80) return strchr("-/\\NnUuDd(<[{\"'", c) != NULL;
    return text.n >= 3 && (second_bytes >> (text.p[1] & 63) & 1) != 0;
}

enum cell_placeholder_kind cell_sign_of(struct bytes text)
{
    if (!may_be_placeholder_text(text)) return SIGN_VALUE;
    if (cell_sign_is_line(text)) return SIGN_PERSON;
    const struct bytes bare = strip_enclosing_brackets(text);
    for (size_t i = 0; i < COUNT_OF(signs); i++)
        if (signs[i].text.n == bare.n &&
            strncasecmp((const char *)signs[i].text.p, (const char *)bare.p, bare.n) == 0)
            return signs[i].sign;
    return SIGN_VALUE;
}

/* --- detecting values that are masked with * or x --------------------------------------------- */

static bool is_masking_character(uint32_t r)
{
    return r == '*' || r == 0xff0a /* full-width asterisk */ ||
           r == 0xd7 /* multiplication sign */ || r == 0x2217 /* asterisk operator */ ||
           r == 0x204e /* low asterisk */ || r == 0xfe61 /* small asterisk */ ||
           r == 0x2731 /* heavy asterisk */ || r == 0x25cf /* black circle */ ||
           r == 0x2588 /* full block */ || r == 0x25a0 /* black square */;
}

/* Quickly tests whether the text may be masked, as in 周*梅, by looking for '*' or the first UTF-8
 * byte of another masking character. */
static bool may_have_masking_character(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++) {
        const uint8_t c = text.p[i];
        if (c == '*' || c == 0xc3 || c == 0xe2 || c == 0xef) return true;
    }
    return false;
}

/* Returns true for text that is partly masked with two or more letters x, such as the name 周XX or
 * the house number 38xx号. */
static bool is_masked_with_x(struct bytes text)
{
    for (size_t from = 0, to; from < text.n; from = to + 1) {
        for (to = from; to < text.n && (is_ascii_letter(text.p[to]) || ascii_is_digit(text.p[to]));)
            to++;
        size_t at = from;
        while (at < to && ascii_is_digit(text.p[at])) at++;
        const size_t digits_end = at;
        while (at < to && (text.p[at] | 0x20) == 'x') at++;
        if (at == to && to - digits_end >= 2 && to - from < text.n) return true;
    }
    return false;
}

/* Returns true for a name anonymised with 某 ("a certain"), such as 周某, 周某某 or 张某梅. A
 * leading 某 does not count, since a firm may be called 某公司. */
static bool is_anonymised_name(struct bytes text)
{
    enum { CHARACTER = 3, NAME_MIN = 2 * CHARACTER, NAME_MAX = 4 * CHARACTER };
    const struct bytes some = BYTES_LIT("某");
    const size_t from = bytes_starts(text, some) && !bytes_ends(text, some) ? text.n : CHARACTER;
    return text.n >= NAME_MIN && text.n <= NAME_MAX &&
           memmem(text.p + from, text.n - from, some.p, some.n) != NULL;
}

bool cell_sign_is_masked(struct bytes text, enum masked_text is)
{
    if (may_have_masking_character(text))
        for (size_t at = 0; at < text.n;)
            if (is_masking_character(text_next_rune(text, &at))) return true;
    return (is == MASKED_NAME && is_anonymised_name(text)) ||
           (is != MASKED_NUMBER && is_masked_with_x(text));
}

/* --- detecting identifiers that a spreadsheet turned into dates ------------------------------- */

static bool consume_digits(struct bytes *text, size_t min_digits, size_t max_digits)
{
    size_t n = 0;
    while (n < max_digits && n < text->n && ascii_is_digit(text->p[n])) n++;
    if (n < min_digits) return false;
    *text = bytes_slice(*text, n, text->n);
    return true;
}

static bool consume_prefix(struct bytes *text, const char *prefix)
{
    const struct bytes w = bytes_str(prefix);
    if (!bytes_starts(*text, w)) return false;
    *text = bytes_slice(*text, w.n, text->n);
    return true;
}

static bool consume_english_month_name(struct bytes *text)
{
    static const char months[][4] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                     "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    for (size_t i = 0; i < COUNT_OF(months); i++)
        if (consume_prefix(text, months[i])) return true;
    return false;
}

/* Matches dates such as 12-Mar, Mar-12 and 12-Mar-26. */
static bool is_date_with_english_month(struct bytes text)
{
    struct bytes rest = text;
    if (consume_english_month_name(&rest))
        return consume_prefix(&rest, "-") && consume_digits(&rest, 1, 4) && rest.n == 0;
    if (!consume_digits(&rest, 1, 2) || !consume_prefix(&rest, "-") ||
        !consume_english_month_name(&rest))
        return false;
    return rest.n == 0 ||
           (consume_prefix(&rest, "-") && consume_digits(&rest, 2, 4) && rest.n == 0);
}

/* Matches dates such as 3月12日, 2026年3月 and 2026年3月12日. */
static bool is_chinese_style_date(struct bytes text)
{
    struct bytes rest = text, year = text;
    const bool   has_year = consume_digits(&year, 2, 4) && consume_prefix(&year, "年");
    if (has_year) rest = year;
    if (!consume_digits(&rest, 1, 2) || !consume_prefix(&rest, "月")) return false;
    if (rest.n == 0) return has_year;
    return consume_digits(&rest, 1, 2) && consume_prefix(&rest, "日") && rest.n == 0;
}

/* Matches complete dates such as 2026/3/12 and 2026-03-12 00:00:00. */
static bool is_complete_numeric_date(struct bytes text)
{
    struct bytes rest = text;
    if (!consume_digits(&rest, 4, 4) || rest.n == 0) return false;
    const char mark[] = {(char)rest.p[0], 0};
    if ((mark[0] != '/' && mark[0] != '-') || !consume_prefix(&rest, mark)) return false;
    if (!consume_digits(&rest, 1, 2) || !consume_prefix(&rest, mark) ||
        !consume_digits(&rest, 1, 2))
        return false;
    return rest.n == 0 || consume_prefix(&rest, " 0:00") || consume_prefix(&rest, " 00:00");
}

/* Quickly tests whether the text starts like a date, such as 12-Mar, Mar-12, 2026/3 or a Chinese
 * date. This rules out most identifiers. */
static bool starts_like_date(struct bytes text)
{
    size_t n = 0;
    if (text.n < 5 || text.n > DAY_MAX) return false;
    if (!ascii_is_digit(text.p[0])) return text.p[3] == '-';
    while (n < 4 && ascii_is_digit(text.p[n])) n++;
    const uint8_t c = text.p[n];
    return c == '-' || c == '/' || c >= 0x80;
}

enum made_day cell_sign_made_day(struct bytes text)
{
    if (!starts_like_date(text)) return MADE_NO_DAY;
    if (is_date_with_english_month(text) || is_chinese_style_date(text)) return MADE_DAY;
    return is_complete_numeric_date(text) ? MADE_DAY_LIKELY : MADE_NO_DAY;
}

/* --- removing the quotation marks around a cell ----------------------------------------------- */

/* Returns the quotation mark that the text begins or ends with, as tested by `starts_or_ends_with`,
 * or empty. */
static struct bytes find_quote_at_start_or_end(struct bytes text,
                                               bool (*starts_or_ends_with)(struct bytes,
                                                                           struct bytes))
{
    static const struct bytes marks[] = {
        BYTES_LIT("\""), BYTES_LIT("'"),  BYTES_LIT("‘"),  BYTES_LIT("’"),  BYTES_LIT("“"),
        BYTES_LIT("”"),  BYTES_LIT("「"), BYTES_LIT("」"), BYTES_LIT("『"), BYTES_LIT("』"),
        BYTES_LIT("＂"), BYTES_LIT("＇"), BYTES_LIT("〝"), BYTES_LIT("〞"), BYTES_LIT("〟"),
        BYTES_LIT("｢"),  BYTES_LIT("｣"),  BYTES_LIT("﹁"), BYTES_LIT("﹂"), BYTES_LIT("﹃"),
        BYTES_LIT("﹄"), BYTES_LIT("«"),  BYTES_LIT("»"),  BYTES_LIT("„"),  BYTES_LIT("`")};
    for (size_t i = 0; i < COUNT_OF(marks); i++)
        if (starts_or_ends_with(text, marks[i])) return marks[i];
    return (struct bytes){0};
}

struct bytes cell_sign_unquote(struct bytes cell)
{
    while (cell.n > 0 && !isalnum(cell.p[0])) {
        const struct bytes open = find_quote_at_start_or_end(cell, bytes_starts);
        const struct bytes close =
            open.n == 0 ? open : find_quote_at_start_or_end(cell, bytes_ends);
        if (close.n == 0 || cell.n <= open.n + close.n) break;
        const struct bytes inside = bytes_slice(cell, open.n, cell.n - close.n);
        if (memmem(inside.p, inside.n, close.p, close.n) != NULL) break;
        cell = inside;
    }
    return cell;
}
