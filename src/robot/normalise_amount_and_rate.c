#include "robot/normalise_amount_and_rate.h"

#include <stdckdint.h>
#include <string.h>

#include "base/text.h"
#include "intake/field_value.h"
#include "intake/header_text.h"

enum {
    DIGITS_MAX = 18,
    PLACES_MAX = 10,
    DAYS_OF_YEAR = 360,
    RATE_PLACES = 6,
    /* A monthly or daily rate was rounded itself, so further decimals of a year's would be noise.
     */
    CONVERTED_RATE_PLACES = 4,
    PER_CENT = 1000000,
    /* The ranges of annual interest rates that count as plausible. The range from RATE_STATED_MIN
     * to RATE_STATED_MAX applies if the page states both the rate's period and its unit. Otherwise
     * a narrower range applies. */
    RATE_STATED_MIN = PER_CENT / 10,
    RATE_STATED_MAX = 100 * PER_CENT,
    RATE_LEAST = PER_CENT / 2,
    RATE_MOST = 36 * PER_CENT,
    /* The usual annual rates range from 2.4% to 24%. The range spans only a factor of ten, so that
     * a number without a unit cannot fit it both as per cent and as per mille. */
    RATE_USUAL_LEAST = 24 * PER_CENT / 10,
    RATE_USUAL_MOST = 24 * PER_CENT,
};

/* --- Parsing decimal numbers ------------------------------------------------------------------ */

/* A decimal number: 1,234.50 has digits 123450 and places 2. */
struct decimal {
    int64_t digits;
    int     places;
};

/* Skips blanks, and removes one of the keywords from the start of the text. Returns false if none
 * matches. */
static bool consume_leading_keyword(struct bytes *text, const char *const *keywords)
{
    for (size_t at = 0; text->n > 0 && field_is_blank(text_next_rune(*text, &at)); at = 0)
        *text = bytes_slice(*text, at, text->n);
    while (*keywords != NULL && !bytes_starts(*text, bytes_str(*keywords))) keywords++;
    if (*keywords != NULL) *text = bytes_slice(*text, strlen(*keywords), text->n);
    return *keywords != NULL;
}

static uint32_t next_character_as_half_width(struct bytes text, size_t *at)
{
    const uint32_t r = text_next_rune(text, at);
    return r >= 0xff01 && r <= 0xff5e ? r - 0xff01 + '!' : r;
}

/* Parses the decimal number at the start of the text and advances past it. If the number has
 * thousands separators, its last group must have three digits, or four in the Chinese grouping by
 * ten thousands. So 12,50 is rejected, not read as 1250. */
static bool consume_decimal_number(struct bytes *text, struct decimal *out)
{
    struct decimal d = {0};
    int            n = 0, group = -1; /* `group` counts the digits since the last separator. */
    bool           has_point = false;
    size_t         end = 0;
    for (size_t at = 0; at < text->n;) {
        const uint32_t r = next_character_as_half_width(*text, &at);
        size_t         behind = at;
        const bool     goes_on =
            at < text->n && next_character_as_half_width(*text, &behind) - '0' < 10;
        if (r - '0' < 10) {
            if (++n > DIGITS_MAX) return false;
            d.digits = 10 * d.digits + (int64_t)(r - '0');
            d.places += has_point;
            group += !has_point && group >= 0;
        } else if (r == '.' && !has_point) has_point = true;
        else if ((r == ',' || field_is_blank(r)) && n > 0 && !has_point && goes_on) group = 0;
        else break;
        end = at;
    }
    *text = bytes_slice(*text, end, text->n);
    *out = d;
    return n > 0 && d.places <= PLACES_MAX && (group < 0 || group == 3 || group == 4);
}

/* Rounds to `places` decimals, half away from zero. */
static bool round_decimal(struct decimal *d, int places)
{
    int64_t unit = 1;
    for (; d->places < places; d->places++)
        if (ckd_mul(&d->digits, d->digits, 10)) return false;
    for (; d->places > places; d->places--) unit *= 10;
    d->digits = d->digits / unit + (2 * (d->digits % unit) >= unit);
    return true;
}

/* --- Parsing amounts of money ----------------------------------------------------------------- */

/* Finds the money unit in a field's label, even if other words precede the unit, as in
 * 余额（折人民币万元） (balance, converted to ten thousand yuan). */
static struct sheet_unit money_unit_of_label(struct bytes label)
{
    const struct sheet_unit own = header_text_read(label).unit;
    if (own.says != UNIT_UNSAID) return own;
    const struct sheet_unit stated = sheet_unit_stated(label);
    for (size_t at = 0; stated.says == UNIT_UNCLEAR && at < label.n; text_next_rune(label, &at)) {
        const struct sheet_unit last = sheet_unit_parse(bytes_slice(label, at, label.n));
        if (last.says != UNIT_UNSAID) return last;
    }
    return stated;
}

