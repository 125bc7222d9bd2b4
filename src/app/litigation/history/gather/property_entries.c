#include "app/litigation/history/gather/property_entries.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/property_fields.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/state/member_json.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "document/imported_record.h"
#include "host/json_ref.h"
#include "litigation/namesake_party_labels.h"

static void add_entry(struct loan_history *h, struct property_entry e)
{
    e.loan = h->id;
    if (case_property_open(h) != NULL) POOL_APPEND(&h->pool, h->property->own, &e);
}

static struct property_entries own_entries(const struct loan_history *h)
{
    return h->property == NULL ? (struct property_entries){0} : h->property->own;
}

static const char *copy_text(struct loan_history *h, const char *text)
{
    return pool_copy_string(&h->pool, bytes_str(text));
}

/* --- identifiers that follow from a text ------------------------------------------------------ */

/* `earlier_n` counts the loan's things of that name that are known to be others. */
static const char *thing_of_text(struct loan_history *h, struct bytes text, size_t earlier_n)
{
    const struct note_asset_or_party_key key = note_asset_or_party_key_from_name(text);
    char                                 numbered[sizeof key.text + 24];
    if (key.text[0] == 0) return "";
    (void)snprintf(numbered, sizeof numbered, "%s\n%zu", key.text, earlier_n);
    return copy_text(h, property_id_of(h->id, earlier_n == 0 ? key.text : numbered).text);
}

static const char *freeze_of_thing(struct loan_history *h, const char *thing)
{
    return copy_text(h, property_id_of(thing, "freeze").text);
}

static const char *name_of_key(struct loan_history *h, const char *key)
{
    const char *name = loan_history_asset_name(h, key);
    return name[0] != 0 ? name : key;
}

/* --- securities, requests and leads ----------------------------------------------------------- */

/* An undescribed mortgage has the name by which its deadline knows it. */
static enum gz_err name_security(const struct loan_security *s, const char *label, struct buf *out)
{
    if (s->details != NULL) return buf_add_str(out, s->object);
    TRY(buf_add(out, party_label_strip_namesake_suffix(bytes_str(s->owners))));
    return buf_add_all(out, s->owners[0] != 0 ? "提供的" : "待查明的", label);
}

void property_entries_add_security(struct loan_history *h, const struct loan_security *s)
{
    DEFER(wiped_buf_fini) struct buf name = {0};
    const struct property given = {.security = s->kind == SECURED_BY_MORTGAGE ? PROPERTY_MORTGAGED
                                               : s->kind == SECURED_BY_PLEDGE ? PROPERTY_PLEDGED
                                                                              : PROPERTY_GIVEN};
    size_t                earlier_n = 0;
    const struct property_entries known = own_entries(h);
    if (loan_security_may_be_guarantee(s) || s->state == SECURITY_REPLACED ||
        s->state == SECURITY_MISTAKEN)
        return;
    h->pool.has_failed |= name_security(s, property_security_label(&given), &name) != GZ_OK;
    POOL_EACH(e, known)
        earlier_n += e->act == PROPERTY_SECURITY && bytes_equal_c_string(buf_bytes(&name), e->name);
    if (earlier_n > 0 && s->details == NULL) return;
    add_entry(h, (struct property_entry){
                     PROPERTY_SECURITY, .thing = thing_of_text(h, buf_bytes(&name), earlier_n),
                     .name = pool_copy_string(&h->pool, buf_bytes(&name)),
                     .owner = copy_text(h, s->owners), .security = given.security,
                     .is_undescribed = s->details == NULL});
}

/* A motion that renews a freeze repeats its number. Two numbers are two things. */
void property_entries_add_request(struct loan_history *h, const char *suit, struct bytes name,
                                  int64_t number)
{
    char                          key[HISTORY_KEY_SIZE] = "";
    size_t                        earlier_n = 0;
    const struct property_entries known = own_entries(h);
    if (number > 0) (void)snprintf(key, sizeof key, "%s/%lld", suit, (long long)number);
    const char *frozen = thing_of_text(h, bytes_str(key), 0);
    POOL_EACH(e, known) {
        if (e->act != PROPERTY_REQUESTED || e->other[0] == 0 || number <= 0) continue;
        if (strcmp(e->other, frozen) == 0) return;
        earlier_n += strcmp(e->suit, suit) == 0 && bytes_equal_c_string(name, e->name);
    }
    const char *thing = thing_of_text(h, name, earlier_n);
    add_entry(h, (struct property_entry){PROPERTY_REQUESTED, .suit = copy_text(h, suit),
                                         .thing = thing, .name = pool_copy_string(&h->pool, name),
                                         .other = frozen});
    if (number > 0)
        add_entry(h, (struct property_entry){PROPERTY_JOINED, .thing = thing, .other = frozen});
}

