#include "intake/sheet_currency_unit.h"

#include <strings.h>

#include "base/err.h"
#include "base/text.h"
#include "intake/field_value.h"

/* --- matching the words for currencies and multipliers ---------------------------------------- */

struct currency_unit_term {
    const char *text;
    int         power_of_ten;
};
/* Multipliers and their powers of ten. If one word is a prefix of another, the longer comes
 * first. */
static const struct currency_unit_term scales[] = {
    {"十万", 5}, {"百万", 6},  {"佰万", 6},  {"千万", 7}, {"仟万", 7}, {"万", 4}, {"萬", 4},
    {"十亿", 9}, {"百亿", 10}, {"千亿", 11}, {"亿", 8},   {"億", 8},   {"百", 2}, {"佰", 2},
    {"千", 3},   {"仟", 3},    {"'000", 3},  {"’000", 3}, {NULL, 0}};
static const struct currency_unit_term coins[] = {{"元", 0}, {"圆", 0}, {"圓", 0}, {NULL, 0}};
static const struct currency_unit_term small_coins[] = {{"角", -1}, {"分", -2}, {NULL, 0}};
static const struct currency_unit_term renminbi[] = {
    {"人民币", 0}, {"RMB", 0}, {"CNY", 0}, {"本币", 0}, {"￥", 0}, {"¥", 0}, {NULL, 0}};
static const struct currency_unit_term foreign[] = {
    {"美元", 0},     {"美金", 0}, {"港元", 0},   {"港币", 0}, {"欧元", 0}, {"日元", 0}, {"日圆", 0},
    {"英镑", 0},     {"澳元", 0}, {"澳门元", 0}, {"加元", 0}, {"韩元", 0}, {"卢布", 0}, {"外币", 0},
    {"新加坡元", 0}, {"USD", 0},  {"HKD", 0},    {"EUR", 0},  {"JPY", 0},  {"GBP", 0},  {"AUD", 0},
    {"CAD", 0},      {"SGD", 0},  {"KRW", 0},    {NULL, 0}};
static const struct currency_unit_term joints[] = {
    {"为", 0}, {"是", 0}, {"以", 0}, {"均", 0}, {NULL, 0}};
static const struct currency_unit_term uses[] = {
    {"为单位", 0}, {"列示", 0}, {"计", 0}, {"整", 0}, {NULL, 0}};
/* A currency unit applies to the whole table if it follows one of these words, such as 金额
 * (amount) or 明细 (statement). */
static const struct currency_unit_term of_amounts[] = {
    {"金额", 0}, {"货币", 0}, {"计量", 0}, {"计价", 0}, {"记账", 0}, {"表", 0},
    {"明细", 0}, {"台账", 0}, {"清单", 0}, {"流水", 0}, {"统计", 0}, {"汇总", 0},
    {"一览", 0}, {"记录", 0}, {"数据", 0}, {"情况", 0}, {NULL, 0}};

static const struct currency_unit_term *consume_term_from_list(
    struct bytes *text, const struct currency_unit_term *vocabulary)
{
    while (vocabulary->text != NULL && !bytes_starts(*text, bytes_str(vocabulary->text)))
        vocabulary++;
    if (vocabulary->text == NULL) return NULL;
    *text = bytes_slice(*text, strlen(vocabulary->text), text->n);
    return vocabulary;
}

static void skip_blanks(struct bytes *text)
{
    for (size_t at = 0; text->n > 0 && field_is_blank(text_next_rune(*text, &at)); at = 0)
        *text = bytes_slice(*text, at, text->n);
}

/* Consumes a label such as 单位 (unit) or 币种 (currency), which may be spaced out: 单 位. */
static bool consume_word_for_unit_or_currency(struct bytes *text)
{
    static const char *const all[][2] = {{"单", "位"}, {"單", "位"}, {"币", "种"}, {"货", "币"}};
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        struct bytes rest = *text;
        if (!bytes_starts(rest, bytes_str(all[i][0]))) continue;
        rest = bytes_slice(rest, strlen(all[i][0]), rest.n);
        skip_blanks(&rest);
        if (!bytes_starts(rest, bytes_str(all[i][1]))) continue;
        *text = bytes_slice(rest, strlen(all[i][1]), rest.n);
        return true;
    }
    return false;
}

static bool ends_with_term_from_list(struct bytes text, const struct currency_unit_term *vocabulary)
{
    while (vocabulary->text != NULL && !bytes_ends(text, bytes_str(vocabulary->text))) vocabulary++;
    return vocabulary->text != NULL;
}

/* --- classifying and skipping characters ------------------------------------------------------ */

