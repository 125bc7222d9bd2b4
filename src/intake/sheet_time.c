#include "intake/sheet_time.h"

#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "base/date.h"

enum {
    SERIAL_FIRST = 32874, /* The spreadsheet day number of 1990-01-01. */
    SERIAL_LAST = 73050,  /* The spreadsheet day number of 2099-12-31. */
    TEXT_MAX = 96,        /* The longest cell that is parsed as a date, in bytes. */
    FRACTION_MAX = 9,
    MADE_SIZE = 72,
};

/* --- converting Chinese dates and times to ASCII text ----------------------------------------- */

/* Maps each Chinese date or time word, such as 年 (year) or 下午 (afternoon), to one ASCII letter,
 * so that a date becomes a text like 2026Y3M5Dp3h30m. */
static const struct {
    struct bytes word;
    char         letter;
} date_terms[] = {
    {BYTES_LIT("年"), 'Y'},   {BYTES_LIT("月"), 'M'},     {BYTES_LIT("日"), 'D'},
    {BYTES_LIT("号"), 'D'},   {BYTES_LIT("天"), 'D'},     {BYTES_LIT("时"), 'h'},
    {BYTES_LIT("時"), 'h'},   {BYTES_LIT("点"), 'h'},     {BYTES_LIT("點"), 'h'},
    {BYTES_LIT("分"), 'm'},   {BYTES_LIT("秒"), 's'},     {BYTES_LIT("半"), 'H'},
    {BYTES_LIT("整"), 'o'},   {BYTES_LIT("凌晨"), 'z'},   {BYTES_LIT("早上"), 'b'},
    {BYTES_LIT("早晨"), 'b'}, {BYTES_LIT("上午"), 'a'},   {BYTES_LIT("中午"), 'n'},
    {BYTES_LIT("下午"), 'p'}, {BYTES_LIT("晚上"), 'e'},   {BYTES_LIT("星期"), 'w'},
    {BYTES_LIT("周"), 'w'},   {BYTES_LIT("AM"), 'A'},     {BYTES_LIT("PM"), 'P'},
    {BYTES_LIT("am"), 'A'},   {BYTES_LIT("pm"), 'P'},     {BYTES_LIT("T"), 'T'},
    {BYTES_LIT(":"), ':'},    {BYTES_LIT("："), ':'},     {BYTES_LIT("/"), '/'},
    {BYTES_LIT("／"), '/'},   {BYTES_LIT("."), '.'},      {BYTES_LIT("。"), '.'},
    {BYTES_LIT("-"), '-'},    {BYTES_LIT("－"), '-'},     {BYTES_LIT("—"), '-'},
    {BYTES_LIT("–"), '-'},    {BYTES_LIT("("), ' '},      {BYTES_LIT(")"), ' '},
    {BYTES_LIT("（"), ' '},   {BYTES_LIT("）"), ' '},     {BYTES_LIT(" "), ' '},
    {BYTES_LIT("\t"), ' '},   {BYTES_LIT("\u3000"), ' '}, {BYTES_LIT("\u00a0"), ' '},
};

static char consume_chinese_date_word_as_letter(struct bytes *text)
{
    for (size_t i = 0; i < COUNT_OF(date_terms); i++)
        if (bytes_starts(*text, date_terms[i].word)) {
            *text = bytes_slice(*text, date_terms[i].word.n, text->n);
            return date_terms[i].letter;
        }
    return 0;
}

/* Parses one Chinese numeral: 0 to 9 for 〇 to 九, or 10 for 十. Returns -1 if there is none. */
static int parse_chinese_digit(struct bytes *text)
{
    static const struct {
        struct bytes word;
        int          is;
    } digits[] = {{BYTES_LIT("〇"), 0}, {BYTES_LIT("零"), 0}, {BYTES_LIT("一"), 1},
                  {BYTES_LIT("二"), 2}, {BYTES_LIT("三"), 3}, {BYTES_LIT("四"), 4},
                  {BYTES_LIT("五"), 5}, {BYTES_LIT("六"), 6}, {BYTES_LIT("七"), 7},
                  {BYTES_LIT("八"), 8}, {BYTES_LIT("九"), 9}, {BYTES_LIT("十"), 10}};
    for (size_t i = 0; i < COUNT_OF(digits); i++)
        if (bytes_starts(*text, digits[i].word)) {
            *text = bytes_slice(*text, digits[i].word.n, text->n);
            return digits[i].is;
        }
    return -1;
}

