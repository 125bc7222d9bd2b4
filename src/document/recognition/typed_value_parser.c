#include "document/recognition/typed_value_parser.h"

#include "base/ascii.h"
#include "base/date.h"
#include "base/money.h"
#include "document/recognition/substring_search.h"

static const struct {
    const char *word;
    bool        goes_on;
} forms[] = {
#define VALUE_FORM_ROW(name, word, goes_on) {word, goes_on},
    VALUE_FORMS(VALUE_FORM_ROW)
#undef VALUE_FORM_ROW
};

const char *value_format_name(enum value_format form)
{
    return forms[form].word;
}

enum value_format value_format_from_name(struct bytes word)
{
    for (enum value_format f = 0; f < VALUE_FORMS_N; f++)
        if (bytes_eq(word, bytes_str(forms[f].word))) return f;
    return VALUE_FORMS_N;
}

bool value_format_may_span_lines(enum value_format form)
{
    return forms[form].goes_on;
}

void value_found_in_text_fini(struct value_found_in_text *v)
{
    buf_fini(&v->text);
}

/* Returns the length of the first of `texts` that occurs at offset `at`, or 0 if none does. */
static size_t match_any_text_at(struct bytes text, size_t at, const char *const *texts, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const struct bytes t = bytes_str(texts[i]);
        if (bytes_starts(bytes_slice(text, at, text.n), t)) return t.n;
    }
    return 0;
}

/* --- Finding dates in OCR text ---------------------------------------------------------------- */

/* Skips spaces and parses up to `max` digits at *at. Returns the number of digits. */
static size_t parse_digits(struct bytes text, size_t *at, size_t max, int *out)
{
    size_t n = 0;
    while (*at < text.n && text.p[*at] == ' ') (*at)++;
    for (*out = 0; *at < text.n && ascii_is_digit(text.p[*at]) && n < max; (*at)++, n++)
        *out = *out * 10 + (text.p[*at] - '0');
    return n;
}

static bool parse_date_in_digits(struct bytes text, size_t *at, struct date *d)
{
    static const char *const parts[] = {"年", "月", "-", "－", ".", "．", "/", "·", "。"};
    size_t                   n;
    if (parse_digits(text, at, 4, &d->year) != 4) return false;
    while (*at < text.n && text.p[*at] == ' ') (*at)++;
    if ((n = match_any_text_at(text, *at, parts, COUNT_OF(parts))) ==
        0) { /* The date has no separators, as in 20260321. */
        if (parse_digits(text, at, 2, &d->month) != 2 || parse_digits(text, at, 2, &d->day) != 2)
            return false;
        return date_is_real(*d);
    }
    *at += n;
    if (parse_digits(text, at, 2, &d->month) == 0) return false;
    while (*at < text.n && text.p[*at] == ' ') (*at)++;
    if ((n = match_any_text_at(text, *at, parts, COUNT_OF(parts))) == 0) return false;
    *at += n;
    if (parse_digits(text, at, 2, &d->day) == 0) return false;
    *at += match_any_text_at(text, *at, (const char *const[]){"日", "号"}, 2);
    return date_is_real(*d);
}

/* Parses a number in Chinese numerals, such as 二〇二一 (2021) or 二十七 (27), followed by one of
 * `units`. Returns 0 on failure. */
static int parse_chinese_numerals(struct bytes text, size_t *at, const char *const *units,
                                  size_t units_n)
{
    static const char *const figures[] = {"〇", "一", "二", "三", "四", "五", "六", "七",
                                          "八", "九", "十", "零", "○",  "O",  "0"};
    enum { TEN = 10, NUMBER_MAX = 9999 };
    int  number = 0;
    bool has_ten = false;
    for (size_t i = 0, n; i < COUNT_OF(figures) && number <= NUMBER_MAX; i++) {
        if ((n = match_any_text_at(text, *at, figures + i, 1)) == 0) continue;
        const int figure = i > TEN ? 0 : (int)i;
        if (figure == TEN) number = TEN * (number == 0 ? 1 : number), has_ten = true;
        else number = has_ten ? number + figure : TEN * number + figure;
        *at += n, i = (size_t)-1;
    }
    const size_t unit = match_any_text_at(text, *at, units, units_n);
    *at += unit;
    return unit == 0 ? 0 : number;
}

