#include "intake/field_value.h"

#include <stdio.h>
#include <string.h>

#include "base/identity_document.h"
#include "base/money.h"
#include "base/old_character.h"
#include "base/text.h"
#include "base/time.h"
#include "intake/cell_sign.h"
#include "intake/sheet_time.h"
#include "intake/typed_cell.h"

enum {
    HINT_SIZE = 768, /* of the sentences that name choices or a length */
    BEIJING_S = 8 * 60 * 60,
    DAY_S = 24 * 60 * 60,
    RATE_UNIT = 1000000,      /* of a percent, as FIELD_RATE_PLACES_MAX says */
    RATE_MIN = RATE_UNIT / 2, /* no loan costs less, but some cost nothing */
    RATE_LIKELY = 36 * RATE_UNIT,
    RFC3339_SIZE = 40, /* nine digits of a fraction, and an offset */
};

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

/* Digits at the front. */
static size_t count_digits(struct bytes text)
{
    size_t n = 0;
    while (n < text.n && is_digit(text.p[n])) n++;
    return n;
}

/* --- typing ----------------------------------------------------------------------------------- */

bool field_is_blank(uint32_t r)
{
    return r == ' ' || r == '\t' || r == 0xa0 || r == 0x3000 || (r >= 0x2000 && r <= 0x200b) ||
           r == 0x202f || r == 0x205f || r == 0xfeff;
}

bool field_is_blank_text(struct bytes text)
{
    for (size_t at = 0; at < text.n;)
        if (!field_is_blank(text_next_rune(text, &at))) return false;
    return true;
}

static bool has_blank_ends(struct bytes cell)
{
    size_t at = 0, last = cell.n - 1;
    while (last > 0 && (cell.p[last] & 0xc0) == 0x80) last--;
    return field_is_blank(text_next_rune(cell, &at)) || field_is_blank(text_next_rune(cell, &last));
}

static bool has_full_width(struct bytes cell)
{
    for (size_t at = 0; at < cell.n;) {
        const uint32_t r = text_next_rune(cell, &at);
        if ((r >= 0xff01 && r <= 0xff5e) || r == 0x3000) return true;
    }
    return false;
}

/* 1.23E+17 */
static bool is_scientific(struct bytes cell)
{
    size_t at = count_digits(cell);
    if (at == 0) return false;
    if (at < cell.n && cell.p[at] == '.') {
        at++;
        at += count_digits(bytes_slice(cell, at, cell.n));
    }
    if (at + 2 >= cell.n || (cell.p[at] | 0x20) != 'e' || cell.p[at + 1] != '+') return false;
    return are_digits(bytes_slice(cell, at + 2, cell.n));
}

bool field_has_hidden(struct bytes cell)
{
    if (text_is_plain(cell)) return false;
    for (size_t at = 0; at < cell.n;) {
        const uint32_t r = text_next_rune(cell, &at);
        if (r <= 0x1f || (r >= 0x7f && r <= 0x9f)) return true;
        if ((r >= 0x200b && r <= 0x200f) || (r >= 0x2028 && r <= 0x202e)) return true;
        if ((r >= 0x2060 && r <= 0x206f) || r == 0x061c || r == 0xfeff) return true;
        if ((r >= 0xfff9 && r <= 0xfffb) || (r & 0xfffe) == 0xfffe) return true;
    }
    return false;
}

enum cell_defect field_check_typing(enum field_type type, struct bytes cell)
{
    const bool words = type == FIELD_TEXT || type == FIELD_ENUM || type == FIELD_FILE;
    const bool is_plain = text_is_plain(cell);
    if (has_blank_ends(cell)) return CELL_BLANKS;
    if (!is_plain && field_has_hidden(cell))
        return bytes_find(cell, '\n') < cell.n || bytes_find(cell, '\r') < cell.n ? CELL_LINE_BREAK
                                                                                  : CELL_TEXT;
    if (!is_plain && !words && has_full_width(cell)) return CELL_FULL_WIDTH;
    if (is_scientific(cell)) return CELL_SCIENTIFIC;
    return CELL_NONE;
}

/* --- the types -------------------------------------------------------------------------------- */

static size_t count_runes(struct bytes text)
{
    size_t n = 0;
    for (size_t at = 0; at < text.n; n++) (void)text_next_rune(text, &at);
    return n;
}