/* Returns true for a letter, digit or Chinese character. */
static bool is_alnum_or_chinese(uint32_t rune)
{
    if (rune > 0xff00 && rune <= 0xff5e) rune -= 0xff00 - ' '; /* Full width to ASCII. */
    if (rune < 0x80)
        return (rune >= '0' && rune <= '9') || ((rune | 0x20) >= 'a' && (rune | 0x20) <= 'z');
    return rune >= 0x3400 && rune < 0xff00;
}

static uint32_t first_code_point(struct bytes text)
{
    size_t at = 0;
    return text.n == 0 ? 0 : text_next_rune(text, &at);
}

static struct bytes drop_last_character(struct bytes text)
{
    while (text.n > 0 && (text.p[--text.n] & 0xc0) == 0x80) {
    }
    return text;
}

static uint32_t last_code_point(struct bytes text)
{
    return first_code_point(bytes_slice(text, drop_last_character(text).n, text.n));
}

static void skip_punctuation(struct bytes *text)
{
    for (size_t at = 0; text->n > 0 && !is_alnum_or_chinese(first_code_point(*text)); at = 0) {
        /* Stop skipping at a currency symbol such as ￥. */
        if (consume_term_from_list(&(struct bytes){text->p, text->n}, renminbi) != NULL) return;
        (void)text_next_rune(*text, &at);
        *text = bytes_slice(*text, at, text->n);
    }
}

/* Returns true for a digit or Chinese numeral. Before a unit, such a character shows that the text
 * is an amount and not a unit, as in 五十万元 ("500,000 yuan"). */
static bool is_numeral(uint32_t rune)
{
    const struct bytes all =
        BYTES_LIT("0123456789０１２３４５６７８９.,，"
                  "一二三四五六七八九十两百千零壹贰叁肆伍陆柒捌玖拾佰仟几数余多");
    for (size_t at = 0; at < all.n;)
        if (text_next_rune(all, &at) == rune) return true;
    return false;
}

/* Returns true for the multipliers K, M and W (万), as in 单位：10K. */
static bool is_multiplier_letter(uint32_t r)
{
    return r < 0x80 && r != 0 && strchr("KkMmWw", (int)r) != NULL;
}

/* --- parsing a currency unit, such as "10,000 yuan" ------------------------------------------- */

/* Consumes a power of ten written before a unit, as in 10000元 or 10,000 元 (元 is yuan), and sets
 * *power to its exponent. */
static bool consume_power_of_ten(struct bytes *text, int *power)
{
    size_t n = 1;
    *power = 0;
    if (text->n == 0 || text->p[0] != '1') return false;
    for (; n < text->n && (text->p[n] == '0' || text->p[n] == ','); n++)
        *power += text->p[n] == '0';
    if (*power > 9) return false;
    *text = bytes_slice(*text, n, text->n);
    skip_blanks(text);
    return true;
}

/* Consumes a unit such as 万美元 (10,000 US dollars), 千 (thousand) or RMB'000 at the start of
 * *text. Sets *has_currency unless the unit is only a multiplier. */
static struct sheet_unit consume_amount_unit(struct bytes *text, bool *has_currency)
{
    struct bytes                     rest = *text;
    const bool                       is_own = consume_term_from_list(&rest, renminbi) != NULL;
    const struct currency_unit_term *scale = consume_term_from_list(&rest, scales);
    const bool is_other = !is_own && consume_term_from_list(&rest, foreign) != NULL;
    const struct currency_unit_term *coin = is_other ? NULL : consume_term_from_list(&rest, coins);
    if (!is_other && coin == NULL && scale == NULL)
        coin = consume_term_from_list(&rest, small_coins);
    if (!is_other && coin == NULL && scale == NULL) return (struct sheet_unit){0};
    *has_currency =
        is_own || is_other || coin != NULL || consume_term_from_list(&rest, renminbi) != NULL;
    *text = rest;
    if (is_other) return (struct sheet_unit){UNIT_FOREIGN, 0};
    return (struct sheet_unit){UNIT_YUAN, (scale == NULL ? 0 : scale->power_of_ten) +
                                              (coin == NULL ? 0 : coin->power_of_ten)};
}

/* Returns true if the currency unit has a standard Chinese name, such as 万元 (10,000 yuan). Other
 * units are refused, because they could not be named in the report of rejected rows. */
static bool has_standard_unit_name(struct sheet_unit unit)
{
    return unit.says != UNIT_YUAN || unit.power == 0 || strcmp(sheet_unit_name(unit), "元") != 0;
}

struct sheet_unit sheet_unit_parse(struct bytes text)
{
    bool is_whole;
    int  power = 0;
    skip_punctuation(&text);
    const bool        has_power = consume_power_of_ten(&text, &power);
    struct sheet_unit unit = consume_amount_unit(&text, &is_whole);
    /* 100元 (100 yuan) is an amount, not a unit. */
    if (has_power && unit.power <= 0) return (struct sheet_unit){0};
    unit.power += power;
    skip_punctuation(&text);
    return text.n == 0 && has_standard_unit_name(unit) ? unit : (struct sheet_unit){0};
}