/* Reads the unit after the digits. Returns false if that text is not a unit. */
static bool parse_money_unit_suffix(struct bytes text, struct sheet_unit *out)
{
    static const char *const idle[] = {")", "）", "人民币", "RMB", "CNY", NULL};
    static const char *const ends[] = {")", "）", "整", "人民币"};
    while (consume_leading_keyword(&text, idle)) {
    }
    for (size_t i = 0; i < COUNT_OF(ends); i++)
        if (bytes_ends(text, bytes_str(ends[i]))) text.n -= strlen(ends[i]);
    *out = sheet_unit_parse(text);
    return text.n == 0 || out->says != UNIT_UNSAID;
}

enum gz_err normalise_money_amount(const struct displayed_value *from, struct buf *out,
                                   enum normalise_result *result)
{
    static const char *const currency[] = {"人民币", "RMB", "CNY", "￥", "¥", "+", NULL};
    /* All forms of the minus sign, and the brackets that accountants use for negative amounts. */
    static const char *const minus[] = {"-", "−", "－", "(", "（", NULL};
    struct bytes             text = from->text;
    struct decimal           d;
    struct sheet_unit        unit;
    bool                     is_negative = false;
    for (bool has_more = true; has_more;) {
        has_more = consume_leading_keyword(&text, minus);
        is_negative |= has_more;
        has_more |= consume_leading_keyword(&text, currency);
    }
    *result = NORMALISE_UNRECOGNISED;
    if (!consume_decimal_number(&text, &d) || !parse_money_unit_suffix(text, &unit)) return GZ_OK;
    unit = sheet_unit_join(unit, money_unit_of_label(from->label));
    if (unit.says == UNIT_UNSAID) unit = money_unit_of_label(from->parent_headers);
    if (unit.says == UNIT_UNSAID) unit = from->unit;
    if (unit.says != UNIT_UNSAID && unit.says != UNIT_YUAN && d.digits != 0) {
        *result = unit.says == UNIT_FOREIGN ? NORMALISE_FOREIGN_CURRENCY : NORMALISE_UNCLEAR_UNIT;
        return GZ_OK;
    }
    d.places -= unit.power;
    if (!round_decimal(&d, 2)) return GZ_OK;
    *result = NORMALISE_DONE;
    return buf_addf(out, "%s%lld.%02lld", is_negative && d.digits > 0 ? "-" : "",
                    (long long)(d.digits / 100), (long long)(d.digits % 100));
}

/* --- Parsing interest rates ------------------------------------------------------------------- */

struct interest_rate_keyword {
    const char *text;
    int         periods_or_decimals;
};
/* Words for a rate's period, each with the number of such periods in a year. */
static const struct interest_rate_keyword rate_periods[] = {{"月利", 12},
                                                            {"月息", 12},
                                                            {"年", 1},
                                                            {"月", 12},
                                                            {"季", 4},
                                                            {"日利", DAYS_OF_YEAR},
                                                            {"日息", DAYS_OF_YEAR},
                                                            {"/日", DAYS_OF_YEAR},
                                                            {"/天", DAYS_OF_YEAR},
                                                            {"(日)", DAYS_OF_YEAR},
                                                            {"（日）", DAYS_OF_YEAR},
                                                            {NULL, -1}};
/* Words for a rate's unit, each with its extra decimal places relative to per cent. */
static const struct interest_rate_keyword rate_units[] = {
    {"%", 0}, {"％", 0}, {"百分", 0}, {"‰", 1}, {"千分", 1}, {"万分", 2}, {"‱", 2}, {NULL, -1}};

/* Searches the three texts, in order, for a keyword that gives an interest rate's period or unit,
 * such as 月利 (monthly interest) or %. Returns the table's value for the first keyword found, or
 * -1. */
static int find_rate_period_or_unit_in_texts(const struct interest_rate_keyword *keywords,
                                             const struct bytes                  texts[3])
{
    for (size_t i = 0; i < 3; i++)
        for (const struct interest_rate_keyword *w = keywords; w->text != NULL && texts[i].n > 0;
             w++)
            if (memmem(texts[i].p, texts[i].n, w->text, strlen(w->text)) != NULL)
                return w->periods_or_decimals;
    return -1;
}

/* Parses an interest rate, which may end with a remark in brackets, as in 3.625‰（月） (per month).
 * *unit receives the text before that remark, to be searched for the rate's unit. */
