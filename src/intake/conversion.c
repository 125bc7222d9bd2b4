#include "intake/conversion.h"

#include <stdio.h>
#include <string.h>

#include "base/old_character.h"
#include "base/text.h"
#include "base/time.h"
#include "intake/field_value.h"
#include "intake/sheet_time.h"
#include "intake/typed_cell.h"

/* --- what a spreadsheet leaves ---------------------------------------------------------------- */

static bool is_digit(uint8_t c)
{
    return c >= '0' && c <= '9';
}

static bool are_digits(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++)
        if (!is_digit(text.p[i])) return false;
    return text.n > 0;
}

static bool are_all(struct bytes text, uint8_t c)
{
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] != c) return false;
    return text.n > 0;
}

/* Values that stand for an error, and marks of a formula or of "this is text". */
static bool has_spreadsheet_mark(struct bytes cell)
{
    static const char *const errors[] = {"#N/A",    "#VALUE!", "#REF!", "#NAME?",
                                         "#DIV/0!", "#NUM!",   "#NULL!"};
    if (cell.p[0] != '#') return cell.p[0] == '=' || cell.p[0] == '\'';
    if (are_all(cell, '#')) return true;
    for (size_t i = 0; i < COUNT_OF(errors); i++)
        if (bytes_eq(cell, bytes_str(errors[i]))) return true;
    return false;
}

/* --- the steps: each turns *text into what it makes of it ------------------------------------- */

static void trim(struct bytes *text)
{
    size_t from = 0, to = 0;
    for (size_t at = 0, before; at < text->n;) {
        before = at;
        if (field_is_blank(text_next_rune(*text, &at))) continue;
        if (to == 0) from = before;
        to = at;
    }
    *text = bytes_slice(*text, from, to);
}

static enum gz_err halve_width(struct bytes *text, struct arena *arena)
{
    uint8_t *p = arena_alloc(arena, text->n);
    size_t   n = 0;
    if (p == NULL) return GZ_MEMORY;
    for (size_t at = 0, before; at < text->n;) {
        before = at;
        const uint32_t r = text_next_rune(*text, &at);
        if (r >= 0xff01 && r <= 0xff5e) {
            p[n++] = (uint8_t)(r - 0xff01 + '!');
            continue;
        }
        memcpy(p + n, text->p + before, at - before);
        n += at - before;
    }
    *text = (struct bytes){p, n};
    return GZ_OK;
}

static enum cell_defect decode(const struct conversion *c, struct bytes *text)
{
    for (size_t i = 0; i < c->codes_n; i++)
        if (bytes_eq(c->codes[i].from, *text)) {
            *text = c->codes[i].to;
            return CELL_NONE;
        }
    return CELL_CODE;
}

/* Groups of three, the first of one to three. A number without any comma is one too. */
static enum gz_err ungroup(struct bytes *text, struct arena *arena, enum cell_defect *what)
{
    if (!is_digit(text->p[0]) && text->p[0] != ',') return GZ_OK; /* its type says what is wrong */
    uint8_t *p = arena_alloc(arena, text->n);
    size_t   n = 0, run = 0, commas = 0, at = 0;
    if (p == NULL) return GZ_MEMORY;
    for (; at < text->n && (is_digit(text->p[at]) || text->p[at] == ','); at++) {
        if (is_digit(text->p[at])) {
            p[n++] = text->p[at];
            run++;
            continue;
        }
        if (commas == 0 ? run < 1 || run > 3 : run != 3) *what = CELL_THOUSANDS;
        commas++;
        run = 0;
    }
    if (commas > 0 && run != 3) *what = CELL_THOUSANDS;
    const struct bytes rest = bytes_slice(*text, at, text->n);
    if (bytes_find(rest, ',') < rest.n) *what = CELL_THOUSANDS;
    if (rest.n > 0) memcpy(p + n, rest.p, rest.n);
    *text = (struct bytes){p, n + rest.n};
    return GZ_OK;
}

static enum gz_err fen_to_yuan(struct bytes *text, struct arena *arena, enum cell_defect *what)
{
    const bool sign = text->p[0] == '-' || text->p[0] == '+';
    if (!are_digits(*text)) *what = sign ? CELL_MONEY_SIGN : CELL_FEN;
    else if (text->n > 1 && text->p[0] == '0') *what = CELL_MONEY_ZEROS;
    if (*what != CELL_NONE) return GZ_OK;
    const size_t missing = text->n < 3 ? 3 - text->n : 0; /* 5 is 0.05 */
    uint8_t     *p = arena_alloc(arena, text->n + missing + 1);
    if (p == NULL) return GZ_MEMORY;
    memset(p, '0', missing);
    memcpy(p + missing, text->p, text->n);
    const size_t n = text->n + missing;
    memmove(p + n - 1, p + n - 2, 2);
    p[n - 2] = '.';
    *text = (struct bytes){p, n + 1};
    return GZ_OK;
}

