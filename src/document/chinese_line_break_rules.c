#include "document/chinese_line_break_rules.h"

#include <string.h>

#include "base/ascii.h"

enum {
    /* The longest title of a law or document that is kept on one line, in characters including
     * 《》. */
    TITLE_MAX = 16,
    OPTION_MAX = 16, /* The longest option text that is kept with its checkbox. */
    CAPITALS_MIN = 3,
    WIDE_BLANK = 0x3000,
    MIDDLE_DOT = 0xb7,
};

static bool is_one_of(const uint32_t *list, uint32_t rune)
{
    for (; *list != 0; list++)
        if (*list == rune) return true;
    return false;
}

enum wide_punctuation_kind text_wide_punctuation_kind(uint32_t rune)
{
    if (rune < 0x2018) return MARK_NONE;
    if (is_one_of(U"（《〈“‘「『【〔", rune)) return MARK_OPENING;
    return is_one_of(U"，。、；：？！）》〉”’」』】〕", rune) ? MARK_CLOSING : MARK_NONE;
}

bool text_is_checkbox(uint32_t rune)
{
    return rune == 0x25a1 || rune == 0x2610 || rune == 0x2611;
}

/* Returns true for Latin letters, digits, and the punctuation inside numbers, addresses and
 * codes. */
static bool is_latin_word_character(uint32_t rune)
{
    return (rune > ' ' && rune < 0x7f && rune != '(' && rune != ')') ||
           (rune >= 0xc0 && rune < 0x250);
}

static bool may_not_begin_line(uint32_t rune)
{
    return rune == ' ' || rune == WIDE_BLANK || rune == MIDDLE_DOT || text_is_checkbox(rune) ||
           text_wide_punctuation_kind(rune) == MARK_CLOSING ||
           is_one_of(U"!%),.:;?]}…—％℃/×÷", rune);
}

static bool may_not_end_line(uint32_t rune)
{
    return rune == MIDDLE_DOT || text_wide_punctuation_kind(rune) == MARK_OPENING ||
           is_one_of(U"([{×÷￥¥第", rune);
}

/* Returns true if position `i` is inside a number or date, or between a number and its unit.
 * Examples: 240,000.00元 (yuan), 2026年9月1日 (a date), 6.525%/年 (per year). */
static bool is_within_number(const uint32_t *runes, size_t i)
{
    const uint32_t here = runes[i], before = runes[i - 1];
    const bool     after_unit = i >= 2 && ascii_is_digit(runes[i - 2]);
    if ((is_latin_word_character(before) || text_is_checkbox(before)) &&
        is_latin_word_character(here))
        return true;
    if (ascii_is_digit(before)) return is_one_of(U"元年月日天项笔页个期号时分秒份条款万亿", here);
    if (before == ' ') /* Do not break the line after a list number such as "2. ". */
        return i >= 3 && runes[i - 2] == '.' && ascii_is_digit(runes[i - 3]);
    if (before == '/') return here == U'年' && i >= 2 && runes[i - 2] == '%';
    return after_unit && ((is_one_of(U"年月", before) && ascii_is_digit(here)) || before == U'个');
}

static void forbid_breaks_in_range(bool *no_break_before, size_t from, size_t until)
{
    for (size_t i = from + 1; i < until; i++) no_break_before[i] = true;
}

static size_t skip_characters_in_list(const uint32_t *list, const uint32_t *runes, size_t from,
                                      size_t n)
{
    size_t i = from;
    while (i < n && is_one_of(list, runes[i])) i++;
    return i;
}

/* Returns the length of `pattern` if it occurs directly before runes[i], or else 0. */
static size_t length_of_pattern_ending_at(const uint32_t *pattern, const uint32_t *runes, size_t i)
{
    size_t n = 0;
    while (pattern[n] != 0) n++;
    return i >= n && memcmp(runes + i - n, pattern, n * sizeof *pattern) == 0 ? n : 0;
}

/* Keeps an amount in Chinese financial numerals unbroken, as in
 * （大写：人民币贰拾肆万叁仟玖佰肆拾壹元肆角壹分）. */
static void keep_amounts_in_words_unbroken(const uint32_t *runes, size_t n, bool *no_break_before)
{
    for (size_t i = 0; i < n; i++) {
        if (!is_one_of(U"零壹贰叁肆伍陆柒捌玖", runes[i])) continue;
        const size_t end =
            skip_characters_in_list(U"零壹贰叁肆伍陆柒捌玖拾佰仟万亿元角分整", runes, i, n);
        size_t start = i - length_of_pattern_ending_at(U"人民币", runes, i);
        forbid_breaks_in_range(
            no_break_before, start - length_of_pattern_ending_at(U"（大写：", runes, start), start);
        if (end - i >= CAPITALS_MIN) forbid_breaks_in_range(no_break_before, start, end);
        i = end - 1;
    }
}

/* Prevents line breaks inside a statute's article number, such as 第六百七十五条 (Article 675). */
static void keep_statute_articles_unbroken(const uint32_t *runes, size_t n, bool *no_break_before)
{
    for (size_t i = 0; i < n; i++) {
        if (runes[i] != U'第') continue;
        const size_t end =
            skip_characters_in_list(U"一二三四五六七八九十百千零〇", runes, i + 1, n);
        if (end < n && end > i + 1 && is_one_of(U"条款项", runes[end]))
            forbid_breaks_in_range(no_break_before, i, end + 1);
    }
}

static void keep_short_titles_unbroken(const uint32_t *runes, size_t n, bool *no_break_before)
{
    for (size_t i = 0; i < n; i++) {
        size_t end = i;
        if (runes[i] != U'《') continue;
        while (end < n && end < i + TITLE_MAX && runes[end] != U'》') end++;
        if (end < n && end < i + TITLE_MAX) forbid_breaks_in_range(no_break_before, i, end + 1);
    }
}

/* Returns the index at which the label of the checkbox at index `box` starts. A label precedes its
 * checkbox, and starts after a space, another checkbox or a punctuation mark. Punctuation inside
 * brackets does not count, as in "early repayment（acceleration）☑". */
static size_t checkbox_label_start(const uint32_t *runes, size_t box)
{
    size_t open = 0, i = box;
    for (; i > 0 && box - i < OPTION_MAX; i--) {
        const uint32_t before = runes[i - 1];
        if (before == U'）') open++;
        else if (before == U'（' && open > 0) open--;
        else if (open == 0 && (before == ' ' || before == WIDE_BLANK || text_is_checkbox(before) ||
                               text_wide_punctuation_kind(before) != MARK_NONE))
            return i;
    }
    return i == 0 ? 0 : box - 1;
}

void line_breaks_mark_forbidden(const uint32_t *runes, size_t n, bool *no_break_before)
{
    if (n == 0) return;
    no_break_before[0] = false;
    for (size_t i = 1; i < n; i++)
        no_break_before[i] = may_not_begin_line(runes[i]) || may_not_end_line(runes[i - 1]) ||
                             is_within_number(runes, i);
    keep_amounts_in_words_unbroken(runes, n, no_break_before);
    keep_statute_articles_unbroken(runes, n, no_break_before);
    keep_short_titles_unbroken(runes, n, no_break_before);
    for (size_t i = 1; i < n; i++)
        if (text_is_checkbox(runes[i]))
            forbid_breaks_in_range(no_break_before, checkbox_label_start(runes, i), i + 1);
}
