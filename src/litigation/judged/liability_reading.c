/* Reads the sentences on guarantors, collateral, dismissal and the end of the contract. */
#include "litigation/judged/orders_reader.h"

static struct orders_phrase *find(struct orders_phrases sentence, enum phrase_meaning meaning)
{
    POOL_EACH(phrase, sentence)
        if (phrase->meaning == meaning) return phrase;
    return NULL;
}

static void place(struct orders_phrase *phrase)
{
    if (phrase != NULL) phrase->is_placed = true;
}

static int64_t defendants_of(const struct orders_phrase *phrase)
{
    const int64_t bits = phrase == NULL ? 0 : orders_phrase_value(phrase, SYMBOL_DEFENDANTS);
    return bits < 0 ? 0 : bits;
}

/* The form has one liability and one limit for a defendant. A second order fits only if one of the
 * two is on collateral, and if the heavier one keeps its own limit. */
static bool fits_earlier_order(const struct liable_party *party, enum liability liability,
                               int64_t limit)
{
    const bool is_heavier = liability > party->liability;
    if (party->liability == LIABLE_UNNAMED) return true;
    if (liability == LIABLE_DEBTOR) return party->limit == 0 || party->limit == limit;
    if ((is_heavier ? party->liability : liability) != LIABLE_COLLATERAL) return false;
    if (party->liability == LIABLE_NONE) return false;
    return party->limit == limit || (is_heavier ? party->limit == 0 : limit == 0);
}

static void set_liability(struct orders_reader *r, struct orders_phrase *who,
                          enum liability liability, struct orders_phrase *words,
                          struct orders_phrase *limit)
{
    const int64_t bits = defendants_of(who);
    const int64_t most = limit == NULL ? 0 : orders_phrase_value(limit, SYMBOL_MONEY);
    /* A person must say whether several guarantors have the limit each, or share it. */
    if (limit != NULL && (bits & (bits - 1)) != 0) return;
    POOL_EACH(party, r->out->part.liable) {
        if ((bits >> (party->party_number - 1) & 1) == 0) continue;
        if (!fits_earlier_order(party, liability, most))
            orders_reader_doubt(r, READ_LIABILITY, party->party_number);
        if (liability > party->liability) party->liability = liability;
        orders_reader_cite_for(r, READ_LIABILITY, party->party_number, who);
        orders_reader_cite_for(r, READ_LIABILITY, party->party_number, words);
        orders_reader_cite_for(r, READ_LIABILITY, party->party_number, limit);
        if (limit == NULL) continue;
        party->limit = most;
        party->is_principal_limit = orders_phrase_has(limit, U"本金");
    }
}

/* A guarantee of one of several orders may cover only a part of the debt. */
static bool covers_whole_debt(const struct orders_reader *r, const struct orders_phrase *debt)
{
    size_t orders_to_pay = 0, last = SIZE_MAX;
    POOL_EACH(phrase, r->phrases) {
        const bool begins_item = orders_symbols_match(phrase->symbols, U"n[、|.]") > 0;
        if (phrase->topic != TOPIC_PAYMENT || !begins_item || phrase->sentence == last) continue;
        last = phrase->sentence;
        orders_to_pay++;
    }
    const bool names_one_order = orders_phrase_has(debt, U"第[n|(n)]") &&
                                 !orders_phrase_has(debt, U"[n|)][项|][、|至|和|及][第|(|n]");
    const bool is_principal_only =
        orders_phrase_has(debt, U"本金") && !orders_phrase_has(debt, U"息");
    return !(names_one_order && orders_to_pay > 1) && !is_principal_only &&
           (defendants_of(debt) & ~r->debtors) == 0;
}

static void place_debt(const struct orders_reader *r, struct orders_phrases sentence)
{
    struct orders_phrase *debt = find(sentence, PHRASE_FOR_THE_DEBT);
    if (debt != NULL && covers_whole_debt(r, debt)) place(debt);
}

static void read_guarantee(struct orders_reader *r, struct orders_phrases sentence)
{
    static const struct {
        enum phrase_meaning meaning;
        enum liability      liability;
    } kinds[] = {{PHRASE_JOINT, LIABLE_JOINT},
                 {PHRASE_GENERAL, LIABLE_GENERAL},
                 {PHRASE_WITH_COLLATERAL, LIABLE_COLLATERAL},
                 {PHRASE_FREED, LIABLE_NONE}};
    struct orders_phrase *first = find(sentence, PHRASE_COLLATERAL_FIRST);
    for (size_t i = 0; i < COUNT_OF(kinds); i++) {
        struct orders_phrase *words = find(sentence, kinds[i].meaning);
        if (words == NULL) continue;
        set_liability(r, find(sentence, PHRASE_DEFENDANTS), kinds[i].liability, words,
                      find(sentence, PHRASE_LIMIT));
        place_debt(r, sentence);
        place(find(sentence, PHRASE_TO_PLAINTIFF));
        if (kinds[i].liability == LIABLE_COLLATERAL) place(find(sentence, PHRASE_ANSWERS));
        r->out->part.is_collateral_first |= first != NULL;
        orders_reader_cite(r, READ_COLLATERAL_FIRST, first);
        return;
    }
}

