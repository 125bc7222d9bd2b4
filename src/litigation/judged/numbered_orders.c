#include "litigation/judged/numbered_orders.h"

#define NUMBER       U"n[、|.]"
#define THE_JUDGMENT U"[{*|t}[判决|判决书]|原判][主文|][的|中|中的|]"
#define ITEM_LIST    U"第[n|(n)]{[项|][、|,|至|和|及][第|][n|(n)]}项"

struct orders_symbols numbered_orders_take_sentence(struct orders_symbols *text)
{
    const struct orders_symbols all = *text;
    size_t                      n = 0;
    for (int depth = 0; n < all.n;) {
        const uint32_t code = all.all[n++].code;
        const bool     closes = (code == U'”' || code == ')') && depth > 0;
        const uint32_t last = closes ? all.all[n - 2].code : code;
        depth += (code == U'“' || code == '(') - closes;
        if (depth > 0 || (last != U'。' && last != ';')) continue;
        /* A stop inside a quotation or bracket ends the sentence only before the next item. */
        if (!closes || orders_symbols_match(orders_symbols_slice(all, n, all.n), NUMBER) > 0) break;
    }
    *text = orders_symbols_slice(all, n, all.n);
    return orders_symbols_slice(all, 0, n);
}

static bool begins_closing(struct orders_symbols sentence)
{
    return orders_symbols_match(sentence, U"{本案|一审|二审|原审|、|案件}[受理费|诉讼费]") > 0 ||
           (orders_symbols_match(sentence, NUMBER) == 0 &&
            orders_symbols_contain(sentence, U"民事诉讼法"));
}

/* Numbers out of order may belong to quoted orders, and nothing then tells whose an item is. */
struct numbered_orders numbered_orders_split(struct orders_symbols orders)
{
    struct numbered_orders out = {0};
    while (orders.n > 0) {
        const struct orders_symbols rest = orders;
        const struct orders_symbols sentence = numbered_orders_take_sentence(&orders);
        const size_t                number = orders_symbols_match(sentence, NUMBER);
        if (out.closing.n == 0 && begins_closing(sentence)) out.closing = rest;
        if (number > 0 && (out.closing.n > 0 || out.n == ORDER_ITEMS_MAX ||
                           sentence.all->value != (int64_t)(out.n + 1) * PPM))
            return (struct numbered_orders){0};
        if (out.closing.n > 0) continue;
        if (number > 0 || out.n == 0)
            out.items[out.n++] = (struct order_item){orders_symbols_slice(sentence, 0, number),
                                                     {sentence.all + number, sentence.n - number}};
        else out.items[out.n - 1].words.n += sentence.n;
    }
    return out;
}

/* --- what an appeal's item does --------------------------------------------------------------- */

static uint32_t read_item_list(struct orders_symbols list)
{
    uint32_t named = 0;
    int64_t  last = 0;
    bool     is_range = false;
    POOL_EACH(symbol, list) {
        is_range |= symbol->code == U'至';
        if (symbol->number_length == 0) continue;
        const int64_t number = symbol->value / PPM;
        if (number < 1 || number > ORDER_ITEMS_MAX) return 0;
        if (is_range && last < 1) return 0; /* 至 without a first item */
        for (int64_t i = is_range ? last : number; i <= number; i++)
            named |= UINT32_C(1) << (i - 1);
        last = number;
        is_range = false;
    }
    return named;
}

/* Takes the judgment's name and the items that follow it. Returns 0 if it names neither. */
static uint32_t take_named_items(struct orders_symbols *text)
{
    size_t at = 0, length = 0;
    for (; at < text->n; at++) {
        length = orders_symbols_match(orders_symbols_slice(*text, at, text->n), ITEM_LIST);
        if (length > 0) break;
    }
    const struct orders_symbols name = orders_symbols_slice(*text, 0, at);
    if (length == 0 || orders_symbols_match(name, THE_JUDGMENT) != at)
        return orders_symbols_take(text, THE_JUDGMENT) ? APPEAL_NAMES_ALL : 0;
    if (orders_symbols_contain(name, U"维持|撤销|变更|除")) return 0;
    const uint32_t named = read_item_list(orders_symbols_slice(*text, at, at + length));
    *text = orders_symbols_slice(*text, at + length, text->n);
    return named;
}

static bool is_end(struct orders_symbols text)
{
    return orders_symbols_match(text, U"[。|;]") == text.n;
}

/* Courts repeat the old words after 即. Without quotation marks they run to the item's end. */
static void skip_old_words(struct orders_symbols *text)
{
    struct orders_symbols rest = *text;
    const bool            repeats = orders_symbols_take(&rest, U"[,|]即[:|]");
    if (!repeats) (void)orders_symbols_take(&rest, U":");
    if (orders_symbols_take_quotation(&rest).n > 0) *text = rest;
    else if (repeats && !orders_symbols_contain(rest, U"维持|撤销|变更|改判|改为|,为"))
        *text = (struct orders_symbols){0};
}

static struct orders_symbols without_quotation_marks(struct orders_symbols text)
{
    struct orders_symbols       rest = text;
    const struct orders_symbols quoted = orders_symbols_take_quotation(&rest);
    return quoted.n > 0 && is_end(rest) ? quoted : text;
}

struct appeal_item numbered_orders_read_appeal_item(struct orders_symbols item)
{
    struct orders_symbols rest = item;
    if (orders_symbols_take(&rest, U"驳回{*|p|d}上诉[请求|]") && is_end(rest))
        return (struct appeal_item){.kind = APPEAL_ITEM_DISMISSES};
    if (!orders_symbols_contain(item, U"维持|撤销|变更|改判|原判|[一审|原审|民事]判决"))
        return (struct appeal_item){.kind = APPEAL_ITEM_ORDERS};
    rest = item;
    if (orders_symbols_take(&rest, U"维持" THE_JUDGMENT "其[他|它|余][各|][判|]项") && is_end(rest))
        return (struct appeal_item){.kind = APPEAL_ITEM_KEEPS_REST};

    rest = item;
    (void)orders_symbols_take(&rest, U"将");
    const bool         keeps = orders_symbols_take(&rest, U"维持");
    const bool         strikes = !keeps && orders_symbols_take(&rest, U"撤销");
    const bool         changes = !keeps && !strikes && orders_symbols_take(&rest, U"变更|改判");
    struct appeal_item out = {APPEAL_ITEM_REVIEWS, ORDER_UNCLEAR, .named = take_named_items(&rest)};
    if (out.named == 0) return out;
    skip_old_words(&rest);
    if ((keeps || strikes) && is_end(rest)) {
        out.fate = keeps ? ORDER_KEPT : ORDER_STRUCK;
    } else if (!keeps && orders_symbols_take(&rest, changes ? U"[,|]为[:|,|]"
                                                            : U"[,|][变更为|改判[为|]][:|,|]")) {
        out.words = without_quotation_marks(rest);
        if (!is_end(out.words)) out.fate = ORDER_CHANGED;
    }
    return out;
}
