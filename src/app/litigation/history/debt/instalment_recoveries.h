/* A suit's recoveries as they count towards any instalments (instalment_payments.h). */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/judged/instalment_payments.h"

static inline struct dated_sums instalment_recoveries_list(const struct judged_debt_inputs *judged,
                                                           struct memory_pool              *pool)
{
    return instalment_payments_list(
        &judged->terms, (struct targeted_payments){judged->recoveries, judged->targets.all}, pool);
}
