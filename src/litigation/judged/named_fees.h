/* The court fees that a decision names, in fen. A fee of 0 is one that the decision omits. Pure. */
#pragma once
#include <stdint.h>

/* Without a statement, the decision covers the fees that were paid by its day. */
enum { FEE_UNSTATED = -1 };

struct named_fees {
    int64_t acceptance, appeal, preservation;
};
#define NO_NAMED_FEES ((struct named_fees){FEE_UNSTATED, FEE_UNSTATED, FEE_UNSTATED})

/* Returns what the defendants owe the bank of the outlays, even if the decision names no payee. The
 * bank's own share comes off the court fees first. LAW 最高人民法院关于适用民事诉讼法的解释#207 */
static inline int64_t named_fees_share_of_outlays(int64_t outlays, int64_t defendants_share)
{
    return outlays < defendants_share ? outlays : defendants_share;
}
