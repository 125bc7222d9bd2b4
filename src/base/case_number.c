#include "base/case_number.h"

#include <stdio.h>

#include "base/err.h"
#include "base/text.h"
#include "base/words.h"

enum { RUNES_MAX = 128, YEAR_DIGITS = 4, TYPE_WORDS_MAX = 12, SUFFIX_RUNES_MAX = 3 };

#define GAP_MARKS   U" /~.+-"
#define RANGE_MARKS U"、~—至及和-"
#define LIST_MARKS  U" /.+," RANGE_MARKS

/* --- characters ------------------------------------------------------------------------------- */

static bool is_among(uint32_t r, const uint32_t *set)
{
    while (*set != 0 && *set != r) set++;
    return *set != 0;
}

static bool is_digit(uint32_t r)
{
    return r >= '0' && r <= '9';
}

static bool is_letter(uint32_t r)
{
    return (r >= 'A' && r <= 'Z') || (r >= 'a' && r <= 'z');
}

static bool is_word(uint32_t r)
{
    return r >= U'一' && r <= U'龥' && r != U'号';
}

static uint32_t fold(uint32_t r)
{
    if (r >= U'！' && r <= U'～') r -= U'！' - '!';
    if (is_among(r, U"[〔【〖﹙﹝")) return '(';
    if (is_among(r, U"]〕】〗﹚﹞")) return ')';
    if (is_among(r, U"–−")) return '-';
    const bool is_blank =
        is_among(r, U"\t\n\v\f\r\u00a0\u202f\u3000\ufeff") || (r >= 0x2000 && r <= 0x200a);
    return is_blank ? ' ' : r;
}

static bool is_full(const char text[CASE_NUMBER_SIZE])
{
    return strlen(text) + 4 >= CASE_NUMBER_SIZE;
}

static void add_rune(char text[CASE_NUMBER_SIZE], uint32_t r)
{
    char *end = text + strlen(text);
    if (!is_full(text)) end[text_put_rune(r, (uint8_t *)end)] = 0;
}

/* --- the grammar. A function returns the end of its part, or NULL if the part is missing ------ */

static const uint32_t *skip(const uint32_t *at, const uint32_t *set)
{
    while (is_among(*at, set)) at++;
    return at;
}

static const uint32_t *take_digits(const uint32_t *at)
{
    return is_digit(*at) ? skip(at, U"0123456789") : NULL;
}

static const uint32_t *take_year(const uint32_t *at, int *year)
{
    at = skip(at, U" ");
    at = skip(at + (*at == '('), U" ");
    for (int i = 0; i < YEAR_DIGITS; i++, at++) {
        if (!is_digit(*at)) return NULL;
        *year = 10 * *year + (int)(*at - '0');
    }
    at = skip(at, U" ");
    at += *at == ')';
    at = skip(at + (*at == U'年'), GAP_MARKS);
    return *at == U'年' ? NULL : at;
}

/* A letter among the digits is a slip, which a later comparison shows. */
static const uint32_t *take_court_with_digits(const uint32_t *at)
{
    if (!is_word(*at)) return NULL;
    at = skip(at + 1, GAP_MARKS);
    if (!is_digit(*at)) return NULL;
    while (is_digit(*at) || is_letter(*at)) at++;
    at = skip(at, GAP_MARKS);
    return is_word(*at) ? at : NULL;
}

static const uint32_t *take_words(const uint32_t *at)
{
    if (!is_word(*at)) return NULL;
    for (int n = 0; n < TYPE_WORDS_MAX && !is_digit(*at); n++) {
        const bool is_bracketed = at[0] == '(' && is_word(at[1]) && at[2] == ')';
        if (!is_bracketed && !is_word(*at) && !is_letter(*at)) return NULL;
        at = skip(at + (is_bracketed ? 3 : 1), GAP_MARKS);
    }
    return at;
}

