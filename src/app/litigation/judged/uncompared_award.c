#include "app/litigation/judged/uncompared_award.h"

#include "app/litigation/judged/judgment_debt_summary.h"
#include "app/litigation/judged/open_priorities.h"

bool uncompared_award_lacks_service(const struct filed_claim *claim, const struct operative_part *p)
{
    if (claim->penalty_from != LOAN_NEVER) return false;
    /* Sums that go beyond the claim's day do not show from when they count the penalty rate. */
    if (p->counted_until > days_since_1970_or_zero(claim->interest_until)) return true;
    struct filed_claim served_at_once = *claim;
    served_at_once.penalty_from = 0;
    return court_awarded_less_future_interest(&served_at_once, p);
}

bool uncompared_award_exists(const struct filed_claim *claim, const struct operative_part *p)
{
    return uncompared_award_lacks_service(claim, p) || open_priorities_exist(claim, p);
}
