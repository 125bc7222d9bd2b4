#include "litigation/judged/orders_phrases.h"

static const struct {
    enum phrase_meaning meaning;
    const uint32_t     *pattern;
} wordings[] = {
#define PHRASE(meaning, pattern) {PHRASE_##meaning, U"" pattern},
#include "litigation/judged/orders_phrases.tbl"
};

static struct orders_phrase first_phrase(struct orders_symbols text, bool begins_sentence)
{
    struct orders_phrase best = {PHRASE_UNKNOWN, .symbols = {text.all, 0}};
    if (begins_sentence) best.symbols.n = orders_symbols_match(text, U"n[、|.]|(n)");
    if (best.symbols.n > 0) return (struct orders_phrase){PHRASE_LINK, .symbols = best.symbols};
    for (size_t i = 0; i < COUNT_OF(wordings); i++) {
        const size_t n = orders_symbols_match(text, wordings[i].pattern);
        if (n > best.symbols.n)
            best = (struct orders_phrase){wordings[i].meaning, .symbols = {text.all, n}};
    }
    /* In 某人承担连带责任, the verb is that of a guarantee. */
    if (best.meaning == PHRASE_BEARS &&
        orders_symbols_match(text, U"d承担[连带|共同|一般|责任]") > 0)
        best = (struct orders_phrase){PHRASE_DEFENDANTS, .symbols = {text.all, 1}};
    /* 2025年12月22日至… names a first day without 自. */
    if (best.symbols.n == 0 && orders_symbols_match(text, U"t[至|到]") > 0)
        best.meaning = PHRASE_FROM;
    if (best.symbols.n == 0) best.symbols.n = 1;
    return best;
}

/* A sentence without a subject of its own continues the paragraph on the fee. */
static enum sentence_topic topic_of(struct orders_phrases sentence, enum sentence_topic previous)
{
    enum sentence_topic topic = previous == TOPIC_FEE ? TOPIC_FEE : TOPIC_PAYMENT;
    POOL_EACH(phrase, sentence) {
        const enum phrase_meaning m = phrase->meaning;
        if (m >= PHRASE_JOINT && m <= PHRASE_TERMINATES && m != PHRASE_LIMIT) return TOPIC_SECURITY;
        if (m == PHRASE_FEE_NAME) return TOPIC_FEE;
        if (m == PHRASE_SUM_NAME) topic = TOPIC_PAYMENT;
    }
    return topic;
}

static void set_topics(struct orders_phrases phrases)
{
    enum sentence_topic topic = TOPIC_PAYMENT;
    for (size_t first = 0, end = 0; first < phrases.n; first = end) {
        while (end < phrases.n && phrases.all[end].sentence == phrases.all[first].sentence) end++;
        const struct orders_phrases sentence = {phrases.all + first, end - first};
        topic = topic_of(sentence, topic);
        POOL_EACH(phrase, sentence) phrase->topic = topic;
    }
}

/* `text` begins with the phrase. Courts also put the stop inside a bracket, and join a guarantee to
 * the order to pay with a comma. */
static bool ends_sentence(const struct orders_phrase *phrase, struct orders_symbols text)
{
    return phrase->meaning == PHRASE_STOP ||
           orders_symbols_match(text, U")n、|)案件受理费|,d对上述*承担连带") > 0;
}

struct orders_phrases orders_phrases_make(struct orders_symbols symbols, struct memory_pool *pool)
{
    struct orders_phrases out = {pool_alloc(pool, (symbols.n + 1) * sizeof *out.all), 0};
    size_t                clause = 0, sentence = 0, open_brackets = 0;
    bool                  begins_sentence = true;
    while (out.all != NULL && symbols.n > 0) {
        struct orders_phrase phrase = first_phrase(symbols, begins_sentence);
        phrase.clause = clause;
        phrase.sentence = sentence;
        phrase.is_placed = phrase.meaning >= PHRASE_LINK && phrase.meaning <= PHRASE_STOP;
        out.all[out.n++] = phrase;
        if (phrase.meaning == PHRASE_OPEN) open_brackets++;
        if (phrase.meaning == PHRASE_CLOSE && open_brackets > 0) open_brackets--;
        begins_sentence = open_brackets == 0 && ends_sentence(&phrase, symbols);
        sentence += begins_sentence;
        clause += phrase.meaning >= PHRASE_COMMA && phrase.meaning <= PHRASE_STOP;
        symbols.all += phrase.symbols.n;
        symbols.n -= phrase.symbols.n;
    }
    set_topics(out);
    return out;
}

int64_t orders_phrase_value(const struct orders_phrase *phrase, uint32_t code)
{
    POOL_EACH(symbol, phrase->symbols)
        if (code == 'n' ? symbol->number_length > 0 : symbol->code == code) return symbol->value;
    return -1;
}

bool orders_phrase_has(const struct orders_phrase *phrase, const uint32_t *pattern)
{
    return orders_symbols_contain(phrase->symbols, pattern);
}
