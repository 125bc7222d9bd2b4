#include "intake/sheet_cell.h"

#include <stdio.h>

#include "base/ascii.h"
#include "base/money.h"
#include "intake/cell_sign.h"

enum {
    NUMBER_SIZE_MAX = 40,
    MONEY_PLACES = 2,
    ROOM = 72,
};

/* The largest amount that money_decode accepts, in fen. */
static const uint64_t fen_max = UINT64_C(1000000000000000);

static bool consume_literal(struct bytes *text, const char *literal)
{
    if (!bytes_starts(*text, bytes_str(literal))) return false;
    *text = bytes_slice(*text, bytes_str(literal).n, text->n);
    return true;
}

static void skip_blanks(struct bytes *text)
{
    while (consume_literal(text, " ")) {
    }
}

/* --- removing currency symbols and other display formatting ----------------------------------- */

static bool consume_currency_symbol(struct bytes *text)
{
    const bool is_found = consume_literal(text, "￥") || consume_literal(text, "¥") ||
                          consume_literal(text, "人民币") || consume_literal(text, "RMB") ||
                          consume_literal(text, "CNY");
    if (is_found) skip_blanks(text);
    return is_found;
}

void sheet_cut_yuan(struct bytes *text)
{
    /* Fast path for the usual ASCII cell. */
    if (text->n == 0 || text->p[text->n - 1] < 0x80) return;
    static const struct bytes yuan_suffixes[] = {BYTES_LIT("整"), BYTES_LIT("元"), BYTES_LIT("圆")};
    for (size_t i = 0; i < COUNT_OF(yuan_suffixes); i++)
        if (text->n > yuan_suffixes[i].n && bytes_ends(*text, yuan_suffixes[i]))
            text->n -= yuan_suffixes[i].n;
    while (text->n > 1 && text->p[text->n - 1] == ' ') text->n--;
}

bool sheet_is_accounting_zero(struct bytes cell)
{
    skip_blanks(&cell);
    const bool has_mark = consume_currency_symbol(&cell);
    if (!consume_literal(&cell, "-")) return false;
    const size_t blanks = cell.n;
    skip_blanks(&cell);
    return cell.n == 0 && (has_mark || blanks >= MONEY_PLACES);
}

void sheet_unwrap(enum sheet_cell form, struct bytes *text)
{
    const size_t n = text->n;
    if (n > 3 && bytes_starts(*text, BYTES_LIT("=\"")) && bytes_find(*text, '"') == 1 &&
        bytes_find(bytes_slice(*text, 2, n), '"') == n - 3)
        *text = bytes_slice(*text, 2, n - 1);
    else if (n > 2 && text->p[0] == '\'' && text->p[n - 1] == '\'')
        *text = bytes_slice(*text, 1, n - 1); /* Strip the SQL-style single quotes. */
    else if (n > 1) (void)consume_literal(text, "'");
    if (form != SHEET_TEXT) *text = cell_sign_unquote(*text);
    if (form == SHEET_MONEY && text->n > 0 && text->p[0] >= 'A')
        (void)consume_currency_symbol(text);
}

/* --- parsing and converting amounts and rates ------------------------------------------------- */

/* A decimal number, whose value is `digits` divided by 10 to the power of `decimal_places`. */
struct decimal_number {
    uint64_t digits;
    unsigned decimal_places;
};

/* Rounds to the 15 digits that a spreadsheet shows. A workbook stores 17, so 4.35 is stored as
 * 4.3499999999999996. Returns false for an integer of more than 15 digits. */
static bool round_to_15_digits(struct decimal_number *n)
{
    uint64_t unit = 1;
    while (n->digits / unit >= UINT64_C(1000000000000000)) unit *= 10;
    n->digits = (n->digits + unit / 2) / unit;
    for (; unit > 1; unit /= 10)
        if (n->decimal_places-- == 0) return false;
    while (n->decimal_places > 0 && n->digits % 10 == 0) {
        n->digits /= 10;
        n->decimal_places--;
    }
    return true;
}

/* Parses a number such as 1000, 10.5 or 4.35E-2, the form in which workbooks store small values. */
static bool parse_decimal_number(struct bytes text, struct decimal_number *out)
{
    struct decimal_number n = {0};
    bool                  has_point = false;
    int                   exponent = 0;
    size_t                at = 0;
    if (text.n == 0 || text.n > NUMBER_SIZE_MAX || !ascii_is_digit(text.p[0])) return false;
    if (text.n > 1 && text.p[0] == '0' && text.p[1] != '.') return false;
    for (; at < text.n && (ascii_is_digit(text.p[at]) || (text.p[at] == '.' && !has_point)); at++) {
        has_point = has_point || text.p[at] == '.';
        if (text.p[at] == '.') continue;
        if (n.digits > UINT64_MAX / 100) return false;
        n.digits = n.digits * 10 + (text.p[at] - (unsigned)'0');
        n.decimal_places += has_point;
    }
    struct bytes rest = bytes_slice(text, at, text.n);
    if (consume_literal(&rest, "E-") && ascii_take_digits(&rest, 2, &exponent) == 0) return false;
    n.decimal_places += (unsigned)exponent;
    if (rest.n > 0 || text.p[at - 1] == '.' || !round_to_15_digits(&n)) return false;
    *out = n;
    return true;
}