enum { CHINESE_DIGITS = 4 }; /* The most digits in a number, as in a year. */

/* Converts a number in Chinese numerals to ASCII digits. It may be written digit by digit, as in
 * 二〇二六 (2026), or with the character for ten, as in 十五 (15). Returns the digit count, or 0 if
 * there is no such number. */
static size_t parse_chinese_number(struct bytes *text, char out[CHINESE_DIGITS])
{
    enum { TEN = 10 };
    size_t n = 0;
    int    d = parse_chinese_digit(text);
    for (; d >= 0 && d < TEN && n < CHINESE_DIGITS; d = parse_chinese_digit(text))
        out[n++] = (char)('0' + d);
    if (d < 0) return n;
    if (d != TEN || n > 1) return 0;
    if (n == 0) out[n++] = '1';
    d = parse_chinese_digit(text);
    if (d >= TEN || d == 0) return 0;
    out[n++] = (char)('0' + (d < 0 ? 0 : d));
    return n;
}

struct ascii_date_text_scanner {
    char   p[TEXT_MAX + 1];
    size_t n, at;
};

/* Appends a character to the normalised date text. A space is kept only between two digits. */
static void append_date_char(struct ascii_date_text_scanner *s, char c)
{
    const bool behind_blank = s->n > 0 && s->p[s->n - 1] == ' ';
    if (c == ' ' && (s->n == 0 || !ascii_is_digit((uint8_t)s->p[s->n - 1]))) return;
    if (behind_blank && !ascii_is_digit((uint8_t)c)) s->n--;
    s->p[s->n++] = c;
}

/* Takes an ASCII or full-width digit and returns it as ASCII, or 0 if there is none. */
static char consume_digit_as_ascii(struct bytes *text)
{
    /* The first two UTF-8 bytes of the full-width digits ０ to ９. Their third byte is 0x90 to
     * 0x99. */
    const struct bytes wide = BYTES_LIT("\xef\xbc");
    const size_t       n = ascii_is_digit(text->p[0]) ? 1 : 3;
    if (n > text->n ||
        (n == 3 && (!bytes_starts(*text, wide) || text->p[2] < 0x90 || text->p[2] > 0x99)))
        return 0;
    const uint8_t digit = n == 1 ? text->p[0] : (uint8_t)(text->p[2] - 0x90 + '0');
    *text = bytes_slice(*text, n, text->n);
    return (char)digit;
}

/* Converts a cell's date or time to ASCII, with one letter for each Chinese word: 2026年3月5日
 * becomes 2026Y3M5D. Returns false if the cell has text that cannot be part of a date or time. */
static bool normalise_date_to_ascii(struct bytes text, struct ascii_date_text_scanner *out)
{
    *out = (struct ascii_date_text_scanner){0};
    if (text.n > TEXT_MAX) return false;
    while (text.n > 0) {
        char   digits[CHINESE_DIGITS];
        char   c = consume_digit_as_ascii(&text);
        size_t n = 1;
        if (c == 0) c = consume_chinese_date_word_as_letter(&text);
        if (c == 0) n = parse_chinese_number(&text, digits);
        if (n == 0) return false;
        if (c != 0) append_date_char(out, c);
        for (size_t i = 0; i < n && c == 0; i++) append_date_char(out, digits[i]);
    }
    if (out->n > 0 && out->p[out->n - 1] == ' ') out->n--;
    out->p[out->n] = 0;
    return true;
}