/* The identifier includes the owner, because two debtors may each have a 工资账户. */
static void add_lead(struct loan_history *h, const struct judgment_entry *e)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    h->pool.has_failed |= buf_add_all(&text, e->party_name, "：", e->asset_lead) != GZ_OK;
    add_entry(h, (struct property_entry){PROPERTY_LEAD, .on = date_in_beijing(e->entered.at),
                                         .thing = thing_of_text(h, buf_bytes(&text), 0),
                                         .name = copy_text(h, e->asset_lead),
                                         .owner = copy_text(h, e->party_name)});
}

/* --- staff's entries -------------------------------------------------------------------------- */

/* `key` is the text of the entry's field `thing`. A freeze that has since been renewed or corrected
 * keeps its key, by which a stored waiver names it. */
static void identify_by_text(struct loan_history *h, const char *key, struct property_entry *e)
{
    const bool  is_of_freeze = e->act <= PROPERTY_RELEASED;
    const bool  is_of_measure = e->act >= PROPERTY_MEASURE && e->act <= PROPERTY_LIFTED;
    const char *thing = thing_of_text(h, bytes_str(key), 0);
    e->is_stored = (is_of_freeze ? e->freeze : is_of_measure ? e->measure : e->thing)[0] == 0;
    if (e->is_stored ||
        (e->act == PROPERTY_FREEZE && strcmp(e->freeze, freeze_of_thing(h, thing)) == 0))
        e->key = key;
    if (!e->is_stored) return;
    if (e->thing[0] == 0) e->thing = thing;
    if (is_of_freeze) e->freeze = freeze_of_thing(h, thing);
    if (e->act == PROPERTY_MEASURE) e->measure = e->origin;
}

static bool is_imported(const struct manual_entries *entries, const struct manual_entry *entry)
{
    POOL_EACH(e, *entries)
        if ((e == entry || strcmp(e->record, entry->first_record) == 0) &&
            bytes_starts(bytes_str(e->reason), BYTES_LIT(IMPORT_REASON_FRONT)))
            return true;
    return false;
}

static bool is_about_property(const struct manual_entry *entry)
{
    return manual_entry_form_is_about_property(entry->form) || entry->kind == EVENT_PRESERVED ||
           entry->kind == EVENT_RELEASED || entry->kind == EVENT_MEASURE ||
           entry->kind == EVENT_MEASURE_LIFTED;
}

