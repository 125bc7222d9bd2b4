#include "litigation/judged/court_document_figures.h"

#include <string.h>

#include "base/text.h"
#include "litigation/json_value_parsers.h"

/* Numbers are read as fixed-point values in units of 10⁻¹². A number is capped at NUMBER_MAX, which
 * is larger than any figure that can be entered in a form. */
#define ONE        ((exact)RATE_WHOLE)
#define NUMBER_MAX (ONE * RATE_WHOLE * 100)

/* Removes from *rest the first of `prefixes` that it begins with. Returns that word's position in
 * the list, from 1, or 0 if none matches. */
static int consume_listed_prefix(struct bytes *rest, const char *const *prefixes)
{
    for (int i = 0; prefixes[i] != NULL; i++) {
        if (!bytes_starts(*rest, bytes_str(prefixes[i]))) continue;
        *rest = bytes_slice(*rest, strlen(prefixes[i]), rest->n);
        return i + 1;
    }
    return 0;
}
#define TAKE(rest, ...) consume_listed_prefix(rest, (const char *const[]){__VA_ARGS__, NULL})

static bool is_digit_at(struct bytes text, size_t at)
{
    return at < text.n && text.p[at] >= '0' && text.p[at] <= '9';
}

static size_t count_digits(struct bytes text, size_t from)
{
    size_t end = from;
    while (is_digit_at(text, end)) end++;
    return end - from;
}

static exact multiply_add_saturating(exact number, int64_t factor, exact more)
{
    return number >= NUMBER_MAX ? NUMBER_MAX : number * factor + more;
}

/* --- parsing numbers -------------------------------------------------------------------------- */

/* Whether the text at `at` starts a separate figure, such as the next cell of a table. It does if
 * it has its own decimal point, or is a year. */
static bool text_starts_new_number_at(struct bytes text, size_t at)
{
    const size_t digits = count_digits(text, at);
    if (digits == 4 && bytes_starts(bytes_slice(text, at + digits, text.n), BYTES_LIT("年")))
        return true;
    while (is_digit_at(text, at) || (at < text.n && text.p[at] == ',' && is_digit_at(text, at + 1)))
        at++;
    return is_digit_at(text, at + 1) && text.p[at] == '.';
}

/* Reads a number in Arabic digits. In a numbered list, the dot after "1" or "12" is not taken for a
 * decimal point if a separate figure follows. */
static exact parse_decimal_number(struct bytes *rest)
{
    exact  number = 0, place = ONE;
    size_t at = 0;
    for (; is_digit_at(*rest, at); at++) {
        number = multiply_add_saturating(number, 10, (rest->p[at] - '0') * ONE);
        if (is_digit_at(*rest, at + 2) && (rest->p[at + 1] == ',' || rest->p[at + 1] == ' ')) at++;
    }
    if (is_digit_at(*rest, at + 1) && rest->p[at] == '.' &&
        (at > strlen("12") || !text_starts_new_number_at(*rest, at + 1)))
        for (at++; is_digit_at(*rest, at); at++) {
            place /= 10;
            number += (rest->p[at] - '0') * place;
            if (is_digit_at(*rest, at + 2) && rest->p[at + 1] == ' ' &&
                !text_starts_new_number_at(*rest, at + 2))
                at++;
        }
    *rest = bytes_slice(*rest, at, rest->n);
    return number;
}

/* Reads one Chinese digit from *rest and returns its value, or -1 if there is none. */
static int parse_chinese_digit(struct bytes *rest)
{
    if (TAKE(rest, "〇", "○", "零", "Ο")) return 0;
    if (TAKE(rest, "两")) return 2;
    const int plain = TAKE(rest, "一", "二", "三", "四", "五", "六", "七", "八", "九");
    const int digit =
        plain != 0 ? plain : TAKE(rest, "壹", "贰", "叁", "肆", "伍", "陆", "柒", "捌", "玖");
    return digit != 0 ? digit : -1;
}