/* What systems write for a character that they do not have. */
static bool is_placeholder(uint32_t r)
{
    return r == '?' || r == 0xff1f /* ？ */ || r == 0x25a1 /* □ */ || r == 0x3013 /* 〓 */;
}

/* These and what is private begin in UTF-8 with bytes that few other characters have. */
static bool may_have_lost(struct bytes cell)
{
    for (size_t i = 0; i < cell.n; i++) {
        const uint8_t c = cell.p[i];
        if (c == '?' || c == 0xe2 || c == 0xe3 || c >= 0xee) return true;
    }
    return false;
}

/* A question may stand in a free text, but in no name, address or number: their masks tell them. */
static bool has_lost_characters(const struct kind_field *f, struct bytes cell)
{
    const bool asks_nothing =
        f->mask == MASK_NAME || f->mask == MASK_ADDRESS || f->mask == MASK_LAST6;
    bool has_placeholder = false, has_other = false;
    if (!may_have_lost(cell)) return false;
    for (size_t at = 0; at < cell.n;) {
        const uint32_t r = text_next_rune(cell, &at);
        if (r == 0xfffd || old_character_is_private(r)) return true;
        if (is_placeholder(r)) has_placeholder = true;
        else has_other = true;
    }
    return has_placeholder && (asks_nothing || !has_other);
}

/* What stands there says nothing of its own: a machine that sends NULL must say what it means. */
static enum cell_defect check_sign(struct bytes cell, bool names)
{
    switch (cell_sign_of(cell)) {
    case SIGN_VALUE: return CELL_NONE;
    case SIGN_PROGRAM: return CELL_NO_VALUE;
    case SIGN_PERSON: return names ? CELL_NO_VALUE : CELL_NONE;
    case SIGN_ABOVE: return CELL_ABOVE;
    }
    return CELL_NONE;
}

/* Of a text that names somebody or something. */
static enum cell_defect check_name(const struct kind_field *f, struct bytes cell,
                                   enum cell_defect *notice)
{
    const bool             is_name = f->mask == MASK_NAME || f->mask == MASK_ADDRESS;
    const enum masked_text is = f->mask == MASK_NAME ? MASKED_NAME
                                : is_name            ? MASKED_ADDRESS
                                                     : MASKED_NUMBER;
    if (cell_sign_is_masked(cell, is)) return CELL_MASKED;
    if (f->mask == MASK_NAME && typed_cell_is_spread(cell)) *notice = CELL_NAME_BLANKS;
    if (cell_sign_unquote(cell).n < cell.n) *notice = CELL_QUOTED;
    if (is_name) return CELL_NONE;
    const enum made_day day = cell_sign_made_day(cell);
    if (day == MADE_DAY_LIKELY) *notice = CELL_DAY_LIKELY;
    return day == MADE_DAY ? CELL_MADE_DAY : CELL_NONE;
}

static enum cell_defect check_text(const struct kind_field *f, struct bytes cell)
{
    if (has_lost_characters(f, cell)) return CELL_LOST_CHARACTER;
    if (cell.n <= f->max && cell.n <= CATALOG_TEXT_MAX) return CELL_NONE;
    return cell.n > CATALOG_TEXT_MAX || count_runes(cell) > f->max ? CELL_LENGTH : CELL_NONE;
}

static enum cell_defect check_enum(const struct kind_field *f, struct bytes cell)
{
    for (size_t i = 0; i < f->choices_n; i++)
        if (bytes_eq(cell, f->choices[i])) return CELL_NONE;
    return CELL_ENUM;
}

enum cell_defect field_check_text(const struct kind_field *f, struct bytes cell)
{
    const enum cell_defect typing = field_check_typing(FIELD_TEXT, cell);
    return typing != CELL_NONE ? typing : check_text(f, cell);
}

static bool has_one_of(struct bytes cell, const char *characters)
{
    for (size_t i = 0; i < cell.n; i++)
        if (cell.p[i] != 0 && strchr(characters, cell.p[i]) != NULL) return true;
    return false;
}

