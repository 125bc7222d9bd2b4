/* Amounts, rates and exact sums of a claim. Amounts are whole fen in 128 bits: a hundred notes of
 * the greatest amounts come to more than struct money holds. Pure. */
#pragma once
#include "base/buf.h"
#include "base/money.h"

/* Aligned as an arena aligns. */
__extension__ typedef __int128 fen __attribute__((aligned(8)));
/* Fen × days × a rate in 10⁻¹²: exact, not yet divided by the days of the year. The greatest of a
 * note is that of compound interest at 200 % on 110 years of interest at 100 %, below 10³⁴. */
typedef fen                    exact;

enum {
    FEN_TEXT_SIZE = 48,
    RATE_TEXT_SIZE = 24,
    PPM = 1000000, /* of a whole. Rates are recorded in ppm; derived ones are exact, in 10⁻¹² */
};
#define RATE_WHOLE INT64_C(1000000000000) /* 100 % */

/* a ÷ b to the nearest whole number, a half up; a >= 0, b > 0, and 2 a + b fits. */
exact       exact_round(exact a, exact b);
/* "-20000.00": yuan with two places. The text stands somewhere in out. */
const char *fen_encode(fen a, char out[FEN_TEXT_SIZE]);
/* A rate in 10⁻¹² as per cent, exact, without trailing zeros: "6.525". In out, as above. */
const char *rate_encode(int64_t rate, char out[RATE_TEXT_SIZE]);
