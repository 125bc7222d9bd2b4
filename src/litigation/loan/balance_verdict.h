/* Judges each balance of a note or an imported case against the last one that counted, because a
 * bank's books are late, stop counting interest, and show zero after a write-off.
 * docs/dev/balances.md has a case in figures.
 *
 * The known money is what was paid or waived after the last balance, up to the new one's day. A
 * total has the principal, interest and costs that both balances state, without delay interest. The
 * allowance is the last total's interest between the two days at the loan's rate, which for a note
 * is its penalty rate. Without a rate it is 0.05 % a day if the balance fell, and otherwise
 * nothing. Differences of up to 1.00 yuan are none.
 *
 * The allowance is a guess. It can hide a small payment that the books have not taken, and a
 * quarter's interest can exceed it, so that a right balance lags.
 *
 * This module calculates no debt. Amounts are in fen, and days are counted since 1970. Pure. */
#pragma once
#include "litigation/dated_sum.h"

/* The first of these that fits applies. */
enum balance_verdict {
    BALANCE_IS_CONFIRMED, /* Staff have confirmed it (余额核定), so it is not judged. */
    /* It follows a write-off or sale, or is an unexplained zero just before one. A case's must also
     * have no principal, and be the first since. */
    BALANCE_IS_BOOKED_OUT,
    BALANCE_HAS_VOID_PAYMENT, /* It has taken a repayment that was reversed after its day. */
    BALANCE_IS_ZERO,
    BALANCE_IS_FIRST,
    /* The known money exceeds the fall of the principal, and also that of the total plus the
     * allowance. A balance that staff have typed never lags. */
    BALANCE_LAGS,
    BALANCE_IS_CURED, /* It states that the last one's arrears are gone, before all is due. */
    BALANCE_ROSE,     /* The principal is higher. */
    BALANCE_FELL,     /* The principal or the total fell by more than the known money. */
    BALANCE_IS_ROUTINE,
};
const char *balance_verdict_name(enum balance_verdict verdict); /* as JSON has it */

enum balance_origin { BALANCE_FROM_BOOKS, BALANCE_TYPED, BALANCE_CONFIRMED };
enum stated_arrears {
    ARREARS_UNSTATED,
    ARREARS_NO_INTEREST, /* No interest is unpaid, and nothing is said of the principal. */
    ARREARS_DENIED,
    ARREARS_OF_INTEREST, /* Only unpaid interest shows them. */
    ARREARS_STATED,
};
static inline bool balance_verdict_shows_default(enum stated_arrears arrears)
{
    return arrears == ARREARS_OF_INTEREST || arrears == ARREARS_STATED;
}
enum { BALANCE_UNSTATED = -1 };

struct judged_balance {
    const void         *source; /* the caller's */
    int32_t             day;
    int32_t             booked_out_on; /* the latest write-off or sale up to `day`, or 0 */
    int64_t             principal, delay_interest;
    int64_t             interest, costs; /* or BALANCE_UNSTATED */
    int64_t             rate; /* the loan's own for a year, in 10⁻¹²; 0 if it is unknown */
    enum balance_origin origin;
    enum stated_arrears arrears;
    int64_t included_money; /* known money that the note's records prove the balance to include */

    /* balance_verdict_judge_all sets the rest. */
    enum balance_verdict         verdict;
    const struct judged_balance *last;        /* the last one that counted, or NULL */
    int64_t                      known_money; /* after `last`, up to this one's day */
    /* The greater of the falls of the principal and the total. Negative if both have risen. */
    int64_t                      fall;
    enum stated_arrears          standing_arrears; /* its own, or those that a blank leaves */
    bool has_stopped_interest;                     /* The loan bears some, but it has not risen. */
};
struct balance_series {
    struct judged_balance *all; /* by day, and at most one for a day */
    size_t                 n;
    struct dated_sums      money; /* repayments, transfers and waivers, in any order */
    struct void_payments {
        struct void_payment {
            int32_t day, reversed_on;
            int64_t amount;
        }     *all;
        size_t n;
    } void_payments;
    int32_t all_due_on;    /* by maturity or acceleration; or INT32_MAX */
    int32_t booked_out_on; /* the latest write-off or sale of all, or 0 */
    int     day_base;
    bool    is_of_case; /* Its ledger may go on carrying a written-off debt. */
};
void balance_verdict_judge_all(struct balance_series *s);

/* Such a balance does not even limit the principal that a suit claims. */
static inline bool balance_verdict_is_void(const struct judged_balance *b)
{
    return b->verdict == BALANCE_IS_BOOKED_OUT || b->verdict == BALANCE_HAS_VOID_PAYMENT;
}
/* A balance that does not count is passed over, and the debt runs on from the last one. */
static inline bool balance_verdict_counts(const struct judged_balance *b)
{
    return !balance_verdict_is_void(b) && b->verdict != BALANCE_LAGS;
}
/* Returns the money that a counting balance shows beyond the known money, or 0. */
int64_t balance_verdict_unexplained(const struct judged_balance *b);
int64_t balance_verdict_money_between(const struct balance_series *s, int32_t after, int32_t until);
/* Returns all that the balance states. */
int64_t balance_verdict_total(const struct judged_balance *b);
/* Whether the balance has only zeros and blanks, and the known money does not explain that. */
bool    balance_verdict_is_unexplained_zero(const struct balance_series *s,
                                            const struct judged_balance *b);

/* Why a person should look at a routine balance. */
enum balance_doubt {
    BALANCE_UNDOUBTED,
    BALANCE_HAS_NOT_FALLEN, /* despite known money, which the allowance can hide */
    BALANCE_HAS_BLANK_INTEREST,
    BALANCE_HAS_DOUBLED,
};
enum balance_doubt balance_verdict_doubt(const struct judged_balance *b);
/* Whether the month's reconciliation lists the balance, which is one of `s`. */
bool balance_verdict_needs_look(const struct balance_series *s, const struct judged_balance *b);

/* These return the balance of that day, and the newest one that is not void; or NULL. */
const struct judged_balance *balance_verdict_of_day(const struct balance_series *s, int32_t day);
const struct judged_balance *balance_verdict_newest(const struct balance_series *s);
