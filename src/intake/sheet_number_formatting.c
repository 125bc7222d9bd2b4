#include "intake/sheet_number_formatting.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/date.h"
#include "base/text.h"
#include "intake/field_value.h"
#include "intake/sheet_cell.h"

enum {
    DAY_S = 86400,
    SERIAL_MAX = 2958465, /* The spreadsheet day number of 9999-12-31. */
    /* A tiny number with more than this many zeros after the decimal point is written with an
     * exponent. */
    PLACES_MAX = 30,
    EXPONENT_MAX = 400,
};

/* --- scanning the tokens of an Excel number format -------------------------------------------- */

struct number_format_scanner {
    struct bytes code; /* The number format being scanned, in well-formed UTF-8. */
    size_t       at;
    /* The number format has a condition such as [>=10000], which decides which of its sections
     * applies to a value. */
    bool         has_condition;
    char         letter; /* The current token's format letter; 0 for a literal. */
    struct bytes literal;
    size_t       repeat_count; /* How many times the current format letter is repeated. */
};

/* Interprets a bracketed token. [$US$-409] displays US$ and [h] displays hours. Colours and
 * conditions display nothing. */
static void scan_bracketed_format_token(struct number_format_scanner *s,
                                        struct bytes                  bracket_content)
{
    if (bracket_content.n == 0) return;
    const struct bytes rest = bytes_slice(bracket_content, 1, bracket_content.n);
    if (bracket_content.p[0] == '$') s->literal = bytes_slice(rest, 0, bytes_find(rest, '-'));
    else if (strchr("<>=", bracket_content.p[0]) != NULL) s->has_condition = true;
    else if (bracket_content.n <= 2 && strchr("hmsHMS", bracket_content.p[0]) != NULL)
        s->letter = 'h';
}

/* Scans literal text: quoted, escaped by a backslash (or by ! in Chinese programs), or punctuation
 * that needs neither. Padding (_x) and fill (*x) tokens display nothing. */
static bool scan_format_literal(struct number_format_scanner *s)
{
    const uint8_t c = s->code.p[s->at];
    size_t        from = s->at;
    s->letter = 0;
    s->literal = (struct bytes){0};
    if (c == '"' || c == '[') {
        const struct bytes rest = bytes_slice(s->code, from + 1, s->code.n);
        const size_t       n = bytes_find(rest, c == '"' ? '"' : ']');
        s->at = from + 1 + n + (n < rest.n);
        if (c == '"') s->literal = bytes_slice(rest, 0, n);
        else scan_bracketed_format_token(s, bytes_slice(rest, 0, n));
        return true;
    }
    if (strchr("\\!_*", c) != NULL) from = ++s->at;
    else if (c < 0x80 && strchr(" $()+-:'~{}^&<>=", c) == NULL) return false;
    if (s->at < s->code.n) (void)text_next_rune(s->code, &s->at);
    if (c != '_' && c != '*') s->literal = bytes_slice(s->code, from, s->at);
    return true;
}

/* Scans a keyword such as General or E+, which acts as a digit placeholder and not as date
 * letters. */
static bool scan_general_or_exponent_token(struct number_format_scanner *s)
{
    static const char *const keywords[] = {"General",    "general", "GENERAL",
                                           "G/通用格式", "E+",      "E-"};
    const struct bytes       rest = bytes_slice(s->code, s->at, s->code.n);
    for (size_t i = 0; i < COUNT_OF(keywords); i++) {
        if (!bytes_starts(rest, bytes_str(keywords[i]))) continue;
        s->at += strlen(keywords[i]);
        s->repeat_count = 1;
        s->letter = '#';
        return true;
    }
    return false;
}

/* Scans the next token of a number format. Returns false at a semicolon, which ends a section of
 * the format, or at the format's end. */
