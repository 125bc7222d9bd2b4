#include "intake/typed_cell.h"

#include <string.h>

#include "base/ascii.h"
#include "base/check_digit.h"
#include "base/text.h"
#include "intake/cell_sign.h"
#include "intake/field_value.h"

/* --- choosing how to normalise each field's cells --------------------------------------------- */

bool typed_cell_field_holds_identifier(const struct kind_field *f)
{
    return f->mask == MASK_LAST6 || bytes_ends(f->name, BYTES_LIT("_no"));
}

bool typed_cell_is_reading(const struct kind_field *f)
{
    return bytes_starts(f->name, BYTES_LIT("read."));
}

bool typed_cell_names(const struct kind_field *f)
{
    return (f->mask > MASK_HIDDEN || typed_cell_field_holds_identifier(f)) &&
           !typed_cell_is_reading(f);
}

/* If an enum field allows a value that looks like a placeholder, such as 无 ("none"), its cells are
 * read as free text. Otherwise that value would be taken for an empty cell. */
static enum sheet_cell cell_type_of_enum_field(const struct kind_field *f)
{
    for (size_t i = 0; i < f->choices_n; i++)
        if (cell_sign_of(f->choices[i]) != SIGN_VALUE) return SHEET_TEXT;
    return SHEET_CHOICE;
}

static enum sheet_cell cell_type_of_text_field(const struct kind_field *f)
{
    if (!typed_cell_names(f)) return SHEET_TEXT;
    if (f->mask == MASK_NAME) return SHEET_NAME;
    return f->mask == MASK_ADDRESS ? SHEET_ADDRESS : SHEET_NUMBER;
}

static enum sheet_cell cell_type_of_field(const struct kind_field *f)
{
    switch (f->type) {
    case FIELD_TEXT: return cell_type_of_text_field(f);
    case FIELD_ENUM: return cell_type_of_enum_field(f);
    case FIELD_MONEY: return SHEET_MONEY;
    case FIELD_RATE: return SHEET_RATE;
    case FIELD_DATE: return SHEET_DAY;
    case FIELD_TIME: return SHEET_TIME;
    case FIELD_ID_NUMBER: return SHEET_ID_NUMBER;
    case FIELD_CREDIT_CODE: return SHEET_CREDIT_CODE;
    case FIELD_PHONE: return SHEET_PHONE;
    case FIELD_ACCOUNT: return SHEET_ACCOUNT;
    case FIELD_FILE: break;
    }
    return SHEET_CHOICE; /* A file name is normalised like a choice from a fixed list. */
}

/* People often type full-width digits (１２３), so fields other than text, choices and file names
 * are converted to ASCII. */
void typed_cell_enable_lenient_parsing(const struct kind_field *f, struct conversion *c)
{
    c->half_width |= f->type != FIELD_TEXT && f->type != FIELD_ENUM && f->type != FIELD_FILE;
    c->sheet = cell_type_of_field(f);
}

/* --- removing invisible characters and line breaks -------------------------------------------- */

/* Returns true for zero-width and direction marks, which address books and web pages put around
 * numbers. Control characters are not included, because they may indicate lost data. */
static bool is_zero_width_character(uint32_t rune)
{
    return rune > 0x9f && text_is_hidden_rune(rune);
}

static bool may_have_zero_width_character(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++) {
        const uint8_t c = text.p[i];
        if (c == 0xe2 || c == 0xef || c == 0xd8) return true;
    }
    return false;
}

/* Removes from *text the characters for which `should_remove` returns true. */
static enum gz_err remove_matching_characters(struct bytes *text,
                                              bool (*should_remove)(uint32_t rune),
                                              struct arena *arena)
{
    uint8_t *p = arena_alloc(arena, text->n);
    size_t   n = 0;
    if (p == NULL) return GZ_MEMORY;
    for (size_t at = 0, before; at < text->n;) {
        before = at;
        if (should_remove(text_next_rune(*text, &at))) continue;
        memcpy(p + n, text->p + before, at - before);
        n += at - before;
    }
    *text = (struct bytes){p, n};
    return GZ_OK;
}

static size_t find_line_break(struct bytes text)
{
    size_t at = 0;
    while (at < text.n && text.p[at] != '\n' && text.p[at] != '\r') at++;
    return at;
}

static bool is_line_break(uint32_t r)
{
    return r == '\n' || r == '\r';
}

