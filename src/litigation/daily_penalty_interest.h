/* The amount by which a claim grows each day: one day's penalty interest (罚息) on the overdue
 * principal of all its loan notes. Pure. */
#pragma once
#include "litigation/fen_amounts_and_rates.h"

/* Parses a percentage as rate_format_as_percent writes it: "6.525" → 65250000000. GZ_MALFORMED: the
 * format is wrong, or the rate is over 200%. */
enum gz_err rate_parse_percent(struct bytes text, int64_t *out);

/* A running sum of one day's penalty interest over several loan notes. Start with {0}. */
struct daily_penalty_interest_sum {
    /* The unrounded daily interest, multiplied by 360 × 365. That lets loan notes with 360-day and
     * 365-day years be added exactly. */
    exact sum;
};
/* Adds one day's penalty interest on a loan note's overdue principal. `annual_percent` is a text
 * such as "6.525", and days_per_year is 360 or 365. GZ_MALFORMED: either is invalid. */
enum gz_err  daily_interest_add_loan_note(struct daily_penalty_interest_sum *d,
                                          struct money                       overdue_principal,
                                          struct bytes annual_percent, int days_per_year);
/* Returns the daily amount, rounded once, half up, to the fen. */
struct money daily_interest_rounded_total(const struct daily_penalty_interest_sum *d);
