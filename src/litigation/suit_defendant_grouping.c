/* Fills in the derived fields of a suit's defendants, and groups the defendants as borrowers,
 * guarantors and successors. */
#include "litigation/namesake_party_labels.h"
#include "litigation/security_wording.h"
#include "litigation/suit_derived_values.h"

static bool amounts_are_equal(struct money a, struct money b)
{
    return money_cmp(a, b) == 0;
}

static struct bytes credit_code_or_id_of_party(const struct suit_party *p)
{
    return p->credit_code.n > 0 ? p->credit_code : p->id_number;
}

bool suit_party_has_name_or_label(const struct suit_party *p, struct bytes text)
{
    return bytes_eq(p->name, text) ||
           party_label_matches(text, p->name, credit_code_or_id_of_party(p));
}

size_t suit_count_parties_with_name(const struct suit_facts *s, struct bytes text)
{
    const struct suit_party *all = s->defendants.first;
    size_t                   n = 0;
    for (size_t i = 0; i < s->defendants.n; i++) n += suit_party_has_name_or_label(&all[i], text);
    return n;
}

static enum gz_err set_party_display_label(struct arena *arena, const struct suit_facts *s,
                                           struct suit_party *p)
{
    const struct suit_party    *all = s->defendants.first;
    struct namesake_label_input own = {p->name, credit_code_or_id_of_party(p), 0};
    for (size_t i = 0; i < s->defendants.n; i++)
        lengthen_id_suffix_to_distinguish_namesake(&own, all[i].name,
                                                   credit_code_or_id_of_party(&all[i]));
    const struct party_namesake_suffix mark = party_namesake_suffix_of(&own);
    const size_t                       n = strlen(mark.text);
    p->label = p->name;
    if (n == 0) return GZ_OK;
    uint8_t *label = arena_alloc(arena, p->name.n + n + 1);
    if (label == NULL) return GZ_MEMORY;
    memcpy(label, p->name.p, p->name.n);
    memcpy(label + p->name.n, mark.text, n + 1);
    p->label = (struct bytes){label, p->name.n + n};
    return GZ_OK;
}

static bool is_only_party_called(const struct suit_facts *s, const struct suit_party *p,
                                 struct bytes text)
{
    return suit_party_has_name_or_label(p, text) && suit_count_parties_with_name(s, text) == 1;
}

static bool is_among_owners(const struct suit_facts *s, const struct suit_party *p,
                            struct bytes owners)
{
    if (is_only_party_called(s, p, owners)) return true;
    for (struct bytes one; security_wording_take_owner(&owners, &one);)
        if (is_only_party_called(s, p, one)) return true;
    return false;
}

static enum gz_err collect_collateral_of_party(struct arena *arena, const struct suit_facts *s,
                                               struct suit_party *p)
{
    const struct suit_collateral_item *from = s->collateral.first;
    struct suit_collateral_item       *assets = arena_array(arena, s->collateral.n, sizeof *assets);
    if (assets == NULL) return GZ_MEMORY;
    p->things = (struct suit_struct_array){assets, 0};
    for (size_t i = 0; i < s->collateral.n; i++)
        if (is_among_owners(s, p, from[i].owner)) assets[p->things.n++] = from[i];
    return GZ_OK;
}

/* LAW 民诉解释#59: if a sole proprietorship's licence has no trade name, its proprietor is the
 * defendant. */
static void replace_business_with_proprietor(struct suit_party *p)
{
    p->is_person = true;
    p->name = p->shop_operator->name;
    p->id_number = p->shop_operator->id_number;
    p->people = p->shop_operator->people;
    p->address = p->shop_operator->address;
}

/* Only what a successor has not signed himself is limited to an estate. Without `own_role`, the
 * guarantee of a borrower's successor is his own. LAW 民法典#1161 */
static void mark_inherited_grounds(struct suit_party *p)
{
    const struct bytes borrower = BYTES_LIT("borrower");
    const bool has_own_guarantee = p->own_role.n > 0 ? bytes_eq(p->own_role, BYTES_LIT("guarantor"))
                                                     : bytes_eq(p->role, borrower);
    if (p->stands_for == NULL) return;
    p->inherits_debt = bytes_eq(p->role, borrower) && !bytes_eq(p->own_role, borrower);
    p->inherits_guarantee = p->guarantee != NULL && !has_own_guarantee;
}

static enum gz_err fill_derived_defendant_fields(struct arena *arena, struct suit_facts *s)
{
    const struct suit_party *from = s->defendants.first;
    struct suit_party       *parties = arena_array(arena, s->defendants.n, sizeof *parties);
    if (parties == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < s->defendants.n; i++) {
        struct suit_party *p = &parties[i];
        *p = from[i];
        p->is_person = bytes_eq(p->kind, BYTES_LIT("person"));
        mark_inherited_grounds(p);
        if (p->name.n == 0 && p->shop_operator != NULL) replace_business_with_proprietor(p);
    }
    s->defendants.first = parties;
    for (size_t i = 0; i < s->defendants.n; i++) {
        TRY(set_party_display_label(arena, s, &parties[i]));
        TRY(collect_collateral_of_party(arena, s, &parties[i]));
    }
    return GZ_OK;
}