/* Returns true if the text names a province, city or county, as the start of a second address
 * would. The continuation of a wrapped address does not. */
static bool looks_like_address_start(struct bytes text)
{
    static const struct bytes marks[] = {BYTES_LIT("省"), BYTES_LIT("市"), BYTES_LIT("自治区"),
                                         BYTES_LIT("县")};
    for (size_t i = 0; i < COUNT_OF(marks); i++)
        if (memmem(text.p, text.n, marks[i].p, marks[i].n) != NULL) return true;
    return false;
}

static bool is_one_address_on_two_lines(enum sheet_cell form, struct bytes text)
{
    return form == SHEET_ADDRESS &&
           !looks_like_address_start(bytes_slice(text, find_line_break(text), text.n));
}

/* Removes leading and trailing line breaks. */
static void trim_line_breaks(struct bytes *text)
{
    while (text->n > 0 && is_line_break(text->p[text->n - 1])) text->n--;
    while (text->n > 0 && is_line_break(text->p[0])) *text = bytes_slice(*text, 1, text->n);
}

enum gz_err typed_cell_clean(enum sheet_cell form, struct bytes *text, struct arena *arena,
                             enum cell_defect *defect)
{
    if (text_is_plain(*text)) return GZ_OK; /* Fast path for the usual ASCII cell. */
    if (may_have_zero_width_character(*text))
        for (size_t at = 0; at < text->n;)
            if (is_zero_width_character(text_next_rune(*text, &at))) {
                TRY(remove_matching_characters(text, is_zero_width_character, arena));
                break;
            }
    if (find_line_break(*text) == text->n) return GZ_OK;
    trim_line_breaks(text);
    if (find_line_break(*text) == text->n) return GZ_OK;
    if (is_one_address_on_two_lines(form, *text))
        return remove_matching_characters(text, is_line_break, arena);
    *defect = CELL_LINE_BREAK;
    return GZ_OK;
}

enum cell_defect typed_cell_notice(enum sheet_cell form, struct bytes cell)
{
    if (form != SHEET_ADDRESS) return CELL_NONE;
    trim_line_breaks(&cell);
    return find_line_break(cell) < cell.n ? CELL_LINES_JOINED : CELL_NONE;
}

/* --- detecting placeholders that mean an empty cell ------------------------------------------- */

bool typed_cell_is_empty(enum sheet_cell form, struct bytes text, enum cell_defect *defect)
{
    const enum cell_placeholder_kind sign = cell_sign_of(text);
    if (sign == SIGN_PROGRAM) return true;
    if (sign != SIGN_PERSON || form == SHEET_TEXT) return false;
    /* Excel's accounting format shows zero as a dash. */
    if (form == SHEET_MONEY && cell_sign_is_line(text)) *defect = CELL_MONEY_LINE;
    return true;
}

/* --- normalising phone, account and identity numbers ------------------------------------------ */

static bool is_all_digits(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++)
        if (!ascii_is_digit(text.p[i])) return false;
    return text.n > 0;
}

static bool is_digit_group_separator(uint32_t r)
{
    return field_is_blank(r) || r == '-' || (r >= 0x2010 && r <= 0x2015) || r == 0x2212;
}

static bool is_phone_separator(uint32_t r)
{
    return is_digit_group_separator(r) || r == '(' || r == ')' || r == '.';
}

/* Normalises a mobile number such as +86 154-0213-8884. Strips separators, the country code, and
 * the old trunk prefix 0. */
static enum gz_err normalise_phone_number(struct bytes *text, struct arena *arena)
{
    enum { PHONE_SIZE = 11 };
    static const struct bytes before[] = {BYTES_LIT("+86"), BYTES_LIT("0086"), BYTES_LIT("86"),
                                          BYTES_LIT("0")};
    struct bytes              number = *text;
    if (number.n == PHONE_SIZE && is_all_digits(number)) return GZ_OK;
    TRY(remove_matching_characters(&number, is_phone_separator, arena));
    for (size_t i = 0; i < COUNT_OF(before); i++)
        if (number.n == PHONE_SIZE + before[i].n && bytes_starts(number, before[i])) {
            number = bytes_slice(number, before[i].n, number.n);
            break;
        }
    if (number.n == PHONE_SIZE && number.p[0] == '1' && is_all_digits(number)) *text = number;
    return GZ_OK;
}

