/* What is owed on a day under a judgment or a settlement in court. Pure. Sums are fen, days are
 * counted since 1970.
 *
 * - General interest runs from the day after counted_until, up to the eve of the day that is asked
 *   or on which money comes, as in a claim: on the principal, and on `interest` alone.
 * - The doubled interest (加倍部分债务利息) runs from the day after the last day for paying, that
 *   day included, on overdue principal and costs; never on interest, nor on the court's fee.
 * - Neither runs from the day on which the debtor's bankruptcy is accepted.
 * - A payment takes fee, costs, interest, penalty, principal, and the doubled interest last.
 * - Each interest is rounded half up when money comes, and on the day that is asked. */
#pragma once
#include "litigation/fen.h"

enum { OWED_NEVER = INT32_MAX, OWED_INSTALMENTS_MAX = 120 };

/* In the order in which they are paid. OWED_PENALTY is all interest that bears none. */
enum owed_pot {
    OWED_FEE,
    OWED_COSTS,
    OWED_INTEREST,
    OWED_PENALTY,
    OWED_PRINCIPAL,
    OWED_DELAY,
    OWED_POTS
};
struct dated_sum {
    int32_t day;
    int64_t amount;
};

struct owed_terms {
    int64_t given[OWED_POTS];
    int32_t counted_until;
    int32_t deducted_until;      /* the sums allow for what was paid until then */
    int32_t bankrupt_on;         /* 0: he is not */
    int64_t rate, compound_rate; /* a year, in 10⁻¹², at most 200 % */
    int     day_base;
    int32_t pay_by;    /* OWED_NEVER: it is not in force. With instalments nothing else is read */
    bool    has_delay; /* a settlement may have a penalty of its own in its place */
    bool    is_accelerated; /* all is due once an instalment is missed */
    size_t  instalments_n;  /* by day; with the last all is due */
    const struct dated_sum *instalments;
};

struct owed_debt {
    int64_t left[OWED_POTS], total;
    int64_t due;   /* of the total, what is overdue */
    int64_t daily; /* what the next day adds */
    int64_t overpaid;
    int32_t pay_by;  /* of all, or of the first instalment that is not paid */
    int32_t paid_on; /* when money left nothing; OWED_NEVER: it has not */
};
/* payments: by day; those after the day are not looked at. */
struct owed_debt owed_debt_on(const struct owed_terms *t, const struct dated_sum *payments,
                              size_t n, int32_t day);
