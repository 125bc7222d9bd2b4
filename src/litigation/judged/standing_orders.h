/* Reads the orders that stand after correcting rulings and a changed judgment (改判). The papers
 * are joined into one text, which the ordinary reader reads. LAW 民事诉讼法#177. Pure. */
#pragma once
#include "base/buf.h"
#include "litigation/judged/numbered_orders.h"

/* The texts of PDFs, as decision_reading_make takes them. A paper without a text is empty. */
struct standing_papers {
    struct bytes        first; /* the first instance's judgment, or a 调解书 */
    bool                is_changed;
    struct bytes        appeal; /* the judgment that has changed it */
    const struct bytes *rulings;
    size_t              rulings_n;
};
struct standing_orders {
    /* It has no orders if the newest paper has none, or if a ruling could not be applied. An order
     * whose fate is unclear is an unread sentence, and gives no value. */
    struct decision_reading reading;
    enum order_fate         fates[ORDER_ITEMS_MAX]; /* of the first judgment's items, if changed */
    size_t                  fates_n;
    struct paper_amounts {
        int64_t *all; /* every amount in the orders of both judgments, in fen */
        size_t   n;
    } amounts;
};

/* The result borrows from the pool. The only error is GZ_MEMORY. */
enum gz_err standing_orders_read(const struct standing_papers *papers, const struct reading_case *c,
                                 struct memory_pool *pool, struct standing_orders *out);
/* Appends a sentence on what became of each item, or nothing if no item is known. */
enum gz_err standing_orders_describe(const struct standing_orders *orders, struct buf *out);