/* --- parsing the normalised text into a date and time ----------------------------------------- */

struct parsed_date_time {
    struct date day;
    int         hour, minute, second;
    char        fraction[FRACTION_MAX + 1]; /* The digits of the fraction of a second, or "". */
    bool        has_time, has_seconds;
};

static bool consume_expected_char(struct ascii_date_text_scanner *s, char c)
{
    if (c == 0 || s->p[s->at] != c) return false;
    s->at++;
    return true;
}

static size_t count_digits_at_scan_position(const struct ascii_date_text_scanner *s)
{
    size_t n = 0;
    while (ascii_is_digit((uint8_t)s->p[s->at + n])) n++;
    return n;
}

/* Parses a number of `min_digits` to `max_digits` digits, leaving any further digits unread. */
static bool parse_digits(struct ascii_date_text_scanner *s, size_t min_digits, size_t max_digits,
                         int *out)
{
    const size_t there = count_digits_at_scan_position(s),
                 n = there < max_digits ? there : max_digits;
    if (there < min_digits) return false;
    *out = 0;
    for (size_t i = 0; i < n; i++) *out = *out * 10 + (s->p[s->at++] - '0');
    return true;
}

/* Parses a date such as 2026/3/5, 2026-03-05, 2026.3.5, 2026Y3M5D or 20260305. */
static bool parse_date(struct ascii_date_text_scanner *s, struct date *out)
{
    if (!parse_digits(s, 4, 4, &out->year)) return false;
    const char mark = s->p[s->at];
    if (ascii_is_digit((uint8_t)mark))
        return parse_digits(s, 2, 2, &out->month) && parse_digits(s, 2, 2, &out->day);
    if (mark == 0 || strchr("/-.Y", mark) == NULL) return false;
    s->at++;
    const bool has_unit_letters = mark == 'Y';
    if (!parse_digits(s, 1, 2, &out->month)) return false;
    if (has_unit_letters ? !consume_expected_char(s, 'M') : !consume_expected_char(s, mark))
        return false;
    return parse_digits(s, 1, 2, &out->day) && (consume_expected_char(s, 'D') || !has_unit_letters);
}

/* Parses an optional weekday such as 星期四. Returns false if it does not match the date, since the
 * writer then meant another date. */
static bool parse_and_check_weekday(struct ascii_date_text_scanner *s, struct date d)
{
    enum { WEEK = 7, MONDAY = 4 }; /* Day 4 of the epoch, 1970-01-05, is a Monday. */
    int n = 0;
    consume_expected_char(s, ' ');
    if (!consume_expected_char(s, 'w')) return true;
    if (consume_expected_char(s, 'D')) n = WEEK;
    else if (!parse_digits(s, 1, 1, &n)) return false;
    return date_is_real(d) && (date_to_days(d) - MONDAY + 1) % WEEK == n % WEEK;
}

static bool parse_second_fraction(struct ascii_date_text_scanner *s, struct parsed_date_time *m)
{
    if (!consume_expected_char(s, '.')) return true;
    const size_t n = count_digits_at_scan_position(s);
    if (n == 0 || n > FRACTION_MAX) return false;
    memcpy(m->fraction, s->p + s->at, n);
    if (strspn(m->fraction, "0") == n) m->fraction[0] = 0;
    s->at += n;
    return true;
}

/* Parses a time without separators: 093015 or 0930. */
static bool parse_time_without_separators(struct ascii_date_text_scanner *s,
                                          struct parsed_date_time        *m)
{
    m->has_seconds = count_digits_at_scan_position(s) == 6;
    return parse_digits(s, 2, 2, &m->hour) && parse_digits(s, 2, 2, &m->minute) &&
           (!m->has_seconds || parse_digits(s, 2, 2, &m->second));
}

/* Parses the part of a Chinese time that follows the hour. The Chinese words have already been
 * replaced by letters: 9h30m15s, 9h30, 9hH (half past nine) or 9ho (nine sharp). */
