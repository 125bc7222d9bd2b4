/* Finds the orders (主文) in the text of a sealed judgment or 调解书. Pure. */
#pragma once
#include "litigation/judged/operative_part.h"

/* Returns the text from 判决如下, or from a 调解书's first clause, to the end of the paragraph on
 * the fee, without white space, page numbers and running heads. What follows the fee is included
 * unless it is a standard notice or the closing formula. `pages` is in reading order, with a form
 * feed after each page. The result is in the pool, and empty if there are no orders. */
struct bytes paper_orders_find(struct bytes pages, enum decision_document_kind kind,
                               struct memory_pool *pool);
/* Does the same for a ruling, from 裁定如下. */
struct bytes paper_orders_of_ruling(struct bytes pages, struct memory_pool *pool);
/* Returns the day that stands below the judges' names, counted from 1970, or 0 if there is none. */
int32_t      paper_orders_signed_on(struct bytes pages, struct memory_pool *pool);
