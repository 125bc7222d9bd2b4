/* Splits a judgment's orders into its numbered items, and reads what an item of an appeal judgment
 * does to the first judgment's items. Pure. */
#pragma once
#include "litigation/judged/orders_symbols.h"

enum { ORDER_ITEMS_MAX = 30 };

struct order_item {
    struct orders_symbols number, words; /* `number` is such as 一、, or empty */
};
struct numbered_orders {
    struct order_item     items[ORDER_ITEMS_MAX];
    size_t                n;       /* 0: there are no orders, or their numbers are out of order */
    struct orders_symbols closing; /* the paragraphs on late payment and on the fee */
};
struct numbered_orders numbered_orders_split(struct orders_symbols orders);
/* Removes the first sentence from *text, and returns it. */
struct orders_symbols  numbered_orders_take_sentence(struct orders_symbols *text);

enum order_fate { ORDER_UNCLEAR, ORDER_KEPT, ORDER_CHANGED, ORDER_STRUCK };
struct appeal_item {
    enum {
        APPEAL_ITEM_ORDERS,    /* an order of its own */
        APPEAL_ITEM_DISMISSES, /* dismisses the rest of the appeal */
        APPEAL_ITEM_REVIEWS,   /* decides on the items `named` */
        APPEAL_ITEM_KEEPS_REST,
    } kind;
    enum order_fate       fate;
    uint32_t              named; /* a bit for each item of the first judgment, from bit 0 */
    struct orders_symbols words; /* what a changed item now says */
};
/* `named` of an item that reviews the judgment as a whole. */
#define APPEAL_NAMES_ALL UINT32_MAX
struct appeal_item numbered_orders_read_appeal_item(struct orders_symbols item);