static bool parse_chinese_numeral_date(struct bytes text, size_t *at, struct date *d)
{
    enum { YEAR_MIN = 1900 };
    static const char *const units[] = {"年", "月", "日", "号"};
    d->year = parse_chinese_numerals(text, at, units, 1);
    d->month = d->year < YEAR_MIN ? 0 : parse_chinese_numerals(text, at, units + 1, 1);
    d->day = d->month == 0 ? 0 : parse_chinese_numerals(text, at, units + 2, 2);
    return d->day > 0 && date_is_real(*d);
}

/* Finds the date with index `index` (from 0) among the dates in `text`. */
static enum gz_err find_date(struct bytes text, unsigned index, struct value_found_in_text *v)
{
    for (size_t i = 0; i < text.n; i++) {
        size_t      at = i;
        struct date d;
        char        digits[DATE_TEXT_SIZE];
        if (ascii_is_digit(text.p[i]) && i > 0 && ascii_is_digit(text.p[i - 1])) continue;
        if (!(ascii_is_digit(text.p[i]) ? parse_date_in_digits
                                        : parse_chinese_numeral_date)(text, &at, &d))
            continue;
        if (index-- == 0) {
            v->from = i, v->to = at;
            return buf_add_str(&v->text, date_encode(d, digits));
        }
        i = at - 1;
    }
    return GZ_MISSING;
}

static enum gz_err find_literal_text(struct bytes text, const char *literal,
                                     struct value_found_in_text *v)
{
    const uint8_t *at = text_find_substring(text, bytes_str(literal));
    if (at == NULL) return GZ_MISSING;
    v->from = (size_t)(at - text.p), v->to = v->from + strlen(literal);
    return buf_add_str(&v->text, literal);
}

static enum gz_err find_expiry_date(struct bytes text, struct value_found_in_text *v)
{
    if (find_literal_text(text, "长期", v) == GZ_OK) return GZ_OK;
    return find_date(text, 1, v);
}

/* --- Finding identity, account and other numbers in OCR text ---------------------------------- */

/* Maps a letter that OCR confuses with a digit to that digit. Used for identity numbers and credit
 * codes, in which the letter cannot occur. */
static uint8_t correct_misread_digit(uint8_t c)
{
    static const char taken[][2] = {{'O', '0'}, {'o', '0'}, {'Q', '0'}, {'D', '0'}, {'I', '1'},
                                    {'l', '1'}, {'|', '1'}, {'i', '1'}, {'Z', '2'}, {'z', '2'},
                                    {'S', '5'}, {'s', '5'}, {'B', '8'}, {'x', 'X'}};
    for (size_t i = 0; i < COUNT_OF(taken); i++)
        if (c == (uint8_t)taken[i][0]) return (uint8_t)taken[i][1];
    return c;
}

static uint8_t correct_credit_code_character(uint8_t c)
{
    if (c == 'O' || c == 'o' || c == 'I' || c == 'l' || c == 'Z' || c == 'z' || c == 'S' ||
        c == 's')
        return correct_misread_digit(c);
    return c >= 'a' && c <= 'z' ? (uint8_t)(c - 'a' + 'A') : c;
}

static bool is_id_number_character(uint8_t c)
{
    return ascii_is_digit(c) || c == 'X';
}

static bool is_credit_code_character(uint8_t c)
{
    return ascii_is_digit(c) || (c >= 'A' && c <= 'Z');
}

static bool is_space_or_dot(uint8_t c)
{
    return c == ' ' || c == '.';
}

/* Finds an 18-character identity number or credit code. `correct` fixes a misread character, and
 * `is_allowed` then says whether the code may contain it. Spaces and dots inside the code are
 * skipped. */
static enum gz_err find_18_char_code(struct bytes text, uint8_t (*correct)(uint8_t),
                                     bool (*is_allowed)(uint8_t), struct value_found_in_text *v)
{
    enum { SIZE = 18 };
    for (size_t i = 0; i < text.n; i++) {
        uint8_t found[SIZE];
        size_t  n = 0, at = i;
        if (is_space_or_dot(text.p[i]) || (i > 0 && is_allowed(correct(text.p[i - 1])))) continue;
        for (; at < text.n && n < SIZE &&
               (is_space_or_dot(text.p[at]) || is_allowed(correct(text.p[at])));
             at++)
            if (!is_space_or_dot(text.p[at])) found[n++] = correct(text.p[at]);
        if (n < SIZE || (at < text.n && is_allowed(correct(text.p[at])))) continue;
        v->from = i, v->to = at;
        return buf_add(&v->text, BYTES_OF(found));
    }
    return GZ_MISSING;
}

