/* Reads the paragraph on the fee: its items, who bears them, and to whom the defendants pay. */
#include "litigation/judged/orders_reader.h"

#define INCLUDES U"其中|内有|包|含|括"
enum { ROUNDING_FEN = 100 }; /* Courts round a halved fee to the yuan. */

struct fee_sheet {
    struct orders_reader *r;
    int64_t               open;       /* the items that nobody bears yet */
    int64_t               last_item;  /* the latest item's amount */
    int64_t               refundable; /* what halving took off */
    int64_t               unpaid;     /* the defendants' shares that have no payee yet */
    int64_t               share;      /* the latest of these, and the sentence that has it */
    size_t                share_sentence;
    int64_t               announced; /* a total that stands before its parts */
    int64_t               general;   /* an item that is only called 诉讼费 */
    struct orders_phrase *part;      /* the amount after 其中 */
    bool                  part_lacks_payee;
    struct orders_phrase *payer;   /* the defendants whom this sentence has named */
    int64_t               bearers; /* a bit for each defendant who answers for the fee */
    bool                  has_acceptance_fee, has_unnamed_items, is_unsound;
};

static bool means(const struct orders_phrase *phrase, enum phrase_meaning meaning)
{
    return phrase != NULL && phrase->meaning == meaning;
}

/* Returns the previous phrase that is neither a link nor punctuation, or NULL. */
static struct orders_phrase *word_before(const struct orders_reader *r, struct orders_phrase *at)
{
    do at = orders_reader_neighbour(r, at, -1);
    while (means(at, PHRASE_COMMA) || means(at, PHRASE_OPEN) || means(at, PHRASE_CLOSE) ||
           means(at, PHRASE_NOTICE));
    return at;
}

static bool is_general_name(const struct orders_phrase *name)
{
    return orders_symbols_match(name->symbols, U"[本案|]诉讼费") > 0;
}

/* Whether a bracket or a word such as 含 leads from the amount to the next item. */
static bool lists_parts(const struct orders_reader *r, const struct orders_phrase *amount)
{
    bool has_lead = false;
    for (const struct orders_phrase *at = amount + 1; at < r->phrases.all + r->phrases.n; at++) {
        if (at->meaning == PHRASE_FEE_NAME) return has_lead;
        if (at->meaning == PHRASE_OPEN || orders_phrase_has(at, INCLUDES)) has_lead = true;
        else if (at->meaning != PHRASE_LINK && at->meaning != PHRASE_COMMA) break;
    }
    return false;
}

static void add_item(struct fee_sheet *s, struct orders_phrase *name, struct orders_phrase *amount)
{
    struct orders_reader  *r = s->r;
    struct operative_part *p = &r->out->part;
    const int64_t          cents = orders_phrase_value(amount, SYMBOL_MONEY);
    orders_reader_cite(r, READ_FEE_TOTAL, name);
    orders_reader_cite(r, READ_FEE_TOTAL, amount);
    /* 诉讼费6262元（内有受理费…） is a total, whose parts follow. */
    if (orders_phrase_has(name, U"诉讼费") && lists_parts(r, amount)) {
        s->announced = cents;
        return;
    }
    /* In 受理费3075元（公告费600元）, the bracket may hold a part or a further item. */
    s->is_unsound |= lists_parts(r, amount);
    p->fee_total += cents;
    s->open += cents;
    s->last_item = cents;
    if (is_general_name(name)) s->general = cents;
    if (orders_phrase_has(name, U"等其他") || is_general_name(name)) {
        s->has_unnamed_items = true;
    } else if (orders_phrase_has(name, U"保全")) {
        s->is_unsound |= p->preservation_fee != 0;
        p->preservation_fee = cents;
        orders_reader_cite(r, READ_PRESERVATION_FEE, amount);
    } else if (orders_phrase_has(name, U"公告")) {
        s->is_unsound |= p->publication_fee != 0;
        p->publication_fee = cents;
        orders_reader_cite(r, READ_PUBLICATION_FEE, amount);
    } else {
        s->is_unsound |= s->has_acceptance_fee;
        s->has_acceptance_fee = true;
    }
}

static void halve(struct fee_sheet *s, struct orders_phrase *amount)
{
    const int64_t half = orders_phrase_value(amount, SYMBOL_MONEY);
    const int64_t error = 2 * half - s->last_item;
    s->is_unsound |= error > 2 * ROUNDING_FEN || error < -2 * ROUNDING_FEN;
    s->refundable = s->last_item - half;
    s->open -= s->refundable;
    s->r->out->part.fee_total -= s->refundable;
    s->last_item = half;
    orders_reader_cite(s->r, READ_FEE_TOTAL, amount);
}