/* Reads a number without multipliers, in Arabic or Chinese digits, such as "1.5", "二〇二六" (2026)
 * or "六点五" (6.5). In a year, the letter O or the digit 0 may stand for 〇. Returns -1 if *rest
 * does not begin with a digit. */
static exact parse_digit_sequence(struct bytes *rest)
{
    if (is_digit_at(*rest, 0)) return parse_decimal_number(rest);
    if (TAKE(rest, "二O二", "二0二")) {
        const int last = parse_chinese_digit(rest);
        return (2020 + (last < 0 ? 0 : last)) * ONE;
    }
    exact number = -1;
    for (int d; (d = parse_chinese_digit(rest)) >= 0;)
        number = multiply_add_saturating(number < 0 ? 0 : number, 10, d * ONE);
    if (!TAKE(rest, "点")) return number;
    exact place = ONE;
    for (int d; (d = parse_chinese_digit(rest)) >= 0;) {
        place /= 10;
        number = (number < 0 ? 0 : number) + d * place;
    }
    return number;
}

/* Reads a Chinese multiplier such as 十 or 万 from *rest and returns its value, or 0 if none. */
static int64_t parse_chinese_multiplier(struct bytes *rest)
{
    static const int64_t units[] = {0, 10, 10, 100, 100, 1000, 1000, 10000, 100000000};
    struct bytes         after = *rest;
    const int64_t unit = units[TAKE(&after, "十", "拾", "百", "佰", "千", "仟", "万", "亿")];
    if (bytes_starts(after, BYTES_LIT("分之"))) return 0;
    *rest = after;
    return unit;
}

/* Reads a number with Chinese multipliers, such as "30.5万" (305,000) or "三十万零五百" (300,500).
 * Returns -1 if there is no number. */
static exact parse_number_with_multipliers(struct bytes *rest)
{
    exact total = 0, section = 0;
    exact digits = parse_digit_sequence(rest);
    if (digits < 0 && !bytes_starts(*rest, BYTES_LIT("十")) &&
        !bytes_starts(*rest, BYTES_LIT("拾")))
        return -1;
    for (int64_t unit;
         total + section < NUMBER_MAX && (unit = parse_chinese_multiplier(rest)) != 0;) {
        if (unit < 10000) {
            section += multiply_add_saturating(digits < 0 ? ONE : digits, unit, 0);
        } else {
            total += multiply_add_saturating(section + (digits < 0 ? 0 : digits), unit, 0);
            section = 0;
        }
        digits = parse_digit_sequence(rest);
    }
    return total + section + (digits < 0 ? 0 : digits);
}

/* --- scanning for amounts, rates and dates ---------------------------------------------------- */

struct figure_scanner_state {
    struct bytes            rest;
    int                     year; /* the year of the last date read, for dates that omit theirs */
    struct document_figures found;
    struct memory_pool     *pool;
};

static void add_figure(struct figure_scanner_state *s, enum figure_kind kind, exact value)
{
    const struct document_figure figure = {kind, value};
    POOL_APPEND(s->pool, s->found, &figure);
}

static int small_integer_or_zero(exact number)
{
    return number > 0 && number % ONE == 0 && number < 10000 * ONE ? (int)(number / ONE) : 0;
}

static void add_date_figure(struct figure_scanner_state *s, struct date day)
{
    if (date_is_real(day) && input_date_is_in_accepted_years(day))
        add_figure(s, FIGURE_DAY, date_to_days(day));
}

/* Reads a date such as "2026-09-30", "2026.9.30" or "2026/9/30". Returns false if there is none. */
static bool scan_numeric_date(struct figure_scanner_state *s)
{
    int    parts[3] = {0};
    size_t at = 0;
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        const size_t n = count_digits(s->rest, at);
        if (i == 0 ? n != 4 : n < 1 || n > 2) return false;
        for (const size_t end = at + n; at < end; at++)
            parts[i] = parts[i] * 10 + s->rest.p[at] - '0';
        if (i < 2 && (at == s->rest.n || strchr("-./", s->rest.p[at++]) == NULL)) return false;
    }
    s->rest = bytes_slice(s->rest, at, s->rest.n);
    add_date_figure(s, (struct date){parts[0], parts[1], parts[2]});
    return true;
}