/* --- dates ------------------------------------------------------------------------------------ */

static const struct {
    const char *name;
    size_t      width;
    size_t      to;      /* where it stands in YYYY-MM-DD hh:mm:ss */
    const char *example; /* of 2026-03-05 09:30:15 */
} parts_of_date[] = {
    {"YYYY", 4, 0, "2026"}, {"MM", 2, 5, "03"},  {"DD", 2, 8, "05"},
    {"hh", 2, 11, "09"},    {"mm", 2, 14, "30"}, {"ss", 2, 17, "15"},
    {"M", 1, 5, "3"},       {"D", 1, 8, "5"},    {"h", 1, 11, "9"},
};
enum {
    PADDED = 6, /* parts before it have all their digits */
    NO_PART = COUNT_OF(parts_of_date),
    DAY_SIZE = 10,
    MINUTES = 14,
    SECONDS = 17,
    TIME_SIZE = 19
};
static const char day_form[] = "YYYY-MM-DD hh:mm:00";

/* The part that the pattern names here; NO_PART: none. */
static size_t part_at(struct bytes pattern, size_t at)
{
    size_t i = 0;
    while (i < NO_PART &&
           !bytes_starts(bytes_slice(pattern, at, pattern.n), bytes_str(parts_of_date[i].name)))
        i++;
    return i;
}

/* One digit or two: only a mark or the end says where such a part ends. */
static bool ends_by_mark(struct bytes pattern, size_t at)
{
    return at == pattern.n || (part_at(pattern, at) == NO_PART && !is_digit(pattern.p[at]));
}

bool conversion_is_date(struct bytes pattern, enum date_parts parts)
{
    const unsigned day = 1U << 0 | 1U << 5 | 1U << 8, minute = day | 1U << 11 | 1U << 14;
    unsigned       seen = 0;
    if (pattern.n > CONVERSION_DATE_MAX) return false;
    for (size_t at = 0; at < pattern.n;) {
        const size_t part = part_at(pattern, at);
        if (part == NO_PART) {
            if (pattern.p[at] == 0 || strchr("YMDhms", pattern.p[at]) != NULL) return false;
            at++;
            continue;
        }
        const unsigned bit = 1U << parts_of_date[part].to;
        at += strlen(parts_of_date[part].name);
        if ((seen & bit) != 0 || (part >= PADDED && !ends_by_mark(pattern, at))) return false;
        seen |= bit;
    }
    return parts == DATE_DAY ? seen == day : (seen & ~(1U << SECONDS)) == minute;
}

/* Digits of the cell into out; false: the cell is not as the pattern says. */
static bool read_date(struct bytes pattern, struct bytes cell, uint8_t *out)
{
    size_t in = 0;
    for (size_t at = 0; at < pattern.n;) {
        const size_t part = part_at(pattern, at);
        if (part == NO_PART) {
            if (in == cell.n || cell.p[in++] != pattern.p[at++]) return false;
            continue;
        }
        size_t       n = 0;
        const size_t width = part < PADDED ? parts_of_date[part].width : 2;
        while (n < width && in + n < cell.n && is_digit(cell.p[in + n])) n++;
        if (n < parts_of_date[part].width) return false;
        out[parts_of_date[part].to] = '0';
        memcpy(out + parts_of_date[part].to + width - n, cell.p + in, n);
        in += n;
        at += strlen(parts_of_date[part].name);
    }
    return in == cell.n;
}

static enum gz_err read_day(struct bytes pattern, struct bytes *text, struct arena *arena,
                            enum cell_defect *what)
{
    uint8_t *p = arena_alloc(arena, TIME_SIZE);
    if (p == NULL) return GZ_MEMORY;
    memcpy(p, day_form, TIME_SIZE);
    if (read_date(pattern, *text, p))
        *text = (struct bytes){p, is_digit(p[MINUTES]) ? TIME_SIZE : DAY_SIZE};
    else *what = CELL_DATE_FORM;
    return GZ_OK;
}

static enum sheet_time time_form(const struct conversion *c)
{
    return c->sheet == SHEET_TIME ? SHEET_TIME_MOMENT : SHEET_TIME_DAY;
}

