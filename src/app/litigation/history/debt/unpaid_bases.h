/* What still bears interest in each row of a decision's periods. Suppose that 100,000 yuan bear
 * 18 % and another 100,000 bear 3.6 %. Once 130,000 of principal are paid, the first row is gone
 * and the second has 70,000. Amounts are in fen. */
#pragma once
#include "app/litigation/history/state/history.h"

struct unpaid_base {
    const struct interest_period *row; /* in the suit's operative part; it has the rate and days */
    int64_t                       amount;
};
struct unpaid_bases {
    struct unpaid_base *all;
    size_t              n;
};

/* Lists the rows that bear interest on `day` or later if nothing more is paid, in the part's order.
 * The list is empty if the part has no periods, if it leaves the rates to the notes' contracts, or
 * if a confirmed balance names its own rate. It does not consider an end of all interest. */
enum gz_err unpaid_bases_list(const struct loan_history *h, const char *suit, struct date day,
                              struct memory_pool *pool, struct unpaid_bases *out);