/* Returns true if two digit groups are each long enough to be an account number. */
static bool has_two_account_numbers(struct bytes text)
{
    size_t run = 0, long_ones = 0;
    for (size_t i = 0; i < text.n; i++) {
        run = ascii_is_digit(text.p[i]) ? run + 1 : 0;
        long_ones += run == FIELD_ACCOUNT_MIN;
    }
    return long_ones > 1;
}

static enum gz_err normalise_account_number(struct bytes *text, struct arena *arena)
{
    struct bytes number = *text;
    if (is_all_digits(number) || has_two_account_numbers(number)) return GZ_OK;
    TRY(remove_matching_characters(&number, is_digit_group_separator, arena));
    if (is_all_digits(number)) *text = number;
    return GZ_OK;
}

/* Uppercases an identity number or credit code, and removes group separators if that leaves 18
 * characters. */
static enum gz_err normalise_id_or_credit_code(struct bytes *text, struct arena *arena)
{
    struct bytes code = *text;
    if (code.n != ID_NUMBER_SIZE)
        TRY(remove_matching_characters(&code, is_digit_group_separator, arena));
    if (code.n != ID_NUMBER_SIZE) code = *text;
    uint8_t *p = arena_alloc(arena, code.n);
    if (p == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < code.n; i++)
        p[i] = code.p[i] >= 'a' && code.p[i] <= 'z' ? code.p[i] - 0x20 : code.p[i];
    *text = (struct bytes){p, code.n};
    return GZ_OK;
}

static bool has_char_other_than_upper_alnum(struct bytes code)
{
    for (size_t i = 0; i < code.n; i++)
        if (!ascii_is_digit(code.p[i]) && !(code.p[i] >= 'A' && code.p[i] <= 'Z')) return true;
    return false;
}

/* Replaces spaces of any width used as thousands separators, as in 1 234 567.00, with commas. */
static enum gz_err normalise_thousands_spaces(struct bytes *text, struct arena *arena)
{
    if (bytes_find(*text, ' ') == text->n && text_is_plain(*text)) return GZ_OK;
    uint8_t *p = arena_alloc(arena, text->n);
    size_t   n = 0;
    if (p == NULL) return GZ_MEMORY;
    for (size_t at = 0, from; at < text->n;) {
        from = at;
        const uint32_t r = text_next_rune(*text, &at);
        const bool     is_space = r != '\t' && field_is_blank(r);
        if (is_space) p[n++] = ',';
        while (!is_space && from < at) p[n++] = text->p[from++];
    }
    *text = (struct bytes){p, n};
    return GZ_OK;
}

/* --- removing the spaces inside Chinese names ------------------------------------------------- */

static bool is_chinese_character(uint32_t rune)
{
    return (rune >= 0x3400 && rune <= 0x9fff) || (rune >= 0x20000 && rune <= 0x3ffff);
}

/* Returns true for a short Chinese name that is typed with spaces inside, such as 周 梅. Two groups
 * of two characters do not count, because they may be two people's names. */
bool typed_cell_is_spread(struct bytes name)
{
    enum { NAME_MAX_SPREAD = 4 };
    size_t characters = 0, run = 0, runs = 0, lone = 0;
    if (name.n == 0 || name.p[0] < 0xe3 || name.n > 64) return false;
    for (size_t at = 0; at < name.n;) {
        const uint32_t r = text_next_rune(name, &at);
        if (!is_chinese_character(r) && !field_is_blank(r)) return false;
        if (is_chinese_character(r)) {
            characters++;
            run++;
        }
        if (run > 0 && (field_is_blank(r) || at == name.n)) {
            runs++;
            lone += run == 1;
            run = 0;
        }
    }
    return runs > 1 && lone > 0 && characters <= NAME_MAX_SPREAD;
}

enum gz_err typed_cell_read(enum sheet_cell form, struct bytes *text, struct arena *arena)
{
    switch (form) {
    case SHEET_NAME:
        return typed_cell_is_spread(*text) ? remove_matching_characters(text, field_is_blank, arena)
                                           : GZ_OK;
    case SHEET_ID_NUMBER:
    case SHEET_CREDIT_CODE:
        return has_char_other_than_upper_alnum(*text) ? normalise_id_or_credit_code(text, arena)
                                                      : GZ_OK;
    case SHEET_PHONE: return normalise_phone_number(text, arena);
    case SHEET_ACCOUNT: return normalise_account_number(text, arena);
    case SHEET_MONEY: return normalise_thousands_spaces(text, arena);
    default: return GZ_OK;
    }
}