static bool scan_format_token(struct number_format_scanner *s)
{
    if (s->at == s->code.n || s->code.p[s->at] == ';') return false;
    if (scan_general_or_exponent_token(s) || scan_format_literal(s)) return true;
    const uint8_t c = s->code.p[s->at];
    s->repeat_count = 0;
    while (s->at < s->code.n && s->code.p[s->at] == c) s->at++, s->repeat_count++;
    s->letter = (char)(c >= 'A' && c <= 'Z' ? c + 'a' - 'A' : c);
    return true;
}

/* Returns true if "m" means minutes, as it does after hours or before seconds. Otherwise it is the
 * month. */
static bool format_letter_m_means_minutes(const struct number_format_scanner *s,
                                          char                                previous_letter)
{
    struct number_format_scanner next = *s;
    while (scan_format_token(&next))
        if (next.letter >= 'a' && next.letter <= 'z') break;
    return previous_letter == 'h' || (next.at > s->at && next.letter == 's');
}

/* The parser's state for one semicolon-separated section of an Excel number format. */
struct number_format_section {
    struct sheet_number_format format;
    /* The last date or time letter seen in the format, such as h. */
    char                       previous_letter;
    /* The format has had a digit placeholder such as 0 or #. */
    bool                       has_digits;
    /* So far the format is a single run of zeros, as for a zero-padded code like 000123. */
    bool                       is_zero_padded_code;
    /* The format has an escaped decimal point, as in 0\.0. Each digit after it divides the
     * displayed number by ten. */
    bool                       is_past_escaped_point;
    bool                       is_past_decimal_point;
    unsigned                   power; /* The number is divided by 10^power for display. */
};

static bool is_digit_placeholder(char c)
{
    return c == '0' || c == '#' || c == '?' || c == '@';
}

static void add_literal_to_prefix_or_suffix(const struct number_format_scanner *s,
                                            struct number_format_section       *f)
{
    char  *into = f->has_digits ? f->format.suffix : f->format.prefix;
    size_t n = strlen(into);
    if (f->has_digits && bytes_eq(s->literal, BYTES_LIT("."))) {
        f->is_past_escaped_point = true;
        return;
    }
    for (size_t at = 0, from; at < s->literal.n;) {
        from = at;
        if (field_is_blank(text_next_rune(s->literal, &at))) continue;
        if (n + at - from >= sizeof f->format.prefix) f->format.is_unreproducible = true;
        else memcpy(into + n, s->literal.p + from, at - from), n += at - from;
    }
}

/* Handles a run of digit placeholders. Only hyphens and spaces are allowed between runs, as in
 * 000-0000-0000. */
static void apply_digit_placeholders(const struct number_format_scanner *s,
                                     struct number_format_section       *f)
{
    char *between = f->format.suffix;
    if (strspn(between, "-") < strlen(between)) f->format.is_unreproducible = true;
    memset(between, 0, sizeof f->format.suffix);
    f->is_zero_padded_code &= s->letter == '0' && !f->has_digits;
    f->has_digits = true;
    if (f->is_past_escaped_point) f->power += (unsigned)s->repeat_count;
    if (f->is_past_decimal_point)
        f->format.decimal_places = (uint8_t)(s->repeat_count > 32 ? 32 : s->repeat_count);
    f->format.zero_padded_width = (uint8_t)(s->repeat_count > 32 ? 32 : s->repeat_count);
}

/* Handles commas. Each comma after the digits divides by 1000; between digits it is a thousands
 * separator. */
static void apply_format_commas_that_divide_by_1000(const struct number_format_scanner *s,
                                                    struct number_format_section       *f)
{
    const bool parts = s->at < s->code.n && is_digit_placeholder((char)s->code.p[s->at]);
    if (f->has_digits && !parts) f->power += 3 * (unsigned)s->repeat_count;
}

