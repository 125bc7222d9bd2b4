/* Reads who pays whom and when, and what a settlement says about a missed payment. */
#include "litigation/judged/orders_reader.h"

/* Whether a phrase with this meaning stands before (-1) or after (1) this one in its sentence. */
static bool sentence_has(const struct orders_reader *r, const struct orders_phrase *phrase,
                         int step, enum phrase_meaning meaning)
{
    for (const struct orders_phrase *at = orders_reader_neighbour(r, phrase, step);
         at != NULL && at->sentence == phrase->sentence; at = orders_reader_neighbour(r, at, step))
        if (at->meaning == meaning) return true;
    return false;
}

/* The form has one debt. Different payers of different sums have several. */
static void doubt_the_debt(struct orders_reader *r)
{
    for (enum reading_field field = READ_PRINCIPAL; field <= READ_PERIODS; field++)
        if (field != READ_DAYS_TO_PAY) orders_reader_doubt(r, field, 0);
    for (size_t i = 1; i <= r->c->defendants_n; i++) orders_reader_doubt(r, READ_LIABILITY, (int)i);
}

/* Returns the defendants who stand before the verb of this phrase's sentence. */
static int64_t payers_in_sentence(const struct orders_reader *r, const struct orders_phrase *at)
{
    const size_t sentence = at->sentence;
    int64_t      payers = 0;
    while (at > r->phrases.all && at[-1].sentence == sentence) at--;
    for (; at->meaning != PHRASE_PAYS && at->meaning != PHRASE_INSTALMENT; at++)
        if (at->meaning == PHRASE_DEFENDANTS) payers |= orders_phrase_value(at, SYMBOL_DEFENDANTS);
    return payers;
}

/* A settlement may state the debt in one sentence, and its day in the next. */
static bool acknowledges_debt(const struct orders_reader *r, const struct orders_phrase *phrase)
{
    const struct orders_phrase *next = orders_reader_neighbour(r, phrase, 1);
    return r->out->part.document_kind == DECIDED_BY_SETTLEMENT && next != NULL &&
           next->meaning == PHRASE_TO_PLAINTIFF && orders_phrase_has(next, U"欠");
}

static void read_payers(struct orders_reader *r, struct orders_phrase *phrase)
{
    const int64_t named = orders_phrase_value(phrase, SYMBOL_DEFENDANTS);
    const bool    names_sum = sentence_has(r, phrase, 1, PHRASE_SUM_NAME);
    const bool    pays =
        sentence_has(r, phrase, 1, PHRASE_PAYS) || sentence_has(r, phrase, 1, PHRASE_INSTALMENT);
    if (!(pays || acknowledges_debt(r, phrase)) || sentence_has(r, phrase, -1, PHRASE_PAYS)) return;
    const int64_t payers = pays ? payers_in_sentence(r, phrase) : named;
    if (named == 0) {
        phrase->is_placed = r->debtors != 0;
        return;
    }
    if (r->debtors != 0 && r->debtors != payers) {
        if (names_sum) doubt_the_debt(r);
        /* A settlement repeats a debtor's duty in order to give its limit. */
        phrase->is_placed = (payers & ~r->debtors) == 0 && sentence_has(r, phrase, 1, PHRASE_LIMIT);
        return;
    }
    phrase->is_placed = true;
    r->debtors = payers;
    for (int i = 0; i < READING_DEFENDANTS_MAX; i++)
        if ((named >> i & 1) && !orders_reader_has_cited(r, READ_LIABILITY, i + 1))
            orders_reader_cite_for(r, READ_LIABILITY, i + 1, phrase);
}

static void read_days(struct orders_reader *r, struct orders_phrase *phrase)
{
    const int64_t days = phrase->meaning == PHRASE_DAYS ? orders_phrase_value(phrase, 'n') : 0;
    int          *out = &r->out->part.days_to_pay;
    if (days % PPM == 0 && days / PPM <= OPERATIVE_DAYS_MAX)
        *out = (int)orders_reader_settle(r, READ_DAYS_TO_PAY, phrase, *out, days / PPM);
}

static void read_late_rate(struct orders_reader *r, struct orders_phrase *phrase)
{
    struct operative_part *p = &r->out->part;
    struct judgment_rate   rate;
    const int64_t          from = orders_phrase_value(phrase, SYMBOL_DATE);
    const char            *text = rate_reading_text(r, phrase, NULL, NULL);
    if (p->late_rate[0] != 0 || !judgment_rate_decode(bytes_str(text), p->day_base, &rate)) return;
    p->late_rate = text;
    p->late_from = from < 0 ? 0 : (int32_t)from;
    orders_reader_cite(r, READ_LATE_RATE, phrase);
}