static enum gz_err convert_date(const struct conversion *c, struct bytes *text, struct arena *arena,
                                enum cell_defect *what)
{
    const struct bytes before = *text;
    if (c->date.n > 0) TRY(read_day(c->date, text, arena, what));
    if (c->date.n > 0 && *what == CELL_NONE) return GZ_OK;
    if (c->sheet >= SHEET_DAY) TRY(sheet_time_read(time_form(c), text, arena));
    if (text->p != before.p) *what = CELL_NONE;
    if (*what == CELL_NONE) return GZ_OK;
    /* The pattern says which of two numbers is the day. */
    const enum cell_defect trap = sheet_time_trap(time_form(c), *text);
    if (trap != CELL_NONE && trap != CELL_DATE_ORDER) *what = trap;
    return GZ_OK;
}

void conversion_date_hint(const struct conversion *c, char hint[CONVERSION_HINT_SIZE])
{
    char   example[2 * CONVERSION_DATE_MAX + 1];
    size_t n = 0;
    bool   has_time = false;
    for (size_t at = 0; at < c->date.n;) {
        const size_t part = part_at(c->date, at);
        if (part == NO_PART) {
            example[n++] = (char)c->date.p[at++];
            continue;
        }
        has_time = has_time || parts_of_date[part].to == MINUTES;
        n += (size_t)snprintf(example + n, sizeof example - n, "%s", parts_of_date[part].example);
        at += strlen(parts_of_date[part].name);
    }
    (void)snprintf(hint, CONVERSION_HINT_SIZE, "2026 年 3 月 5 日%s须写作 %.*s：请按该格式重新导出",
                   has_time ? " 9 时 30 分 15 秒" : "", (int)n, example);
}

/* --- a time of day in a column of its own ----------------------------------------------------- */

const char *const clock_form_names[CLOCK_FORMS] = {[CLOCK_NONE] = "",
                                                   [CLOCK_HHMMSS] = "hhmmss",
                                                   [CLOCK_HHMM] = "hhmm",
                                                   [CLOCK_COLONS] = "hh:mm:ss"};
enum { CLOCK_TEXT_MAX = 32, CLOCK_MOMENT_SIZE = DAY_SIZE + CLOCK_TEXT_MAX + 2 };

/* Writes the cell behind an arbitrary day, so that sheet_time.h can read it. Empty: the cell has
 * digits that do not fit the form. 0930 is no hhmmss: a system that writes one zero writes all. */
static struct bytes moment_of_clock(enum clock_form form, struct bytes cell,
                                    char out[CLOCK_MOMENT_SIZE])
{
    const size_t width = form == CLOCK_HHMM ? strlen("hhmm") : strlen("hhmmss");
    const bool   is_bare = are_digits(cell), is_short = is_bare && cell.n < width;
    if (cell.n > CLOCK_TEXT_MAX || (is_bare && cell.n > width) || bytes_find(cell, 0) < cell.n ||
        (is_short && (form == CLOCK_COLONS || (cell.n > 1 && cell.p[0] == '0'))))
        return (struct bytes){0};
    (void)snprintf(out, CLOCK_MOMENT_SIZE, "2000-01-01 %.*s%.*s",
                   is_short ? (int)(width - cell.n) : 0, "00000", (int)cell.n,
                   (const char *)cell.p);
    return bytes_str(out);
}

static enum gz_err convert_clock(enum clock_form form, struct bytes *text, struct arena *arena,
                                 enum cell_defect *what)
{
    char *room = arena_alloc(arena, CLOCK_MOMENT_SIZE), stated[2 * CLOCK_MOMENT_SIZE];
    if (room == NULL) return GZ_MEMORY;
    struct bytes moment = moment_of_clock(form, *text, room);
    struct time  time;
    *what = CELL_CLOCK;
    if (moment.n == 0) return GZ_OK;
    TRY(sheet_time_read(SHEET_TIME_MOMENT, &moment, arena));
    const struct bytes clock = bytes_slice(moment, DAY_SIZE + 1, moment.n);
    (void)snprintf(stated, sizeof stated, "2000-01-01T%.*sZ", (int)clock.n, (const char *)clock.p);
    if (time_decode(bytes_str(stated), &time) != GZ_OK) return GZ_OK;
    *text = clock;
    *what = CELL_NONE;
    return GZ_OK;
}

/* --- all of them ------------------------------------------------------------------------------ */

/* As people mean it; what a table of codes has taken is clear. Empty: a sign for nothing. */
static enum gz_err read_typed(const struct conversion *c, struct bytes *text, struct arena *arena,
                              enum cell_defect *what)
{
    enum cell_defect doubt = CELL_NONE;
    if (c->sheet == SHEET_NONE || (c->codes_n > 0 && *what == CELL_NONE)) return GZ_OK;
    if (!typed_cell_is_empty(c->sheet, *text, &doubt))
        return *what == CELL_NONE ? typed_cell_read(c->sheet, text, arena) : GZ_OK;
    *text = (struct bytes){0};
    *what = doubt;
    return GZ_OK;
}