static void check_total(struct fee_sheet *s, struct orders_phrase *name,
                        struct orders_phrase *amount)
{
    s->is_unsound |= orders_phrase_value(amount, SYMBOL_MONEY) != s->open;
    orders_reader_cite(s->r, READ_FEE_TOTAL, name);
    orders_reader_cite(s->r, READ_FEE_TOTAL, amount);
}

/* 诉讼费 is another word for 受理费, and otherwise the name of all items. */
static bool sums_up_items(const struct fee_sheet *s, const struct orders_phrase *name,
                          const struct orders_phrase *amount)
{
    const bool equals_several =
        orders_phrase_value(amount, SYMBOL_MONEY) == s->open && s->open != s->last_item;
    return is_general_name(name) && (s->has_acceptance_fee || equals_several);
}

/* In 其中400元…，其余…, each part of the defendants' share has its own payee. */
static void read_part(struct fee_sheet *s, struct orders_phrase *amount)
{
    const int64_t part = orders_phrase_value(amount, SYMBOL_MONEY);
    if (s->open != 0 || part >= s->unpaid) return;
    s->share = part;
    s->share_sentence = amount->sentence;
    s->part = amount;
    s->part_lacks_payee = true;
    orders_reader_cite(s->r, READ_FEE_TO_BANK, amount);
}

static void read_unknown_word(struct fee_sheet *s, struct orders_phrase *word)
{
    const bool follows_part = s->part != NULL && s->part->sentence == word->sentence;
    const struct orders_symbols next_two = {word->symbols.all, 2};
    word->is_placed = s->announced != 0 && orders_phrase_has(word, INCLUDES);
    if (!follows_part || word + 1 == s->r->phrases.all + s->r->phrases.n ||
        orders_symbols_match(next_two, U"其余") == 0)
        return;
    word->is_placed = word[1].is_placed = true;
    s->share = s->part_lacks_payee ? 0 : s->unpaid;
}

static void read_amount(struct fee_sheet *s, struct orders_phrase *amount)
{
    struct orders_phrase *before = word_before(s->r, amount);
    if (means(before, PHRASE_FEE_NAME)) {
        struct orders_phrase *total = word_before(s->r, before);
        if (means(total, PHRASE_TOTAL)) orders_reader_cite(s->r, READ_FEE_TOTAL, total);
        if (means(total, PHRASE_TOTAL) || sums_up_items(s, before, amount))
            check_total(s, before, amount);
        else add_item(s, before, amount);
    } else if (means(before, PHRASE_HALVED)) {
        struct orders_phrase *name = word_before(s->r, before);
        orders_reader_cite(s->r, READ_FEE_TOTAL, before);
        if (means(name, PHRASE_FEE_NAME)) add_item(s, name, amount);
        else halve(s, amount);
    } else if (means(before, PHRASE_TOTAL)) {
        check_total(s, before, amount);
    } else if (amount > s->r->phrases.all && orders_phrase_has(amount - 1, U"其中")) {
        read_part(s, amount);
    }
}

/* A party bears the amount that follows, or else all open items. */
static void read_bearer(struct fee_sheet *s, struct orders_phrase *bearer)
{
    struct orders_phrase *amount = orders_reader_neighbour(s->r, bearer, 1);
    if (!means(amount, PHRASE_AMOUNT)) amount = NULL;
    const int64_t share = amount == NULL ? s->open : orders_phrase_value(amount, SYMBOL_MONEY);
    if (share == 0) return;
    orders_reader_cite(s->r, READ_FEE, bearer);
    orders_reader_cite(s->r, READ_FEE, amount);
    s->open -= share;
    if (orders_phrase_value(bearer, SYMBOL_DEFENDANTS) < 0) return;
    s->bearers |= orders_phrase_value(bearer, SYMBOL_DEFENDANTS);
    s->r->out->part.sums.fee += share;
    s->share = s->share_sentence == bearer->sentence && s->unpaid > 0 ? -1 : share;
    s->share_sentence = bearer->sentence;
    s->unpaid += share;
}

/* A payee takes the share in its own sentence, or else all shares that have none. It is in doubt
 * after two shares in one sentence. 由某人向本院交纳 also says who bears the fee. */
static void read_payee(struct fee_sheet *s, struct orders_phrase *payee)
{
    struct orders_phrase *payer = s->payer;
    if (payer != NULL && s->open > 0 && s->share_sentence != payee->sentence) read_bearer(s, payer);
    const int64_t paid = s->share_sentence == payee->sentence ? s->share : s->unpaid;
    if (paid <= 0) {
        orders_reader_doubt(s->r, READ_FEE_TO_BANK, 0);
        return;
    }
    if (payer != NULL) payer->is_placed = true;
    s->part_lacks_payee = false;
    orders_reader_cite(s->r, READ_FEE_TO_BANK, payee);
    if (payee->meaning != PHRASE_TO_COURT) s->r->out->fee_to_bank += paid;
    s->unpaid -= paid;
    s->share = 0;
}

