#include "litigation/property/property_list.h"

#include <assert.h>
#include <string.h>

#include "litigation/deadline/procedural_deadlines.h"
#include "litigation/property/property_state.h"

struct list_builder {
    struct property_list list;
    struct memory_pool  *pool;
    struct {
        struct freeze_alias {
            const char *id, *same_as;
        }     *all; /* the stored freezes that an earlier loan of the case has too */
        size_t n;
    } aliases;
};

#define EACH_ENTRY(e, x)                                                                           \
    POOL_EACH(e, (x)->list.entries)                                                                \
        if (!(e)->is_revoked)

static bool is_same(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

static bool is_same_day(struct date a, struct date b)
{
    return days_since_1970_or_zero(a) == days_since_1970_or_zero(b);
}

static void copy_entries(struct list_builder *x, struct property_entries entries)
{
    POOL_EACH(given, entries) {
        struct property_entry e = *given;
        const char **const texts[] = {&e.loan,  &e.suit,  &e.record, &e.origin,  &e.thing, &e.name,
                                      &e.owner, &e.party, &e.freeze, &e.measure, &e.other, &e.key};
        for (size_t i = 0; i < COUNT_OF(texts); i++)
            if (*texts[i] == NULL) *texts[i] = "";
        POOL_APPEND(x->pool, x->list.entries, &e);
    }
}

/* --- the things ------------------------------------------------------------------------------- */

/* Returns the place of the entry's thing in the list, or -1 if the entry lists none. A stored value
 * or result has no name of its own. */
static int class_of_listing(const struct property_entry *e)
{
    if (e->thing[0] == 0 || e->act >= PROPERTY_LIFTED || e->act == PROPERTY_RELEASED) return -1;
    if (e->act <= PROPERTY_REQUESTED) return 0;
    if (e->act == PROPERTY_LEAD) return 1;
    if (e->act == PROPERTY_FREEZE) return 2;
    return e->act == PROPERTY_MEASURE || !e->is_stored ? 3 : -1;
}

static bool was_entered_before(const struct property_entry *e, const struct property_entry *other)
{
    return other == NULL || strcmp(e->origin, other->origin) < 0;
}

/* Later entries only repeat what the first has said, so a correction of the first must count.
 * Measures against several debtors leave open whose thing it is. */
static struct property describe_thing(const struct list_builder *x, const char *id)
{
    const struct property_entry *named = NULL, *owned = NULL, *typed = NULL;
    struct property              row = {id, .owners = ""};
    bool                         has_several_parties = false;
    EACH_ENTRY(e, x)
    {
        if (!is_same(e->thing, id) || class_of_listing(e) < 0) continue;
        if (row.loan == NULL) row.loan = e->loan;
        if (was_entered_before(e, named)) named = e;
        if (e->owner[0] != 0 && was_entered_before(e, owned)) owned = e;
        if (e->kind != CHOICE_NONE && was_entered_before(e, typed)) typed = e;
        if (e->party[0] != 0) {
            has_several_parties |= row.owners[0] != 0 && !is_same(row.owners, e->party);
            row.owners = e->party;
        }
        row.is_lead |= e->act == PROPERTY_REQUESTED || e->act == PROPERTY_LEAD;
        if (e->act == PROPERTY_LEAD) row.lead_on = date_later(row.lead_on, e->on);
        if (e->act != PROPERTY_SECURITY) continue;
        row.security = e->security;
        row.is_undescribed = e->is_undescribed;
        POOL_APPEND(x->pool, row.secured_loans, (struct bytes[]){bytes_str(e->loan)});
    }
    assert(named != NULL); /* add_things takes `id` from such an entry. */
    row.name = named->name;
    row.owners = owned != NULL ? owned->owner : has_several_parties ? "" : row.owners;
    row.kind = typed != NULL ? typed->kind : CHOICE_NONE;
    POOL_APPEND(x->pool, row.ids, (struct bytes[]){bytes_str(id)});
    return row;
}

static void add_things(struct list_builder *x)
{
    for (int class = 0; class <= 3; class++) EACH_ENTRY(e, x)
        {
            if (class_of_listing(e) != class || property_by_id(&x->list, e->thing) != NULL)
                continue;
            const struct property row = describe_thing(x, e->thing);
            POOL_APPEND(x->pool, x->list.rows, &row);
        }
}

static int32_t row_of(const struct list_builder *x, const char *thing)
{
    const struct property *row = property_by_id(&x->list, thing);
    return row == NULL ? PROPERTY_NO_ROW : (int32_t)(row - x->list.rows.all);
}

/* --- things that are one ---------------------------------------------------------------------- */

static bool is_parted(const struct list_builder *x, struct property_link link)
{
    EACH_ENTRY(e, x)
    if (e->act != PROPERTY_JOINED && strcmp(e->origin, link.origin) > 0 &&
        ((is_same(e->thing, link.thing) && is_same(e->other, link.other)) ||
         (is_same(e->thing, link.other) && is_same(e->other, link.thing))))
        return true;
    return false;
}

static bool is_earlier_loan(const struct list_builder *x, const char *loan, const char *other)
{
    POOL_EACH(e, x->list.entries)
        if (is_same(e->loan, loan) || is_same(e->loan, other)) return is_same(e->loan, loan);
    return false;
}

static void merge_thing(struct list_builder *x, struct property *row, const struct property *other)
{
    if (row->is_undescribed && !other->is_undescribed) {
        row->name = other->name;
        row->is_undescribed = false;
    }
    if (row->owners[0] == 0) row->owners = other->owners;
    if (row->security == PROPERTY_UNSECURED) row->security = other->security;
    if (row->kind == CHOICE_NONE) row->kind = other->kind;
    if (is_earlier_loan(x, other->loan, row->loan)) row->loan = other->loan;
    row->lead_on = date_later(row->lead_on, other->lead_on);
    row->is_lead |= other->is_lead;
    POOL_EACH(id, other->ids) POOL_APPEND(x->pool, row->ids, id);
    POOL_EACH(loan, other->secured_loans) POOL_APPEND(x->pool, row->secured_loans, loan);
}

/* The earlier row keeps its name, so a security is called as its contract calls it. Returns false
 * if staff have parted the two. */
static bool join_things(struct list_builder *x, const char *thing, const char *other_thing,
                        const char *origin)
{
    struct property_link link = {thing, other_thing, .origin = origin};
    struct properties   *rows = &x->list.rows;
    struct property     *one = property_by_id(&x->list, thing),
                    *other = property_by_id(&x->list, other_thing);
    if (is_parted(x, link)) return false;
    if (one == NULL || other == NULL || one == other) return true;
    struct property *kept = one < other ? one : other, *joined = one < other ? other : one;
    link.other_name = kept->is_undescribed ? kept->name : joined->name;
    POOL_APPEND(x->pool, x->list.links, &link);
    merge_thing(x, kept, joined);
    memmove(joined, joined + 1, (size_t)(rows->all + --rows->n - joined) * sizeof *joined);
    return true;
}

static bool is_equal_security(const struct property_entry *a, const struct property_entry *b)
{
    return b->act == PROPERTY_SECURITY && !b->is_undescribed && is_same(a->name, b->name) &&
           is_same(a->owner, b->owner);
}

static bool is_only_such_security(const struct list_builder *x, const struct property_entry *e)
{
    EACH_ENTRY(other, x)
    if (other != e && is_same(other->loan, e->loan) && is_equal_security(e, other)) return false;
    return is_equal_security(e, e);
}

/* One house often secures all loans of a case. */
static void join_securities(struct list_builder *x)
{
    EACH_ENTRY(e, x)
    {
        if (e->act != PROPERTY_SECURITY || !is_only_such_security(x, e)) continue;
        const struct property_entry *first = x->list.entries.all;
        while (!is_equal_security(e, first) || !is_only_such_security(x, first)) first++;
        (void)join_things(x, first->thing, e->thing, "");
    }
}

/* A motion that renews a freeze which staff have entered copies the thing's name from this list. */
static void join_request(struct list_builder *x, const struct property_entry *request)
{
    const struct property *own = property_by_id(&x->list, request->thing), *namesake = NULL;
    EACH_ENTRY(e, x)
    if (e->act == PROPERTY_REQUESTED
            ? !is_same(e->thing, request->thing) && is_same(e->name, request->name)
            : e->act < PROPERTY_JOINED && is_same(e->thing, request->thing))
        return;
    POOL_EACH(row, x->list.rows) {
        if (row == own || !is_same(row->name, request->name)) continue;
        if (namesake != NULL) return;
        namesake = row;
    }
    if (namesake != NULL) (void)join_things(x, namesake->id, request->thing, "");
}

static bool is_stored_term(const struct property_entry *e)
{
    return e->is_stored && (e->act == PROPERTY_FREEZE || e->act == PROPERTY_RELEASED);
}

/* Whether each stored entry of the freeze `a` has its equal in the freeze `b`. */
static bool is_repeated_in(const struct list_builder *x, const char *a, const char *b)
{
    EACH_ENTRY(e, x)
    {
        bool is_found = !is_stored_term(e) || !is_same(e->freeze, a);
        if (is_found) continue;
        EACH_ENTRY(other, x)
        is_found |= is_stored_term(other) && is_same(other->freeze, b) && other->act == e->act &&
                    other->kind == e->kind && is_same_day(other->on, e->on) &&
                    is_same_day(other->until, e->until);
        if (!is_found) return false;
    }
    return true;
}

static const struct property_entry *find_stored_original(const struct list_builder   *x,
                                                         const struct property_entry *copy)
{
    EACH_ENTRY(e, x)
    if (e < copy && is_stored_term(e) && is_same(e->key, copy->key) &&
        !is_same(e->loan, copy->loan) && is_repeated_in(x, e->freeze, copy->freeze) &&
        is_repeated_in(x, copy->freeze, e->freeze))
        return e;
    return NULL;
}

/* Earlier releases saved a pasted freeze on each loan of its case. */
static void share_stored_freezes(struct list_builder *x)
{
    EACH_ENTRY(e, x)
    {
        const struct property_entry *first = is_stored_term(e) ? find_stored_original(x, e) : NULL;
        if (first == NULL || !join_things(x, first->thing, e->thing, "")) continue;
        POOL_APPEND(x->pool, x->aliases, (&(struct freeze_alias){e->freeze, first->freeze}));
        EACH_ENTRY(copy, x)
        copy->is_revoked = is_stored_term(copy) && is_same(copy->freeze, e->freeze);
    }
}

static void join_all_things(struct list_builder *x)
{
    join_securities(x);
    share_stored_freezes(x);
    EACH_ENTRY(e, x)
    if (e->act == PROPERTY_JOINED) (void)join_things(x, e->thing, e->other, e->origin);
    EACH_ENTRY(e, x)
    if (e->act == PROPERTY_REQUESTED) join_request(x, e);
    POOL_EACH(link, x->list.links) link->row = row_of(x, link->thing);
}

/* --- the order of the entries ----------------------------------------------------------------- */

/* A freeze without any day precedes all others. */
static int32_t day_of_entry(const struct property_entry *e)
{
    if (date_is_known(e->on)) return days_since_1970_or_zero(e->on);
    return date_is_known(e->until) ? days_since_1970_or_zero(e->place) : 0;
}

/* What was entered about an undated freeze after its import has happened after it. */
static void place_undated_freezes(struct list_builder *x)
{
    EACH_ENTRY(e, x)
    {
        if (e->act != PROPERTY_FREEZE || date_is_known(e->on) || !date_is_known(e->until)) continue;
        EACH_ENTRY(later, x)
        if (strcmp(later->origin, e->origin) > 0 && strstr(later->freeze, e->freeze) != NULL)
            e->place = date_earlier(e->place, later->on);
    }
}

/* Within a day, entries without identifiers keep their order. Of two ends, the earlier counts. */
static bool comes_before(const struct property_entry *a, const struct property_entry *b)
{
    if (day_of_entry(a) != day_of_entry(b)) return day_of_entry(a) < day_of_entry(b);
    if (a->key[0] != 0 || b->key[0] != 0) return b->key[0] == 0;
    if (a->act != b->act) return a->act < b->act;
    if (a->act != PROPERTY_FREEZE) return strcmp(a->origin, b->origin) < 0;
    if (date_is_known(a->on) != date_is_known(b->on)) return date_is_known(b->on);
    return date_is_known(b->until) && !date_is_before(a->until, b->until) &&
           !is_same_day(a->until, b->until);
}

static void sort_entries(struct property_entries list)
{
    for (size_t i = 1; i < list.n; i++) {
        const struct property_entry e = list.all[i];
        size_t                      at = i;
        for (; at > 0 && comes_before(&e, &list.all[at - 1]); at--) list.all[at] = list.all[at - 1];
        list.all[at] = e;
    }
}

/* --- measures and sales ----------------------------------------------------------------------- */

/* Returns NULL if out of memory. A result or ruling that names no known measure is an auction. */
static struct property_measure *find_or_add_measure(struct list_builder         *x,
                                                    const struct property_entry *e)
{
    struct property_measure *known = property_measure_by_id(&x->list, e->measure);
    if (known != NULL) return known;
    const struct property_measure m = {e->measure,
                                       e->loan,
                                       e->suit,
                                       e->record,
                                       e->party,
                                       row_of(x, e->thing),
                                       e->act == PROPERTY_MEASURE ? e->measure_kind
                                                                  : MEASURE_AUCTION,
                                       .on = e->on,
                                       .until = e->until,
                                       .is_stored = e->is_stored,
                                       .key = e->key,
                                       .lifting_record = ""};
    POOL_APPEND(x->pool, x->list.measures, &m);
    return x->pool->has_failed ? NULL : &x->list.measures.all[x->list.measures.n - 1];
}

static void add_measure(struct list_builder *x, const struct property_entry *e)
{
    /* A thing that was offered again, or taken in payment, was not sold before. */
    POOL_EACH(m, x->list.measures)
        m->has_stored_end |= e->is_stored && e->measure_kind >= MEASURE_AUCTION && e->key[0] != 0 &&
                             property_measure_is_listing(m) && is_same(m->key, e->key) &&
                             is_same(m->loan, e->loan);
    struct property_measure *m = find_or_add_measure(x, e);
    if (m == NULL || m->kind != MEASURE_IN_KIND || e->is_stored) return;
    m->is_whole = e->is_whole;
    m->is_part = !e->is_whole;
}

/* A stored result belongs to the thing's last listing before it. */
static void apply_stored_result(struct list_builder *x, const struct property_entry *e)
{
    struct property_measure *last = NULL;
    const int32_t            row = row_of(x, e->thing);
    POOL_EACH(m, x->list.measures)
        if (m->is_stored && m->row == row && row != PROPERTY_NO_ROW && is_same(m->loan, e->loan) &&
            property_measure_is_listing(m) && !date_is_before(e->on, property_measure_first_day(m)))
            last = m;
    if (last == NULL) return;
    last->result = e->act == PROPERTY_SOLD ? MEASURE_IS_SOLD : MEASURE_IS_UNSOLD;
    last->ended_on = e->on;
    last->has_bid = e->act == PROPERTY_SOLD;
    last->has_stored_end |= e->act == PROPERTY_UNSOLD;
}

/* Ends the thing's listings whose day has come, and returns whether there was any. A court may list
 * a thing again on the day on which it was unsold, so that listing is spared if another has ended.
 */
static bool end_listings(struct list_builder *x, const struct property_entry *e,
                         enum measure_result result)
{
    const int32_t row = row_of(x, e->thing);
    bool          has_ended = false;
    POOL_EACH(m, x->list.measures) {
        if (m->row != row || row == PROPERTY_NO_ROW || !property_measure_is_open_listing(m) ||
            date_is_before(e->on, property_measure_first_day(m)))
            continue;
        if (is_same_day(m->on, e->on) && has_ended) continue;
        if (e->act == PROPERTY_MEASURE && is_same_day(property_measure_first_day(m), e->on))
            continue;
        m->result = result;
        m->ended_on = e->on;
        has_ended = true;
    }
    return has_ended;
}

static void apply_result(struct list_builder *x, const struct property_entry *e)
{
    const bool is_sold = e->act == PROPERTY_SOLD;
    if (end_listings(x, e, is_sold ? MEASURE_IS_OVERTAKEN : MEASURE_IS_UNSOLD) && !is_sold) return;
    struct property_measure *m = find_or_add_measure(x, e);
    if (m == NULL) return;
    m->result = is_sold ? MEASURE_IS_SOLD : MEASURE_IS_UNSOLD;
    m->ended_on = e->on;
    m->price_fen = e->fen;
    m->has_bid = is_sold;
}

/* The ruling transfers the thing, and needs no earlier step. LAW 民诉解释#491 #506 */
static void apply_ruling(struct list_builder *x, const struct property_entry *e)
{
    struct property_measure *m = find_or_add_measure(x, e);
    if (m == NULL) return;
    const bool is_first_sign = property_measure_is_listing(m) && m->result != MEASURE_IS_SOLD;
    m->ruled_on = e->on;
    m->is_whole = e->is_whole;
    m->is_part = !e->is_whole;
    if (!is_first_sign) return;
    m->result = MEASURE_IS_SOLD;
    m->ended_on = e->on;
    (void)end_listings(x, e, MEASURE_IS_OVERTAKEN);
}

static void apply_lifting(struct list_builder *x, const struct property_entry *e)
{
    struct property_measure *m = property_measure_by_id(&x->list, e->measure);
    if (m == NULL) return;
    m->has_stored_end |= e->is_stored;
    if (date_is_known(m->lifted_on)) return;
    m->lifted_on = e->on;
    m->lifting_record = e->record;
}

static bool is_result(const struct property_entry *e)
{
    return e->act == PROPERTY_SOLD || e->act == PROPERTY_UNSOLD;
}

/* A ruling or lifting finds its measure even if their days are in the wrong order. */
static void add_measures(struct list_builder *x)
{
    EACH_ENTRY(e, x)
    if (e->act == PROPERTY_MEASURE) add_measure(x, e);
    EACH_ENTRY(e, x)
    if (is_result(e) && e->is_stored) apply_stored_result(x, e);
    EACH_ENTRY(e, x)
    {
        if (e->is_stored) continue;
        if (is_result(e)) apply_result(x, e);
        if (e->act == PROPERTY_MEASURE && e->measure_kind >= MEASURE_AUCTION)
            (void)end_listings(x, e, MEASURE_IS_OVERTAKEN);
    }
    EACH_ENTRY(e, x)
    if (e->act == PROPERTY_RULED) apply_ruling(x, e);
    EACH_ENTRY(e, x)
    if (e->act == PROPERTY_LIFTED) apply_lifting(x, e);
}

/* --- how far a thing has been turned into money ----------------------------------------------- */

/* A buyer may default until the ruling. LAW 网拍规定#22 #24 */
static enum auction_step step_of_sale(const struct property_measure *m)
{
    if (date_is_known(m->ruled_on)) return m->is_whole ? AUCTION_SOLD : AUCTION_PART;
    if (date_is_known(m->lifted_on)) return AUCTION_DEFAULTED;
    return m->is_stored ? AUCTION_SOLD : AUCTION_BID;
}

static enum auction_step step_of_measure(const struct property_measure *m)
{
    const bool is_lifted = date_is_known(m->lifted_on);
    if (m->result == MEASURE_IS_SOLD) return step_of_sale(m);
    if (m->result == MEASURE_IS_UNSOLD) return AUCTION_UNSOLD;
    if (property_measure_is_listing(m))
        return is_lifted                    ? AUCTION_LIFTED
               : m->kind == MEASURE_AUCTION ? AUCTION_LISTED
                                            : AUCTION_OFFERED;
    if (is_lifted || m->kind < MEASURE_APPRAISAL) return AUCTION_ABSENT;
    return m->kind == MEASURE_APPRAISAL ? AUCTION_VALUED
           : m->is_part                 ? AUCTION_PART
                                        : AUCTION_TAKEN;
}

static struct date day_of_step(const struct property_measure *m, enum auction_step step)
{
    if (step == AUCTION_LIFTED || step == AUCTION_DEFAULTED) return m->lifted_on;
    if (step == AUCTION_LISTED) return m->until;
    if (date_is_known(m->ruled_on)) return m->ruled_on;
    return date_is_known(m->ended_on) ? m->ended_on : m->on;
}

static bool has_transferred_whole(const struct property_measure *m)
{
    return m->is_whole && step_of_measure(m) != AUCTION_ABSENT;
}

static bool is_later_step(const struct property_measure *m, const struct property_measure *last)
{
    if (last == NULL) return true;
    if (has_transferred_whole(m) != has_transferred_whole(last)) return has_transferred_whole(m);
    if (!is_same_day(m->on, last->on)) return date_is_before(last->on, m->on);
    if (m->is_stored || last->is_stored) return true;
    if (m->kind == MEASURE_APPRAISAL) return false;
    return !property_measure_is_open_listing(last) || m->result == MEASURE_IS_SOLD;
}

static void set_step(struct list_builder *x, struct property *row)
{
    const struct property_measure *last = NULL;
    PROPERTY_EACH(m, &x->list, measures, row)
        if (step_of_measure(m) != AUCTION_ABSENT && is_later_step(m, last)) last = m;
    if (last == NULL) return;
    row->auction = step_of_measure(last);
    row->auction_on = day_of_step(last, row->auction);
    PROPERTY_EACH(m, &x->list, measures, row) {
        if (property_measure_is_sale(m)) row->price_fen += m->price_fen;
        if (has_transferred_whole(last) && property_measure_is_open_listing(m))
            m->result = MEASURE_IS_OVERTAKEN;
    }
}

static void set_values(struct list_builder *x)
{
    EACH_ENTRY(e, x)
    {
        const bool is_value = e->act == PROPERTY_VALUED ||
                              (e->act == PROPERTY_MEASURE && e->measure_kind == MEASURE_APPRAISAL);
        struct property *row = is_value && e->fen > 0 ? property_by_id(&x->list, e->thing) : NULL;
        if (row != NULL) row->value_fen = e->fen;
    }
}

/* --- freezes ---------------------------------------------------------------------------------- */

static const char *id_of_freeze(const struct list_builder *x, const char *id)
{
    POOL_EACH(alias, x->aliases)
        if (is_same(alias->id, id)) return alias->same_as;
    return id;
}

static bool sets_term(const struct property_entry *e)
{
    return e->act == PROPERTY_FREEZE || e->act == PROPERTY_PROMOTED;
}

/* The entries must still be loan by loan. A stored waiver names a freeze by its key. */
static void add_freezes(struct list_builder *x)
{
    EACH_ENTRY(e, x)
    {
        const char *id = id_of_freeze(x, e->freeze);
        if (!sets_term(e)) continue;
        struct property_freeze *known = property_freeze_by_id(&x->list, id);
        if (known != NULL && e->key[0] != 0) known->key = e->key;
        if (known != NULL) continue;
        const struct property_freeze f = {
            id,      e->key[0] != 0 ? e->key : id, e->loan,      "",
            e->name, row_of(x, e->thing),          .record = "", .released_by = ""};
        POOL_APPEND(x->pool, x->list.freezes, &f);
    }
}

static void add_event(struct list_builder *x, const struct property_freeze *f,
                      const struct property_entry *e, struct loan_event event)
{
    event.on = e->on;
    event.place = date_is_known(e->on) ? (struct date){0} : e->place;
    event.asset = bytes_str(f->key);
    event.record = e->record[0] != 0 ? e->record : NULL;
    POOL_APPEND(x->pool, x->list.events, (&(struct property_event){f->loan, event}));
}

static bool is_overlong(const struct property_entry *e, enum loan_event_multiple_choice_value kind,
                        struct date previous)
{
    return date_is_known(e->on) && !e->is_from_sheet &&
           date_is_before(property_lawful_end(kind, e->on, previous), e->until);
}

/* A freeze of unknown kind is watched as the one that ends soonest. LAW 民诉解释#485 */
static void set_end(struct property_freeze *f, const struct property_entry *e)
{
    const struct date previous = f->careful;
    f->end = date_is_known(e->until) ? FREEZE_END_STATED
             : date_is_known(e->on)  ? FREEZE_END_LONGEST
                                     : FREEZE_END_UNKNOWN;
    f->until = f->careful = e->until;
    if (f->end == FREEZE_END_LONGEST)
        f->until = f->careful =
            date_of_days(asset_freeze_statutory_end_day(days_since_1970_or_zero(e->on), f->kind));
    else if (!e->is_stored && is_overlong(e, f->kind, previous))
        f->careful = property_lawful_end(f->kind, e->on, previous);
}

/* A later term ends the doubt about an earlier one's length, and a release ends all. Two ends of
 * one day may be those of two things with one name. */
static void note_doubts(struct list_builder *x, const struct property_freeze *f,
                        const struct property_entry *e)
{
    size_t kept_n = 0;
    POOL_EACH(doubt, x->list.doubts)
        if (!is_same(doubt->entry->freeze, f->id) ||
            (doubt->kind == DOUBT_TWO_ENDS && sets_term(e)))
            x->list.doubts.all[kept_n++] = *doubt;
    x->list.doubts.n = kept_n;
    if (!e->is_stored || !sets_term(e)) return;
    if (f->end == FREEZE_END_STATED && date_is_same(f->since, e->on) && date_is_known(e->until) &&
        !is_same_day(f->until, e->until))
        POOL_APPEND(x->pool, x->list.doubts, (&(struct property_doubt){DOUBT_TWO_ENDS, e}));
    else if (is_overlong(e, e->kind, f->careful))
        POOL_APPEND(x->pool, x->list.doubts, (&(struct property_doubt){DOUBT_OVERLONG, e}));
}

/* A sheet writes one freeze on each loan of its case. */
static bool repeats_term(const struct property_freeze *f, const struct property_entry *e)
{
    if (e->key[0] != 0 || e->act != PROPERTY_FREEZE || f->end == 0 || !is_same_day(f->since, e->on))
        return false;
    return f->end == FREEZE_END_STATED ? is_same_day(f->until, e->until)
                                       : f->end != FREEZE_END_RELEASED && !date_is_known(e->until);
}

static void apply_term(struct list_builder *x, struct property_freeze *f,
                       const struct property_entry *e)
{
    const bool is_promotion = e->act == PROPERTY_PROMOTED;
    const bool is_first = f->end == 0 || f->end == FREEZE_END_RELEASED;
    if (is_promotion ? f->end == FREEZE_END_RELEASED : repeats_term(f, e)) return;
    note_doubts(x, f, e);
    if (e->kind != CHOICE_NONE || e->is_stored) f->kind = e->kind;
    if (is_first || is_promotion) f->is_waiting = e->is_waiting && !is_promotion;
    if (!is_promotion || date_is_known(e->until) || !date_is_before(e->on, f->careful))
        set_end(f, e);
    if (is_same(e->loan, f->loan) && (e->suit[0] != 0 || e->is_stored)) f->suit = e->suit;
    f->since = e->on;
    f->record = e->record;
    /* An event without an end asks staff for it, which a waiting freeze may well lack. */
    const bool has_end = f->end == FREEZE_END_STATED || f->is_waiting || is_promotion;
    add_event(
        x, f, e,
        (struct loan_event){EVENT_PRESERVED, .until = has_end ? f->careful : (struct date){0},
                            .suit = bytes_str(is_promotion ? f->suit : e->suit),
                            .code = bytes_str(f->kind == CHOICE_NONE ? UNKNOWN_KIND_CODE : ""),
                            .choice = f->kind == CHOICE_NONE ? FROZEN_DEPOSIT : f->kind});
}

static bool names_freeze(const struct list_builder *x, const struct property_entry *e,
                         const struct property_freeze *f)
{
    POOL_EACH(alias, x->aliases)
        if (is_same(alias->same_as, f->id) && strstr(e->freeze, alias->id) != NULL) return true;
    return strstr(e->freeze, f->id) != NULL;
}

/* A freeze ends when its thing is sold or taken in payment. LAW 查封规定#27 */
static bool ends_freezes(const struct list_builder *x, const struct property_entry *e)
{
    if (e->act == PROPERTY_RELEASED) return true;
    const struct property_measure *m =
        e->is_whole ? property_measure_by_id(&x->list, e->measure) : NULL;
    return m != NULL && has_transferred_whole(m);
}

static void release_freezes(struct list_builder *x, const struct property_entry *e)
{
    POOL_EACH(f, x->list.freezes) {
        if (f->end == 0 || f->end == FREEZE_END_RELEASED || !names_freeze(x, e, f)) continue;
        note_doubts(x, f, e);
        f->end = FREEZE_END_RELEASED;
        f->until = e->on;
        f->careful = (struct date){0};
        f->released_by = e->record;
        add_event(x, f, e, (struct loan_event){.kind = EVENT_RELEASED});
    }
}

static void follow_freezes(struct list_builder *x)
{
    EACH_ENTRY(e, x)
    {
        struct property_freeze *f =
            sets_term(e) ? property_freeze_by_id(&x->list, id_of_freeze(x, e->freeze)) : NULL;
        if (f != NULL) apply_term(x, f, e);
        else if (e->freeze[0] != 0 && ends_freezes(x, e)) release_freezes(x, e);
    }
}

/* --- the whole list --------------------------------------------------------------------------- */

struct property_list property_list_build(struct property_entries entries, struct memory_pool *pool)
{
    struct list_builder x = {.pool = pool};
    copy_entries(&x, entries);
    add_things(&x);
    join_all_things(&x);
    add_freezes(&x);
    place_undated_freezes(&x);
    sort_entries(x.list.entries);
    add_measures(&x);
    POOL_EACH(row, x.list.rows) set_step(&x, row);
    set_values(&x);
    follow_freezes(&x);
    return x.list;
}

void property_list_add_payment(struct property_list *list, struct property_payment paid)
{
    struct property_measure *m = property_measure_by_id(list, paid.measure);
    struct property         *row =
        m != NULL ? property_by_row(list, m->row) : property_by_id(list, paid.thing);
    if (m != NULL) m->is_paid = true;
    if (row != NULL) *(paid.is_in_kind ? &row->in_kind_fen : &row->cash_fen) += paid.fen;
}
