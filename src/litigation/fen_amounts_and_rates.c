#include "litigation/fen_amounts_and_rates.h"

exact divide_round_half_up(exact a, exact b)
{
    return (2 * a + b) / (2 * b);
}

bool rate_has_decimals_up_to(int64_t rate, int decimals)
{
    int64_t unit = RATE_PER_CENT;
    for (int i = 0; i < decimals; i++) unit /= 10;
    return rate % unit == 0;
}

/* Writes a number's decimal digits backwards from `end`, padded with zeros to min_digits. Returns a
 * pointer to the first digit. */
static char *write_digits_backwards(uint64_t value, int min_digits, char *end)
{
    for (; value > 0 || min_digits > 0; value /= 10, min_digits--)
        *--end = (char)('0' + value % 10);
    return end;
}

const char *fen_format_as_yuan(fen amount, char out[FEN_TEXT_SIZE])
{
    /* 10¹⁸: large amounts are printed 18 digits at a time */
    static const uint64_t part = 1000000000000000000;
    char                 *at = out + FEN_TEXT_SIZE - 1;
    const bool            is_negative = amount < 0;
    if (is_negative) amount = -amount;
    *at = 0;
    at = write_digits_backwards((uint64_t)(amount % 100), 2, at);
    *--at = '.';
    amount /= 100;
    for (; amount >= part; amount /= part)
        at = write_digits_backwards((uint64_t)(amount % part), 18, at);
    at = write_digits_backwards((uint64_t)amount, 1, at);
    if (is_negative) *--at = '-';
    return at;
}

const char *rate_format_as_percent(int64_t rate, char out[RATE_TEXT_SIZE])
{
    static const uint64_t per_cent = RATE_PER_CENT;
    uint64_t              places = (uint64_t)rate % per_cent;
    int                   digits = 10;
    char                 *at = out + RATE_TEXT_SIZE - 1;
    assert(rate >= 0);
    *at = 0;
    for (; digits > 0 && places % 10 == 0; digits--) places /= 10;
    if (digits > 0) {
        at = write_digits_backwards(places, digits, at);
        *--at = '.';
    }
    return write_digits_backwards((uint64_t)rate / per_cent, 1, at);
}