static struct bytes skip_separator_after_unit_label(struct bytes text)
{
    skip_punctuation(&text);
    if (consume_term_from_list(&text, joints) != NULL) skip_punctuation(&text);
    return text;
}

/* Returns the text's first word if it ends like a currency or an amount, such as 新台币 (Taiwan
 * dollar), or else an empty text. Only the ending counts, because the character for "yuan" also
 * occurs within branch names. */
static struct bytes find_leading_currency_word(struct bytes text)
{
    static const struct currency_unit_term endings[] = {
        {"元", 0}, {"圆", 0}, {"圓", 0}, {"万", 0},  {"萬", 0},  {"亿", 0}, {"億", 0}, {"千", 0},
        {"仟", 0}, {"百", 0}, {"佰", 0}, {"角", 0},  {"分", 0},  {"厘", 0}, {"毫", 0}, {"币", 0},
        {"铢", 0}, {"镑", 0}, {"块", 0}, {"RMB", 0}, {"CNY", 0}, {NULL, 0}};
    size_t end = 0, letters = 0;
    for (size_t at = 0; at < text.n; end = at) {
        /* Stop at a word that means "unit" or "currency". It belongs to a label, such as 货币单位
         * ("currency unit"), and is not a currency's name. */
        if (consume_word_for_unit_or_currency(&(struct bytes){text.p + at, text.n - at})) break;
        const uint32_t r = text_next_rune(text, &at);
        /* Keep a number that precedes the currency's name, as in 10⁴元 (10⁴ yuan). */
        const bool     is_in_number = letters == 0 && (is_numeral(r) || !is_alnum_or_chinese(r));
        if (!is_in_number && !is_alnum_or_chinese(r)) break;
        letters += !is_in_number;
    }
    struct bytes word = bytes_slice(text, 0, end);
    for (const struct currency_unit_term *use = uses; use->text != NULL; use++)
        if (bytes_ends(word, bytes_str(use->text))) word.n -= strlen(use->text);
    struct bytes own = word;
    if (consume_term_from_list(&own, renminbi) != NULL && own.n == 0) return (struct bytes){0};
    const bool is_abbreviated = letters == 1 && is_multiplier_letter(last_code_point(word));
    return is_abbreviated || ends_with_term_from_list(word, endings) ? word : (struct bytes){0};
}

/* Parses the currency unit after a label such as 单位 ("unit") or 币种 ("currency"). Text that is
 * not about money, such as "pieces" or a company's name, gives no unit. A currency unit that is not
 * understood is never assumed to be yuan. */
static struct sheet_unit parse_currency_unit_after_label(struct bytes before, struct bytes *text)
{
    const struct bytes after_label = skip_separator_after_unit_label(*text);
    const bool         is_of_amounts = !is_alnum_or_chinese(last_code_point(before)) ||
                                       ends_with_term_from_list(before, of_amounts);
    struct bytes       rest = after_label;
    bool               is_whole = false;
    int                power = 0;
    (void)consume_power_of_ten(&rest, &power);
    struct sheet_unit unit = consume_amount_unit(&rest, &is_whole);
    unit.power += power;
    while (consume_term_from_list(&rest, uses) != NULL ||
           consume_term_from_list(&rest, renminbi) != NULL) {
    }
    const bool is_ended = !is_alnum_or_chinese(first_code_point(rest));
    if (unit.says != UNIT_UNSAID && is_ended && has_standard_unit_name(unit)) {
        *text = rest;
        return is_of_amounts ? unit : (struct sheet_unit){UNIT_UNCLEAR, 0};
    }
    const struct bytes money = find_leading_currency_word(after_label);
    if (money.n == 0)
        return (struct sheet_unit){is_ended && power > 1 ? UNIT_UNCLEAR : UNIT_UNSAID, 0};
    *text = bytes_slice(after_label, money.n, after_label.n);
    return (struct sheet_unit){is_of_amounts ? UNIT_UNKNOWN : UNIT_UNCLEAR, 0};
}

struct sheet_unit sheet_unit_labelled(struct bytes text)
{
    return parse_currency_unit_after_label((struct bytes){0}, &text);
}

struct bytes sheet_unit_find_unrecognised(struct bytes text)
{
    for (size_t at = 0; at < text.n; (void)text_next_rune(text, &at)) {
        struct bytes rest = bytes_slice(text, at, text.n);
        if (consume_word_for_unit_or_currency(&rest) &&
            sheet_unit_labelled(rest).says == UNIT_UNKNOWN)
            return find_leading_currency_word(skip_separator_after_unit_label(rest));
    }
    return (struct bytes){0};
}