static bool parse_interest_rate(struct bytes text, struct decimal *d, struct bytes *unit)
{
    static const char *const keywords[] = {"年化", "年",     "月",     "日",     "天", "利率",
                                           "息",   "/",      "每",     "%",      "％", "‰",
                                           "‱",    "百分之", "千分之", "万分之", NULL};
    static const char *const remark[] = {"(", "（", NULL};
    *unit = text;
    while (consume_leading_keyword(&text, keywords)) {
    }
    if (!consume_decimal_number(&text, d)) return false;
    while (consume_leading_keyword(&text, keywords)) {
    }
    unit->n -= text.n;
    return text.n == 0 || consume_leading_keyword(&text, remark);
}

/* Returns the annual rate in per cent, scaled to RATE_PLACES decimals, or -1 on overflow. */
static int64_t to_annual_rate(struct decimal rate, int periods_per_year, int extra_decimals)
{
    rate.places += extra_decimals;
    if (ckd_mul(&rate.digits, rate.digits, periods_per_year)) return -1;
    if (periods_per_year > 1) {
        if (!round_decimal(&rate, CONVERTED_RATE_PLACES)) return -1;
        rate.places = CONVERTED_RATE_PLACES;
    }
    return round_decimal(&rate, RATE_PLACES) ? rate.digits : -1;
}

/* Converts an interest rate to an annual one, or returns -1 if the result is implausible. If the
 * period or the unit is unknown (-1), it is guessed from the other: banks state annual rates in per
 * cent, monthly ones in per mille and daily ones in ten-thousandths. A number without a unit may
 * also be a plain fraction, such as 0.0435. */
static int64_t infer_plausible_annual_rate(struct decimal d, int periods_per_year,
                                           int extra_decimals)
{
    enum { FRACTION = -2 };
    const bool is_fully_stated = periods_per_year > 0 && extra_decimals >= 0,
               is_bare = extra_decimals < 0;
    if (periods_per_year < 0)
        periods_per_year = extra_decimals <= 0 ? 1 : extra_decimals == 1 ? 12 : DAYS_OF_YEAR;
    if (extra_decimals < 0)
        extra_decimals = periods_per_year == 12 ? 1 : periods_per_year == DAYS_OF_YEAR ? 2 : 0;
    const int64_t rate = to_annual_rate(d, periods_per_year, extra_decimals);
    const int64_t fraction = to_annual_rate(d, periods_per_year, FRACTION);
    if (d.digits == 0) return 0;
    if (is_fully_stated) return rate >= RATE_STATED_MIN && rate <= RATE_STATED_MAX ? rate : -1;
    if (is_bare && fraction > RATE_USUAL_LEAST && fraction <= RATE_USUAL_MOST) return fraction;
    const int64_t least = is_bare && periods_per_year > 1 ? RATE_USUAL_LEAST + 1 : RATE_LEAST;
    return rate >= least && rate <= RATE_MOST ? rate : -1;
}

enum gz_err normalise_interest_rate(const struct displayed_value *from, struct buf *out,
                                    enum normalise_result *result)
{
    struct decimal d;
    struct bytes   own;
    *result = NORMALISE_UNRECOGNISED;
    if (!parse_interest_rate(from->text, &d, &own)) return GZ_OK;
    const struct bytes of_period[] = {from->label, from->text, from->parent_headers};
    const struct bytes of_unit[] = {own, from->label, from->parent_headers};
    const struct bytes of_own[] = {own, {0}, {0}};
    const int          times = find_rate_period_or_unit_in_texts(rate_periods, of_own);
    int                places = find_rate_period_or_unit_in_texts(rate_units, of_unit);
    /* If no unit was found yet, take it from a short bracketed remark after the rate, as in
     * 3.625（‰）. A longer remark may be about something else. */
    if (places < 0 && from->text.n - own.n <= strlen("（万分之）"))
        places = find_rate_period_or_unit_in_texts(rate_units, of_period);
    const int64_t rate = infer_plausible_annual_rate(
        d, times > 0 ? times : find_rate_period_or_unit_in_texts(rate_periods, of_period), places);
    *result = rate < 0 ? NORMALISE_IMPLAUSIBLE_RATE : NORMALISE_DONE;
    if (rate < 0) return GZ_OK;
    TRY(buf_addf(out, "%lld.%06lld", (long long)(rate / PER_CENT), (long long)(rate % PER_CENT)));
    while (out->p[out->n - 1] == '0') out->n--;
    if (out->p[out->n - 1] == '.') out->n--;
    return GZ_OK;
}