/* --- grouping the defendants ------------------------------------------------------------------ */

static bool is_borrower(const struct suit_party *p)
{
    return bytes_eq(p->role, BYTES_LIT("borrower"));
}
static bool is_guarantor(const struct suit_party *p)
{
    return p->guarantee != NULL;
}
static bool is_natural_person(const struct suit_party *p)
{
    return p->is_person;
}
static bool is_firm(const struct suit_party *p)
{
    return !p->is_person;
}

static enum gz_err filter_defendants(struct arena *arena, const struct suit_facts *s,
                                     bool (*is_wanted)(const struct suit_party *),
                                     struct suit_struct_array *out)
{
    const struct suit_party *from = s->defendants.first;
    struct suit_party       *list = arena_array(arena, s->defendants.n, sizeof *list);
    if (list == NULL) return GZ_MEMORY;
    *out = (struct suit_struct_array){list, 0};
    for (size_t i = 0; i < s->defendants.n; i++)
        if (is_wanted(&from[i])) list[out->n++] = from[i];
    return GZ_OK;
}

/* Appends the party `p` to `members`. On first use, allocates the array *storage with space for
 * `capacity` parties. */
static enum gz_err append_party_to_group(struct arena *arena, const struct suit_party *p,
                                         size_t capacity, struct suit_struct_array *members,
                                         struct suit_party **storage)
{
    if (*storage == NULL) *storage = arena_array(arena, capacity, sizeof **storage);
    if (*storage == NULL) return GZ_MEMORY;
    (*storage)[members->n++] = *p;
    members->first = *storage;
    return GZ_OK;
}

static bool has_terms_of(const struct suit_guarantors *group, const struct suit_guarantee *g)
{
    return bytes_eq(group->mode, g->mode) && amounts_are_equal(group->max, g->max) &&
           group->lacks_max == g->lacks_max;
}

static bool inherit_one_guarantee(const struct suit_party *a, const struct suit_party *b)
{
    return a->inherits_guarantee && b->inherits_guarantee &&
           bytes_eq(a->stands_for->name, b->stands_for->name);
}

/* Guarantors in one claim seem to share its maximum, as only the successors of one guarantor do.
 * LAW 民法典#690 */
bool suit_guarantor_may_join_claim(const struct suit_guarantors *group, const struct suit_party *p)
{
    const bool has_maximum = group->lacks_max || money_fen(group->max) > 0;
    return !has_maximum || inherit_one_guarantee(group->members.first, p);
}

/* A suit of an earlier wording reads as it was filed. */
static bool belongs_in_claim(const struct suit_facts *s, const struct suit_guarantors *group,
                             const struct suit_party *p)
{
    if (!has_terms_of(group, p->guarantee)) return false;
    return s->wording == 0 || suit_guarantor_may_join_claim(group, p);
}

static enum gz_err group_guarantors_by_terms(struct arena *arena, const struct suit_facts *s,
                                             struct suit_derived *d)
{
    const struct suit_party *from = d->guarantors.first;
    const size_t             n = d->guarantors.n;
    struct suit_guarantors  *groups = arena_array(arena, n, sizeof *groups);
    struct suit_party      **storage = arena_array(arena, n, sizeof *storage);
    if (groups == NULL || storage == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        const struct suit_guarantee *g = from[i].guarantee;
        size_t                       k = 0;
        while (k < d->guarantees.n && !belongs_in_claim(s, &groups[k], &from[i])) k++;
        if (k == d->guarantees.n) d->guarantees.n++;
        groups[k].at = g->at;
        groups[k].mode = g->mode;
        groups[k].max = g->max;
        groups[k].lacks_max = g->lacks_max;
        TRY(append_party_to_group(arena, &from[i], n, &groups[k].members, &storage[k]));
    }
    d->guarantees.first = groups;
    return GZ_OK;
}

static bool share_one_maximum(const struct suit_collateral_item *a,
                              const struct suit_collateral_item *b)
{
    return a->is_max_shared && b->is_max_shared && amounts_are_equal(a->max, b->max) &&
           bytes_eq(a->owner, b->owner) && bytes_eq(a->kind, b->kind) &&
           bytes_eq(a->registered, b->registered) && date_is_same(a->signed_on, b->signed_on) &&
           date_is_same(a->fixed_on, b->fixed_on);
}

static enum gz_err append_object(struct arena *arena, struct bytes object, struct bytes *list)
{
    const struct bytes separator = BYTES_LIT("、");
    const size_t       n = list->n + separator.n + object.n;
    uint8_t           *all = arena_alloc(arena, n + 1);
    if (all == NULL) return GZ_MEMORY;
    memcpy(all, list->p, list->n);
    memcpy(all + list->n, separator.p, separator.n);
    memcpy(all + n - object.n, object.p, object.n);
    *list = (struct bytes){all, n};
    return GZ_OK;
}