static void read_settlement_term(struct orders_reader *r, struct orders_phrase *phrase)
{
    struct operative_part *p = &r->out->part;
    const struct dated_sum sum = {(int32_t)orders_phrase_value(phrase, SYMBOL_DATE),
                                  orders_phrase_value(phrase, SYMBOL_MONEY)};
    switch (phrase->meaning) {
    case PHRASE_INSTALMENT:
        if (p->instalments.n > 0 && p->instalments.all[p->instalments.n - 1].day >= sum.day)
            orders_reader_doubt(r, READ_INSTALMENTS, 0);
        POOL_APPEND(r->pool, p->instalments, &sum);
        orders_reader_cite(r, READ_INSTALMENTS, phrase);
        break;
    case PHRASE_ALL_DUE:
    case PHRASE_EACH_DUE:
        p->on_default = (enum missed_instalment_effect)orders_reader_settle(
            r, READ_ON_DEFAULT, phrase, p->on_default,
            phrase->meaning == PHRASE_ALL_DUE ? DEFAULT_ALL_DUE : DEFAULT_EACH_DUE);
        break;
    case PHRASE_LATE_SUM:
        p->late_sum = orders_reader_settle(r, READ_LATE_SUM, phrase, p->late_sum, sum.amount);
        break;
    case PHRASE_LATE_RATE: read_late_rate(r, phrase); break;
    case PHRASE_NO_DELAY_INTEREST:
        p->delay = DELAY_INTEREST_REPLACED;
        orders_reader_cite(r, READ_DELAY, phrase);
        break;
    default: break;
    }
}

/* The plaintiff is the payee only after the verb. Before it, the plaintiff would be the payer. */
static bool is_payee(const struct orders_reader *r, const struct orders_phrase *phrase)
{
    const struct orders_phrase *before = orders_reader_neighbour(r, phrase, -1);
    return before != NULL && before->meaning == PHRASE_PAYS;
}

/* 支付上述借款的利息 awards something new, but 上述借款本息于十日内付清 does not. */
static bool only_refers_back(const struct orders_reader *r, const struct orders_phrase *phrase)
{
    const struct orders_phrase *next = orders_reader_neighbour(r, phrase, 1);
    if (!orders_phrase_has(phrase, U"息|利|费") || orders_phrase_has(phrase, U"诉讼费"))
        return true;
    return next != NULL && (next->meaning == PHRASE_DAYS || next->meaning == PHRASE_CEILING);
}

void payment_reading_add(struct orders_reader *r)
{
    struct operative_part *p = &r->out->part;
    POOL_EACH(phrase, r->phrases) {
        const bool is_period = phrase->meaning >= PHRASE_DAYS && phrase->meaning <= PHRASE_NO_DAYS;
        /* A guarantor can have the days to pay, if the borrower is no defendant. */
        if (phrase->topic == TOPIC_FEE || (phrase->topic == TOPIC_SECURITY && !is_period)) continue;
        switch (phrase->meaning) {
        case PHRASE_DEFENDANTS: read_payers(r, phrase); break;
        case PHRASE_PLAINTIFF: phrase->is_placed = is_payee(r, phrase); break;
        case PHRASE_TO_PLAINTIFF:
        case PHRASE_PAYS: phrase->is_placed = true; break;
        case PHRASE_THE_DEBT: phrase->is_placed = only_refers_back(r, phrase); break;
        case PHRASE_DAYS:
        case PHRASE_AT_ONCE: read_days(r, phrase); break;
        case PHRASE_NO_DAYS: phrase->is_placed = true; break;
        case PHRASE_DEDUCTED:
            p->deducted_until =
                (int32_t)orders_reader_settle(r, READ_DEDUCTED_UNTIL, phrase, p->deducted_until,
                                              orders_phrase_value(phrase, SYMBOL_DATE));
            break;
        case PHRASE_NOT_DUE:
            p->not_due = orders_reader_settle(r, READ_NOT_DUE, phrase, p->not_due,
                                              orders_phrase_value(phrase, SYMBOL_MONEY));
            break;
        default:
            if (p->document_kind == DECIDED_BY_SETTLEMENT) read_settlement_term(r, phrase);
        }
    }
    /* A spoilt clause may hold a further instalment. */
    POOL_EACH(phrase, r->phrases)
        if (p->instalments.n > 0 &&
            (phrase->meaning == PHRASE_UNKNOWN || phrase->meaning == PHRASE_DUE_DAY) &&
            orders_phrase_has(phrase, U"t|期|月"))
            orders_reader_doubt(r, READ_INSTALMENTS, 0);
}