static void apply_format_token(const struct number_format_scanner *s,
                               struct number_format_section       *f)
{
    struct sheet_number_format *format = &f->format;
    if (strchr(".,/%", s->letter) != NULL && s->letter != 0) f->is_zero_padded_code = false;
    switch (s->letter) {
    case 'y':
    case 'e': format->year = true; break;
    case 'm': format->month |= !format_letter_m_means_minutes(s, f->previous_letter); break;
    /* Three or more d's show the weekday, not the day of the month. */
    case 'd': format->day |= s->repeat_count <= 2; break;
    case 'h':
    case 's': format->time = true; break;
    case '%': format->percent = true; break;
    case '.':
        f->is_past_escaped_point = false;
        f->is_past_decimal_point = true;
        break;
    case ',': apply_format_commas_that_divide_by_1000(s, f); break;
    case '0':
    case '#':
    case '?':
    case '@': apply_digit_placeholders(s, f); break;
    case 0: add_literal_to_prefix_or_suffix(s, f); break;
    default: break;
    }
}

/* --- removing currency units from number formats ---------------------------------------------- */

/* Copies a number format's literal text to `out` without yuan units and symbols, which do not
 * change an amount. */
static void strip_yuan_symbols(const char *literal, char *out)
{
    static const char *const marks[] = {"元整", "元", "¥", "￥", "RMB", "CNY"};
    while (*literal != 0) {
        size_t i = 0;
        while (i < COUNT_OF(marks) && strncmp(literal, marks[i], strlen(marks[i])) != 0) i++;
        if (i < COUNT_OF(marks)) literal += strlen(marks[i]);
        else *out++ = *literal++;
    }
    *out = 0;
}

/* Returns true if the literal text in an Excel number format leaves the number's meaning unchanged.
 * For example, 230000 shown as "23.0万" (万 is 10,000) still means 230000, but 23 shown as "23万"
 * does not mean 23. A yuan symbol changes nothing. */
static bool format_literal_leaves_value_unchanged(const char *literal, unsigned power)
{
    static const struct {
        const char *name;
        unsigned    scale_power;
    } units[] = {{"", 0},     {"千", 3}, {"K", 3},    {"万", 4}, {"W", 4},
                 {"百万", 6}, {"M", 6},  {"千万", 7}, {"亿", 8}};
    char rest[sizeof((struct sheet_number_format *)0)->prefix];
    strip_yuan_symbols(literal, rest);
    for (size_t i = 0; i < COUNT_OF(units); i++)
        if (strcasecmp(rest, units[i].name) == 0) return i == 0 || units[i].scale_power == power;
    return false;
}

static struct sheet_number_format parse_format_section(struct number_format_scanner *s)
{
    struct number_format_section f = {.is_zero_padded_code = true};
    struct sheet_number_format  *format = &f.format;
    while (scan_format_token(s)) {
        apply_format_token(s, &f);
        if (s->letter >= 'a' && s->letter <= 'z') f.previous_letter = s->letter;
        /* An AM/PM marker counts as an hour in the Excel format, so that an "m" after it means
         * minutes. */
        if (s->repeat_count == 1 && (f.previous_letter == 'a' || f.previous_letter == 'p'))
            f.previous_letter = 'h';
    }
    if (!f.is_zero_padded_code || format->year || format->month || format->day || format->time)
        format->zero_padded_width = 0;
    if (format_literal_leaves_value_unchanged(format->prefix, f.power)) format->prefix[0] = 0;
    if (format_literal_leaves_value_unchanged(format->suffix, f.power)) format->suffix[0] = 0;
    format->divides = f.power > 0;
    /* The displayed value cannot be reproduced if the format has literal text and either shows no
     * digits or scales the number. */
    const bool has_word = format->prefix[0] != 0 || format->suffix[0] != 0;
    format->is_unreproducible |= has_word && (!f.has_digits || f.power > 0);
    return *format;
}

static bool format_adds_literal_text(const struct sheet_number_format *f)
{
    return f->is_unreproducible || f->prefix[0] != 0 || f->suffix[0] != 0;
}