/* Things under one maximum are claimed together, or each would get all of it. LAW 民法典#420 */
static enum gz_err group_collateral_by_maximum(struct arena *arena, const struct suit_facts *s,
                                               struct suit_derived *d)
{
    const struct suit_collateral_item *from = s->collateral.first;
    struct suit_collateral_item       *groups = arena_array(arena, s->collateral.n, sizeof *groups);
    if (groups == NULL) return GZ_MEMORY;
    d->priorities.first = groups;
    for (size_t i = 0; i < s->collateral.n; i++) {
        size_t k = 0;
        while (k < d->priorities.n && !share_one_maximum(&groups[k], &from[i])) k++;
        if (k == d->priorities.n) groups[d->priorities.n++] = from[i];
        else TRY(append_object(arena, from[i].object, &groups[k].object));
    }
    return GZ_OK;
}

static enum gz_err group_successors_by_debtor(struct arena *arena, const struct suit_facts *s,
                                              struct suit_derived *d)
{
    const struct suit_party *from = s->defendants.first;
    const size_t             n = s->defendants.n;
    struct suit_succession  *groups = arena_array(arena, n, sizeof *groups);
    struct suit_party      **storage = arena_array(arena, n, sizeof *storage);
    if (groups == NULL || storage == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        const struct suit_predecessor *old = from[i].stands_for;
        size_t                         k = 0;
        if (old == NULL) continue;
        while (k < d->successions.n &&
               (!bytes_eq(groups[k].name, old->name) || !bytes_eq(groups[k].why, old->why)))
            k++;
        if (k == d->successions.n) {
            d->successions.n++;
            groups[k] = (struct suit_succession){old->at, old->name, old->why, old->on, {0}};
        }
        TRY(append_party_to_group(arena, &from[i], n, &groups[k].heirs, &storage[k]));
    }
    d->successions.first = groups;
    return GZ_OK;
}

/* Returns the name of the dead borrower if all defendants sued as borrowers are that person's
 * heirs; otherwise an empty text. LAW 民法典#1161: heirs are liable up to what they inherit. */
static struct bytes deceased_borrower_name(const struct suit_derived *d)
{
    const struct suit_party *p = d->borrowers.first;
    struct bytes             estate = {0};
    for (size_t i = 0; i < d->borrowers.n; i++) {
        const struct suit_predecessor *old = p[i].stands_for;
        if (!p[i].inherits_debt || !bytes_eq(old->why, BYTES_LIT("died"))) return (struct bytes){0};
        if (i > 0 && !bytes_eq(old->name, estate)) return (struct bytes){0};
        estate = old->name;
    }
    return estate;
}

/* A borrower who has died since the service was served himself. */
static bool was_served_on_successors(const struct suit_derived *d)
{
    const struct suit_party *p = d->borrowers.first;
    if (d->complaint_served_on.year == 0) return false;
    for (size_t i = 0; i < d->borrowers.n; i++)
        if (!p[i].inherits_debt || p[i].stands_for->on.year == 0 ||
            date_to_days(p[i].stands_for->on) > date_to_days(d->complaint_served_on))
            return false;
    return d->borrowers.n > 0;
}

static enum gz_err filter_signers(struct arena *arena, const struct suit_facts *s, const char *role,
                                  struct suit_struct_array *out)
{
    const struct suit_party *from = s->signers.first;
    struct suit_party       *list = arena_array(arena, s->signers.n, sizeof *list);
    if (list == NULL) return GZ_MEMORY;
    *out = (struct suit_struct_array){list, 0};
    for (size_t i = 0; i < s->signers.n; i++) {
        if (!bytes_eq(from[i].role, bytes_str(role))) continue;
        list[out->n] = from[i];
        if (from[i].label.n == 0) list[out->n].label = from[i].name;
        out->n++;
    }
    return GZ_OK;
}

/* A suit lists its signers only if they are not its defendants. Earlier releases listed none, and
 * their complaints name a successor's predecessor. */
static enum gz_err list_signers(struct arena *arena, const struct suit_facts *s,
                                struct suit_derived *d)
{
    d->signed_borrowers = d->borrowers;
    d->signed_guarantors = d->guarantors;
    if (s->signers.n == 0) return GZ_OK;
    TRY(filter_signers(arena, s, "borrower", &d->signed_borrowers));
    return filter_signers(arena, s, "guarantor", &d->signed_guarantors);
}

enum gz_err suit_derive_and_group_defendants(struct arena *arena, struct suit_facts *s,
                                             struct suit_derived *d)
{
    TRY(fill_derived_defendant_fields(arena, s));
    TRY(filter_defendants(arena, s, is_borrower, &d->borrowers));
    TRY(filter_defendants(arena, s, is_guarantor, &d->guarantors));
    TRY(filter_defendants(arena, s, is_natural_person, &d->persons));
    TRY(filter_defendants(arena, s, is_firm, &d->firms));
    TRY(list_signers(arena, s, d));
    TRY(group_guarantors_by_terms(arena, s, d));
    TRY(group_collateral_by_maximum(arena, s, d));
    TRY(group_successors_by_debtor(arena, s, d));
    d->estate = deceased_borrower_name(d);
    d->served_on_successors = was_served_on_successors(d);
    return GZ_OK;
}
