/* A balance from which the calculation of a judgment debt starts again. It stands for the debt on
 * its day as judgment_debt.h defines it: after that day's payments, with ordinary interest up to
 * the day before. Amounts are fen, and days are counted since 1970. Pure. */
#pragma once
#include "litigation/judged/judgment_debt.h"

enum restart_interest { RESTART_AS_JUDGED, RESTART_AT_NAMED_RATE, RESTART_WITHOUT_INTEREST };

/* What a balance says of the delay interest up to its day. */
enum restart_delay {
    RESTART_DELAY_STATED,
    RESTART_DELAY_UNKNOWN,   /* none was given, which is not zero */
    RESTART_DELAY_AS_COUNTED /* none was given, so what has been counted until then stays */
};

struct debt_restart {
    int32_t               day;
    int64_t               balances[OWED_BALANCES];
    enum restart_delay    delay_sum;
    enum restart_interest interest;
    struct judgment_rate  rate;          /* on the principal, for RESTART_AT_NAMED_RATE */
    struct judgment_rate  compound_rate; /* likewise on OWED_INTEREST */
    /* The part of the principal that bears interest and is repaid first; 0: all of it. */
    int64_t               base;
    bool                  has_delay; /* statutory delay interest runs on */
    /* How much of the instalments was met without a payment. It counts like one on this day. */
    int64_t               credited;
};
