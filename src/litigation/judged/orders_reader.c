#include "litigation/judged/orders_reader.h"

void orders_reader_cite_for(struct orders_reader *r, enum reading_field field, int number,
                            struct orders_phrase *phrase)
{
    const struct orders_source source = {field, number, phrase};
    if (phrase == NULL) return;
    phrase->is_placed = true;
    POOL_APPEND(r->pool, r->sources, &source);
}

void orders_reader_cite(struct orders_reader *r, enum reading_field field,
                        struct orders_phrase *phrase)
{
    orders_reader_cite_for(r, field, 0, phrase);
}

bool orders_reader_has_cited(const struct orders_reader *r, enum reading_field field, int number)
{
    POOL_EACH(source, r->sources)
        if (source->field == field && source->number == number) return true;
    return false;
}

void orders_reader_doubt(struct orders_reader *r, enum reading_field field, int number)
{
    const struct orders_source doubt = {field, number, NULL};
    POOL_APPEND(r->pool, r->sources, &doubt);
}

int64_t orders_reader_settle(struct orders_reader *r, enum reading_field field,
                             struct orders_phrase *phrase, int64_t before, int64_t value)
{
    if (before != value && orders_reader_has_cited(r, field, 0)) orders_reader_doubt(r, field, 0);
    orders_reader_cite(r, field, phrase);
    return value;
}

/* The verb of payment begins a new thought, and so does 及 or 、 after an amount. */
static bool begins_new_thought(const struct orders_phrase *phrase)
{
    return phrase->meaning == PHRASE_PAYS ||
           (phrase[-1].meaning == PHRASE_AMOUNT && orders_phrase_has(phrase, U"、|及|和|并"));
}

bool orders_reader_is_spoilt(const struct orders_reader *r, const struct orders_phrase *phrase)
{
    const struct orders_phrase *at = phrase, *end = r->phrases.all + r->phrases.n;
    bool                        is_near = true;
    while (at > r->phrases.all && at[-1].clause == phrase->clause) at--;
    for (; at < end && at->clause == phrase->clause; at++) {
        if (at > phrase && at->topic == TOPIC_PAYMENT && begins_new_thought(at)) is_near = false;
        if (!at->is_placed &&
            (is_near || orders_phrase_has(at, U"不|无|免|驳|弃|半|扣|抵|减|已|除|外")))
            return true;
    }
    return false;
}

struct orders_phrase *orders_reader_neighbour(const struct orders_reader *r,
                                              const struct orders_phrase *phrase, int step)
{
    for (ptrdiff_t i = phrase - r->phrases.all + step; i >= 0 && i < (ptrdiff_t)r->phrases.n;
         i += step)
        if (r->phrases.all[i].meaning != PHRASE_LINK) return &r->phrases.all[i];
    return NULL;
}

static struct reading_span span_of(const struct orders_phrase *phrase)
{
    return (struct reading_span){phrase->symbols.all[0].span.from,
                                 phrase->symbols.all[phrase->symbols.n - 1].span.to};
}

/* Adds the value if all its words are sound. Otherwise their sentences are unread. */
static void add_stated(struct orders_reader *r, enum reading_field field, int number,
                       bool *is_unread)
{
    struct reading_value value = {field, number, .state = READING_STATED};
    bool                 is_sound = true;
    POOL_EACH(source, r->sources) {
        if (source->field != field || source->number != number) continue;
        is_sound =
            is_sound && source->phrase != NULL && !orders_reader_is_spoilt(r, source->phrase);
        if (!is_sound) break;
        const struct reading_span words = span_of(source->phrase);
        POOL_APPEND(r->pool, value.words, &words);
    }
    if (is_sound && value.words.n > 0) POOL_APPEND(r->pool, r->out->values, &value);
    POOL_EACH(source, r->sources)
        if (!is_sound && source->field == field && source->number == number &&
            source->phrase != NULL)
            is_unread[source->phrase->sentence] = true;
}

static bool is_fee_field(enum reading_field field)
{
    return field >= READ_FEE_TOTAL && field <= READ_FEE_TO_BANK;
}

