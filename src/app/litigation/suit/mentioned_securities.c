#include "app/litigation/suit/mentioned_securities.h"

#include <string.h>

#include "app/loan/conflicting_borrowers.h"
#include "app/loan/party_classification.h"
#include "app/record/robot_collected_data.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/namesake_party_labels.h"

static bool is_own_record(const struct loan_facts *f, const struct voucher_record *r,
                          const char *kind)
{
    return record_is_current_and_of_kind(f, r, kind) && !record_names_conflicting_borrower(f, r);
}

static bool is_real(const struct loan_security *s)
{
    return s->state != SECURITY_REPLACED && s->state != SECURITY_MISTAKEN;
}

/* Whoever leaves a person out of the suit leaves out what he provided, for the same reason. */
static void add_undescribed(enum loan_security_kind kind, struct bytes owner,
                            const struct loan_person *provider, struct loan_obligations *o)
{
    const bool                 is_omitted = provider != NULL && provider->is_omitted;
    const struct loan_security s = {kind, is_omitted ? SECURITY_LEFT_OUT : SECURITY_UNDESCRIBED,
                                    .owners = pool_copy_string(&o->pool, owner), .object = "",
                                    .omitted_because = is_omitted ? provider->omitted_because : ""};
    if (provider == NULL || !provider->is_mistaken) POOL_APPEND(&o->pool, o->securities, &s);
}

/* --- providers without collateral ------------------------------------------------------------- */

static bool is_owned_by(const struct loan_security *s, struct bytes name, struct bytes number)
{
    struct bytes rest = bytes_str(s->owners);
    if (bytes_eq(rest, name)) return true;
    for (struct bytes owner; security_wording_take_owner(&rest, &owner);)
        if (texts_compare_leniently(name, owner) == TEXTS_SAME ||
            party_label_matches(owner, name, number))
            return true;
    return false;
}

static void add_for_providers_record(const struct loan_facts *f, const struct voucher_record *r,
                                     enum loan_security_kind kind, struct loan_obligations *o)
{
    const struct bytes        number = party_id_or_credit_code(f, r);
    const struct loan_person *provider = NULL;
    POOL_EACH(p, o->persons)
        if (loan_obligations_is_record_of(f, r, p)) provider = p;
    const struct bytes name =
        provider != NULL ? bytes_str(provider->name) : loan_field_value(f, r, "name");
    POOL_EACH(s, o->securities)
        if (is_real(s) && s->kind == kind &&
            (is_owned_by(s, name, number) ||
             is_owned_by(s, voucher_recorded(r, BYTES_LIT("name")), number)))
            return;
    add_undescribed(kind, provider != NULL ? bytes_str(provider->label) : name, provider, o);
}

static void add_for_provider_entered_by_staff(const struct loan_person *p,
                                              struct loan_obligations  *o)
{
    POOL_EACH(s, o->securities)
        if (is_real(s) && is_owned_by(s, bytes_str(p->name), bytes_str(p->key))) return;
    add_undescribed(SECURED_OTHERWISE, bytes_str(p->label), p, o);
}

static void add_for_providers(const struct loan_facts *f, struct loan_obligations *o)
{
    LOAN_RECORD_EACH(r, f) {
        if (!is_own_record(f, r, "loan.party")) continue;
        const struct bytes role = loan_field_value(f, r, "role");
        if (bytes_eq(role, BYTES_LIT("抵押人")))
            add_for_providers_record(f, r, SECURED_BY_MORTGAGE, o);
        if (bytes_eq(role, BYTES_LIT("出质人")))
            add_for_providers_record(f, r, SECURED_BY_PLEDGE, o);
    }
    POOL_EACH(one, o->obligations)
        if (one->ground == GROUND_PROVIDER && !one->is_inherited)
            add_for_provider_entered_by_staff(one->person, o);
}

/* --- guarantors whom only a contract names ---------------------------------------------------- */

/* Whoever is known only as a borrower or a provider still has a guarantee to be described. */
static bool is_known_guarantor(const struct loan_facts *f, const struct loan_obligations *o,
                               struct bytes name)
{
    POOL_EACH(p, o->persons)
        if (texts_compare_leniently(bytes_str(p->name), name) != TEXTS_DIFFER &&
            (p->is_mistaken || loan_obligations_find(o, p, GROUND_GUARANTOR) != NULL))
            return true;
    LOAN_RECORD_EACH(r, f)
        if (bytes_eq(r->kind, BYTES_LIT("loan.party")) &&
            bytes_eq(loan_field_value(f, r, "role"), BYTES_LIT("保证人")) &&
            bytes_eq(voucher_recorded(r, BYTES_LIT("name")), name))
            return true;
    POOL_EACH(s, o->securities)
        if (s->kind == SECURED_BY_GUARANTEE && bytes_eq(bytes_str(s->owners), name)) return true;
    return false;
}

