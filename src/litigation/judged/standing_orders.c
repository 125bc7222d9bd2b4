#include "litigation/judged/standing_orders.h"

#include <limits.h>

#include "base/text.h"
#include "litigation/judged/corrected_orders.h"
#include "litigation/judged/orders_phrases.h"

#define NAMES_FIRST_INSTANCE U"[一|原]审|一、二审"
#define NO_FIRST_ORDERS      "一审判决的主文未能读出，请对照一审判决书核对。"

/* --- joining texts ---------------------------------------------------------------------------- */

/* What the person sees, and a text of the same length for the reader. */
struct joined_text {
    struct buf  shown, read;
    enum gz_err failure;
};
static void joined_text_fini(struct joined_text *text)
{
    buf_fini(&text->shown);
    buf_fini(&text->read);
}

static void add_words(struct joined_text *text, struct bytes words)
{
    if (buf_add(&text->shown, words) != GZ_OK || buf_add(&text->read, words) != GZ_OK)
        text->failure = GZ_MEMORY;
}

static size_t length_of_stop(struct bytes words)
{
    if (bytes_ends(words, BYTES_LIT("。")) || bytes_ends(words, BYTES_LIT("；")))
        return strlen("。");
    return bytes_ends(words, BYTES_LIT(";"));
}

static void add_sentence(struct joined_text *text, struct bytes words)
{
    add_words(text, words);
    if (words.n > 0 && length_of_stop(words) == 0) add_words(text, BYTES_LIT("。"));
}

/* The reader must take no value from these words, which may quote an order that has fallen. It gets
 * 费 in their place: an unknown word after which it takes no sum or fee for not awarded. */
static void add_unread_sentence(struct joined_text *text, struct bytes words)
{
    const struct bytes mask = BYTES_LIT("费");
    const size_t       from = text->read.n, n = words.n - length_of_stop(words);
    add_sentence(text, words);
    for (size_t i = 0; i < n && text->failure == GZ_OK; i++)
        text->read.p[from + i] = i < n - n % mask.n ? mask.p[i % mask.n] : '?';
}

/* --- holding each order against the appeal ---------------------------------------------------- */

struct judgment_text {
    struct bytes           orders;
    struct numbered_orders split;
};
struct review {
    struct judgment_text first, appeal;
    struct appeal_item   items[ORDER_ITEMS_MAX]; /* those of the appeal */
};

static bool names_item(const struct appeal_item *item, size_t index)
{
    return item->kind == APPEAL_ITEM_REVIEWS && (item->named >> index & 1) != 0;
}

static bool names_only_known_items(const struct review *r, const struct appeal_item *item)
{
    if (item->named == APPEAL_NAMES_ALL) return r->first.split.n > 0 || item->fate != ORDER_KEPT;
    return item->named != 0 && item->named >> r->first.split.n == 0;
}

/* Returns the appeal's item that decides on this item of the first judgment. NULL: none or several
 * do. An item that is not understood and names no order may concern any of them. */
static const struct appeal_item *find_review(const struct review *r, size_t index)
{
    const struct appeal_item *found = NULL, *rest = NULL;
    for (const struct appeal_item *item = r->items; item < r->items + r->appeal.split.n; item++) {
        if (item->kind == APPEAL_ITEM_REVIEWS && item->named == 0) return NULL;
        if (item->kind == APPEAL_ITEM_KEEPS_REST) rest = item;
        if (!names_item(item, index)) continue;
        if (found != NULL) return NULL;
        found = item;
    }
    return found != NULL ? found : rest;
}

static enum order_fate fate_by(const struct appeal_item *item)
{
    if (item == NULL) return ORDER_UNCLEAR;
    return item->kind == APPEAL_ITEM_KEEPS_REST ? ORDER_KEPT : item->fate;
}

static void add_first_items(const struct review *r, struct standing_orders *out,
                            struct joined_text *text, bool *is_placed)
{
    out->fates_n = r->first.split.n;
    for (size_t i = 0; i < r->first.split.n; i++) {
        const struct order_item   own = r->first.split.items[i];
        const struct appeal_item *item = find_review(r, i);
        const struct bytes        words = orders_symbols_text(own.words, r->first.orders);
        const enum order_fate     fate = out->fates[i] = fate_by(item);
        const bool                is_repeated = fate == ORDER_CHANGED && is_placed[item - r->items];
        if (fate != ORDER_UNCLEAR) is_placed[item - r->items] = true;
        if (fate == ORDER_STRUCK || is_repeated) continue;
        add_words(text, orders_symbols_text(own.number, r->first.orders));
        if (fate == ORDER_UNCLEAR) add_unread_sentence(text, words);
        else if (fate == ORDER_KEPT) add_sentence(text, words);
        else add_sentence(text, orders_symbols_text(item->words, r->appeal.orders));
    }
}