/* Courts also award a lawyer's fee in the paragraph on their own. */
static bool names_lawyer(const struct orders_phrase *phrase)
{
    return !phrase->is_placed && orders_phrase_has(phrase, U"律|代");
}

/* Whether the phrase of an unread sentence leaves room for an order on this field. */
static bool may_concern(const struct orders_phrase *phrase, enum reading_field field)
{
    /* A security is given in any words. With 及诉讼费, its sentence looks like one on the fee. */
    if (field >= READ_LIABILITY) return true;
    if (phrase->topic == TOPIC_FEE)
        return is_fee_field(field) || phrase->meaning == PHRASE_SUM_NAME ||
               (field == READ_COSTS && names_lawyer(phrase));
    if (is_fee_field(field)) return orders_phrase_has(phrase, U"费");
    if (field == READ_DAMAGES || field == READ_COSTS)
        return !phrase->is_placed && orders_phrase_has(phrase, U"m|费|金|损|赔");
    if (phrase->topic == TOPIC_PAYMENT || field >= READ_COLLATERAL_FIRST) return true;
    return phrase->meaning == PHRASE_SUM_NAME || phrase->meaning == PHRASE_PAYS;
}

/* Orders without their last paragraph, on the fee, may have lost a page. Only that paragraph
 * follows the dismissal of the other claims. */
static bool reaches_end(const struct orders_reader *r, enum reading_field field)
{
    if (r->out->part.document_kind == DECIDED_BY_SETTLEMENT) return true;
    return orders_reader_has_cited(r, READ_FEE_TOTAL, 0) ||
           (!is_fee_field(field) && orders_reader_has_cited(r, READ_DISMISSES_REST, 0));
}

/* Silence says something only if no unread sentence could speak of the field. */
static bool is_silent(const struct orders_reader *r, enum reading_field field, int number,
                      const bool *is_unread)
{
    const bool lacks_days =
        field == READ_DAYS_TO_PAY && r->awarded != 0 && r->out->part.instalments.n == 0;
    if (!reaches_end(r, field) || lacks_days || field == READ_APPEAL_RESULT ||
        orders_reader_has_cited(r, field, number))
        return false;
    bool follows_fee = false;
    POOL_EACH(phrase, r->phrases) {
        follows_fee |= phrase->topic == TOPIC_FEE;
        if (!is_unread[phrase->sentence]) continue;
        if (may_concern(phrase, field) || (follows_fee && is_fee_field(field))) return false;
    }
    return true;
}

static bool follows_name_of_sum(const struct orders_reader *r, const struct orders_phrase *at)
{
    do at = orders_reader_neighbour(r, at, -1);
    while (at != NULL && (at->meaning == PHRASE_COMMA || at->meaning == PHRASE_OPEN ||
                          at->meaning == PHRASE_AS_OF || orders_phrase_has(at, U"人|民|币")));
    return at != NULL && at->meaning == PHRASE_SUM_NAME;
}

/* 罚息3195 is a figure too, although it lacks its unit. 金额以清单为准 has its figure elsewhere. */
static bool is_unplaced_figure(const struct orders_reader *r, const struct orders_phrase *phrase)
{
    if (phrase->is_placed) return false;
    if (phrase->topic == TOPIC_FEE) return phrase->meaning == PHRASE_SUM_NAME;
    if (phrase->topic == TOPIC_PAYMENT && orders_phrase_has(phrase, U"额|单")) return true;
    return orders_phrase_has(phrase, U"m") ||
           (phrase->symbols.all->number_length > 0 && follows_name_of_sum(r, phrase));
}

/* Costs need no figure, since a court may award them by their receipts or as a share. */
static bool may_award_costs(const struct orders_phrase *phrase)
{
    if (names_lawyer(phrase)) return true;
    return !phrase->is_placed && phrase->topic != TOPIC_FEE && orders_phrase_has(phrase, U"费|损");
}

