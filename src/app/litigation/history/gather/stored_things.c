#include "app/litigation/history/gather/stored_things.h"

#include <string.h>

#include "app/litigation/history/state/loan_party_lookup.h"
#include "litigation/judged/duplicate_payment.h"

/* A stored measure that may have brought a stored payment. */
struct source {
    const struct property_measure *measure;
    const struct property         *row; /* NULL if it names no thing, or its sale is not entered */
    struct date ruled_on;               /* when it was taken or sold, or as its payment states */
    bool        is_answered, is_fruitful;
};
struct sources {
    struct source *all;
    size_t         n;
};

static bool is_stored(const struct received_payment *paid)
{
    return paid->source == NULL || paid->source[0] == 0;
}

static struct sources list_sources(const struct loan_history *h, const struct suit_in_history *suit,
                                   struct memory_pool *pool)
{
    const struct property_list *things = case_property_list(h);
    struct sources              list = {0};
    POOL_EACH(m, things->measures) {
        if (!m->is_stored || !case_property_is_own(h, m->loan) ||
            strcmp(m->suit, suit->reference) != 0)
            continue;
        const bool          lacks_sale = property_measure_is_listing(m) && !m->has_bid;
        const struct source one = {m, lacks_sale ? NULL : property_by_row(things, m->row),
                                   .ruled_on = m->has_bid ? m->ended_on : m->on};
        POOL_APPEND(pool, list, &one);
    }
    return list;
}

static bool may_bring(const struct property_measure *m, const struct received_payment *paid)
{
    const int64_t later = date_to_days(paid->on) - date_to_days(property_measure_first_day(m));
    if (paid->is_in_kind)
        return m->kind == MEASURE_IN_KIND && later >= -SAME_DAYS_BEFORE && later <= SAME_DAYS_AFTER;
    return later >= 0 && paid->is_staff_entered_transfer &&
           strcmp(paid->channel, MONEY_FROM_COURT) == 0 && !m->has_stored_end &&
           (m->kind == MEASURE_TRANSFER || property_measure_is_listing(m));
}

/* --- which measures have brought money -------------------------------------------------------- */

static struct source *find_valued_measure(struct sources list, const struct received_payment *paid)
{
    POOL_EACH(s, list)
        if (paid->is_in_kind && strcmp(s->measure->record, paid->measure_record) == 0) return s;
    return NULL;
}

/* A payment answers one measure: the one for which it was entered, or else the last that fits. */
static void find_fruitful_measures(struct sources list, const struct suit_in_history *suit)
{
    POOL_EACH(paid, suit->received_payments)
        if (is_stored(paid) && find_valued_measure(list, paid) != NULL)
            find_valued_measure(list, paid)->is_fruitful = true;
    POOL_EACH(paid, suit->received_payments) {
        struct source *last = NULL;
        if (!is_stored(paid) || find_valued_measure(list, paid) != NULL) continue;
        POOL_EACH(s, list)
            if (!s->is_fruitful && may_bring(s->measure, paid) &&
                (last == NULL || date_is_before(last->measure->on, s->measure->on)))
                last = s;
        if (last != NULL) last->is_fruitful = true;
    }
}

/* --- what each thing has brought in ----------------------------------------------------------- */

static const char *key_of(const struct loan_history *h, const char *label)
{
    return label[0] == 0 ? NULL : loan_history_find_party_key(h, bytes_str(label));
}

static bool may_have_brought(const struct loan_history *h, const struct source *s,
                             const struct received_payment *paid)
{
    const char *payer = key_of(h, paid->payer), *debtor = key_of(h, s->measure->party);
    return may_bring(s->measure, paid) &&
           (payer == NULL || debtor == NULL || strcmp(payer, debtor) == 0) &&
           (paid->is_in_kind || !date_is_before(paid->on, s->ruled_on));
}

/* A value names its 以物抵债, and court money the day of its ruling. */
static bool is_named_by(const struct loan_history *h, const struct source *s,
                        const struct received_payment *paid)
{
    if (paid->is_in_kind) return strcmp(s->measure->record, paid->measure_record) == 0;
    return date_is_same(s->ruled_on, paid->seized_on) && may_have_brought(h, s, paid);
}

static bool fits_source(const struct loan_history *h, struct sources list, const struct source *s,
                        const struct received_payment *paid)
{
    POOL_EACH(other, list)
        if (is_named_by(h, other, paid)) return is_named_by(h, s, paid);
    return !s->is_answered && may_have_brought(h, s, paid);
}

/* Returns NULL unless all sources that fit are about one thing. */
static struct source *find_source(const struct loan_history *h, struct sources list,
                                  const struct received_payment *paid)
{
    struct source *first = NULL;
    POOL_EACH(s, list) {
        if (!fits_source(h, list, s, paid)) continue;
        if (first != NULL && first->row != s->row) return NULL;
        if (first == NULL) first = s;
    }
    return first;
}

struct stored_payments stored_things_guess_payments(const struct loan_history    *h,
                                                    const struct suit_in_history *suit,
                                                    struct memory_pool           *pool)
{
    const struct sources   list = list_sources(h, suit, pool);
    struct stored_payments found = {0};
    find_fruitful_measures(list, suit);
    POOL_EACH(s, list)
        if (s->is_fruitful)
            POOL_APPEND(pool, found, (&(struct property_payment){s->measure->id, .thing = ""}));
    POOL_EACH(paid, suit->received_payments) {
        const bool     is_own = is_stored(paid) && paid->other_contract == NULL;
        struct source *s = is_own ? find_source(h, list, paid) : NULL;
        if (s == NULL) continue;
        s->is_answered = true;
        if (date_is_known(paid->seized_on)) s->ruled_on = paid->seized_on;
        if (s->row == NULL) continue;
        const struct property_payment one = {
            "", s->row->id, paid->divided_amount > 0 ? paid->divided_amount : paid->amount,
            paid->is_in_kind};
        POOL_APPEND(pool, found, &one);
    }
    return found;
}

bool stored_things_may_be_guarantors(const struct loan_history     *h,
                                     const struct suit_in_history  *suit,
                                     const struct received_payment *paid)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    if (!paid->is_staff_entered_transfer || !is_stored(paid) || paid->payer[0] != 0 ||
        paid->other_contract != NULL)
        return false;
    const struct sources list = list_sources(h, suit, &pool);
    POOL_EACH(s, list) {
        const char *owner = key_of(h, property_measure_owner(case_property_list(h), s->measure));
        if (owner != NULL && loan_history_party_by_key(h, owner)->is_guarantor &&
            fits_source(h, list, s, paid))
            return true;
    }
    return false;
}
