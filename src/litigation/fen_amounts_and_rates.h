/* The number types for a claim's amounts, rates and unrounded sums. Amounts are whole fen in 128
 * bits, because a hundred loan notes of the largest amount would overflow struct money. Pure. */
#pragma once
#include "base/buf.h"
#include "base/money.h"

/* An amount of money in fen (0.01 yuan). The alignment is reduced to 8 bytes, which is all that an
 * arena provides. */
__extension__ typedef __int128 fen __attribute__((aligned(8)));
/* An unrounded intermediate value in interest calculations: amount (in fen) × days × rate (in units
 * of 10⁻¹²), not yet divided by the days of the year. It cannot overflow, because for one loan note
 * it stays below 10³⁴ even at the highest rates and the longest term. */
typedef fen                    exact;

enum {
    FEN_TEXT_SIZE = 48,
    RATE_TEXT_SIZE = 24,
    PPM = 1000000, /* 100% in parts per million, the unit of statutory rates and of the LPR */
};
constexpr int64_t RATE_WHOLE = 1000000000000; /* a rate of 100% */
constexpr int64_t RATE_PER_CENT = RATE_WHOLE / 100;

/* Returns a ÷ b, rounded half up. Requires a >= 0, b > 0, and that 2a + b does not overflow. */
exact       divide_round_half_up(exact a, exact b);
/* Whether a rate in 10⁻¹², as a percentage, has at most this many decimals (0 to 10). */
bool        rate_has_decimals_up_to(int64_t rate, int decimals);
/* Formats an amount as yuan, such as "-20000.00". Use the returned pointer, because the text need
 * not begin at the start of `out`. */
const char *fen_format_as_yuan(fen amount, char out[FEN_TEXT_SIZE]);
/* Formats a rate in 10⁻¹² as an exact percentage, such as "6.525". Returns a pointer into `out`. */
const char *rate_format_as_percent(int64_t rate, char out[RATE_TEXT_SIZE]);
