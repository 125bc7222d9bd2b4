/* The orders (主文) of a judgment or 调解书: the text that an operative part prints. The draft has
 * this text, and the sealed paper is compared with it. So every member that changes a debt must
 * change the text. */
#pragma once
#include "app/court/party/case_with_defendants.h"
#include "litigation/judged/operative_part.h"
#include "litigation/judged/orders_comparison.h"

/* Appends the orders, one paragraph to a line, from the first order to the paragraph on the fee. */
enum gz_err decision_orders_write(const struct case_with_defendants *c,
                                  const struct operative_part *p, struct buf *out);
/* Compares them with a PDF's text, which is empty for a scan. A part that an older release has
 * confirmed is printed in that release's words. The result is in the pool. */
enum gz_err decision_orders_compare(const struct case_with_defendants *c,
                                    const struct operative_part *p, struct bytes pdf_text,
                                    struct memory_pool *pool, struct orders_comparison *out);
