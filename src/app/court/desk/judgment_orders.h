/* Fills data/forms/judgment-orders.txt for decision_orders_write. */
#pragma once
#include "app/court/party/case_with_defendants.h"
#include "litigation/judged/operative_part.h"

enum gz_err judgment_orders_write(const struct case_with_defendants *c,
                                  const struct operative_part *p, struct buf *out);
