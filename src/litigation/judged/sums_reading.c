/* Reads the awarded sums. An amount takes the names before it, and a total must add up. */
#include "litigation/judged/orders_reader.h"

struct named_amount {
    struct orders_phrase *first, *phrase; /* its first name, and the amount */
    unsigned              names;
    int64_t               fen;
    bool                  says_total, is_total;
};
struct named_amounts {
    struct named_amount *all;
    size_t               n;
};

unsigned sums_reading_names(const struct orders_phrase *phrase)
{
    static const struct {
        const uint32_t *pattern;
        unsigned        names;
    } rows[] = {{U"本息|本利", NAMES(READ_PRINCIPAL) | INTEREST_NAMES},
                {U"违约金|滞纳金", NAMES(READ_DAMAGES)},
                {U"费", NAMES(READ_COSTS)},
                {U"罚息|逾期", NAMES(READ_PENALTY)},
                {U"复利|复息", NAMES(READ_COMPOUND)},
                {U"欠息|付息|期内", NAMES(READ_INTEREST)}};
    unsigned names = 0;
    if (orders_phrase_has(phrase, U"其他费用|等费用")) return NAMES(READ_INTEREST);
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        if (orders_phrase_has(phrase, rows[i].pattern)) names |= rows[i].names;
    if (orders_symbols_match(phrase->symbols, U"逾期") == 0 && orders_phrase_has(phrase, U"利息"))
        names |= NAMES(READ_INTEREST);
    return names == 0 ? NAMES(READ_PRINCIPAL) : names;
}

static struct named_amount name_amount(const struct orders_reader *r, struct orders_phrase *phrase)
{
    struct named_amount amount = {phrase, phrase, .fen = orders_phrase_value(phrase, SYMBOL_MONEY)};
    struct orders_phrase *at = orders_reader_neighbour(r, phrase, -1);
    /* 利息（截至某日为930元） */
    if (at != NULL && at->meaning == PHRASE_AS_OF) {
        struct orders_phrase *bracket = orders_reader_neighbour(r, at, -1);
        if (bracket != NULL && bracket->meaning == PHRASE_OPEN)
            at = orders_reader_neighbour(r, bracket, -1);
    }
    for (; at != NULL && !at->is_placed; at = orders_reader_neighbour(r, at, -1)) {
        if (at->meaning == PHRASE_TOTAL) amount.says_total = true;
        else if (at->meaning == PHRASE_SUM_NAME) amount.names |= sums_reading_names(at);
        else break;
        amount.first = at;
    }
    /* 50万元借款本金 */
    at = phrase + 1;
    if (amount.first == phrase && at < r->phrases.all + r->phrases.n &&
        at->meaning == PHRASE_SUM_NAME && sums_reading_names(at) == NAMES(READ_PRINCIPAL)) {
        amount.names = NAMES(READ_PRINCIPAL);
        at->is_placed = true;
    }
    return amount;
}

/* Whether two or more amounts next to this one, before (-1) or after (1) it, add up to it. */
static bool adds_up(struct named_amounts list, const struct named_amount *total, int step)
{
    int64_t sum = 0;
    int     parts = 0;
    for (ptrdiff_t i = total - list.all + step; i >= 0 && i < (ptrdiff_t)list.n && sum < total->fen;
         i += step) {
        if (list.all[i].is_total) continue;
        sum += list.all[i].fen;
        parts++;
    }
    return parts >= 2 && sum == total->fen;
}

/* Whether the next amount is a part of this one: it follows 其中, or stands in its brackets. */
static bool has_parts(struct named_amounts list, const struct named_amount *amount)
{
    if (amount == &list.all[list.n - 1]) return false;
    bool is_inside = amount->phrase[1].meaning == PHRASE_OPEN;
    for (const struct orders_phrase *at = amount->phrase; at < amount[1].phrase; at++) {
        /* In 本金某元及利息（其中…）, the parts are those of the interest. */
        if (at->meaning == PHRASE_SUM_NAME && !is_inside) break;
        if (at->sentence != amount->phrase->sentence) return false;
        if (at->meaning == PHRASE_CLOSE) is_inside = false;
        if (orders_phrase_has(at, U"其中|内有|含|包")) is_inside |= at->meaning != PHRASE_SUM_NAME;
    }
    return is_inside;
}

