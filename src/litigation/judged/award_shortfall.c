#include "litigation/judged/award_shortfall.h"

#include "litigation/fen_amounts_and_rates.h"

enum { ROUNDING_FEN = 100 };

static int64_t lack_of(int64_t awarded, int64_t claimed)
{
    return awarded < claimed ? claimed - awarded : 0;
}

/* Returns the least interest that the claim can be said to ask for up to `day`. */
static int64_t least_interest_until(struct dated_claim claim, int32_t day)
{
    const int64_t interest = claim.sums.interest + claim.sums.penalty + claim.sums.compound;
    const exact   days = day - claim.until;
    const exact   change =
        days > 0 ? days * claim.sums.principal * claim.lowest_rate / 365
                   : days * (claim.sums.principal + claim.sums.interest) * claim.highest_rate / 360;
    return interest + (int64_t)(change / RATE_WHOLE);
}

int64_t award_shortfall(const struct operative_part *p, struct dated_claim claim)
{
    const int64_t interest =
        p->sums.interest + p->sums.penalty + p->sums.compound + p->sums.damages;
    int64_t lack =
        lack_of(p->sums.principal, claim.sums.principal) + lack_of(p->sums.costs, claim.sums.costs);
    /* Sums without a day may leave the penalty interest, or all interest, to the periods. */
    if (p->counted_until != 0)
        lack += lack_of(interest, least_interest_until(claim, p->counted_until));
    else if (interest > 0) lack += lack_of(interest, claim.sums.interest);
    return lack > ROUNDING_FEN ? lack : 0;
}
