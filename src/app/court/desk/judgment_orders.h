/* Fills data/forms/judgment-orders.txt for decision_orders_write. */
#pragma once
#include "app/court/party/case_with_defendants.h"
#include "litigation/judged/operative_part.h"

enum gz_err judgment_orders_write(const struct case_with_defendants *c,
                                  const struct operative_part *p, struct buf *out);

/* The orders whose amounts the judge has to fill in. With `debt`, so he must the fee's shares. */
struct judgment_order_gaps {
    bool debt, later_interest, costs;
};
enum gz_err judgment_orders_write_with_gaps(const struct case_with_defendants *c,
                                            const struct operative_part       *p,
                                            struct judgment_order_gaps gaps, struct buf *out);