static struct bytes take_name(struct bytes *rest)
{
    static const char *const separators[] = {"、", "，", ",", "；", ";", "/", " "};
    const struct bytes       all = *rest;
    for (size_t n = 0; n < all.n; n++)
        for (size_t k = 0; k < COUNT_OF(separators); k++) {
            if (!bytes_starts(bytes_slice(all, n, all.n), bytes_str(separators[k]))) continue;
            *rest = bytes_slice(all, n + strlen(separators[k]), all.n);
            return bytes_slice(all, 0, n);
        }
    rest->n = 0;
    return all;
}

static bool names_somebody(struct bytes text)
{
    static const char *const nobody[] = {"", "无", "暂无", "没有", "不适用", "-", "--", "—", "——"};
    for (size_t i = 0; i < COUNT_OF(nobody); i++)
        if (bytes_eq(text, bytes_str(nobody[i]))) return false;
    return true;
}

static void add_for_named_guarantors(const struct loan_facts *f, struct bytes names,
                                     struct loan_obligations *o)
{
    if (is_known_guarantor(f, o, names)) return; /* One name may contain a separator. */
    while (names.n > 0) {
        const struct bytes name = take_name(&names);
        if (names_somebody(name) && !is_known_guarantor(f, o, name))
            add_undescribed(SECURED_BY_GUARANTEE, name, NULL, o);
    }
}

/* --- kinds that only an overview names -------------------------------------------------------- */

static bool has_kind(const struct loan_obligations *o, enum loan_security_kind kind)
{
    POOL_EACH(s, o->securities)
        if (s->kind == kind && is_real(s)) return true;
    POOL_EACH(one, o->obligations)
        if (kind == SECURED_BY_GUARANTEE && one->ground == GROUND_GUARANTOR &&
            !one->person->is_mistaken)
            return true;
    return false;
}

/* A security of unstated kind may be any that the text does not name besides. */
static bool has_kind_beyond(const struct loan_obligations *o, const struct security_overview *said)
{
    for (enum loan_security_kind kind = 0; kind < SECURED_OTHERWISE; kind++) {
        const bool may_be_meant = kind != SECURED_BY_GUARANTEE || !said->mentions_collateral;
        if (may_be_meant && !said->mentions[kind] && has_kind(o, kind)) return true;
    }
    return false;
}

static void add_for_overview(struct security_overview said, struct loan_obligations *o)
{
    if (has_kind_beyond(o, &said)) said.mentions[SECURED_OTHERWISE] = false;
    for (enum loan_security_kind kind = 0; kind < SECURED_KINDS; kind++)
        if (said.mentions[kind] && !has_kind(o, kind))
            add_undescribed(kind, (struct bytes){0}, NULL, o);
}

struct security_overview mentioned_securities_of_contracts(const struct loan_facts *f)
{
    struct security_overview all = {0};
    LOAN_RECORD_EACH(r, f) {
        if (!is_own_record(f, r, "loan.contract")) continue;
        const struct security_overview one =
            security_wording_read(loan_field_value(f, r, "guarantee"));
        for (size_t kind = 0; kind < SECURED_KINDS; kind++)
            all.mentions[kind] |= one.mentions[kind];
        all.mentions_collateral |= one.mentions_collateral;
        all.is_complete |= one.is_complete;
    }
    all.is_complete &= !all.mentions[SECURED_OTHERWISE];
    return all;
}

void mentioned_securities_add(const struct loan_facts *f, const json_t *collected,
                              struct loan_obligations *o)
{
    const json_t *ledger =
        collected_first_item_of_type(json_object_get(collected, "cards"), CARD_LOAN);
    add_for_providers(f, o);
    LOAN_RECORD_EACH(r, f)
        if (is_own_record(f, r, "loan.contract"))
            add_for_named_guarantors(f, loan_field_value(f, r, "guarantor.name"), o);
    add_for_overview(mentioned_securities_of_contracts(f), o);
    if (ledger != NULL)
        add_for_overview(
            security_wording_read(bytes_str(collected_item_get_value(ledger, "担保种类"))), o);
}
