#include "app/litigation/history/property_proceeds.h"

#include <string.h>

#include "app/litigation/history/enforcement_measure.h"
#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/property_auction.h"

/* A measure that may bring a payment. */
struct source {
    const struct loan_event *measure;
    struct property         *row;      /* NULL if it names no thing, or its sale is not entered */
    struct date              ruled_on; /* when it was taken or sold, or as its payment states */
    bool                     is_answered;
};
struct sources {
    struct source *all;
    size_t         n;
};

static struct sources list_sources(struct loan_history *h, const struct suit_in_history *suit,
                                   struct memory_pool *pool)
{
    struct sources list = {0};
    POOL_EACH(e, h->enforcement_steps) {
        if (e->kind != EVENT_MEASURE || !bytes_equal_c_string(e->suit, suit->reference)) continue;
        struct source one = {e, .ruled_on = e->on};
        POOL_EACH(row, h->property->rows)
            if (identifier_list_contains(row->keys, e->asset)) one.row = row;
        const struct property_fact *sale = property_auction_outcome(h, e);
        if (sale != NULL) one.ruled_on = sale->on;
        else if (enforcement_measure_is_listing(e)) one.row = NULL;
        POOL_APPEND(pool, list, &one);
    }
    return list;
}

static bool is_of_other_debtor(const struct loan_history *h, const struct source *s,
                               const struct received_payment *m)
{
    const char *payer =
        m->payer[0] == 0 ? NULL : loan_history_find_party_key(h, bytes_str(m->payer));
    return payer != NULL && s->measure->party.n > 0 &&
           !bytes_equal_c_string(s->measure->party, payer);
}

static bool may_have_brought(const struct loan_history *h, const struct source *s,
                             const struct received_payment *m)
{
    return enforcement_measure_may_bring(h, s->measure, m) && !is_of_other_debtor(h, s, m) &&
           (m->is_in_kind ||
            days_since_1970_or_zero(s->ruled_on) <= days_since_1970_or_zero(m->on));
}

/* A value names its 以物抵债, and court money the day of its ruling. */
static bool is_named_by(const struct loan_history *h, const struct source *s,
                        const struct received_payment *m)
{
    if (m->is_in_kind) return strcmp(s->measure->record, m->measure_record) == 0;
    return date_is_known(m->seized_on) && may_have_brought(h, s, m) &&
           days_since_1970_or_zero(s->ruled_on) == date_to_days(m->seized_on);
}

/* Returns NULL unless all sources that fit are about one thing. */
static struct source *find_source(const struct loan_history *h, struct sources list,
                                  const struct received_payment *m)
{
    struct source *first = NULL;
    bool           names_one = false;
    POOL_EACH(s, list) names_one |= is_named_by(h, s, m);
    POOL_EACH(s, list) {
        if (names_one ? !is_named_by(h, s, m) : s->is_answered || !may_have_brought(h, s, m))
            continue;
        if (first != NULL && first->row != s->row) return NULL;
        if (first == NULL) first = s;
    }
    return first;
}

void property_proceeds_add(struct loan_history *h, const struct suit_in_history *suit)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct sources                list = list_sources(h, suit, &pool);
    h->pool.has_failed |= pool.has_failed;
    POOL_EACH(m, suit->received_payments) {
        /* The measures of the case's other loans are not known here. */
        struct source *s = m->other_contract != NULL ? NULL : find_source(h, list, m);
        if (s == NULL) continue;
        s->is_answered = true;
        if (date_is_known(m->seized_on)) s->ruled_on = m->seized_on;
        if (s->row == NULL) continue;
        *(m->is_in_kind ? &s->row->in_kind_fen : &s->row->cash_fen) +=
            m->divided_amount > 0 ? m->divided_amount : m->amount;
    }
}
