/* The first step of reading orders: each name, amount, rate and date becomes one symbol. Pure. */
#pragma once
#include "litigation/judged/decision_reading.h"

/* Any other symbol is a character of the text, in half width and upper case. All brackets but 《》
 * become ( and ). */
enum {
    SYMBOL_PLAINTIFF = 'p',
    SYMBOL_DEFENDANTS = 'd', /* a whole list, such as 被告甲、乙和被告丙 */
    SYMBOL_COLLATERAL = 'c',
    SYMBOL_MONEY = 'm',
    SYMBOL_RATE = 'r',
    SYMBOL_DATE = 't',
};
struct orders_symbol {
    uint32_t            code;
    /* Fen, a rate in 10⁻¹², a day since 1970, or an index of collateral. Defendants have a bit
     * each, and a 被告 that could be any of several has none. A plain number is in millionths. */
    int64_t             value;
    size_t              number_length; /* the symbols of a plain number that begins here, or 0 */
    struct reading_span span;
};
struct orders_symbols {
    struct orders_symbol *all;
    size_t                n;
};
/* `orders` is UTF-8 without white space. The result is in the pool, which the caller checks. */
struct orders_symbols orders_symbols_make(struct bytes orders, const struct reading_case *c,
                                          struct memory_pool *pool);

/* Returns the most symbols at the start of `text` that fit the pattern, up to 127. In a pattern,
 * [a|b|] is a choice, {a|b} is any number of these, n is a plain number, and * is any characters
 * within a clause. Everything else is a symbol's code. */
size_t orders_symbols_match(struct orders_symbols text, const uint32_t *pattern);
/* Whether the pattern fits anywhere in `text`. */
bool   orders_symbols_contain(struct orders_symbols text, const uint32_t *pattern);

static inline struct orders_symbols orders_symbols_slice(struct orders_symbols text, size_t from,
                                                         size_t to)
{
    return from < to ? (struct orders_symbols){text.all + from, to - from}
                     : (struct orders_symbols){0};
}
/* Returns the words of `orders` from which these symbols were made. */
struct bytes          orders_symbols_text(struct orders_symbols symbols, struct bytes orders);
/* Removes what fits the pattern from the start of *text. Returns false if that is nothing. */
bool                  orders_symbols_take(struct orders_symbols *text, const uint32_t *pattern);
/* Removes “…” from the start of *text, and returns the words within, or none. */
struct orders_symbols orders_symbols_take_quotation(struct orders_symbols *text);