/* Parses a currency unit, such as 万元 (10,000 yuan), that has no label like "unit:" before it.
 * Returns UNIT_UNCLEAR unless the context shows that the unit applies to the table, as in the
 * phrase "in 10,000 yuan". */
static struct sheet_unit parse_unlabelled_currency_unit(struct bytes before, struct bytes *text)
{
    struct bytes            rest = *text;
    bool                    is_whole = false;
    const struct sheet_unit unit = consume_amount_unit(&rest, &is_whole);
    const uint32_t          last = last_code_point(before);
    const bool              is_scaled = unit.says == UNIT_FOREIGN || unit.power > 0;
    if (unit.says == UNIT_UNSAID || !is_whole || !is_scaled) return (struct sheet_unit){0};
    *text = rest;
    if (is_numeral(last)) return (struct sheet_unit){0};
    const bool is_used =
        last == 0x4ee5 /* the character 以 ("in") */ && consume_term_from_list(&rest, uses) != NULL;
    (void)consume_term_from_list(&rest, uses);
    if (is_used && !is_alnum_or_chinese(first_code_point(rest))) return unit;
    const bool is_apart = !is_alnum_or_chinese(last);
    while (before.n > 0 && !is_alnum_or_chinese(last_code_point(before)))
        before = drop_last_character(before);
    skip_punctuation(&rest);
    if (is_apart && rest.n == 0 && (before.n == 0 || ends_with_term_from_list(before, of_amounts)))
        return unit;
    return (struct sheet_unit){UNIT_UNCLEAR, 0};
}

/* Detects an English multiplier such as "in thousands" or "Unit: RMB 10K". Such phrases vary too
 * much to parse reliably, but the amounts must not be taken as yuan. */
static bool has_english_scale_word(struct bytes before, struct bytes text)
{
    static const char *const all[] = {"thousand", "thousands", "million", "millions", "billion",
                                      "billions", "10k",       "mn",      "mln",      "bn",
                                      "000s",     "kcny",      "krmb",    "cents"};
    const uint32_t           last = last_code_point(before);
    size_t                   n = 0;
    if (last < 0x80 && is_alnum_or_chinese(last)) return false;
    while (n < text.n && text.p[n] < 0x80 && is_alnum_or_chinese(text.p[n])) n++;
    for (size_t i = 0; i < COUNT_OF(all); i++)
        if (n == strlen(all[i]) && strncasecmp((const char *)text.p, all[i], n) == 0) return true;
    return false;
}

struct sheet_unit sheet_unit_join(struct sheet_unit a, struct sheet_unit b)
{
    const bool is_clear = a.says > UNIT_UNCLEAR && b.says > UNIT_UNCLEAR;
    if (is_clear && (a.says != b.says || a.power != b.power))
        return (struct sheet_unit){UNIT_CONFLICTING, 0};
    return a.says >= b.says ? a : b;
}

struct sheet_unit sheet_unit_stated(struct bytes text)
{
    struct sheet_unit all = {0};
    if (text.n > SHEET_UNIT_TEXT_MAX) text.n = SHEET_UNIT_TEXT_MAX;
    text.n = text_utf8_front(text);
    for (struct bytes rest = text; rest.n > 0;) {
        const struct bytes before = bytes_slice(text, 0, text.n - rest.n);
        const size_t       left = rest.n;
        size_t             at = 0;
        if (has_english_scale_word(before, rest))
            all = sheet_unit_join(all, (struct sheet_unit){UNIT_UNCLEAR, 0});
        const bool is_labelled = consume_word_for_unit_or_currency(&rest);
        all = sheet_unit_join(all, is_labelled ? parse_currency_unit_after_label(before, &rest)
                                               : parse_unlabelled_currency_unit(before, &rest));
        if (rest.n < left) continue;
        (void)text_next_rune(rest, &at);
        rest = bytes_slice(rest, at, rest.n);
    }
    return all;
}

const char *sheet_unit_name(struct sheet_unit unit)
{
    static const struct currency_unit_term names[] = {
        {"分", -2},    {"角", -1},     {"元", 0},      {"百元", 2},   {"千元", 3},
        {"万元", 4},   {"十万元", 5},  {"百万元", 6},  {"千万元", 7}, {"亿元", 8},
        {"十亿元", 9}, {"百亿元", 10}, {"千亿元", 11}, {NULL, 0}};
    const struct currency_unit_term *w = names;
    if (unit.says == UNIT_FOREIGN) return "外币";
    while (w->text != NULL && w->power_of_ten != unit.power) w++;
    return w->text == NULL ? "元" : w->text;
}
