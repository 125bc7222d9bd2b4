#include "litigation/daily_penalty_interest.h"

#include "base/ascii.h"

/* Interest is calculated with 360 or 365 days per year. A percentage may have up to PLACES
 * decimals, because rates are stored as integers in which 1% is 10¹⁰. */
enum { YEAR_SHORT = 360, YEAR_WHOLE = 365, PLACES = 10 };

enum gz_err rate_parse_percent(struct bytes text, int64_t *out)
{
    int64_t rate = 0;
    int     places = -1; /* digits read after the decimal point; -1: no point yet */
    for (size_t i = 0; i < text.n; i++) {
        if (text.p[i] == '.' && places < 0 && i > 0) places = 0;
        else if (!ascii_is_digit(text.p[i]) || places == PLACES || rate > RATE_WHOLE)
            return GZ_MALFORMED;
        else {
            rate = rate * 10 + text.p[i] - '0';
            places += places >= 0;
        }
    }
    if (text.n == 0 || places == 0) return GZ_MALFORMED;
    for (int i = places < 0 ? 0 : places; i < PLACES && rate <= 2 * RATE_WHOLE; i++) rate *= 10;
    if (rate > 2 * RATE_WHOLE) return GZ_MALFORMED;
    *out = rate;
    return GZ_OK;
}

enum gz_err daily_interest_add_loan_note(struct daily_penalty_interest_sum *d,
                                         struct money                       overdue_principal,
                                         struct bytes annual_percent, int days_per_year)
{
    int64_t r;
    if (days_per_year != YEAR_SHORT && days_per_year != YEAR_WHOLE) return GZ_MALFORMED;
    TRY(rate_parse_percent(annual_percent, &r));
    d->sum += (exact)money_fen(overdue_principal) * r * (YEAR_SHORT * YEAR_WHOLE / days_per_year);
    return GZ_OK;
}

struct money daily_interest_rounded_total(const struct daily_penalty_interest_sum *d)
{
    const exact whole = (exact)RATE_WHOLE * YEAR_SHORT * YEAR_WHOLE;
    return money_of_fen((int64_t)divide_round_half_up(d->sum, whole));
}