/* Which rule does an amount break that money_decode refused? */
static enum cell_defect explain_money(struct bytes cell)
{
    const size_t whole = count_digits(cell);
    if (bytes_starts(cell, BYTES_LIT("￥")) || bytes_starts(cell, BYTES_LIT("¥")))
        return CELL_MONEY_MARK;
    if (cell.p[0] == '-' || cell.p[0] == '+') return CELL_MONEY_SIGN;
    if (whole > 0 && has_one_of(cell, ",")) return CELL_MONEY_COMMA;
    if (whole == 0) return CELL_MONEY;
    if (whole == cell.n) return CELL_MONEY_PLACES;
    const struct bytes places = bytes_slice(cell, whole + 1, cell.n);
    if (cell.p[whole] != '.' || (places.n > 0 && !are_digits(places))) return CELL_MONEY;
    if (places.n != 2) return CELL_MONEY_PLACES;
    return cell.p[0] == '0' ? CELL_MONEY_ZEROS : CELL_MONEY_LIMIT;
}

static enum cell_defect check_money(const struct kind_field *f, struct bytes cell)
{
    struct money m;
    if (money_decode(cell, &m) != GZ_OK) return explain_money(cell);
    return f->positive && money_cmp(m, (struct money){0}) == 0 ? CELL_POSITIVE : CELL_NONE;
}

/* In millionths of a percent. */
static enum gz_err read_rate(struct bytes cell, uint64_t *out)
{
    const size_t whole = count_digits(cell);
    uint64_t     percent, places = 0, unit = RATE_UNIT;
    TRY(text_to_u64(bytes_slice(cell, 0, whole), FIELD_RATE_MAX, &percent));
    if (whole < cell.n) {
        const struct bytes rest = bytes_slice(cell, whole + 1, cell.n);
        if (cell.p[whole] != '.' || !are_digits(rest) || rest.n > FIELD_RATE_PLACES_MAX)
            return GZ_MALFORMED;
        for (size_t i = 0; i < rest.n; i++) places += (rest.p[i] - (uint64_t)'0') * (unit /= 10);
    }
    *out = percent * RATE_UNIT + places;
    return *out <= FIELD_RATE_MAX * RATE_UNIT ? GZ_OK : GZ_MALFORMED;
}

static enum cell_defect check_rate(struct bytes cell, struct field_value *out)
{
    if (cell.p[cell.n - 1] == '%') return CELL_RATE_SIGN;
    if (read_rate(cell, &out->rate) != GZ_OK) return CELL_RATE;
    if (out->rate > RATE_LIKELY) out->notice = CELL_RATE_HIGH;
    return out->rate > 0 && out->rate < RATE_MIN ? CELL_RATE_FRACTION : CELL_NONE;
}

/* dddd-dd-dd, and not real: why? */
static bool has_date_form(struct bytes text)
{
    return text.n == 10 && text.p[4] == '-' && text.p[7] == '-' &&
           are_digits(bytes_slice(text, 0, 4)) && are_digits(bytes_slice(text, 5, 7)) &&
           are_digits(bytes_slice(text, 8, 10));
}

/* Systems export a missing day as their first or last one: 0001-01-01, 1900-01-01, 9999-12-31.
 * Nobody who is alive was born before the first of these; a kind may say more of its own fields. */
static const struct date day_first = {1905, 1, 1}, time_first = {1990, 1, 1};

static enum cell_defect check_day_bounds(const struct kind_field *f, struct date d, struct time now)
{
    const struct date first = f->earliest.year > 0 ? f->earliest : day_first;
    if (d.year > FIELD_YEAR_MAX) return CELL_DATE_LATE;
    if (bytes_eq(f->name, BYTES_LIT("occurred_on")) &&
        date_to_days(d) > date_to_days(field_day(time_add_s(now, FIELD_FUTURE_MAX_S))))
        return CELL_FUTURE_DAY;
    return date_to_days(d) < date_to_days(first) ? CELL_DATE_EARLY : CELL_NONE;
}

static enum cell_defect check_date(const struct kind_field *f, struct bytes cell, struct time now,
                                   struct date *out)
{
    if (date_decode(cell, out) == GZ_OK) return check_day_bounds(f, *out, now);
    const enum cell_defect trap = sheet_time_trap(SHEET_TIME_DAY, cell);
    if (trap != CELL_NONE || !has_date_form(cell)) return trap != CELL_NONE ? trap : CELL_DATE;
    return has_one_of(cell, "123456789") ? CELL_DATE_UNREAL : CELL_DATE_ZERO;
}

struct date field_day(struct time t)
{
    const int64_t s = t.s + BEIJING_S;
    return date_of_days((s >= 0 ? s : s - (DAY_S - 1)) / DAY_S);
}