static bool has_padded_rate(const struct conversion *c, struct bytes text)
{
    enum { KEPT_PLACES = 4 }; /* A rate with up to so many decimals is recorded with its zeros. */
    return c->is_rate && text.p[text.n - 1] == '0' &&
           bytes_find(text, '.') + 1 + KEPT_PLACES < text.n;
}

static enum gz_err convert(const struct conversion *c, struct bytes *text, struct arena *arena,
                           enum cell_defect *what)
{
    const bool is_money = c->sheet == SHEET_MONEY;
    if (c->codes_n > 0) *what = decode(c, text);
    TRY(read_typed(c, text, arena, what));
    if (text->n == 0) return GZ_OK;
    if (c->clock != CLOCK_NONE) return convert_clock(c->clock, text, arena, what);
    if (*what == CELL_NONE && (c->thousands || is_money)) TRY(ungroup(text, arena, what));
    if (*what == CELL_NONE && c->fen) TRY(fen_to_yuan(text, arena, what));
    else if (*what == CELL_NONE && c->power != 0)
        TRY(sheet_scale_money(c->power, text, arena, what));
    else if (*what == CELL_NONE && is_money) TRY(sheet_read_money(text, arena));
    if (c->rate == RATE_FRACTION || c->sheet == SHEET_RATE || has_padded_rate(c, *text))
        TRY(sheet_read_rate(c->rate, text, arena));
    if (c->date.n > 0 || c->sheet >= SHEET_DAY) TRY(convert_date(c, text, arena, what));
    if (*what == CELL_NONE && c->digits > 0 && (text->n != c->digits || !are_digits(*text)))
        *what = CELL_DIGITS;
    return GZ_OK;
}

/* Without what only says how the cell is shown. */
static struct bytes bare_text(const struct conversion *c, struct bytes cell)
{
    if (c->trim || c->sheet != SHEET_NONE) trim(&cell);
    if (c->sheet != SHEET_NONE) sheet_unwrap(c->sheet, &cell);
    /* 1000元 in a table of 万元 says two things. */
    if (c->sheet == SHEET_MONEY && c->power == 0) sheet_cut_yuan(&cell);
    return cell;
}

enum gz_err conversion_apply(const struct conversion *c, struct bytes cell, struct arena *arena,
                             struct bytes *out, enum cell_defect *what)
{
    *what = CELL_NONE;
    if (c->sheet == SHEET_MONEY && sheet_is_accounting_zero(cell)) {
        *out = BYTES_LIT("0.00");
        return GZ_OK;
    }
    if (c->sheet != SHEET_NONE && cell.n > 0) TRY(typed_cell_clean(c->sheet, &cell, arena, what));
    if (*what != CELL_NONE) return GZ_OK;
    cell = bare_text(c, cell);
    TRY(old_character_replace(&cell, arena));
    if (c->half_width && cell.n > 0) TRY(halve_width(&cell, arena));
    if (cell.n > 0) {
        if (has_spreadsheet_mark(cell)) *what = CELL_SPREADSHEET;
        else if (bytes_eq(cell, BYTES_LIT(SHEET_UNTOLD))) *what = CELL_SHEET_FORMAT;
        else TRY(convert(c, &cell, arena, what));
    }
    if (*what == CELL_NONE) *out = cell;
    return GZ_OK;
}

enum cell_defect conversion_notice(const struct conversion *c, struct bytes cell)
{
    uint8_t p[TIME_SIZE] = {0};
    char    moment[CLOCK_MOMENT_SIZE];
    if (c->clock != CLOCK_NONE && cell.n > 0)
        return sheet_time_lacks_seconds(moment_of_clock(c->clock, bare_text(c, cell), moment))
                   ? CELL_TIME_MINUTE
                   : CELL_NONE;
    if (c->date.n == 0 && c->sheet != SHEET_TIME) return typed_cell_notice(c->sheet, cell);
    cell = bare_text(c, cell);
    if (c->date.n > 0 && read_date(c->date, cell, p))
        return p[MINUTES] != 0 && p[SECONDS] == 0 ? CELL_TIME_MINUTE : CELL_NONE;
    return c->sheet == SHEET_TIME && sheet_time_lacks_seconds(cell) ? CELL_TIME_MINUTE : CELL_NONE;
}