static bool parse_chinese_time(struct ascii_date_text_scanner *s, struct parsed_date_time *m)
{
    enum { HALF = 30 };
    if (consume_expected_char(s, 'H')) m->minute = HALF;
    else if (count_digits_at_scan_position(s) > 0 && parse_digits(s, 1, 2, &m->minute) &&
             consume_expected_char(s, 'm')) {
        m->has_seconds = count_digits_at_scan_position(s) > 0;
        if (m->has_seconds &&
            (!parse_digits(s, 1, 2, &m->second) || !consume_expected_char(s, 's')))
            return false;
    }
    (void)consume_expected_char(s, 'o');
    return true;
}

/* Parses a time in any supported format, such as 9:30, 9:30:15, 09:30:15.000 or 09.30.15. */
static bool parse_time_of_day(struct ascii_date_text_scanner *s, struct parsed_date_time *m)
{
    const size_t run = count_digits_at_scan_position(s);
    m->has_time = true;
    if (run == 4 || run == 6)
        return parse_time_without_separators(s, m) && parse_second_fraction(s, m);
    if (run > 2 || !parse_digits(s, 1, 2, &m->hour)) return false;
    if (consume_expected_char(s, 'h')) return parse_chinese_time(s, m);
    const char mark = s->p[s->at];
    if ((mark != ':' && mark != '.') || !consume_expected_char(s, mark) ||
        !parse_digits(s, 2, 2, &m->minute))
        return false;
    m->has_seconds = consume_expected_char(s, mark);
    if (!m->has_seconds) return mark == ':';
    return parse_digits(s, 2, 2, &m->second) && parse_second_fraction(s, m);
}

/* Which hours may follow a word such as 下午 (afternoon), and which of them need 12 added: 3 in the
 * afternoon is 15:00. Ambiguous times, such as "12:30 in the morning", are not accepted. */
static const struct part_of_day_hour_range {
    char letter;
    int  first_hour, last_hour, add_12_below_hour;
} parts_of_day[] = {
    {'z', 0, 6, 0},   {'b', 4, 11, 0},  {'a', 0, 11, 0},  {'n', 11, 13, 0},
    {'n', 1, 1, 2},   {'p', 12, 23, 0}, {'p', 1, 11, 12}, {'e', 18, 23, 0},
    {'e', 5, 11, 12}, {'A', 0, 11, 0},  {'P', 12, 23, 0}, {'P', 1, 11, 12},
};

static bool convert_hour_to_24h_clock(char day_period_letter, int *hour)
{
    enum { NOON = 12 };
    if (day_period_letter == 0) return true;
    if (*hour == NOON && (day_period_letter == 'A' ||
                          day_period_letter == 'z')) { /* 12:30 AM is half past midnight */
        *hour = 0;
        return true;
    }
    for (size_t i = 0; i < COUNT_OF(parts_of_day); i++) {
        const struct part_of_day_hour_range *p = &parts_of_day[i];
        if (p->letter != day_period_letter || *hour < p->first_hour || *hour > p->last_hour)
            continue;
        *hour += *hour < p->add_12_below_hour ? NOON : 0;
        return true;
    }
    return false;
}

static char consume_time_of_day_marker(struct ascii_date_text_scanner *s, const char *letters)
{
    const char c = s->p[s->at];
    if (c == 0 || strchr(letters, c) == NULL) return 0;
    s->at++;
    return c;
}

static bool parse_date_and_time(struct bytes text, struct parsed_date_time *m)
{
    struct ascii_date_text_scanner s;
    *m = (struct parsed_date_time){0};
    if (!normalise_date_to_ascii(text, &s) || !parse_date(&s, &m->day) ||
        !parse_and_check_weekday(&s, m->day))
        return false;
    if (s.p[s.at] == 0) return true;
    (void)(consume_expected_char(&s, ' ') || consume_expected_char(&s, 'T') ||
           consume_expected_char(&s, '-'));
    char part = consume_time_of_day_marker(&s, "zbanpeAP");
    if (!parse_time_of_day(&s, m)) return false;
    if (part == 0) part = consume_time_of_day_marker(&s, "AP");
    return s.p[s.at] == 0 && convert_hour_to_24h_clock(part, &m->hour);
}

