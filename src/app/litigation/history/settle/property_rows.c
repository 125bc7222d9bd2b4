#include "app/litigation/history/settle/property_rows.h"

#include <string.h>

#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/gather/property_sources.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "litigation/deadline/procedural_deadlines.h"

static bool is_measure_on(const struct property *row, const struct loan_event *e)
{
    return e->kind == EVENT_MEASURE && identifier_list_contains(row->keys, e->asset);
}

const struct loan_event *property_auction_listing(const struct loan_history *h,
                                                  const struct property *row, struct date day)
{
    const struct loan_event *last = NULL;
    POOL_EACH(e, h->enforcement_steps)
        if (is_measure_on(row, e) && enforcement_measure_is_listing(e) &&
            days_since_1970_or_zero(enforcement_measure_first_day_of_proceeds(e)) <=
                days_since_1970_or_zero(day) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(last))
            last = e;
    return last;
}

static const struct loan_event *listing_of_outcome(const struct loan_history  *h,
                                                   const struct property_fact *fact)
{
    const struct property *row = case_property_find(h, fact->key);
    if (row == NULL || fact->outcome == AUCTION_ABSENT) return NULL;
    return property_auction_listing(h, row, fact->on);
}

const struct property_fact *property_auction_outcome(const struct loan_history *h,
                                                     const struct loan_event   *listing)
{
    const struct property_fact *last = NULL;
    if (h->property == NULL) return NULL;
    POOL_EACH(fact, h->property->facts)
        if (listing_of_outcome(h, fact) == listing) last = fact;
    return last;
}

/* The lifting has the listing's own day, so that it spares a second listing of the same thing. */
void property_auction_lift_unsold(struct loan_history *h)
{
    POOL_EACH(fact, h->property->facts) {
        const struct loan_event *listing = listing_of_outcome(h, fact);
        if (listing == NULL || fact->outcome != AUCTION_UNSOLD) continue;
        struct loan_event lifting = *listing;
        lifting.kind = EVENT_MEASURE_LIFTED;
        lifting.until = (struct date){0};
        lifting.record = fact->record;
        loan_event_list_add(&h->enforcement_steps, lifting);
    }
}

static const struct loan_event *find_last_step(const struct loan_history *h,
                                               const struct property     *row)
{
    const struct loan_event *last = NULL;
    POOL_EACH(e, h->enforcement_steps) {
        if (!is_measure_on(row, e) || e->choice < MEASURE_APPRAISAL || e->choice > MEASURE_IN_KIND)
            continue;
        if (!enforcement_measure_is_listing(e) && enforcement_measure_lifting(h, e) != NULL)
            continue;
        if (loan_event_days_since_1970(e) >= loan_event_days_since_1970(last)) last = e;
    }
    return last;
}

void property_auction_set_step(const struct loan_history *h, struct property *row)
{
    const struct loan_event *step = find_last_step(h, row);
    if (step == NULL) return;
    const struct property_fact *ended = property_auction_outcome(h, step);
    const struct loan_event    *lifting = enforcement_measure_lifting(h, step);
    row->auction = ended != NULL                       ? ended->outcome
                   : lifting != NULL                   ? AUCTION_LIFTED
                   : step->choice == MEASURE_APPRAISAL ? AUCTION_VALUED
                   : step->choice == MEASURE_AUCTION   ? AUCTION_LISTED
                   : step->choice == MEASURE_SALE      ? AUCTION_OFFERED
                                                       : AUCTION_TAKEN;
    row->auction_on = ended != NULL                     ? ended->on
                      : lifting != NULL                 ? lifting->on
                      : step->choice == MEASURE_AUCTION ? step->until
                                                        : step->on;
}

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

static struct property *row_of_event(struct loan_history *h, const struct loan_event *e)
{
    const char *key = loan_event_text_as_c_string(e->asset),
               *name = loan_history_asset_name(h, key);
    return case_property_find_or_add_row(h, key, bytes_str(name[0] != 0 ? name : key));
}

/* The key includes the owner, because two debtors may each have a 工资账户. */
static void add_lead(struct loan_history *h, const struct judgment_entry *e)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    h->pool.has_failed |= buf_add_all(&text, e->party_name, "：", e->asset_lead) != GZ_OK;
    struct property *row = case_property_find_or_add_row(
        h, note_asset_or_party_key_from_name(buf_bytes(&text)).text, bytes_str(e->asset_lead));
    if (row == NULL) return;
    row->is_lead = true;
    row->lead_on = date_in_beijing(e->entered.at);
    row->owners = pool_copy_string(&h->pool, bytes_str(e->party_name));
}

static struct property_freeze freeze_of_event(const struct loan_history *h,
                                              const struct loan_event   *e)
{
    struct property_freeze f = {FREEZE_END_STATED, e->until, loan_event_text_as_c_string(e->asset),
                                loan_event_text_as_c_string(e->suit),
                                enforcement_measure_name_freeze_of_asset(h, e)};
    if (date_is_known(f.until)) return f;
    f.end = date_is_known(e->on) ? FREEZE_END_LONGEST : FREEZE_END_UNKNOWN;
    if (f.end == FREEZE_END_LONGEST)
        f.until =
            date_of_days(asset_freeze_statutory_end_day(loan_event_days_since_1970(e), e->choice));
    return f;
}

