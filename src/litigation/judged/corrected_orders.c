#include "litigation/judged/corrected_orders.h"

#include "litigation/judged/orders_symbols.h"
#include "litigation/judged/paper_orders.h"

#define REPLACES U"[,|][系笔误,|有误,|][现|][应|应当|予以|][补正|更正|变更|改|]为[:|]"
enum { REPLACEMENTS_MAX = 20 };

/* A name or figure is one symbol, so 5319元 is found in 5,319.00元, but 十日 is not in 三十日. */
static bool stands_at(struct orders_symbols text, size_t at, struct orders_symbols words)
{
    for (size_t i = 0; i < words.n; i++) {
        const struct orders_symbol *a = &text.all[at + i], *b = &words.all[i];
        if (a->code != b->code || a->value != b->value || a->number_length != b->number_length)
            return false;
    }
    return true;
}

/* Returns how often the words stand in the orders. If that is once, they are replaced. */
static size_t replace_words(struct bytes *orders, struct orders_symbols words, struct bytes right,
                            const struct reading_case *c, struct memory_pool *pool)
{
    const struct orders_symbols text = orders_symbols_make(*orders, c, pool);
    struct reading_span         wrong = {0};
    size_t                      found = 0;
    for (size_t at = 0; at + words.n <= text.n; at++) {
        if (!stands_at(text, at, words)) continue;
        wrong = (struct reading_span){text.all[at].span.from, text.all[at + words.n - 1].span.to};
        found++;
    }
    uint8_t *joined = found == 1 ? pool_alloc(pool, orders->n + right.n) : NULL;
    if (joined == NULL) return found;
    memcpy(joined, orders->p, wrong.from);
    memcpy(joined + wrong.from, right.p, right.n);
    memcpy(joined + wrong.from + right.n, orders->p + wrong.to, orders->n - wrong.to);
    *orders = (struct bytes){joined, orders->n - (wrong.to - wrong.from) + right.n};
    return found;
}

/* Whether the words outside the quotations may correct something in another way. */
static bool may_correct(struct orders_symbols words)
{
    return orders_symbols_contain(words, U"m|r|[日|天]内|删|增|补充|漏|应为|正为|改为|”");
}

/* Takes the words up to the next quotation, or all that are left. */
static struct orders_symbols take_unquoted(struct orders_symbols *text)
{
    size_t n = 0;
    while (n < text->n && text->all[n].code != U'“') n++;
    const struct orders_symbols taken = orders_symbols_slice(*text, 0, n);
    *text = orders_symbols_slice(*text, n, text->n);
    return taken;
}

bool corrected_orders_apply(struct bytes ruling, const struct reading_case *c, struct bytes *orders,
                            size_t n, struct memory_pool *pool)
{
    const struct bytes text = paper_orders_of_ruling(ruling, pool);
    if (text.n == 0 || text.n > READING_ORDERS_MAX) return false;
    struct orders_symbols rest = orders_symbols_make(text, c, pool);
    for (size_t replaced = 0; replaced <= REPLACEMENTS_MAX; replaced++) {
        if (may_correct(take_unquoted(&rest))) return false;
        if (rest.n == 0) return replaced > 0;
        const struct orders_symbols wrong = orders_symbols_take_quotation(&rest);
        if (wrong.n == 0 || !orders_symbols_take(&rest, REPLACES)) return false;
        const struct orders_symbols right = orders_symbols_take_quotation(&rest);
        size_t                      most = 0;
        for (size_t i = 0; i < n && right.n > 0; i++) {
            const size_t found =
                replace_words(&orders[i], wrong, orders_symbols_text(right, text), c, pool);
            if (found > most) most = found;
        }
        if (most != 1) return false;
    }
    return false;
}