/* Returns true if the text is already the first `n` characters of YYYY-MM-DD hh:mm:ss, as it
 * usually is. */
static bool is_canonical_date_text(struct bytes text, size_t n)
{
    const struct bytes form = BYTES_LIT("0000-00-00 00:00:00");
    if (text.n != n) return false;
    for (size_t i = 0; i < n; i++)
        if (form.p[i] == '0' ? !ascii_is_digit(text.p[i]) : text.p[i] != form.p[i]) return false;
    return true;
}

enum { DAY_SIZE = 10, MOMENT_SIZE = 19 };

enum gz_err sheet_time_read(enum sheet_time form, struct bytes *text, struct arena *arena)
{
    struct parsed_date_time m;
    char                    made[MADE_SIZE];
    const bool              is_day = form == SHEET_TIME_DAY;
    if (is_canonical_date_text(*text, is_day ? DAY_SIZE : MOMENT_SIZE)) return GZ_OK;
    if (!parse_date_and_time(*text, &m) || (!is_day && !m.has_time)) return GZ_OK;
    /* A date may have the time 00:00:00, which databases add, but no other time. */
    if (is_day && (m.hour + m.minute + m.second > 0 || m.fraction[0] != 0)) return GZ_OK;
    int n = snprintf(made, sizeof made, "%04d-%02d-%02d", m.day.year, m.day.month, m.day.day);
    if (!is_day)
        n += snprintf(made + n, sizeof made - (size_t)n, " %02d:%02d:%02d%s%s", m.hour, m.minute,
                      m.second, m.fraction[0] == 0 ? "" : ".", m.fraction);
    uint8_t *p = arena_alloc(arena, (size_t)n);
    if (p == NULL) return GZ_MEMORY;
    memcpy(p, made, (size_t)n);
    *text = (struct bytes){p, (size_t)n};
    return GZ_OK;
}

bool sheet_time_lacks_seconds(struct bytes cell)
{
    struct parsed_date_time m;
    return !is_canonical_date_text(cell, MOMENT_SIZE) && parse_date_and_time(cell, &m) &&
           m.has_time && !m.has_seconds;
}

/* --- diagnosing unreadable dates -------------------------------------------------------------- */

static bool consume_date_separator(struct bytes *text)
{
    if (text->n == 0 || (text->p[0] != '/' && text->p[0] != '-' && text->p[0] != '.')) return false;
    *text = bytes_slice(*text, 1, text->n);
    return true;
}

/* Returns true for a date that does not start with a four-digit year, such as 05/03/2024 or
 * 3/5/26. */
static bool is_date_without_year_first(struct bytes text)
{
    int none;
    return ascii_take_digits(&text, 2, &none) > 0 && consume_date_separator(&text) &&
           ascii_take_digits(&text, 2, &none) > 0 && consume_date_separator(&text) &&
           ascii_take_digits(&text, 4, &none) > 0;
}

enum cell_defect sheet_time_trap(enum sheet_time form, struct bytes text)
{
    int                     number;
    struct parsed_date_time m;
    struct bytes            rest = text;
    const size_t            n = ascii_take_digits(&rest, 5, &number);
    const bool              is_whole = rest.n == 0 || rest.p[0] == '.';
    if (n == 5 && number >= SERIAL_FIRST && number <= SERIAL_LAST && is_whole)
        return CELL_DATE_SERIAL;
    if (is_date_without_year_first(text)) return CELL_DATE_ORDER;
    if (n > 0 && n <= 2 && rest.n > 0 && rest.p[0] == ':') return CELL_TIME_PART;
    return form == SHEET_TIME_MOMENT && parse_date_and_time(text, &m) && !m.has_seconds
               ? CELL_TIME_PART
               : CELL_NONE;
}