static enum gz_err find_phone(struct bytes text, struct value_found_in_text *v)
{
    enum { MOBILE = 11 };
    for (size_t i = 0; i < text.n; i++) {
        size_t n = i;
        if (!ascii_is_digit(text.p[i])) continue;
        while (n < text.n && (ascii_is_digit(text.p[n]) || text.p[n] == '-')) n++;
        if (n - i >= MOBILE && n - i <= MOBILE + 2 && (text.p[i] == '1' || text.p[i] == '0')) {
            v->from = i, v->to = n;
            return buf_add(&v->text, bytes_slice(text, i, n));
        }
        i = n;
    }
    return GZ_MISSING;
}

/* Returns the end of the digit groups that start at `at`, as in 6222 0212 3456 789, or `at` if
 * there are none. */
static size_t end_of_digit_groups(struct bytes text, size_t at)
{
    enum { GROUP = 4 };
    for (size_t end = at, n;; end++) {
        for (n = 0; end < text.n && (ascii_is_digit(text.p[end]) || text.p[end] == '*'); end++) n++;
        if (n == 0) return end == at ? at : end - 1;
        if (n % GROUP != 0 || end == text.n || text.p[end] != ' ') return end;
    }
}

/* Finds a contract or account number. It runs up to a separator and needs only one digit, since
 * contract numbers can hold letters and bracketed text. */
static enum gz_err find_contract_or_account_no(struct bytes text, struct value_found_in_text *v)
{
    static const char *const ends[] = {" ", "，", "。", "；", "、", "）的", ")的", ",", ";", "》"};
    size_t                   from = 0;
    while (from < text.n && match_any_text_at(text, from, ends, COUNT_OF(ends)) > 0) from++;
    size_t to = end_of_digit_groups(text, from);
    while (to < text.n && match_any_text_at(text, to, ends, COUNT_OF(ends)) == 0) to++;
    bool has_digit = false;
    for (size_t i = from; i < to; i++) has_digit |= ascii_is_digit(text.p[i]);
    if (!has_digit) return GZ_MISSING;
    v->from = from, v->to = to;
    for (size_t i = from; i < to; i++)
        if (text.p[i] != ' ') TRY(buf_add_byte(&v->text, text.p[i]));
    return GZ_OK;
}

/* --- Finding amounts of money and interest rates in OCR text ---------------------------------- */

static enum gz_err write_fen_as_yuan(uint64_t fen, struct buf *out)
{
    /* The largest amount, in fen (0.01 yuan), that money_decode accepts. */
    static const uint64_t fen_max = 1000000000000000;
    char                  digits[MONEY_TEXT_SIZE];
    if (fen > fen_max) return GZ_MISSING;
    return buf_add_str(out, money_encode(money_of_fen((int64_t)fen), digits));
}

/* A parsed amount such as 480,000.00: its value in fen, its end offset and its decimal places. */
struct parsed_amount {
    uint64_t fen;
    size_t   end, places;
};

static struct parsed_amount parse_amount_in_digits(struct bytes text, size_t at)
{
    enum { DIGITS_MAX = 13 };
    static const char *const commas[] = {",", "，"};
    struct parsed_amount     f = {0};
    bool                     is_behind = false;
    for (size_t digits = 0; at < text.n && digits < DIGITS_MAX;) {
        const size_t comma = match_any_text_at(text, at, commas, COUNT_OF(commas));
        const size_t next = comma > 0 ? at + comma : at + 1;
        const bool   has_next = next < text.n && ascii_is_digit(text.p[next]);
        if (ascii_is_digit(text.p[at]) && f.places < 2) {
            f.fen = f.fen * 10 + (text.p[at] - '0');
            f.places += is_behind, digits++;
        } else if (text.p[at] == '.' && has_next && !is_behind) is_behind = true;
        else if (comma == 0 || !has_next || is_behind) break;
        at = next;
    }
    for (size_t i = f.places; i < 2; i++) f.fen *= 10;
    f.end = at;
    return f;
}

/* Returns true if ¥, or a common misreading of it, ends at offset `at`. */
static bool has_yuan_sign(struct bytes text, size_t at)
{
    static const char *const signs[] = {"¥", "￥", "Y", "羊", "RMB"};
    for (size_t i = 0; i < COUNT_OF(signs); i++) {
        const struct bytes sign = bytes_str(signs[i]);
        if (at >= sign.n && bytes_eq(bytes_slice(text, at - sign.n, at), sign)) return true;
    }
    return false;
}

/* Finds an amount of money such as ¥480,000.00 or 480000 元 (yuan), also in units of 万元 (10,000
 * yuan). A bare integer is ignored, because it may be a clause number. */