struct sheet_number_format sheet_format_parse(struct bytes format_code)
{
    struct number_format_scanner s = {
        .code = bytes_slice(format_code, 0, text_utf8_front(format_code))};
    struct sheet_number_format f =
        parse_format_section(&s); /* The first section applies to positive numbers. */
    while (s.has_condition && s.at < s.code.n) {
        s.at++;
        const struct sheet_number_format other = parse_format_section(&s);
        f.is_unreproducible |= format_adds_literal_text(&f) || format_adds_literal_text(&other) ||
                               f.percent != other.percent;
    }
    return f;
}

struct sheet_number_format sheet_format_of_built_in_id(uint64_t id)
{
    static const struct {
        uint8_t     from, to;
        const char *code;
    } all[] = {
        {2, 2, "0.00"},       {4, 4, "0.00"},
        {39, 40, "0.00"},     {43, 44, "0.00"},
        {9, 10, "0%"},        {14, 15, "yyyy/m/d"},
        {16, 16, "m-d"},      {17, 17, "yyyy-m"},
        {18, 21, "h:mm"},     {22, 22, "yyyy/m/d h:mm"},
        {27, 27, "yyyy-m"},   {28, 29, "m-d"},
        {30, 31, "yyyy/m/d"}, {32, 35, "h:mm"},
        {36, 36, "yyyy-m"},   {45, 47, "h:mm"},
        {50, 50, "yyyy-m"},   {51, 51, "m-d"},
        {52, 52, "yyyy-m"},   {53, 54, "m-d"},
        {55, 56, "h:mm"},     {57, 57, "yyyy-m"},
        {58, 58, "m-d"},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++)
        if (id >= all[i].from && id <= all[i].to) return sheet_format_parse(bytes_str(all[i].code));
    return (struct sheet_number_format){0};
}

/* --- parsing, rounding and printing decimal numbers ------------------------------------------- */

/* The value 0.d1d2d3… × 10^point, with `digits_n` digits, of which the first and last are not 0. */
struct decimal_digits {
    bool    negative;
    size_t  digits_n;
    int     point_position;
    uint8_t digits[SHEET_DIGITS + 1];
};

static void round_decimal(struct decimal_digits *d, size_t digits)
{
    if (d->digits_n > digits) {
        size_t     i = digits;
        const bool up = d->digits[i] >= 5;
        d->digits_n = digits;
        while (up && i > 0 && ++d->digits[i - 1] == 10) d->digits[--i] = 0;
        if (up && i == 0) { /* The carry adds a digit: 9.99… becomes 10. */
            d->digits[0] = 1;
            d->digits_n += d->digits_n == 0;
            d->point_position++;
        }
    }
    while (d->digits_n > 0 && d->digits[d->digits_n - 1] == 0) d->digits_n--;
}

static bool read_exponent(struct bytes text, int *out)
{
    const bool negative = text.n > 0 && text.p[0] == '-';
    int        e = 0;
    if (text.n > 0 && (negative || text.p[0] == '+')) text = bytes_slice(text, 1, text.n);
    for (size_t i = 0; i < text.n; i++) {
        if (text.p[i] < '0' || text.p[i] > '9' || e > EXPONENT_MAX) return false;
        e = 10 * e + text.p[i] - '0';
    }
    *out += negative ? -e : e;
    return text.n > 0;
}