static enum cell_defect check_time_bounds(const struct kind_field *f, struct time t,
                                          struct time now)
{
    const struct date d = field_day(t);
    if (date_to_days(d) < date_to_days(time_first)) return CELL_TIME_EARLY;
    if (d.year > FIELD_YEAR_MAX) return CELL_TIME_LATE;
    const bool has_occurred = bytes_eq(f->name, BYTES_LIT("occurred_at"));
    return has_occurred && time_cmp(t, time_add_s(now, FIELD_FUTURE_MAX_S)) > 0 ? CELL_FUTURE
                                                                                : CELL_NONE;
}

/* Why is it no time? */
static enum cell_defect explain_time(struct bytes cell)
{
    struct date            d;
    const enum cell_defect trap = sheet_time_trap(SHEET_TIME_MOMENT, cell);
    const struct bytes     day = bytes_slice(cell, 0, cell.n < 10 ? cell.n : 10);
    if (trap != CELL_NONE) return trap;
    if (!has_date_form(day) || date_decode(day, &d) == GZ_OK) return CELL_TIME;
    return has_one_of(cell, "123456789") ? CELL_TIME_UNREAL : CELL_TIME_ZERO;
}

/* A time that names its offset is the format's own and stays as it is. Otherwise text: the cell
 * with Beijing's offset. */
static enum cell_defect check_time(const struct kind_field *f, struct bytes cell, struct time now,
                                   char text[RFC3339_SIZE])
{
    struct time t;
    const int   n = (int)cell.n;
    if (n < RFC3339_SIZE && time_decode(cell, &t) == GZ_OK) {
        (void)snprintf(text, RFC3339_SIZE, "%.*s", n, (const char *)cell.p);
        return check_time_bounds(f, t, now);
    }
    if (n < 11 || n >= RFC3339_SIZE - 6 || cell.p[10] != ' ') return explain_time(cell);
    (void)snprintf(text, RFC3339_SIZE, "%.10sT%.*s+08:00", (const char *)cell.p, n - 11,
                   (const char *)cell.p + 11);
    return time_decode(bytes_str(text), &t) == GZ_OK ? check_time_bounds(f, t, now)
                                                     : explain_time(cell);
}

/* Which document the number is of, another field may say: item_builder_end then looks at both. */
static enum cell_defect check_id_number(const struct kind_field *f, struct bytes cell,
                                        struct time now, enum cell_defect *notice)
{
    static const enum cell_defect what[] = {
        [CHECK_DIGIT_OK] = CELL_NONE,
        [CHECK_DIGIT_FORM] = CELL_ID_NUMBER,
        [CHECK_DIGIT_BIRTH] = CELL_ID_BIRTH,
        [CHECK_DIGIT_WRONG] = CELL_ID_CHECK,
    };
    if (cell.n != ID_NUMBER_SIZE && f->document < 0) *notice = CELL_ID_OTHER;
    return what[identity_document_check(DOCUMENTS, cell, field_day(now))];
}

static enum cell_defect check_credit_code(struct bytes cell, enum cell_defect *notice)
{
    const enum check_digit d = credit_code_check(cell);
    if (d == CHECK_DIGIT_OLD) *notice = CELL_CREDIT_OLD;
    if (check_digit_passes(d)) return CELL_NONE;
    return d == CHECK_DIGIT_FORM ? CELL_CREDIT_CODE : CELL_CREDIT_CHECK;
}

static enum cell_defect check_phone(struct bytes cell)
{
    return cell.n == 11 && are_digits(cell) && cell.p[0] == '1' && cell.p[1] >= '3' ? CELL_NONE
                                                                                    : CELL_PHONE;
}

static enum cell_defect check_account(struct bytes cell)
{
    return cell.n >= FIELD_ACCOUNT_MIN && cell.n <= FIELD_ACCOUNT_MAX && are_digits(cell)
               ? CELL_NONE
               : CELL_ACCOUNT;
}

/* What has no form of its type: was it ever a value? */
static enum cell_defect explain_form(const struct kind_field *f, struct bytes cell,
                                     enum cell_defect what)
{
    if (f->type == FIELD_TEXT) return what;
    const enum cell_defect sign = check_sign(cell, true);
    if (f->type == FIELD_MONEY && cell_sign_is_line(cell)) return CELL_MONEY_LINE;
    if (sign != CELL_NONE) return sign;
    return cell_sign_is_masked(cell, MASKED_NUMBER) ? CELL_MASKED : what;
}