/* An entry that no longer fits the loan, such as one about a removed party, adds nothing. */
static enum gz_err add_manual_entry(struct loan_history *h, const struct manual_entries *entries,
                                    const struct manual_entry *entry)
{
    DEFER(wiped_buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t        *fields = NULL;
    struct property_entry            e;
    const enum gz_err parsed = parse_stored_manual_entry(h, entry->field_values, &fields, &why);
    if (parsed != GZ_OK) return parsed == GZ_MALFORMED ? GZ_OK : parsed;
    DEFER(json_unref) json_t *whole = json_deep_copy(entry->field_values);
    if (json_object_update(whole, fields) != 0) return GZ_MEMORY;
    (void)property_fields_decode(h, whole, &h->pool, &e);
    if ((e.act == PROPERTY_MEASURE || e.act == PROPERTY_LIFTED) &&
        !property_has_measure_kind(e.measure_kind))
        return GZ_OK;
    e.record = copy_text(h, entry->record);
    e.origin = copy_text(h, entry->first_record);
    e.place = e.on;
    e.on = entry->on;
    e.is_revoked = entry->state != ENTERED_IN_FORCE;
    e.is_from_sheet = is_imported(entries, entry) && !property_fields_has_term_reason(whole);
    identify_by_text(h, e.name, &e);
    if (e.is_stored && e.act == PROPERTY_JOINED)
        e.other = thing_of_text(h, bytes_str(property_fields_other_name(whole)), 0);
    e.name = name_of_key(h, e.name);
    add_entry(h, e);
    return GZ_OK;
}

/* A stored lifting names no measure. It ends all that fit its kind, its party and its thing. */
static void add_stored_liftings(struct loan_history *h)
{
    const struct property_entries stored = own_entries(h);
    POOL_EACH(step, h->enforcement_steps) {
        if (step->kind != EVENT_MEASURE) continue;
        const struct loan_event     *end = enforcement_measure_lifting(h, step);
        const struct property_entry *measure = NULL, *lifting = NULL;
        POOL_EACH(e, stored) {
            if (end == NULL || !e->is_stored) continue;
            if (strcmp(e->record, step->record) == 0) measure = e;
            if (strcmp(e->record, end->record) == 0) lifting = e;
        }
        if (measure == NULL || lifting == NULL) continue;
        struct property_entry named = *lifting;
        named.measure = measure->measure;
        add_entry(h, named);
    }
}

enum gz_err property_entries_add_manual(struct loan_history         *h,
                                        const struct manual_entries *entries)
{
    POOL_EACH(entry, *entries)
        if (is_about_property(entry)) TRY(add_manual_entry(h, entries, entry));
    add_stored_liftings(h);
    return GZ_OK;
}

/* --- the dockets' freezes --------------------------------------------------------------------- */

static struct property_entry entry_of_docket(struct loan_history *h, const struct loan_event *event)
{
    const char *key = loan_event_text_as_c_string(event->asset);
    const char *thing = thing_of_text(h, event->asset, 0);
    const bool  has_kind = !bytes_equal_c_string(event->code, UNKNOWN_KIND_CODE);
    return (struct property_entry){event->kind == EVENT_PRESERVED ? PROPERTY_FREEZE
                                                                  : PROPERTY_RELEASED,
                                   h->id,
                                   loan_event_text_as_c_string(event->suit),
                                   .on = event->on,
                                   .until = event->until,
                                   .thing = thing,
                                   .name = name_of_key(h, key),
                                   .freeze = freeze_of_thing(h, thing),
                                   .key = key,
                                   .kind = has_kind ? event->choice : CHOICE_NONE};
}

/* Within a day, staff's entries follow the court's. */
static void take_freezes_of_dockets(struct loan_history *h)
{
    struct property_entries all = {0};
    size_t                  kept_n = 0;
    POOL_EACH(event, h->events) {
        if (!loan_event_kind_is_in(event, ON(PRESERVED) | ON(RELEASED))) {
            h->events.all[kept_n++] = *event;
            continue;
        }
        const struct property_entry e = entry_of_docket(h, event);
        POOL_APPEND(&h->pool, all, &e);
    }
    h->events.n = kept_n;
    if (all.n == 0 || case_property_open(h) == NULL) return;
    POOL_EACH(e, h->property->own) POOL_APPEND(&h->pool, all, e);
    h->property->own = all;
}

/* --- the case's list -------------------------------------------------------------------------- */

static bool has_loan(struct property_loans loans, const struct case_loan *loan)
{
    for (size_t i = 0; i < loans.n; i++)
        if (loans.all[i]->id == loan->id) return true;
    return false;
}

/* Loans without a person in common may share a number by mistake. Those that a third loan connects
 * belong together, so that all of them see one list. */
static void add_connected_loans(const struct shared_case *c, const struct case_loan *own,
                                struct memory_pool *pool, struct property_loans *out)
{
    struct property_loans found = {0};
    POOL_APPEND(pool, found, &own);
    for (size_t i = 0; i < found.n; i++)
        POOL_EACH(other, c->loans)
            if (!has_loan(found, other) && shared_case_has_common_party(found.all[i], other))
                POOL_APPEND(pool, found, &other);
    for (size_t i = 0; i < found.n; i++)
        if (!has_loan(*out, found.all[i])) POOL_APPEND(pool, *out, &found.all[i]);
}

static int compare_loans(const void *a, const void *b)
{
    const struct case_loan *x = *(const struct case_loan *const *)a,
                           *y = *(const struct case_loan *const *)b;
    return (x->id > y->id) - (x->id < y->id);
}

static void sort_loans(struct property_loans loans)
{
    if (loans.n > 1) qsort((void *)loans.all, loans.n, sizeof *loans.all, compare_loans);
}

struct property_loans property_entries_list_loans(struct loan_history *h)
{
    struct property_loans loans = {0};
    POOL_EACH(suit, h->suits) {
        const struct shared_case *c = shared_case_of_suit(h, suit->reference);
        if (c != NULL)
            add_connected_loans(c, shared_case_find_loan(c, suit->reference), &h->pool, &loans);
    }
    sort_loans(loans);
    return loans;
}

/* `h` stands in for its own loan's history that was built alone. */
static struct property_list build_list(struct property_loans loans, const struct loan_history *h,
                                       struct memory_pool *pool)
{
    struct property_entries all = loans.n == 0 ? own_entries(h) : (struct property_entries){0};
    for (size_t i = 0; i < loans.n; i++) {
        const struct loan_history    *alone = loans.all[i]->alone;
        const struct property_entries own =
            own_entries(case_property_is_own(h, alone->id) ? h : alone);
        POOL_EACH(e, own) POOL_APPEND(pool, all, e);
    }
    return property_list_build(all, pool);
}

struct property_list property_entries_of_case(const struct shared_case *c,
                                              const struct case_loan *own, struct memory_pool *pool)
{
    struct property_loans loans = {0};
    add_connected_loans(c, own, pool, &loans);
    sort_loans(loans);
    return build_list(loans, own->alone, pool);
}

/* An entry on another loan names that loan's suit. */
static struct bytes own_suit_of(const struct loan_history *h, struct bytes suit)
{
    POOL_EACH(own, h->suits)
        if (bytes_equal_c_string(suit, own->reference)) return suit;
    POOL_EACH(own, h->suits) {
        const struct shared_case *c = shared_case_of_suit(h, own->reference);
        if (c != NULL && shared_case_find_loan(c, loan_event_text_as_c_string(suit)) != NULL)
            return bytes_str(own->reference);
    }
    return suit;
}

/* A freeze from before the suit may become the first during it, which brings no duty to sue. */
static struct bytes suit_of_promotion(const struct loan_history *h, const struct loan_event *e)
{
    struct bytes suit = e->suit;
    POOL_EACH(entry, h->property->list.entries) {
        if (entry->act != PROPERTY_PROMOTED || e->record == NULL ||
            strcmp(entry->record, e->record) != 0)
            continue;
        POOL_EACH(filing, h->events)
            if (filing->kind == EVENT_FILED && !date_is_before(e->on, filing->on))
                suit = filing->suit;
    }
    return suit;
}

/* A freeze without any day is only a remark. One that names no suit goes first, so that a filing of
 * the same day meets its duty to sue. */
static void add_events(struct loan_history *h)
{
    size_t front_n = 0;
    POOL_EACH(one, h->property->list.events) {
        struct loan_event e = one->event;
        if (!case_property_is_own(h, one->loan)) continue;
        const struct property_freeze *f =
            case_property_freeze(h, loan_event_text_as_c_string(e.asset));
        e.suit = e.suit.n > 0 ? own_suit_of(h, e.suit) : suit_of_promotion(h, &e);
        if (!date_is_known(e.on) && e.code.n == 0) e.code = BYTES_LIT(UNKNOWN_DAY_CODE);
        if (!date_is_known(e.on) && !date_is_known(e.until)) loan_event_list_add(&h->remarks, e);
        else loan_event_list_insert(&h->events, f->suit[0] == 0 ? front_n++ : h->events.n, e);
    }
}

void property_entries_finish(struct loan_history *h)
{
    take_freezes_of_dockets(h);
    POOL_EACH(suit, h->suits)
        POOL_EACH(e, suit->entries)
            if (judgment_entry_is_in_force(e, ENTRY_IS_ASSET_LEAD)) add_lead(h, e);
    const struct property_list list = build_list(property_entries_list_loans(h), h, &h->pool);
    if (list.entries.n == 0 || h->pool.has_failed || case_property_open(h) == NULL) return;
    h->property->list = list;
    add_events(h);
}