static uint64_t power_of_ten(unsigned n)
{
    uint64_t p = 1;
    while (n-- > 0) p *= 10;
    return p;
}

/* A difference of binary numbers keeps their errors: =100000-99481.76 gives 518.240000000005. An
 * amount within a millionth of a yuan of a whole fen is that fen. `kept` decimals make a fen. */
static void drop_binary_noise(struct decimal_number *n, unsigned kept)
{
    enum { CLEAN_PLACES = 4, DIGITS = 15 };
    if (n->decimal_places <= kept + CLEAN_PLACES) return;
    const unsigned extra = n->decimal_places - kept;
    if (extra >= DIGITS + CLEAN_PLACES) {
        *n = (struct decimal_number){0};
        return;
    }
    const uint64_t fen = power_of_ten(extra), rest = n->digits % fen;
    const uint64_t noise = power_of_ten(extra - CLEAN_PLACES);
    if (rest < noise || fen - rest < noise)
        *n = (struct decimal_number){(n->digits + fen / 2) / fen, kept};
}

static enum gz_err copy_text_to_arena(struct arena *arena, const char *from, struct bytes *text)
{
    const struct bytes made = bytes_str(from);
    uint8_t           *p = arena_alloc(arena, made.n);
    if (p == NULL) return GZ_MEMORY;
    memcpy(p, made.p, made.n);
    *text = (struct bytes){p, made.n};
    return GZ_OK;
}

enum gz_err sheet_read_money(struct bytes *text, struct arena *arena)
{
    struct decimal_number n;
    char                  made[MONEY_TEXT_SIZE];
    if (!parse_decimal_number(*text, &n)) return GZ_OK;
    drop_binary_noise(&n, MONEY_PLACES);
    if (n.decimal_places > MONEY_PLACES) return GZ_OK;
    const uint64_t fen = n.digits * power_of_ten(MONEY_PLACES - n.decimal_places);
    return copy_text_to_arena(arena, money_encode(money_of_fen((int64_t)fen), made), text);
}

enum gz_err sheet_scale_money(int power, struct bytes *text, struct arena *arena,
                              enum cell_defect *defect)
{
    struct decimal_number n = {0};
    struct money          plain;
    char                  made[MONEY_TEXT_SIZE];
    /* Text that is not a number is left for later validation to reject. An amount that cannot be
     * converted to yuan is an error here, because it would otherwise be accepted in the wrong
     * unit. */
    const bool            is_number = parse_decimal_number(*text, &n);
    if (!is_number && money_decode(*text, &plain) != GZ_OK) return GZ_OK;
    if (is_number) drop_binary_noise(&n, (unsigned)(MONEY_PLACES + power));
    int places = is_number ? (int)n.decimal_places - power : MONEY_PLACES + 1;
    for (; places < MONEY_PLACES && n.digits <= fen_max / 10; places++) n.digits *= 10;
    if (places != MONEY_PLACES || n.digits > fen_max) {
        *defect = CELL_UNIT_PLACES;
        return GZ_OK;
    }
    return copy_text_to_arena(arena, money_encode(money_of_fen((int64_t)n.digits), made), text);
}

enum gz_err sheet_read_rate(enum rate_unit unit, struct bytes *text, struct arena *arena)
{
    enum { SHOWN = 2, PLACES_MAX = 12 };
    struct decimal_number n;
    struct bytes          digits = *text;
    char                  made[ROOM];
    if (digits.n > 1 && digits.p[digits.n - 1] == '%') {
        unit = RATE_PERCENT;
        digits.n--;
        while (digits.n > 1 && digits.p[digits.n - 1] == ' ') digits.n--;
    }
    if (!parse_decimal_number(digits, &n) || n.decimal_places > PLACES_MAX) return GZ_OK;
    for (unsigned i = 0; i < SHOWN && unit == RATE_FRACTION; i++) {
        if (n.decimal_places > 0) n.decimal_places--;
        else n.digits *= 10;
    }
    for (; n.decimal_places < SHOWN; n.decimal_places++) n.digits *= 10;
    const uint64_t one = power_of_ten(n.decimal_places);
    (void)snprintf(made, sizeof made, "%llu.%0*llu", (unsigned long long)(n.digits / one),
                   (int)n.decimal_places, (unsigned long long)(n.digits % one));
    return copy_text_to_arena(arena, made, text);
}
