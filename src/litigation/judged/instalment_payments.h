/* What payments bring towards instalments. The enforcement's outlays stand beside the judged sums,
 * so their return settles only them. Suppose that the bank has advanced 8,000 yuan, and the debtor
 * pays 8,500 expressly for costs. The instalments then get 500. Pure. */
#pragma once
#include "litigation/judged/judgment_debt.h"
#include "litigation/memory_pool.h"

/* Returns one sum for each payment, less what it has returned of the outlays in `t`. The result is
 * in the pool, or borrows from the payments. Their whole amounts count if the pool fails. */
struct dated_sums instalment_payments_list(const struct judgment_debt_terms *t,
                                           struct targeted_payments          payments,
                                           struct memory_pool               *pool);