/* Adds the appeal's own orders, and its items that have found no place among the first ones. */
static void add_appeal_items(const struct review *r, struct joined_text *text,
                             const bool *is_placed)
{
    const bool lacks_first = r->first.split.n == 0;
    bool       replaces_all = false;
    for (size_t i = 0; i < r->appeal.split.n; i++) {
        const struct appeal_item *item = &r->items[i];
        const struct order_item   own = r->appeal.split.items[i];
        const struct bytes        words = orders_symbols_text(own.words, r->appeal.orders);
        const bool is_whole = item->named == APPEAL_NAMES_ALL && item->fate >= ORDER_CHANGED;
        const bool is_done = item->kind == APPEAL_ITEM_REVIEWS
                                 ? is_placed[i] && names_only_known_items(r, item)
                                 : is_placed[i] || item->kind == APPEAL_ITEM_DISMISSES;
        replaces_all |= is_whole;
        if (is_done || (lacks_first && is_whole && item->fate == ORDER_STRUCK)) continue;
        add_words(text, orders_symbols_text(own.number, r->appeal.orders));
        if (item->kind == APPEAL_ITEM_ORDERS) add_sentence(text, words);
        else if (lacks_first && item->fate == ORDER_CHANGED)
            add_sentence(text, orders_symbols_text(item->words, r->appeal.orders));
        else add_unread_sentence(text, words);
    }
    if (lacks_first && !replaces_all) add_unread_sentence(text, BYTES_LIT(NO_FIRST_ORDERS));
}

/* The first instance's fee stands unless the appeal decides on it. The appeal's own fee is no part
 * of the debt, unless somebody is to pay it to the other side. */
static void add_closing(const struct review *r, struct joined_text *text)
{
    struct orders_symbols rest = r->appeal.split.closing;
    bool                  has_first_fee = false, is_of_first = false;
    while (rest.n > 0) {
        const struct orders_symbols sentence = numbered_orders_take_sentence(&rest);
        const struct bytes          words = orders_symbols_text(sentence, r->appeal.orders);
        const bool                  is_notice = orders_symbols_contain(sentence, U"民事诉讼法");
        const bool names_first = orders_symbols_contain(sentence, NAMES_FIRST_INSTANCE);
        const bool names_second = orders_symbols_contain(sentence, U"二审");
        if (names_first || names_second) is_of_first = !names_second;
        has_first_fee |= names_first;
        if (is_of_first || is_notice) add_sentence(text, words);
        else if (!names_second || names_first || orders_symbols_contain(sentence, U"付"))
            add_unread_sentence(text, words);
    }
    if (!has_first_fee)
        add_sentence(text, orders_symbols_text(r->first.split.closing, r->first.orders));
}

/* --- what the appeal has left alone ----------------------------------------------------------- */

static void note_changed_words(struct orders_symbols words, struct memory_pool *pool,
                               struct standing_orders *out)
{
    const struct orders_phrases phrases = orders_phrases_make(words, pool);
    POOL_EACH(phrase, phrases) out->changed_topics |= 1U << phrase->topic;
    if (orders_symbols_contain(words, U"c|抵押|质押|担保|受偿"))
        out->changed_topics |= 1U << TOPIC_SECURITY;
    POOL_EACH(symbol, words)
        if (symbol->code == SYMBOL_DEFENDANTS)
            out->changed_defendants |= symbol->value == 0 ? -1 : symbol->value;
}

static void note_changes(const struct review *r, struct memory_pool *pool,
                         struct standing_orders *out)
{
    bool is_clear = out->fates_n > 0;
    for (size_t i = 0; i < out->fates_n; i++) {
        if (out->fates[i] != ORDER_KEPT)
            note_changed_words(r->first.split.items[i].words, pool, out);
        is_clear &= out->fates[i] != ORDER_UNCLEAR;
    }
    for (size_t i = 0; i < r->appeal.split.n; i++) {
        const struct appeal_item *item = &r->items[i];
        const bool                is_own = item->kind == APPEAL_ITEM_ORDERS;
        note_changed_words(is_own ? r->appeal.split.items[i].words : item->words, pool, out);
        is_clear &= item->kind != APPEAL_ITEM_REVIEWS || names_only_known_items(r, item);
    }
    if (orders_symbols_contain(r->appeal.split.closing, NAMES_FIRST_INSTANCE))
        out->changed_topics |= 1U << TOPIC_FEE;
    if (!is_clear) out->changed_topics = UINT_MAX;
}

bool standing_orders_keep(const struct standing_orders *orders, enum reading_field field,
                          int number)
{
    enum sentence_topic topic = field <= READ_LATE_RATE ? TOPIC_PAYMENT : TOPIC_SECURITY;
    if (field >= READ_FEE_TOTAL && field <= READ_FEE_TO_BANK) topic = TOPIC_FEE;
    const bool is_named = field == READ_LIABILITY && number >= 1 &&
                          number <= READING_DEFENDANTS_MAX &&
                          (orders->changed_defendants >> (number - 1) & 1) != 0;
    return (orders->changed_topics >> topic & 1) == 0 && !is_named;
}