/* Within a day, the order of entry decides. */
static const struct loan_event *last_event_of_asset(const struct loan_history *h,
                                                    struct bytes asset, loan_event_set kinds)
{
    const struct loan_event *last = NULL;
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, kinds) && bytes_eq(e->asset, asset) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(last))
            last = e;
    return last;
}

static void add_freezes(struct loan_history *h)
{
    POOL_EACH(e, h->events) {
        if (e->kind != EVENT_PRESERVED || e != last_event_of_asset(h, e->asset, ON(PRESERVED)))
            continue;
        const struct loan_event *last =
            last_event_of_asset(h, e->asset, ON(PRESERVED) | ON(RELEASED));
        struct property *row = row_of_event(h, e);
        if (row == NULL) continue;
        row->freeze = freeze_of_event(h, e);
        if (!loan_event_kind_is_in(last, ON(RELEASED))) continue;
        row->freeze.end = FREEZE_END_RELEASED;
        row->freeze.until = loan_event_date(last);
    }
    POOL_EACH(e, h->remarks) {
        struct property *row = unknown_days_is_open_freeze(h, e) ? row_of_event(h, e) : NULL;
        if (row != NULL) row->freeze = freeze_of_event(h, e);
    }
}

/* Measures that name several debtors leave open whose thing it is. */
static const char *owner_named_by_measures(const struct loan_history *h, struct bytes asset)
{
    struct bytes party = {0};
    POOL_EACH(e, h->enforcement_steps) {
        if (e->kind != EVENT_MEASURE || e->party.n == 0 || !bytes_eq(e->asset, asset)) continue;
        if (party.n > 0 && !bytes_eq(party, e->party)) return "";
        party = e->party;
    }
    return loan_history_party_by_key(h, loan_event_text_as_c_string(party))->label;
}

static void add_things_of_measures(struct loan_history *h)
{
    POOL_EACH(e, h->enforcement_steps) {
        const bool is_about_thing = e->choice >= MEASURE_SEARCH && e->choice <= MEASURE_IN_KIND;
        struct property *row =
            e->kind == EVENT_MEASURE && is_about_thing ? row_of_event(h, e) : NULL;
        if (row != NULL && row->owners[0] == 0) row->owners = owner_named_by_measures(h, e->asset);
    }
}

/* A freeze whose end is unknown may still stand, so only a stated end outweighs it. */
static bool outlasts(struct property_freeze a, struct property_freeze b, struct date day)
{
    if (a.end == FREEZE_ABSENT || b.end == FREEZE_ABSENT) return b.end == FREEZE_ABSENT;
    if ((a.end == FREEZE_END_RELEASED) != (b.end == FREEZE_END_RELEASED))
        return b.end == FREEZE_END_RELEASED;
    return date_to_days(date_is_known(a.until) ? a.until : day) >
           date_to_days(date_is_known(b.until) ? b.until : day);
}

static void absorb_row(struct loan_history *h, struct property *row, const struct property *other)
{
    if (row->is_undescribed && !other->is_undescribed) {
        row->name = other->name;
        row->is_undescribed = false;
    }
    if (row->owners[0] == 0) row->owners = other->owners;
    if (row->security == PROPERTY_UNSECURED) row->security = other->security;
    if (outlasts(other->freeze, row->freeze, h->day)) row->freeze = other->freeze;
    if (days_since_1970_or_zero(other->lead_on) > days_since_1970_or_zero(row->lead_on))
        row->lead_on = other->lead_on;
    row->is_lead |= other->is_lead;
    POOL_EACH(key, other->keys) POOL_APPEND(&h->pool, row->keys, key);
}

/* The earlier row keeps its name, so a security is called as its contract calls it. */
static void join_rows(struct loan_history *h, struct property_link *link)
{
    struct properties *rows = &h->property->rows;
    struct property   *one = case_property_find_row(*rows, link->key),
                    *other = case_property_find_row(*rows, link->other_key);
    if (one == NULL || other == NULL || one == other) return;
    struct property *kept = one < other ? one : other, *joined = one < other ? other : one;
    link->other_name = kept->is_undescribed ? kept->name : joined->name;
    absorb_row(h, kept, joined);
    memmove(joined, joined + 1, (size_t)(rows->all + --rows->n - joined) * sizeof *joined);
}

void case_property_finish(struct loan_history *h)
{
    POOL_EACH(suit, h->suits)
        POOL_EACH(e, suit->entries)
            if (judgment_entry_is_in_force(e, ENTRY_IS_ASSET_LEAD)) add_lead(h, e);
    add_freezes(h);
    add_things_of_measures(h);
    if (h->property == NULL) return;
    POOL_EACH(link, h->property->links) join_rows(h, link);
    POOL_EACH(fact, h->property->facts) {
        struct property *row = case_property_find_row(h->property->rows, fact->key);
        if (row != NULL && fact->outcome == AUCTION_ABSENT) row->value_fen = fact->value_fen;
    }
    property_auction_lift_unsold(h);
    POOL_EACH(row, h->property->rows) property_auction_set_step(h, row);
    POOL_EACH(suit, h->suits) property_proceeds_add(h, suit);
}