static bool parse_decimal(struct bytes text, struct decimal_digits *d)
{
    bool   behind = false, any = false;
    size_t i = 0;
    *d = (struct decimal_digits){.negative = text.n > 0 && text.p[0] == '-'};
    for (i = d->negative; i < text.n && text.p[i] != 'E' && text.p[i] != 'e'; i++) {
        const uint8_t c = text.p[i];
        if (c == '.' && !behind) {
            behind = true;
            continue;
        }
        if (c < '0' || c > '9') return false;
        any = true;
        if (d->digits_n == 0 && c == '0') { /* A leading zero. */
            d->point_position -= behind;
            continue;
        }
        if (d->digits_n <= SHEET_DIGITS) d->digits[d->digits_n++] = c - '0';
        d->point_position += !behind;
    }
    if (!any ||
        (i < text.n && !read_exponent(bytes_slice(text, i + 1, text.n), &d->point_position)))
        return false;
    round_decimal(d, SHEET_DIGITS);
    if (d->digits_n == 0) *d = (struct decimal_digits){0};
    return true;
}

static char decimal_digit_at(const struct decimal_digits *d, int index)
{
    return (char)(index >= 0 && (size_t)index < d->digits_n ? '0' + d->digits[index] : '0');
}

/* Writes all digits without an exponent, padded to `min_integer_digits` integer digits. */
static size_t format_decimal_without_exponent(const struct decimal_digits *d,
                                              int min_integer_digits, char *out)
{
    size_t n = 0;
    int    whole = d->point_position > 1 ? d->point_position : 1;
    if (whole < min_integer_digits) whole = min_integer_digits;
    for (int i = d->point_position - whole; i < d->point_position; i++)
        out[n++] = decimal_digit_at(d, i);
    if ((int)d->digits_n > d->point_position) out[n++] = '.';
    for (int i = d->point_position; i < (int)d->digits_n; i++) out[n++] = decimal_digit_at(d, i);
    return n;
}

static size_t format_decimal_with_exponent(const struct decimal_digits *d, char *out)
{
    size_t n = 0;
    if (d->negative) out[n++] = '-';
    out[n++] = decimal_digit_at(d, 0);
    if (d->digits_n > 1) out[n++] = '.';
    for (size_t i = 1; i < d->digits_n; i++) out[n++] = decimal_digit_at(d, (int)i);
    return n + (size_t)snprintf(out + n, 8, "E%+03d", d->point_position - 1);
}

/* Rounds an amount to two decimals if its format displays it that way. */
static void round_amount_as_displayed(const struct sheet_number_format *f, struct decimal_digits *d)
{
    enum { PLACES = 2 };
    const int digits = d->point_position + PLACES;
    if (f->decimal_places != PLACES || f->divides || f->percent) return;
    if (digits >= 0) round_decimal(d, (size_t)digits);
    if (digits < 0 || d->digits_n == 0) *d = (struct decimal_digits){0};
}

static size_t pad_decimals_with_zeros(const struct decimal_digits      *d,
                                      const struct sheet_number_format *f, char *out)
{
    const int places = (int)d->digits_n - d->point_position;
    size_t    n = 0;
    for (int i = places; places > 0 && i < f->decimal_places; i++) out[n++] = '0';
    return n;
}

static struct bytes format_number_as_displayed(struct decimal_digits             d,
                                               const struct sheet_number_format *f,
                                               enum number_to_text_mode conversion, char *out)
{
    const bool is_code =
        f->zero_padded_width > 0 && (int)d.digits_n <= d.point_position && !d.negative;
    size_t n = 0;
    if (f->is_unreproducible) return BYTES_LIT(SHEET_UNTOLD);
    if (f->percent && d.digits_n > 0) d.point_position += 2;
    if (conversion == SHEET_AS_AMOUNT) round_amount_as_displayed(f, &d);
    if (d.point_position > SHEET_DIGITS || d.point_position < -PLACES_MAX)
        return (struct bytes){(const uint8_t *)out, format_decimal_with_exponent(&d, out)};
    if (d.negative) out[n++] = '-';
    d.negative = false;
    n += (size_t)sprintf(out + n, "%s", f->prefix);
    n += format_decimal_without_exponent(&d, is_code ? f->zero_padded_width : 0, out + n);
    if (conversion == SHEET_AS_TEXT) n += pad_decimals_with_zeros(&d, f, out + n);
    n += (size_t)sprintf(out + n, "%s%s", f->percent ? "%" : "", f->suffix);
    return (struct bytes){(const uint8_t *)out, n};
}

