/* Parses and applies an interest rate as a judgment or settlement states it. LPR is the loan prime
 * rate. Days are counted since 1970. Pure.
 *
 *   yearly: 4.35, 4.5％, 年利率4.35%
 *   monthly: 月利率1.5%, 16.1‰ (a bare per mille is monthly, as banks write it)
 *   daily: 日利率0.05%, 万分之五, 日万分之2.1 (a bare 万分之 is daily)
 *   floating: LPR, LPR的1.5倍, 四倍LPR, 五年期LPR上浮50%, LPR加50个基点
 *
 * A floating rate uses the one-year LPR unless the text names another term. */
#pragma once
#include "base/bytes.h"
#include "base/date.h"
#include "litigation/fen_amounts_and_rates.h"

enum { JUDGED_RATE_TEXT_MAX = 40 /* the longest text of a rate, in characters */ };
enum prime_rate_term { LPR_NONE, LPR_ONE_YEAR, LPR_FIVE_YEARS };

/* An interest rate that a judgment states: a fixed annual rate plus a multiple of each day's loan
 * prime rate (LPR). */
struct judgment_rate {
    /* The fixed part of the annual rate, in units of 10⁻¹² */
    int64_t              fixed_rate;
    enum prime_rate_term term;
    int64_t              lpr_multiple_ppm;
    /* The period, such as "月利率" (monthly rate), that was assumed because the rate's text names
     * none. It is "" if the text names its period. */
    const char          *assumed_period;
    int64_t              ceiling; /* the highest annual rate, in 10⁻¹²; 0: none */
};
/* Parses an interest rate from text. A daily rate is multiplied by day_base, the days in a year.
 * Returns false for an unknown format, or a rate of 0 or above 100% a year. To catch typos such as
 * 43.5 for 4.35, a rate above 24% is accepted only with a word such as "annual". */
bool  judgment_rate_decode(struct bytes text, int day_base, struct judgment_rate *out);
/* Returns the sum of the annual rates, in 10⁻¹², of the days from `first_day` to the day before
 * `end_day`. */
exact judgment_rate_sum_of_daily_values(const struct judgment_rate *r, int32_t first_day,
                                        int32_t end_day);
/* Whether the rate for this day is only an estimate, because the loan prime rate (LPR) for it is
 * not announced yet. The LPR is announced on the 20th of each month. */
bool  judgment_rate_is_estimate(const struct judgment_rate *r, int32_t day);