static enum gz_err find_money(struct bytes text, struct value_found_in_text *v)
{
    static const char *const units[] = {"万元", "万", "元", "圆", "%", "％"};
    for (size_t i = 0; i < text.n; i++) {
        if (!ascii_is_digit(text.p[i])) continue;
        const struct parsed_amount f = parse_amount_in_digits(text, i);
        const size_t               wan = match_any_text_at(text, f.end, units, 2);
        const size_t               yuan = match_any_text_at(text, f.end, units + 2, 2);
        const bool                 is_rate = match_any_text_at(text, f.end, units + 4, 2) > 0;
        const bool                 is_day =
            f.end + 1 < text.n && text.p[f.end] == '.' &&
            ascii_is_digit(text.p[f.end + 1]); /* A second dot means a date, such as 2026.11.15. */
        if (!is_rate && !is_day &&
            (wan > 0 || yuan > 0 || f.places == 2 || has_yuan_sign(text, i))) {
            v->from = i, v->to = f.end + wan + yuan;
            return write_fen_as_yuan(wan > 0 ? f.fen * 10000 : f.fen, &v->text);
        }
        i = f.end;
    }
    return GZ_MISSING;
}

static const struct {
    const char *text;
    /* The meaning of this Chinese numeral character:
     * - 0 to 9: a digit;
     * - 11: a character to ignore;
     * - negative: a currency unit in fen, such as -100 for the yuan;
     * - any other value: a multiplier. */
    int64_t     value;
} capitals[] = {
    {"零", 0},   {"〇", 0},    {"壹", 1},     {"贰", 2},         {"叁", 3},    {"肆", 4},
    {"伍", 5},   {"陆", 6},    {"柒", 7},     {"捌", 8},         {"玖", 9},    {"拾", 10},
    {"佰", 100}, {"仟", 1000}, {"万", 10000}, {"亿", 100000000}, {"元", -100}, {"圆", -100},
    {"角", -10}, {"分", -1},   {"整", 11},    {"正", 11},
};

/* Looks up the character at `at` in the table of Chinese financial numerals (壹, 贰, …). Returns
 * its index, or the table's size if it is not listed, and sets *n to its length in bytes. */
static size_t find_financial_numeral_index(struct bytes text, size_t at, size_t *n)
{
    size_t i = 0;
    for (; i < COUNT_OF(capitals); i++)
        if ((*n = match_any_text_at(text, at, &capitals[i].text, 1)) > 0) break;
    return i;
}

static const int64_t yuan_max = 10000000000;

/* Applies the multiplier 万 (ten thousand) or 亿 (hundred million) in a Chinese numeral. 万
 * multiplies only the digits since the last such multiplier, and 亿 everything before it. Returns 0
 * if there is nothing to multiply. */
static int64_t apply_chinese_numeral_multiplier(int64_t earlier_total, int64_t current_group,
                                                int64_t multiplier)
{
    const int64_t kept = multiplier == 10000 ? earlier_total : 0,
                  times = earlier_total - kept + current_group;
    return times == 0 ? 0 : kept + times * multiplier;
}

enum gz_err financial_numerals_to_fen(struct bytes text, int64_t *fen)
{
    /* `section` is the value read since the last multiplier 万 (ten thousand) or 亿 (hundred
     * million). */
    int64_t sum = 0, part = 0, section = 0, digit = 0;
    bool    has_unit = false;
    for (size_t at = 0, n = 0; at < text.n; at += n) {
        const size_t i = find_financial_numeral_index(text, at, &n);
        if (i == COUNT_OF(capitals) || part > yuan_max || sum > yuan_max * 100) return GZ_MALFORMED;
        const int64_t v = capitals[i].value;
        if (v == 11) continue;
        if (v >= 0 && v < 10) digit = v;
        else if (v < 0) {
            sum += (part + section + digit) * -v;
            part = section = digit = 0, has_unit = true;
        } else if (v < 10000) section += (digit == 0 ? 1 : digit) * v, digit = 0;
        else {
            part = apply_chinese_numeral_multiplier(part, section + digit, v);
            if (part == 0) return GZ_MALFORMED;
            section = digit = 0;
        }
    }
    if (!has_unit || part + section + digit != 0) return GZ_MALFORMED;
    *fen = sum;
    return GZ_OK;
}

/* Finds an amount in Chinese financial numerals. It must start with a numeral from one to ten, so
 * that a lone 元整 ("yuan exactly") after digits does not match. */