static void read_phrase(struct fee_sheet *s, struct orders_phrase *phrase)
{
    if (s->payer != NULL && s->payer->sentence != phrase->sentence) s->payer = NULL;
    switch (phrase->meaning) {
    case PHRASE_AMOUNT: read_amount(s, phrase); break;
    case PHRASE_BEARS: read_bearer(s, phrase); break;
    case PHRASE_DEFENDANTS:
        s->payer = phrase;
        if (means(orders_reader_neighbour(s->r, phrase, 1), PHRASE_JOINT))
            s->bearers |= orders_phrase_value(phrase, SYMBOL_DEFENDANTS);
        break;
    case PHRASE_JOINT: /* Guarantors answer for the defendants' share, which stays the same. */
        if (s->payer == phrase - 1 && s->open == 0) phrase->is_placed = s->payer->is_placed = true;
        break;
    case PHRASE_PLAINTIFF:
        if (means(word_before(s->r, phrase), PHRASE_PAYS)) read_payee(s, phrase);
        break;
    case PHRASE_TO_PLAINTIFF:
    case PHRASE_TO_COURT: read_payee(s, phrase); break;
    case PHRASE_REFUND:
        phrase->is_placed = orders_phrase_value(phrase, SYMBOL_MONEY) == s->refundable;
        break;
    case PHRASE_HALVED: phrase->is_placed = orders_phrase_has(phrase, U"已"); break;
    case PHRASE_UNKNOWN: read_unknown_word(s, phrase); break;
    case PHRASE_DUE_DAY:
    case PHRASE_DAYS:
    case PHRASE_AT_ONCE:
    case PHRASE_NO_DAYS:
    case PHRASE_THE_DEBT:
    case PHRASE_PAYS: phrase->is_placed = true; break;
    default: break;
    }
}

/* Words on paying that name no payee, such as 与前款一并给付, do not leave the paper silent. */
static void doubt_unread_words(struct fee_sheet *s)
{
    struct orders_reader *r = s->r;
    POOL_EACH(phrase, r->phrases) {
        if (phrase->topic != TOPIC_FEE) continue;
        if (phrase->meaning == PHRASE_PAYS && !orders_reader_has_cited(r, READ_FEE_TO_BANK, 0))
            phrase->is_placed = false;
        /* Items after 其中 are parts of another item, and must not be added to it. */
        if (orders_phrase_has(phrase, INCLUDES) && s->announced == 0)
            s->is_unsound |= means(orders_reader_neighbour(r, phrase, 1), PHRASE_FEE_NAME);
        if (phrase->is_placed) continue;
        orders_reader_doubt(r, READ_FEE_TO_BANK, 0);
        s->is_unsound |= orders_phrase_has(phrase, U"m|费|半|免");
        if (orders_phrase_has(phrase, U"担|r|n分")) orders_reader_doubt(r, READ_FEE, 0);
    }
}

/* The paper names only debtors as the fee's bearers, although it holds a surety liable. */
static bool spares_sureties(const struct fee_sheet *s)
{
    bool has_surety = false;
    POOL_EACH(party, s->r->out->part.liable)
        has_surety |= party->liability > LIABLE_NONE && party->liability < LIABLE_DEBTOR;
    return has_surety && s->bearers > 0 && (s->bearers & ~s->r->debtors) == 0;
}

void fee_reading_add(struct orders_reader *r)
{
    struct fee_sheet       s = {r, .share_sentence = SIZE_MAX};
    struct operative_part *p = &r->out->part;
    POOL_EACH(phrase, r->phrases)
        if (phrase->topic == TOPIC_FEE && !phrase->is_placed) read_phrase(&s, phrase);
    doubt_unread_words(&s);
    if (s.part_lacks_payee) orders_reader_doubt(r, READ_FEE_TO_BANK, 0);
    s.is_unsound |= s.announced != 0 && s.announced != p->fee_total;
    /* It equals the other items together, so it may be their total. */
    s.is_unsound |= s.general != 0 && 2 * s.general == p->fee_total;
    if (s.open != 0)
        POOL_EACH(phrase, r->phrases)
            if (phrase->meaning == PHRASE_FEE_NAME && phrase->is_placed)
                orders_reader_cite(r, READ_FEE, phrase);
    if (s.is_unsound) orders_reader_doubt(r, READ_FEE_TOTAL, 0);
    if (s.is_unsound || s.open != 0) {
        orders_reader_doubt(r, READ_FEE, 0);
        orders_reader_doubt(r, READ_FEE_TO_BANK, 0);
    }
    if (s.has_unnamed_items) {
        orders_reader_doubt(r, READ_PRESERVATION_FEE, 0);
        orders_reader_doubt(r, READ_PUBLICATION_FEE, 0);
    }
    operative_part_set_fee_to_plaintiff(p, r->out->fee_to_bank);
    p->is_fee_on_debtors_only = spares_sureties(&s);
}