bool standing_orders_lack(const struct standing_orders *orders, int64_t amount_fen)
{
    POOL_EACH(amount, orders->amounts)
        if (*amount == amount_fen) return false;
    return orders->amounts.n > 0 && amount_fen != 0;
}

/* --- reading ---------------------------------------------------------------------------------- */

static struct judgment_text split_judgment(struct bytes orders, const struct reading_case *c,
                                           struct memory_pool *pool, struct paper_amounts *amounts)
{
    const struct orders_symbols symbols = orders_symbols_make(orders, c, pool);
    POOL_EACH(symbol, symbols)
        if (symbol->code == SYMBOL_MONEY) POOL_APPEND(pool, *amounts, &symbol->value);
    return (struct judgment_text){orders, numbered_orders_split(symbols)};
}

static enum gz_err read_changed(const struct bytes *orders, const struct reading_case *c,
                                struct memory_pool *pool, struct standing_orders *out)
{
    DEFER(joined_text_fini) struct joined_text text = {0};
    struct review                              r = {0};
    bool                                       is_placed[ORDER_ITEMS_MAX] = {0};
    r.first = split_judgment(orders[0], c, pool, &out->amounts);
    r.appeal = split_judgment(orders[1], c, pool, &out->amounts);
    for (size_t i = 0; i < r.appeal.split.n; i++)
        r.items[i] = numbered_orders_read_appeal_item(r.appeal.split.items[i].words);
    if (r.appeal.split.n == 0) {
        add_unread_sentence(&text, r.appeal.orders);
    } else {
        add_first_items(&r, out, &text, is_placed);
        add_appeal_items(&r, &text, is_placed);
        add_closing(&r, &text);
    }
    TRY(text.failure);
    note_changes(&r, pool, out);
    out->reading.orders = bytes_str(pool_copy_string(pool, buf_bytes(&text.read)));
    TRY(decision_reading_read_orders(c, pool, &out->reading));
    out->reading.orders = bytes_str(pool_copy_string(pool, buf_bytes(&text.shown)));
    return pool_check_for_failed_allocation(pool);
}

enum gz_err standing_orders_read(const struct standing_papers *papers, const struct reading_case *c,
                                 struct memory_pool *pool, struct standing_orders *out)
{
    struct decision_reading appeal = {0};
    *out = (struct standing_orders){.has_rulings = papers->rulings.n > 0};
    TRY(decision_reading_make(papers->first, c, pool, &out->reading));
    if (!standing_papers_are_several(papers)) return GZ_OK;
    struct bytes orders[] = {out->reading.orders, {0}};
    if (papers->is_changed) {
        TRY(decision_reading_make(papers->appeal, c, pool, &appeal));
        orders[1] = appeal.orders;
    } else {
        appeal = out->reading;
    }
    out->reading = (struct decision_reading){
        appeal.heading, .part = operative_part_make_empty(appeal.part.document_kind)};
    if (orders[0].n > READING_ORDERS_MAX) orders[0].n = 0;
    if (appeal.orders.n == 0 || appeal.orders.n > READING_ORDERS_MAX) return GZ_OK;
    POOL_EACH(ruling, papers->rulings)
        if (!corrected_orders_apply(*ruling, c, orders, COUNT_OF(orders), pool))
            return pool_check_for_failed_allocation(pool);
    if (papers->is_changed) {
        const struct awarded_sums s = papers->first_sums;
        const int64_t sums[] = {s.principal, s.interest, s.penalty, s.compound, s.damages, s.costs};
        for (size_t i = 0; i < COUNT_OF(sums); i++) POOL_APPEND(pool, out->amounts, &sums[i]);
        return read_changed(orders, c, pool, out);
    }
    out->reading.orders = orders[0];
    return decision_reading_read_orders(c, pool, &out->reading);
}

enum gz_err standing_orders_describe(const struct standing_orders *orders, struct buf *out)
{
    static const char *const labels[] = {[ORDER_UNCLEAR] = "的处理未能读出",
                                         [ORDER_KEPT] = "维持",
                                         [ORDER_CHANGED] = "变更",
                                         [ORDER_STRUCK] = "撤销"};
    for (size_t i = 0; i < orders->fates_n; i++) {
        char number[TEXT_U64_SIZE];
        TRY(buf_add_all(out, i == 0 ? "一审判决第 " : "，第 ", text_of_u64(i + 1, number), " 项",
                        labels[orders->fates[i]]));
    }
    if (orders->fates_n > 0) TRY(buf_add_str(out, "。所列主文由两份判决合成。"));
    if (!orders->has_rulings) return GZ_OK;
    return buf_add_str(out, orders->reading.orders.n > 0
                                ? "所列主文已按补正裁定更正。"
                                : "未能按补正裁定读出主文：请对照文书和裁定，按补正后的内容填写。");
}