static enum gz_err find_financial_numerals(struct bytes text, struct value_found_in_text *v)
{
    for (size_t i = 0, n = 0; i < text.n; i++) {
        const size_t first = find_financial_numeral_index(text, i, &n);
        size_t       to = i;
        if (first == COUNT_OF(capitals) || capitals[first].value < 1 || capitals[first].value > 10)
            continue;
        for (; to < text.n && find_financial_numeral_index(text, to, &n) < COUNT_OF(capitals);)
            to += n;
        if (to - i < 6) continue; /* Require at least two characters. */
        const struct bytes amount = bytes_slice(text, i, to);
        if (!text_contains_substring(amount, "元") && !text_contains_substring(amount, "圆"))
            continue;
        v->from = i, v->to = to;
        return buf_add(&v->text, amount);
    }
    return GZ_MISSING;
}

/* Finds a percentage and returns it without the sign: 3.45% → 3.45. */
static enum gz_err find_rate(struct bytes text, struct value_found_in_text *v)
{
    static const char *const signs[] = {"%", "％"};
    for (size_t i = 0; i < text.n; i++) {
        size_t at = i;
        if (!ascii_is_digit(text.p[i])) continue;
        while (at < text.n && (ascii_is_digit(text.p[at]) || text.p[at] == '.')) at++;
        const size_t end = at;
        while (at < text.n && text.p[at] == ' ') at++;
        const size_t sign = match_any_text_at(text, at, signs, COUNT_OF(signs));
        if (sign > 0) {
            v->from = i, v->to = at + sign;
            return buf_add(&v->text, bytes_slice(text, i, end));
        }
        i = end;
    }
    return GZ_MISSING;
}

/* --- Finding free-text values, such as names and phrases -------------------------------------- */

/* Takes the text up to the first of the delimiters in `ends`. Leading punctuation is skipped. So
 * are leading checkboxes, because OCR often reads a wide gap as a checkbox. */
static enum gz_err take_text_until_delimiter(struct bytes text, const char *const *ends, size_t n,
                                             struct value_found_in_text *v)
{
    static const char *const before[] = {":", "：", " ", "，", "。", "☑", "□"};
    size_t                   from = 0, skip;
    while ((skip = match_any_text_at(text, from, before, COUNT_OF(before))) > 0) from += skip;
    size_t to = from;
    while (to < text.n && match_any_text_at(text, to, ends, n) == 0) to++;
    while (to > from && text.p[to - 1] == ' ') to--;
    if (to == from) return GZ_MISSING;
    v->from = from, v->to = to;
    return buf_add(&v->text, bytes_slice(text, from, to));
}

/* Takes a phrase up to the next punctuation mark. A leading 为 ("is") is skipped, as in
 * 借款用途为购买货物 ("the loan's purpose is buying goods"). After a colon, and in names, 为 is
 * part of the value. */
static enum gz_err find_phrase_until_punctuation(struct bytes text, struct value_found_in_text *v)
{
    static const char *const stops[] = {"，", "。", "；", ";", ","}, *const is[] = {"为"};
    const size_t skip = match_any_text_at(text, 0, is, 1);
    TRY(take_text_until_delimiter(bytes_slice(text, skip, text.n), stops, COUNT_OF(stops), v));
    v->from += skip, v->to += skip;
    return GZ_OK;
}

enum gz_err find_value_of_format(enum value_format form, struct bytes text,
                                 struct value_found_in_text *out)
{
    static const char *const stops_of_name[] = {"，", "。", "；", "、", "：", ":", "（", "(", " "};
    switch (form) {
    case VALUE_DATE: return find_date(text, 0, out);
    case VALUE_SECOND_DATE: return find_date(text, 1, out);
    case VALUE_LAST_DAY: return find_expiry_date(text, out);
    case VALUE_ID_NUMBER:
        return find_18_char_code(text, correct_misread_digit, is_id_number_character, out);
    case VALUE_CREDIT_CODE:
        return find_18_char_code(text, correct_credit_code_character, is_credit_code_character,
                                 out);
    case VALUE_NUMBER: return find_contract_or_account_no(text, out);
    case VALUE_PHONE: return find_phone(text, out);
    case VALUE_MONEY: return find_money(text, out);
    case VALUE_CAPITALS: return find_financial_numerals(text, out);
    case VALUE_RATE: return find_rate(text, out);
    case VALUE_NAME:
        return take_text_until_delimiter(text, stops_of_name, COUNT_OF(stops_of_name), out);
    case VALUE_PHRASE: return find_phrase_until_punctuation(text, out);
    default: return take_text_until_delimiter(text, NULL, 0, out);
    }
}
