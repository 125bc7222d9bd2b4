/* Applies a correcting ruling's “…”补正为“…” to the orders that it corrects. Pure. */
#pragma once
#include "litigation/judged/decision_reading.h"

/* `ruling` is the PDF's text, and each of the `n` texts is as paper_orders_find gives it. Returns
 * false unless the ruling only replaces words, each of which stand in these orders and at most once
 * in any of them. The texts then mean nothing. They are in the pool, which the caller checks. */
bool corrected_orders_apply(struct bytes ruling, const struct reading_case *c, struct bytes *orders,
                            size_t n, struct memory_pool *pool);