static void scan_day_of_month(struct figure_scanner_state *s, int month)
{
    struct bytes after = s->rest;
    const int    day = small_integer_or_zero(parse_number_with_multipliers(&after));
    if (!TAKE(&after, "日", "号")) return;
    s->rest = after;
    add_date_figure(s, (struct date){s->year, month, day});
}

/* Reads the tenths and hundredths that follow 元 (yuan) in an amount, such as "伍角" (0.50) or
 * "零肆分" (0.04). */
static exact parse_fraction_of_yuan(struct bytes *rest)
{
    exact change = 0;
    for (int i = 0; i < 2; i++) {
        struct bytes after = *rest;
        const exact  digit = parse_digit_sequence(&after);
        const int    unit = digit < 0 ? 0 : TAKE(&after, "角", "分");
        if (unit == 0) break;
        change += digit / (unit == 1 ? 10 : 100);
        *rest = after;
    }
    return change;
}

/* Reads the unit after a number, which shows whether the number is an amount, a rate or part of a
 * date. Arabic digits without a unit are an amount, as in a table. */
static void classify_number_by_unit(struct figure_scanner_state *s, exact number, bool is_in_digits)
{
    static const int wholes[] = {0, 100, 1000, 10000, 10000, 10000, 10000, 10000};
    const int whole = wholes[TAKE(&s->rest, "%", "‰", "‱", "个基点", "基点", "BP", "bp")];
    if (whole != 0) {
        add_figure(s, FIGURE_RATE, number / whole);
    } else if (TAKE(&s->rest, "倍")) {
        add_figure(s, FIGURE_MULTIPLE, number);
    } else if (TAKE(&s->rest, "年")) {
        if (small_integer_or_zero(number) >= INPUT_YEAR_FIRST)
            s->year = small_integer_or_zero(number);
    } else if (TAKE(&s->rest, "月")) {
        scan_day_of_month(s, small_integer_or_zero(number));
    } else if (TAKE(&s->rest, "元", "圆")) {
        number += parse_fraction_of_yuan(&s->rest);
        if (number % (ONE / 100) == 0) add_figure(s, FIGURE_SUM, number / (ONE / 100));
    } else if (is_in_digits && number % (ONE / 100) == 0 &&
               !TAKE(&s->rest, "日", "天", "号", "条", "款", "项", "期", "个", "、", ")")) {
        add_figure(s, FIGURE_SUM, number / (ONE / 100));
    }
}

static void scan_amount_rate_or_date(struct figure_scanner_state *s)
{
    static const int wholes[] = {0, 100, 1000, 10000};
    if (TAKE(&s->rest, "LPR", "lpr", "贷款市场报价利率")) add_figure(s, FIGURE_LPR, 0);
    if (scan_numeric_date(s)) return;
    const int   whole = wholes[TAKE(&s->rest, "百分之", "千分之", "万分之")];
    const bool  is_in_digits = is_digit_at(s->rest, 0);
    const exact number = parse_number_with_multipliers(&s->rest);
    if (number >= 0 && whole != 0) add_figure(s, FIGURE_RATE, number / whole);
    else if (number >= 0) classify_number_by_unit(s, number, is_in_digits);
}

struct document_figures document_figures_in_text(struct bytes text, struct memory_pool *pool)
{
    struct figure_scanner_state s = {text, .pool = pool};
    while (s.rest.n > 0) {
        const size_t before = s.rest.n;
        size_t       skipped = 0;
        scan_amount_rate_or_date(&s);
        if (s.rest.n == before) (void)text_next_rune(s.rest, &skipped);
        s.rest = bytes_slice(s.rest, skipped, s.rest.n);
    }
    return s.found;
}

bool document_figures_contain(struct document_figures list, struct document_figure sought)
{
    POOL_EACH(one, list)
        if (one->kind == sought.kind && one->value == sought.value) return true;
    return false;
}