/* Takes what stands between two serials, as in 101-105 or 101号、102. */
static const uint32_t *take_marks(const uint32_t *at)
{
    const uint32_t *word = skip(at, U" ");
    if (*word == U'号') {
        at = skip(word + 1, U" ");
        if (!is_among(*at, RANGE_MARKS)) return NULL;
    }
    at = skip(at, LIST_MARKS);
    return is_digit(*at) ? at : NULL;
}

/* With a suffix such as 之一, a court counts its rulings within a case. */
static bool is_ending(const uint32_t *at)
{
    at = skip(at, U" ");
    if (at[0] == U'号' && at[1] == U'之' && is_word(at[2])) {
        at += 2;
        for (int n = 0; n < SUFFIX_RUNES_MAX && is_word(*at); n++) at++;
    } else at += *at == U'号';
    return *skip(at, U" ") == 0;
}

/* --- the parts -------------------------------------------------------------------------------- */

/* The first line that fits gives the type. Numbers from before 2016 have further words. */
static enum case_type type_of_words(const char *words)
{
    const struct bytes text = bytes_str(words);
    if (words_any_in(text, WORDS("刑", "行初", "行终", "执异", "执复", "执监")))
        return CASE_TYPE_OTHER;
    if (words_any_in(text, WORDS("执保", "财保", "诉保", "民保", "证保", "行保", "保字")))
        return CASE_TYPE_FREEZE;
    if (words_any_in(text, WORDS("执恢", "恢执", "恢字"))) return CASE_TYPE_RESUMPTION;
    if (words_any_in(text, WORDS("执"))) return CASE_TYPE_ENFORCEMENT;
    if (words_any_in(text, WORDS("终"))) return CASE_TYPE_APPEAL;
    return words_any_in(text, WORDS("初")) ? CASE_TYPE_TRIAL : CASE_TYPE_OTHER;
}

static void add_runes(char text[CASE_NUMBER_SIZE], const uint32_t *from, const uint32_t *to,
                      const uint32_t *left_out)
{
    for (; from < to; from++)
        if (!is_among(*from, left_out)) add_rune(text, *from);
}

/* A high court, and any court before 2016, has no digits. Its name ends where the type begins, and
 * may itself begin like a type, as 商 in 商民初 does. */
static const uint32_t *find_start_of_code(const uint32_t *words, const uint32_t *end)
{
    static const uint32_t starts[] = U"民商经执财刑行仲破";
    for (const uint32_t *at = words + 1; at < end; at++)
        if (is_among(*at, starts)) return at;
    return words + !is_among(*words, starts);
}

/* Adds the further serials of a range or list to both texts. */
static const uint32_t *take_further_serials(const uint32_t *at, struct case_number *out)
{
    for (const uint32_t *next; (next = take_marks(at)) != NULL; at = take_digits(next)) {
        char *const texts[] = {out->serial, out->printed};
        for (size_t i = 0; i < COUNT_OF(texts); i++) {
            if (skip(at, U" ") == next) add_rune(texts[i], U'、');
            add_runes(texts[i], at, take_digits(next), U" 号");
        }
        out->is_several = true;
    }
    return at;
}

static struct case_number read_runes(const uint32_t *text)
{
    const struct case_number none = {0};
    struct case_number       number = {.is_known = true};
    const uint32_t          *court = take_year(text, &number.year);
    if (court == NULL) return none;
    const uint32_t *words = take_court_with_digits(court);
    if (words == NULL) words = court;
    const uint32_t *serial = take_words(words);
    const uint32_t *end = serial == NULL ? NULL : take_digits(serial);
    if (end == NULL) return none;

    const uint32_t *code = words == court ? find_start_of_code(words, serial) : words;
    char            all_words[CASE_NUMBER_SIZE] = "";
    add_runes(all_words, words, serial, GAP_MARKS U"()");
    number.type = type_of_words(all_words);
    add_runes(number.court, court, code, GAP_MARKS U"()字第");
    add_runes(number.code, code, serial, GAP_MARKS U"()字第");
    (void)snprintf(number.printed, sizeof number.printed, "（%04d）", number.year);
    add_runes(number.printed, court, end, GAP_MARKS U"()");
    while (*serial == '0' && is_digit(serial[1])) serial++;
    add_runes(number.serial, serial, end, U"");
    end = take_further_serials(end, &number);
    add_rune(number.printed, U'号');
    return number.code[0] != 0 && is_ending(end) && !is_full(number.printed) ? number : none;
}

