/* What each further day adds to a claim: the penalty interest (罚息) of one day on what is overdue,
 * of all its notes together. Pure. */
#pragma once
#include "litigation/fen.h"

/* "6.525" → 65250000000, as rate_encode writes it. GZ_MALFORMED: another form, or over 200 %. */
enum gz_err rate_decode(struct bytes text, int64_t *out);

/* Begins as {0}. */
struct daily_interest {
    exact sum; /* fen × rate × 360 × 365 ÷ days of the year */
};
/* rate: per cent a year as a claim's result has it, "6.525"; day_base: 360 or 365. GZ_MALFORMED:
 * another form. */
enum gz_err  daily_interest_add(struct daily_interest *d, struct money overdue, struct bytes rate,
                                int day_base);
/* Rounded once, half up to the fen. */
struct money daily_interest_of(const struct daily_interest *d);