static bool is_due_day(const struct orders_phrase *phrase)
{
    return phrase->meaning == PHRASE_DUE_DAY && phrase->topic == TOPIC_PAYMENT;
}

/* Whether the phrase may belong to a payment on another day, such as 每月 or 余款另行付清. */
static bool suggests_schedule(const struct orders_reader *r, const struct orders_phrase *phrase,
                              int64_t day)
{
    if (is_due_day(phrase)) return orders_phrase_value(phrase, SYMBOL_DATE) != day;
    if (phrase->topic != TOPIC_PAYMENT) return false;
    if (phrase->meaning == PHRASE_DAYS || phrase->meaning == PHRASE_AT_ONCE) return true;
    const struct orders_phrase *next = orders_reader_neighbour(r, phrase, 1);
    if (phrase->meaning == PHRASE_UNTIL) return next != NULL && next->meaning == PHRASE_PAYS;
    if (phrase->meaning != PHRASE_UNKNOWN && phrase->meaning != PHRASE_LINK) return false;
    if (orders_phrase_has(phrase, U"余")) return sentence_has(r, phrase, 1, PHRASE_PAYS);
    return orders_phrase_has(phrase, phrase->meaning == PHRASE_LINK ? U"分期" : U"t|每|月|年");
}

/* In 于某日前付清本金, the day is not that of the other sums. */
static bool pays_only_part(const struct orders_reader *r, const struct orders_phrase *phrase)
{
    const struct orders_phrase *before = orders_reader_neighbour(r, phrase, -1);
    return phrase->meaning == PHRASE_SUM_NAME && !phrase->is_placed && before != NULL &&
           before->meaning == PHRASE_PAYS && sentence_has(r, phrase, -1, PHRASE_DUE_DAY);
}

/* The words on the day give the instalment, and the sums its amount. A sum in a later sentence, or
 * after words such as 如 or 逾期, may be owed only after a default. */
static void cite_single_instalment(struct orders_reader *r, const struct orders_phrase *last)
{
    bool is_sound = r->awarded != 0, follows_condition = false;
    POOL_EACH(source, r->sources) is_sound &= source->field > READ_COSTS || source->phrase != NULL;
    POOL_EACH(phrase, r->phrases) {
        const bool is_sum = phrase->meaning == PHRASE_AMOUNT && phrase->topic == TOPIC_PAYMENT;
        follows_condition |= !phrase->is_placed && orders_phrase_has(phrase, U"如|若|逾|未|否");
        is_sound &= !pays_only_part(r, phrase);
        if (is_sum)
            is_sound &=
                phrase->is_placed && phrase->sentence <= last->sentence && !follows_condition;
        if (is_due_day(phrase) || (is_sum && phrase->is_placed))
            orders_reader_cite(r, READ_INSTALMENTS, phrase);
    }
    if (is_sound) return;
    orders_reader_doubt(r, READ_INSTALMENTS, 0);
    if ((r->awarded & NAMES(READ_DAMAGES)) != 0) orders_reader_doubt(r, READ_DAMAGES, 0);
}

/* A settlement with one day for everything has one instalment. In a schedule, the sums after a day
 * are only parts of the debt, so its days stay unplaced. */
void payment_reading_add_due_day(struct orders_reader *r)
{
    struct operative_part      *p = &r->out->part;
    const struct orders_phrase *last = NULL;
    if (p->document_kind != DECIDED_BY_SETTLEMENT || p->instalments.n > 0) return;
    POOL_EACH(phrase, r->phrases)
        if (is_due_day(phrase)) last = phrase;
    if (last == NULL || !sentence_has(r, last, 1, PHRASE_PAYS)) return;
    const struct dated_sum all = {(int32_t)orders_phrase_value(last, SYMBOL_DATE),
                                  awarded_sums_total(p->sums)};
    POOL_EACH(phrase, r->phrases)
        if (suggests_schedule(r, phrase, all.day)) return;
    POOL_APPEND(r->pool, p->instalments, &all);
    cite_single_instalment(r, last);
}