struct case_number case_number_read(struct bytes text)
{
    uint32_t runes[RUNES_MAX + 1] = {0};
    size_t   at = 0;
    if (!text_is_utf8(text) || bytes_find(text, 0) < text.n) return (struct case_number){0};
    for (size_t n = 0; n < RUNES_MAX && at < text.n; n++)
        runes[n] = fold(text_next_rune(text, &at));
    return at < text.n ? (struct case_number){0} : read_runes(runes);
}

/* --- running texts ---------------------------------------------------------------------------- */

/* Takes the longest number, so that 101号、102号 is seen as a list. */
static struct bytes number_at_start(struct bytes text)
{
    size_t size = 0;
    for (size_t at = 0; at < text.n && at + strlen("号") < CASE_NUMBER_SIZE;)
        if (text_next_rune(text, &at) == U'号' &&
            case_number_read(bytes_slice(text, 0, at)).is_known)
            size = at;
    return bytes_slice(text, 0, size);
}

/* Takes the next number off the front of *rest, which is UTF-8. */
static struct bytes take_number(struct bytes *rest)
{
    for (size_t at = 0, from = 0; at < rest->n; from = at) {
        if (fold(text_next_rune(*rest, &at)) != '(') continue;
        const struct bytes number = number_at_start(bytes_slice(*rest, from, rest->n));
        if (number.n == 0) continue;
        *rest = bytes_slice(*rest, from + number.n, rest->n);
        return number;
    }
    return bytes_slice(*rest, rest->n, rest->n);
}

static struct bytes utf8_front(struct bytes text)
{
    return bytes_slice(text, 0, text_utf8_front(text));
}

struct bytes case_number_find(struct bytes text)
{
    text = utf8_front(text);
    return take_number(&text);
}

bool case_number_is_cited(const char *number, const char *text)
{
    for (struct bytes rest = utf8_front(bytes_str(text)), one; (one = take_number(&rest)).n > 0;)
        if (case_number_is_same(number, case_number_read(one).printed)) return true;
    return false;
}

bool case_number_type_is_cited(enum case_type type, const char *text)
{
    for (struct bytes rest = utf8_front(bytes_str(text)), one; (one = take_number(&rest)).n > 0;)
        if (case_number_read(one).type == type) return true;
    return false;
}

/* --- stored texts ----------------------------------------------------------------------------- */

enum case_type case_number_type(const char *text)
{
    const struct case_number number = case_number_read(bytes_str(text));
    return number.is_known ? number.type : type_of_words(text);
}

struct case_number_key case_number_key(struct bytes text)
{
    const struct case_number number = case_number_read(text);
    struct case_number_key   key = {""};
    uint32_t                 last = 0;
    text = number.is_known ? bytes_str(number.printed) : utf8_front(text);
    for (size_t at = 0; at < text.n;) {
        const uint32_t r = fold(text_next_rune(text, &at));
        if (is_among(r, U"第字年案") || (r == '0' && !is_digit(last))) continue;
        if (!is_word(r) && !is_digit(r) && !is_letter(r)) continue;
        last = r >= 'a' && r <= 'z' ? r - 'a' + 'A' : r;
        add_rune(key.text, last);
    }
    return key;
}

/* 1-2号 has the key of 12号. */
bool case_number_is_same(const char *a, const char *b)
{
    return strcmp(case_number_key(bytes_str(a)).text, case_number_key(bytes_str(b)).text) == 0 &&
           case_number_read(bytes_str(a)).is_several == case_number_read(bytes_str(b)).is_several;
}
