/* Accounting enters that a court fee was paid or refunded. The entry is the same event that an
 * officer enters among a loan's deadlines, and can be taken back there. */
#pragma once
#include "app/litigation/deadline/enter_event.h"

struct fee_entry {
    bool         is_refund;
    struct date  on;
    const char  *voucher, *suit;
    struct bytes loan; /* its handle */
    int64_t      seen; /* of a payment: the fen that the sheet showed; 0: it showed no sum */
};
/* Refusals have a sentence in *why. GZ_MISSING: the person reaches no such loan. GZ_CONFLICT:
 * nothing is open, or another sum is. The caller has the record published. */
enum gz_err enter_fee(const struct litigation *l, const struct record_entering *by,
                      const struct fee_entry *entry, struct buf *why);
