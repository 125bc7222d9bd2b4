/* A court's line is a whole payment, which the books may have note by note. Suppose that a judgment
 * deducts 100,000 yuan, of which 10,000 are booked on one note and 90,000 on another. Each part
 * then stays on its note, and keeps its split. */
#pragma once
#include "app/litigation/history/state/history.h"

/* Returns the lines in their order, each as its parts among the `booked` payments. A booking serves
 * one line only, and a line without any goes to all notes. The result is in the pool. */
struct targeted_payments deducted_parts_list(struct dated_sums            lines,
                                             struct received_payment_list booked,
                                             struct memory_pool          *pool);