/* --- value and sentence ----------------------------------------------------------------------- */

/* A JSON string; text has no control characters. */
static enum gz_err quote(struct bytes text, struct arena *arena, struct bytes *out)
{
    uint8_t *p = arena_alloc(arena, 2 * text.n + 2);
    size_t   n = 0;
    if (p == NULL) return GZ_MEMORY;
    p[n++] = '"';
    for (size_t i = 0; i < text.n; i++) {
        if (text.p[i] == '"' || text.p[i] == '\\') p[n++] = '\\';
        p[n++] = text.p[i];
    }
    p[n++] = '"';
    *out = (struct bytes){p, n};
    return GZ_OK;
}

/* "须为以下之一：…", as many choices as there is room for. */
static void list_choices(const struct kind_field *f, char hint[HINT_SIZE])
{
    size_t n = (size_t)snprintf(hint, HINT_SIZE, "须为以下之一：");
    for (size_t i = 0; i < f->choices_n; i++) {
        const struct bytes c = f->choices[i];
        const char        *between = i == 0 ? "" : "、";
        if (n + strlen(between) + c.n + sizeof " 等" > HINT_SIZE) {
            (void)snprintf(hint + n, HINT_SIZE - n, " 等");
            return;
        }
        n += (size_t)snprintf(hint + n, HINT_SIZE - n, "%s%.*s", between, (int)c.n,
                              (const char *)c.p);
    }
}

static enum gz_err explain(const struct kind_field *f, struct arena *arena, struct field_value *out)
{
    out->hint = cell_defect_hint(out->defect);
    if (out->defect != CELL_ENUM && out->defect != CELL_LENGTH) return GZ_OK;
    char *hint = arena_alloc(arena, HINT_SIZE);
    if (hint == NULL) return GZ_MEMORY;
    if (out->defect == CELL_ENUM) list_choices(f, hint);
    else (void)snprintf(hint, HINT_SIZE, "至多 %zu 字，请缩短", f->max);
    out->hint = hint;
    return GZ_OK;
}

static enum cell_defect check_words(const struct kind_field *f, struct bytes cell,
                                    enum cell_defect *notice)
{
    const bool       names = typed_cell_names(f);
    enum cell_defect what = check_text(f, cell);
    if (what == CELL_NONE && !typed_cell_is_reading(f)) what = check_sign(cell, names);
    if (what == CELL_NONE && names) what = check_name(f, cell, notice);
    if (bytes_find(cell, '?') < cell.n && memmem(cell.p, cell.n, "??", 2) != NULL)
        *notice = CELL_LOST_PERHAPS;
    return what;
}

static enum cell_defect check(const struct kind_field *f, struct bytes cell, struct time now,
                              struct field_value *out)
{
    switch (f->type) {
    case FIELD_TEXT: return check_words(f, cell, &out->notice);
    case FIELD_ENUM: return check_enum(f, cell);
    case FIELD_MONEY: return check_money(f, cell);
    case FIELD_RATE: return check_rate(cell, out);
    case FIELD_DATE: return check_date(f, cell, now, &out->date);
    case FIELD_ID_NUMBER: return check_id_number(f, cell, now, &out->notice);
    case FIELD_CREDIT_CODE: return check_credit_code(cell, &out->notice);
    case FIELD_PHONE: return check_phone(cell);
    case FIELD_ACCOUNT: return check_account(cell);
    case FIELD_TIME:
    case FIELD_FILE: break;
    }
    assert(false); /* a time is checked where it is made, a file is no cell's value */
    return CELL_NONE;
}

enum gz_err field_value_make(const struct kind_field *f, struct bytes cell, struct time now,
                             struct arena *arena, struct field_value *out)
{
    char text[RFC3339_SIZE];
    assert(cell.n > 0);
    *out = (struct field_value){.defect = field_check_typing(f->type, cell)};
    if (out->defect == CELL_NONE) {
        out->defect =
            f->type == FIELD_TIME ? check_time(f, cell, now, text) : check(f, cell, now, out);
        if (out->defect != CELL_NONE) out->defect = explain_form(f, cell, out->defect);
    }
    if (out->defect != CELL_NONE) return explain(f, arena, out);
    return quote(f->type == FIELD_TIME ? bytes_str(text) : cell, arena, &out->json);
}
