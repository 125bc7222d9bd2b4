#include "litigation/json_value_parsers.h"

#include "base/text.h"
#include "litigation/fen_amounts_and_rates.h"

/* Parses a decimal with at most max_integer_digits digits before the point and `decimal_places`
 * after it. The result is scaled by 10 to the power of `decimal_places`. */
static bool parse_scaled_decimal(struct bytes text, size_t max_integer_digits,
                                 size_t decimal_places, int64_t *out)
{
    const size_t point = bytes_find(text, '.');
    int64_t      v = 0;
    if (point == 0 || point > max_integer_digits || (point > 1 && text.p[0] == '0')) return false;
    if (point + 1 == text.n || (point < text.n && text.n - point - 1 > decimal_places))
        return false;
    for (size_t i = 0; i < text.n; i++) {
        if (i == point) continue;
        if (text.p[i] < '0' || text.p[i] > '9') return false;
        v = v * 10 + (text.p[i] - '0');
    }
    for (size_t i = point < text.n ? text.n - point - 1 : 0; i < decimal_places; i++) v *= 10;
    *out = v;
    return true;
}

bool input_money_decode(struct bytes text, struct money *out)
{
    int64_t v;
    if (!parse_scaled_decimal(text, 12, 2, &v)) return false;
    *out = money_of_fen(v);
    return true;
}

bool input_rate_decode(struct bytes text, int64_t *out)
{
    static const int64_t sixth_decimal = RATE_PER_CENT / 1000000;
    int64_t              v;
    if (!parse_scaled_decimal(text, 3, 6, &v) || v * sixth_decimal > RATE_WHOLE) return false;
    *out = v * sixth_decimal;
    return true;
}

bool input_prime_rate_decode(struct bytes text, int32_t *ppm)
{
    int64_t v;
    if (!parse_scaled_decimal(text, 3, 4, &v) || v > PPM) return false;
    *ppm = (int32_t)v;
    return true;
}

bool input_date_is_in_accepted_years(struct date d)
{
    return date_is_real(d) && d.year >= INPUT_YEAR_FIRST && d.year <= INPUT_YEAR_LAST;
}

bool input_date_decode(struct bytes text, struct date *out)
{
    struct date d;
    if (date_decode(text, &d) != GZ_OK || !input_date_is_in_accepted_years(d)) return false;
    *out = d;
    return true;
}

bool input_text_has_valid_length(struct bytes text)
{
    size_t runes = 0;
    for (size_t at = 0; at < text.n && runes <= INPUT_TEXT_MAX; runes++)
        (void)text_next_rune(text, &at);
    return runes > 0 && runes <= INPUT_TEXT_MAX;
}

bool input_integer_decode(struct bytes number, int64_t *out)
{
    int64_t      v = 0;
    const size_t sign = number.n > 0 && number.p[0] == '-';
    for (size_t i = sign; i < number.n; i++) {
        if (number.p[i] < '0' || number.p[i] > '9') return false;
        if (v < INT64_C(100000000000000000)) v = v * 10 + (number.p[i] - '0');
    }
    *out = sign ? -v : v;
    return true;
}