/* 其后罚息 and 自某日起的罚息 run on, while 罚息以系统记载为准 may be a sum. */
static bool names_later_interest(const struct orders_reader *r, const struct orders_phrase *name)
{
    bool has_start = false;
    POOL_EACH(phrase, r->phrases) {
        if (phrase->clause != name->clause) continue;
        if (phrase->meaning == PHRASE_UNTIL) return false;
        has_start |= phrase->meaning == PHRASE_FROM || phrase->meaning == PHRASE_AFTER ||
                     phrase->meaning == PHRASE_THEREAFTER;
    }
    return has_start;
}

/* If every figure has found its sum, an unread sentence gives none to a sum that it does not name.
 */
static unsigned find_sums_without_figure(const struct orders_reader *r, const bool *is_unread)
{
    unsigned names = NAMES(READ_PENALTY) | NAMES(READ_COMPOUND) | NAMES(READ_COSTS);
    if (r->awarded == 0 || !reaches_end(r, READ_PRINCIPAL)) return 0;
    POOL_EACH(source, r->sources)
        if (source->field <= READ_COSTS &&
            decision_reading_value(r->out, source->field, 0).state == READING_EMPTY)
            return 0;
    POOL_EACH(phrase, r->phrases) {
        if (is_unplaced_figure(r, phrase)) return 0;
        if (may_award_costs(phrase)) names &= ~NAMES(READ_COSTS);
        if (phrase->meaning == PHRASE_SUM_NAME && is_unread[phrase->sentence] &&
            !names_later_interest(r, phrase))
            names &= ~sums_reading_names(phrase);
    }
    return names & ~r->awarded;
}

static void list_unread(struct orders_reader *r, const bool *is_unread)
{
    struct reading_span sentence = {0};
    POOL_EACH(phrase, r->phrases) {
        const bool is_last = phrase == &r->phrases.all[r->phrases.n - 1];
        if (!is_last && phrase[1].sentence == phrase->sentence) continue;
        sentence = (struct reading_span){sentence.to, span_of(phrase).to};
        if (is_unread[phrase->sentence]) POOL_APPEND(r->pool, r->out->unread, &sentence);
    }
}

/* Returns how many values a numbered field has, and 0 for another field. */
static int last_number(const struct orders_reader *r, enum reading_field field)
{
    if (field == READ_LIABILITY) return (int)r->c->defendants_n;
    return field == READ_PRIORITY ? (int)r->c->collateral_n : 0;
}

/* The costs are a sum of several items, so 律师费4000元 is only a part of them beside an amount
 * whose name is unknown, such as 保全担保费500元. */
static bool has_unplaced_cost(const struct orders_reader *r)
{
    POOL_EACH(amount, r->phrases) {
        if (amount->is_placed || !orders_phrase_has(amount, U"m")) continue;
        POOL_EACH(name, r->phrases)
            if (name->clause == amount->clause && !name->is_placed &&
                name->meaning != PHRASE_FEE_NAME && orders_phrase_has(name, U"费|损"))
                return true;
    }
    return false;
}

void orders_reader_finish(struct orders_reader *r)
{
    bool *is_unread = pool_alloc(r->pool, r->phrases.n + 1);
    if (is_unread == NULL) return;
    POOL_EACH(phrase, r->phrases) is_unread[phrase->sentence] |= !phrase->is_placed;
    if (orders_reader_has_cited(r, READ_COSTS, 0) && has_unplaced_cost(r))
        orders_reader_doubt(r, READ_COSTS, 0);
    for (enum reading_field field = 0; field <= READ_PRIORITY; field++)
        for (int number = field >= READ_LIABILITY; number <= last_number(r, field); number++)
            add_stated(r, field, number, is_unread);
    for (enum reading_field field = 0; field <= READ_PRIORITY; field++)
        for (int number = field >= READ_LIABILITY; number <= last_number(r, field); number++) {
            const struct reading_value value = {field, number, .state = READING_SILENT};
            if (is_silent(r, field, number, is_unread))
                POOL_APPEND(r->pool, r->out->values, &value);
        }
    r->out->sums_without_figure = find_sums_without_figure(r, is_unread);
    list_unread(r, is_unread);
}