/* --- formatting spreadsheet day numbers as dates and times ------------------------------------ */

/* Formats a spreadsheet day number. In the 1900 date system, day 60 is the non-existent 29 February
 * 1900. */
static void format_serial_date(int64_t serial, enum spreadsheet_date_epoch epoch,
                               char out[DATE_TEXT_SIZE])
{
    static const int64_t first[] = {[SHEET_SINCE_1900] = 25569, [SHEET_SINCE_1904] = 24107};
    if (epoch == SHEET_SINCE_1900 && serial < 1) memcpy(out, "1900-01-00", DATE_TEXT_SIZE);
    else if (epoch == SHEET_SINCE_1900 && serial == 60) memcpy(out, "1900-02-29", DATE_TEXT_SIZE);
    else {
        const bool before = epoch == SHEET_SINCE_1900 && serial < 60;
        (void)date_encode(date_of_days(serial + before - first[epoch]), out);
    }
}

/* Writes only the parts of a date that the cell's format shows, such as 3月12日 (March 12). Later
 * checks use this form to detect an identifier such as 3-12 that Excel has turned into a date. */
static int write_visible_date_parts(const char                        day[DATE_TEXT_SIZE],
                                    const struct sheet_number_format *f, char *out)
{
    int n = 0;
    if (f->year && f->month && f->day) return sprintf(out, "%s", day);
    if (f->year) n += sprintf(out + n, "%.4s年", day);
    if (f->month) n += sprintf(out + n, "%.*s月", day[5] == '0' ? 1 : 2, day + 5 + (day[5] == '0'));
    if (f->day) n += sprintf(out + n, "%.*s日", day[8] == '0' ? 1 : 2, day + 8 + (day[8] == '0'));
    return n;
}

static struct bytes format_serial_date_time(const struct decimal_digits      *d,
                                            const struct sheet_number_format *f,
                                            enum spreadsheet_date_epoch epoch, char *out)
{
    char     day[DATE_TEXT_SIZE];
    int64_t  serial = 0;
    uint64_t part = 0, unit = 1;
    int      n = 0;
    for (int i = 0; i < d->point_position && serial <= SERIAL_MAX; i++)
        serial = 10 * serial + decimal_digit_at(d, i) - '0';
    if (d->negative || serial > SERIAL_MAX) return BYTES_LIT("####");
    for (int i = d->point_position; i < d->point_position + SHEET_DIGITS - 2; i++, unit *= 10)
        part = 10 * part + (uint64_t)(decimal_digit_at(d, i) - '0');
    uint64_t seconds = (part * DAY_S + unit / 2) / unit;
    if (!f->time) seconds = 0; /* A date-only format must not round up to the next day. */
    serial += (int64_t)(seconds / DAY_S);
    seconds %= DAY_S;
    format_serial_date(serial, epoch, day);
    n = write_visible_date_parts(day, f, out);
    if (f->time)
        n += sprintf(out + n, "%s%02d:%02d:%02d", n > 0 ? " " : "", (int)(seconds / 3600),
                     (int)(seconds / 60 % 60), (int)(seconds % 60));
    return (struct bytes){(const uint8_t *)out, (size_t)n};
}

struct bytes sheet_number_format_as_text(struct bytes                      value,
                                         const struct sheet_number_format *format,
                                         enum spreadsheet_date_epoch       epoch,
                                         enum number_to_text_mode          conversion,
                                         char                              out[SHEET_NUMBER_SIZE])
{
    struct decimal_digits d;
    if (!parse_decimal(value, &d)) return (struct bytes){0};
    if (format->year || format->month || format->day || format->time)
        return format_serial_date_time(&d, format, epoch, out);
    return format_number_as_displayed(d, format, conversion, out);
}
