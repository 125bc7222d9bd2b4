/* Sorts and numbers a suit's evidence for the evidence list. */
#include "litigation/joint_exhibit.h"
#include "litigation/suit_derived_values.h"

/* Returns a key that sorts kinds of evidence in the order of the list SUIT_EXHIBIT_KINDS. The key
 * is the kind's offset in that string. */
size_t suit_exhibit_kind_sort_key(struct bytes kind)
{
    static const struct bytes kinds = BYTES_LIT(SUIT_EXHIBIT_KINDS);
    for (size_t i = 0; i + kind.n <= kinds.n; i++)
        if (memcmp(kinds.p + i, kind.p, kind.n) == 0 && (i == 0 || kinds.p[i - 1] == ' ')) return i;
    return kinds.n;
}

static const struct suit_party *find_defendant_by_name(const struct suit_facts *s,
                                                       struct bytes             name)
{
    const struct suit_party *p = s->defendants.first;
    for (size_t i = 0; i < s->defendants.n; i++)
        if (suit_party_has_name_or_label(&p[i], name)) return &p[i];
    return NULL;
}

/* The signers of a joint guarantee have the same terms, so the first stands for all. */
static const struct suit_party *find_first_signer(const struct suit_facts   *s,
                                                  const struct suit_exhibit *e)
{
    const struct suit_party *p = s->defendants.first;
    for (size_t i = 0; p != NULL && i < s->defendants.n; i++)
        if (joint_exhibit_has_signer(e, p[i].label)) return &p[i];
    return NULL;
}

static const struct suit_party *find_business_by_proprietor_name(const struct suit_facts *s,
                                                                 struct bytes             name)
{
    const struct suit_party *p = s->defendants.first;
    for (size_t i = 0; i < s->defendants.n; i++)
        if (p[i].shop_operator != NULL && bytes_eq(p[i].shop_operator->name, name)) return &p[i];
    return NULL;
}

/* Returns the name of the person who signs for a party. */
static struct bytes signer_name_of_party(const struct suit_party *p)
{
    if (p->shop_operator != NULL) return p->shop_operator->name;
    return p->head != NULL ? p->head->name : p->name;
}

/* Infers which party an exhibit is about if there is only one candidate, such as the sole guarantor
 * for a guarantee contract. */
static struct bytes infer_party_of_exhibit(const struct suit_facts *s, const struct suit_derived *d,
                                           struct bytes exhibit_kind)
{
    const struct suit_party           *party = s->defendants.first;
    const struct suit_party           *guarantor = d->guarantors.first;
    const struct suit_succession      *old = d->successions.first;
    const struct suit_collateral_item *asset = s->collateral.first;
    if (bytes_eq(exhibit_kind, BYTES_LIT("identity")) && s->defendants.n == 1) return party->name;
    if (bytes_eq(exhibit_kind, BYTES_LIT("check")) && s->defendants.n == 1)
        return signer_name_of_party(party);
    if (bytes_eq(exhibit_kind, BYTES_LIT("guarantee")) && d->guarantors.n == 1)
        return guarantor->label;
    if (bytes_eq(exhibit_kind, BYTES_LIT("security")) && s->collateral.n == 1) return asset->owner;
    if (bytes_eq(exhibit_kind, BYTES_LIT("succession")) && d->successions.n == 1 &&
        old->heirs.n == 1)
        return ((const struct suit_party *)old->heirs.first)->label;
    return (struct bytes){0};
}

/* Sorts exhibits by kind. It uses insertion sort, which keeps the given order within a kind and is
 * fast enough for these short lists. */
static void sort_exhibits_by_kind(const struct suit_exhibit *from, size_t n,
                                  struct suit_exhibit *out)
{
    for (size_t i = 0; i < n; i++) {
        size_t at = i;
        for (; at > 0 && suit_exhibit_kind_sort_key(out[at - 1].kind) >
                             suit_exhibit_kind_sort_key(from[i].kind);
             at--)
            out[at] = out[at - 1];
        out[at] = from[i];
    }
}

/* An exhibit that is about several owners has no party. It covers what they own together. */
static enum gz_err link_exhibit_to_joint_collateral(struct arena *arena, const struct suit_facts *s,
                                                    struct suit_exhibit *e)
{
    if (e->party != NULL || !bytes_eq(e->kind, BYTES_LIT("security"))) return GZ_OK;
    const struct suit_collateral_item *all = s->collateral.first;
    struct suit_collateral_item       *joint = arena_array(arena, s->collateral.n, sizeof *joint);
    if (joint == NULL) return GZ_MEMORY;
    e->things.first = joint;
    for (size_t i = 0; i < s->collateral.n; i++)
        if (bytes_eq(all[i].owner, e->about)) joint[e->things.n++] = all[i];
    return GZ_OK;
}

/* Sets which assets an exhibit about collateral covers. If its party has as many such exhibits as
 * assets, they are paired in order. Otherwise the exhibit covers all of the party's assets. */
static void link_exhibit_to_collateral(struct suit_exhibit *e, const struct suit_exhibit *all,
                                       size_t n)
{
    size_t papers = 0, before = 0;
    if (e->party == NULL || !bytes_eq(e->kind, BYTES_LIT("security"))) return;
    for (size_t i = 0; i < n; i++) {
        if (!bytes_eq(all[i].kind, e->kind) || all[i].party != e->party) continue;
        papers++;
        before += &all[i] < e;
    }
    e->things = e->party->things;
    if (papers == e->things.n)
        e->things = (struct suit_struct_array){
            (const struct suit_collateral_item *)e->things.first + before, 1};
}

static bool exhibit_has_guarantee_clause(const struct suit_exhibit *e, const struct suit_derived *d)
{
    const struct suit_party *p = d->guarantors.first;
    if (!bytes_eq(e->kind, BYTES_LIT("contract")) || e->about.n > 0) return false;
    for (size_t i = 0; i < d->guarantors.n; i++)
        if (p[i].guarantee != NULL && p[i].guarantee->in_contract) return true;
    return false;
}

enum gz_err suit_sort_and_number_exhibits(struct arena *arena, struct suit_facts *s,
                                          struct suit_derived *d)
{
    const size_t         n = s->evidence.n + s->annexes.n;
    struct suit_exhibit *list = arena_array(arena, n, sizeof *list);
    if (list == NULL) return GZ_MEMORY;
    sort_exhibits_by_kind(s->evidence.first, s->evidence.n, list);
    sort_exhibits_by_kind(s->annexes.first, s->annexes.n, list + s->evidence.n);
    for (size_t i = 0; i < n; i++) {
        struct suit_exhibit *e = &list[i];
        if (e->about.n == 0) e->about = infer_party_of_exhibit(s, d, e->kind);
        e->party = bytes_eq(e->annex, BYTES_LIT("operator"))
                       ? find_business_by_proprietor_name(s, e->about)
                       : find_defendant_by_name(s, e->about);
        if (e->party == NULL) e->party = find_first_signer(s, e);
        TRY(link_exhibit_to_joint_collateral(arena, s, e));
        e->has_guarantee = exhibit_has_guarantee_clause(e, d);
        e->number = i + 1;
        e->first_page = d->pages + 1;
        d->pages += e->pages;
        e->last_page = d->pages;
    }
    for (size_t i = 0; i < n; i++) link_exhibit_to_collateral(&list[i], list, n);
    s->evidence = (struct suit_struct_array){list, n};
    return GZ_OK;
}