/* A lump of principal and interest is split by the only base that the orders call principal. */
static struct orders_phrase *only_principal_base(const struct orders_reader *r)
{
    struct orders_phrase *found = NULL;
    POOL_EACH(phrase, r->phrases) {
        if (phrase->meaning != PHRASE_BASE || !orders_phrase_has(phrase, U"本金m")) continue;
        if (found != NULL) return NULL;
        found = phrase;
    }
    return found;
}

static bool is_part_of_amount(const struct orders_phrase *phrase)
{
    return phrase->meaning >= PHRASE_SUM_NAME && phrase->meaning <= PHRASE_TOTAL;
}

static void cite_amount(struct orders_reader *r, enum reading_field field,
                        const struct named_amount *amount)
{
    for (struct orders_phrase *at = amount->first; at <= amount->phrase; at++)
        if (is_part_of_amount(at)) orders_reader_cite(r, field, at);
}

static void award(struct orders_reader *r, struct named_amount amount)
{
    struct awarded_sums        *sums = &r->out->part.sums;
    int64_t *const              members[] = {&sums->principal, &sums->interest, &sums->penalty,
                                             &sums->compound,  &sums->damages,  &sums->costs};
    const unsigned              all_names = amount.names;
    const bool                  is_lump = (amount.names & (amount.names - 1)) != 0;
    const struct orders_phrase *base = only_principal_base(r);
    if (is_lump && (amount.names & NAMES(READ_PRINCIPAL)) != 0 && base != NULL &&
        orders_phrase_value(base, SYMBOL_MONEY) < amount.fen) {
        sums->principal = orders_phrase_value(base, SYMBOL_MONEY);
        amount.fen -= sums->principal;
        amount.names &= ~NAMES(READ_PRINCIPAL);
    }
    const bool is_held = !is_lump || (amount.names & ~(unsigned)INTEREST_NAMES) == 0;
    const bool is_repeated = (r->awarded & all_names) != 0;
    for (enum reading_field field = READ_PRINCIPAL; field <= READ_COSTS; field++) {
        if ((all_names & NAMES(field)) == 0) continue;
        cite_amount(r, field, &amount);
        if (!is_held || is_repeated) orders_reader_doubt(r, field, 0);
        if (!is_lump) *members[field] = amount.fen;
    }
    r->awarded |= all_names;
    if (!is_lump || !is_held) return;
    /* The lump takes the place of the penalty, which therefore can have no amount of its own. */
    if ((all_names & NAMES(READ_PENALTY)) == 0) cite_amount(r, READ_PENALTY, &amount);
    if ((all_names & NAMES(READ_PENALTY)) == 0 && (r->awarded & NAMES(READ_PENALTY)) != 0)
        orders_reader_doubt(r, READ_PENALTY, 0);
    r->awarded |= NAMES(READ_PENALTY);
    r->out->is_lump = true;
    sums->penalty = amount.fen;
}

void sums_reading_add(struct orders_reader *r)
{
    struct named_amounts list = {0};
    POOL_EACH(phrase, r->phrases) {
        if (phrase->topic != TOPIC_PAYMENT || phrase->meaning != PHRASE_AMOUNT) continue;
        const struct named_amount amount = name_amount(r, phrase);
        POOL_APPEND(r->pool, list, &amount);
    }
    POOL_EACH(amount, list) amount->is_total = has_parts(list, amount) && adds_up(list, amount, 1);
    POOL_EACH(amount, list) {
        amount->is_total |= amount->says_total && adds_up(list, amount, -1);
        if (amount->is_total) {
            for (struct orders_phrase *at = amount->first; at <= amount->phrase; at++)
                at->is_placed |= is_part_of_amount(at);
            continue;
        }
        if (amount->names != 0) award(r, *amount);
        if (has_parts(list, amount) || (amount->names == 0 && amount->says_total)) {
            /* One of the figures is wrong, or one was not seen. */
            for (enum reading_field field = READ_PRINCIPAL; field <= READ_COSTS; field++)
                orders_reader_doubt(r, field, 0);
        }
    }
}