static void read_priority(struct orders_reader *r, struct orders_phrases sentence)
{
    struct orders_phrase *words = find(sentence, PHRASE_PRIORITY);
    struct orders_phrase *thing = find(sentence, PHRASE_COLLATERAL);
    struct orders_phrase *limit = find(sentence, PHRASE_LIMIT);
    struct orders_phrase *owner_limit = find(sentence, PHRASE_OWNER_LIMIT);
    if (thing == NULL) return;
    int64_t item = orders_phrase_value(thing, SYMBOL_COLLATERAL);
    if (item < 0 && r->c->collateral_n == 1) item = 0;
    if (item < 0 || (size_t)item >= r->out->part.priorities.n) return;
    r->out->part.priorities.all[item].is_granted = true;
    orders_reader_cite_for(r, READ_PRIORITY, (int)item + 1, thing);
    orders_reader_cite_for(r, READ_PRIORITY, (int)item + 1, words);
    place(find(sentence, PHRASE_PLAINTIFF));
    place_debt(r, sentence);
    /* The form has no field for an item's limit, so it must be the case's or the owner's. */
    if (limit != NULL && orders_phrase_value(limit, SYMBOL_MONEY) == r->c->collateral[item].limit)
        place(limit);
    else if (owner_limit == NULL) owner_limit = limit;
    if ((defendants_of(owner_limit) & ~defendants_of(thing)) != 0) owner_limit = NULL;
    if ((defendants_of(thing) & ~r->debtors) != 0)
        set_liability(r, thing, LIABLE_COLLATERAL, words, owner_limit);
}

/* 被告某（在最高额…范围内）偿还, or 被告某按期归还上述款项，最高额… */
static void read_debtor_limit(struct orders_reader *r, struct orders_phrases sentence,
                              struct orders_phrase *limit)
{
    if (limit->meaning != PHRASE_LIMIT || limit - r->phrases.all < 2) return;
    struct orders_phrase *who =
        limit[-2].meaning == PHRASE_THE_DEBT ? find(sentence, PHRASE_DEFENDANTS) : limit - 2;
    if (who != NULL && who->meaning == PHRASE_DEFENDANTS && who->is_placed)
        set_liability(r, who, LIABLE_DEBTOR, NULL, limit);
}

static void read_other_order(struct orders_reader *r, struct orders_phrase *phrase)
{
    struct operative_part *p = &r->out->part;
    if (phrase->meaning == PHRASE_DISMISSES_AGAINST)
        set_liability(r, phrase, LIABLE_NONE, NULL, NULL);
    const bool dismisses_all = phrase->meaning == PHRASE_DISMISSES_ALL && r->awarded == 0;
    if (dismisses_all || phrase->meaning == PHRASE_DISMISSES_REST ||
        (phrase->meaning == PHRASE_DISMISSES_AGAINST && phrase->is_placed &&
         orders_phrase_has(phrase, U"其他"))) {
        p->dismisses_rest = true;
        orders_reader_cite(r, READ_DISMISSES_REST, phrase);
    }
    if (phrase->meaning == PHRASE_TERMINATES) {
        p->terminates_contract = true;
        orders_reader_cite(r, READ_TERMINATES, phrase);
    }
}

/* Unread words anywhere in the sentence may limit the liability of those whom it names. */
static void doubt_named_parties(struct orders_reader *r, struct orders_phrases sentence)
{
    bool    is_read = true;
    int64_t named = 0;
    POOL_EACH(phrase, sentence) {
        is_read &= phrase->is_placed;
        named |= defendants_of(phrase);
    }
    POOL_EACH(party, r->out->part.liable)
        if (!is_read && ((named & ~r->debtors) >> (party->party_number - 1) & 1))
            orders_reader_doubt(r, READ_LIABILITY, party->party_number);
}

void liability_reading_add(struct orders_reader *r)
{
    struct operative_part *p = &r->out->part;
    for (int i = 0; (size_t)i < r->c->defendants_n && i < READING_DEFENDANTS_MAX; i++) {
        const struct liable_party party = {"", r->debtors >> i & 1 ? LIABLE_DEBTOR : LIABLE_UNNAMED,
                                           .party_number = i + 1};
        POOL_APPEND(r->pool, p->liable, &party);
    }
    for (int i = 0; (size_t)i < r->c->collateral_n; i++) {
        const struct collateral_priority priority = {i + 1, false};
        POOL_APPEND(r->pool, p->priorities, &priority);
    }
    for (size_t first = 0, end = 0; first < r->phrases.n; first = end) {
        struct orders_phrase *start = &r->phrases.all[first];
        while (end < r->phrases.n && r->phrases.all[end].sentence == start->sentence) end++;
        const struct orders_phrases sentence = {start, end - first};
        if (start->topic == TOPIC_SECURITY) {
            if (find(sentence, PHRASE_PRIORITY) != NULL) read_priority(r, sentence);
            else read_guarantee(r, sentence);
            POOL_EACH(phrase, sentence) read_other_order(r, phrase);
        }
        if (start->topic == TOPIC_PAYMENT)
            POOL_EACH(phrase, sentence) read_debtor_limit(r, sentence, phrase);
        if (start->topic != TOPIC_FEE) doubt_named_parties(r, sentence);
    }
}
