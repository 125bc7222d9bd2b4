#include "app/litigation/history/case_property.h"

#include <string.h>

#include "app/litigation/history/enforcement_measure.h"
#include "app/litigation/history/liable_parties_and_collateral.h"
#include "app/litigation/history/property_auction.h"
#include "app/litigation/history/property_forms.h"
#include "app/litigation/history/property_proceeds.h"
#include "app/litigation/history/staff_judgment_entries.h"
#include "app/litigation/history/unknown_days.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "litigation/deadline/procedural_deadlines.h"
#include "litigation/namesake_party_labels.h"

/* --- questions -------------------------------------------------------------------------------- */

struct properties case_property_rows(const struct loan_history *h)
{
    return h->property == NULL ? (struct properties){0} : h->property->rows;
}

static struct property *find_row(struct properties rows, const char *key)
{
    POOL_EACH(row, rows)
        if (identifier_list_contains(row->keys, bytes_str(key))) return row;
    return NULL;
}

const struct property *case_property_find(const struct loan_history *h, const char *key)
{
    return find_row(case_property_rows(h), key);
}

enum freeze_state property_freeze_state(const struct property *p, struct date day)
{
    if (p->freeze.end == FREEZE_ABSENT) return FREEZE_NONE;
    if (p->freeze.end == FREEZE_END_RELEASED) return FREEZE_RELEASED;
    return date_is_known(p->freeze.until) && date_to_days(p->freeze.until) < date_to_days(day)
               ? FREEZE_LAPSED
               : FREEZE_STANDS;
}

const char *property_security_label(const struct property *p)
{
    static const char *const labels[] = {"", "抵押物", "质押财产", "担保物"};
    return (size_t)p->security < COUNT_OF(labels) ? labels[p->security] : "";
}

const char *property_auction_label(const struct property *p)
{
    static const char *const labels[] = {"",           "已评估", "已挂拍", "变卖中",
                                         "流拍或撤回", "流拍",   "已成交", "以物抵债"};
    return (size_t)p->auction < COUNT_OF(labels) ? labels[p->auction] : "";
}

/* --- what each source says of a thing --------------------------------------------------------- */

struct case_property *case_property_open(struct loan_history *h)
{
    if (h->property == NULL) h->property = pool_alloc(&h->pool, sizeof *h->property);
    return h->property;
}

/* Returns NULL if the key is empty, or if out of memory. */
static struct property *find_or_add_row(struct loan_history *h, const char *key, struct bytes name)
{
    struct case_property *list = key[0] == 0 ? NULL : case_property_open(h);
    if (list == NULL) return NULL;
    struct property *known = find_row(list->rows, key);
    if (known != NULL) return known;
    struct property    row = {pool_copy_string(&h->pool, bytes_str(key)),
                              pool_copy_string(&h->pool, name), "",
                              .freeze = {.key = "", .suit = "", .word = ""}};
    const struct bytes own = bytes_str(row.key);
    POOL_APPEND(&h->pool, row.keys, &own);
    POOL_APPEND(&h->pool, list->rows, &row);
    return h->pool.has_failed ? NULL : &list->rows.all[list->rows.n - 1];
}

static struct property *row_of_text(struct loan_history *h, struct bytes name)
{
    return find_or_add_row(h, note_asset_or_party_key_from_name(name).text, name);
}

static struct property *row_of_event(struct loan_history *h, const struct loan_event *e)
{
    const char *key = loan_event_text_as_c_string(e->asset),
               *name = loan_history_asset_name(h, key);
    return find_or_add_row(h, key, bytes_str(name[0] != 0 ? name : key));
}

static void add_link(struct loan_history *h, const char *key, const char *other_key,
                     const char *record)
{
    struct case_property      *list = case_property_open(h);
    const struct property_link link = {pool_copy_string(&h->pool, bytes_str(key)),
                                       pool_copy_string(&h->pool, bytes_str(other_key)), "",
                                       pool_copy_string(&h->pool, bytes_str(record))};
    if (list != NULL) POOL_APPEND(&h->pool, list->links, &link);
}

/* An undescribed mortgage has the name by which its deadline knows it. */
static enum gz_err name_security(const struct loan_security *s, const char *label, struct buf *out)
{
    if (s->details != NULL) return buf_add_str(out, s->object);
    TRY(buf_add(out, party_label_strip_namesake_suffix(bytes_str(s->owners))));
    return buf_add_all(out, s->owners[0] != 0 ? "提供的" : "待查明的", label);
}

void case_property_add_security(struct loan_history *h, const struct loan_security *s)
{
    DEFER(wiped_buf_fini) struct buf name = {0};
    const struct property given = {.security = s->kind == SECURED_BY_MORTGAGE ? PROPERTY_MORTGAGED
                                               : s->kind == SECURED_BY_PLEDGE ? PROPERTY_PLEDGED
                                                                              : PROPERTY_GIVEN};
    if (loan_security_may_be_guarantee(s) || s->state == SECURITY_REPLACED ||
        s->state == SECURITY_MISTAKEN)
        return;
    h->pool.has_failed |= name_security(s, property_security_label(&given), &name) != GZ_OK;
    struct property *row = row_of_text(h, buf_bytes(&name));
    if (row == NULL || row->security != PROPERTY_UNSECURED) return;
    row->security = given.security;
    row->is_undescribed = s->details == NULL;
    row->owners = pool_copy_string(&h->pool, bytes_str(s->owners));
}

void case_property_add_request(struct loan_history *h, struct bytes name, const char *court_key)
{
    struct property *row = row_of_text(h, name);
    if (row == NULL) return;
    row->is_lead = true;
    if (court_key[0] != 0) add_link(h, row->key, court_key, "");
}

void case_property_add_entry(struct loan_history *h, const struct manual_entry *entry)
{
    const json_t         *values = entry->field_values;
    const char           *key = json_member_str(values, "thing");
    struct case_property *list = case_property_open(h);
    if (entry->form == &property_forms[PROPERTY_FORM_SAME])
        return add_link(h, key, json_member_str(values, "same_as"), entry->record);
    struct property_fact fact = {pool_copy_string(&h->pool, bytes_str(key)),
                                 pool_copy_string(&h->pool, bytes_str(entry->record)), entry->on,
                                 .value_fen = money_fen(json_member_money(values, "value"))};
    if (entry->form == &property_forms[PROPERTY_FORM_OUTCOME])
        fact.outcome =
            json_member_is(values, "outcome", AUCTION_SOLD_WORD) ? AUCTION_SOLD : AUCTION_UNSOLD;
    if (list != NULL) POOL_APPEND(&h->pool, list->facts, &fact);
}

/* The key includes the owner, because two debtors may each have a 工资账户. */
static void add_lead(struct loan_history *h, const struct judgment_entry *e)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    h->pool.has_failed |= buf_add_all(&text, e->party_name, "：", e->asset_lead) != GZ_OK;
    struct property *row = find_or_add_row(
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

/* --- joining rows ----------------------------------------------------------------------------- */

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
    struct property   *one = find_row(*rows, link->key), *other = find_row(*rows, link->other_key);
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
        struct property *row = find_row(h->property->rows, fact->key);
        if (row != NULL && fact->outcome == AUCTION_ABSENT) row->value_fen = fact->value_fen;
    }
    property_auction_lift_unsold(h);
    POOL_EACH(row, h->property->rows) property_auction_set_step(h, row);
    POOL_EACH(suit, h->suits) property_proceeds_add(h, suit);
}
