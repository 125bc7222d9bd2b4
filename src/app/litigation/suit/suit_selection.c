#include "app/litigation/suit/suit_selection.h"

#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_parties_from_records.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static bool is_sued(const struct loan_obligations *o, const struct loan_person *p)
{
    return !p->is_omitted && !p->is_only_in_contract && !loan_obligations_is_succeeded(o, p);
}

/* Tells the papers what a successor who has signed something himself has inherited besides. */
static enum gz_err state_both_grounds(const struct loan_obligations *o,
                                      const struct loan_obligation *inherited, json_t *defendant)
{
    const struct loan_obligation *guarantee =
        loan_obligations_find(o, inherited->person, GROUND_GUARANTOR);
    const bool has_two_guarantees = inherited->ground == GROUND_GUARANTOR &&
                                    guarantee != inherited && inherited->predecessor != NULL;
    const enum obligation_ground main = loan_obligations_main_ground(o, inherited->person);
    TRY(json_put(defendant, "role", json_string(loan_obligations_roles[main])));
    json_t *more =
        JSON_OBJECT_OF(PUT("debtor_role", loan_obligations_roles[inherited->ground]),
                       PUT_IF(has_two_guarantees && inherited->guarantee.json != NULL,
                              "debtor_guarantee", json_deep_copy(inherited->guarantee.json)));
    return json_object_update_new(json_object_get(defendant, "stands_for"), more) == 0 ? GZ_OK
                                                                                       : GZ_MEMORY;
}

json_t *suit_selection_defendant(const struct loan_obligations *o, const struct loan_person *p)
{
    static const char *const  of_the_loan[] = {"sued", "why", "is_mistaken", LEDGER_PARTY_KEY,
                                               FORMER_KEYS};
    DEFER(json_unref) json_t *defendant = json_deep_copy(p->details);
    bool                      has_signed = false;
    for (size_t i = 0; i < COUNT_OF(of_the_loan); i++) json_object_del(defendant, of_the_loan[i]);
    POOL_EACH(one, o->obligations) {
        if (one->person != p) continue;
        if (one->is_inherited && has_signed && state_both_grounds(o, one, defendant) != GZ_OK)
            return NULL;
        has_signed = !one->is_inherited;
        if (has_signed && one->ground == GROUND_BORROWER &&
            json_put(defendant, "role", json_string(loan_obligations_roles[one->ground])) != GZ_OK)
            return NULL;
    }
    return json_incref(defendant);
}

/* A court finds a defendant among the signers by his bare name. It must not find him in a namesake
 * who is not sued. */
static json_t *signer_json(const struct loan_obligations *o, const struct loan_obligation *one)
{
    const struct loan_person *p = one->person;
    const bool                is_omitted = !is_sued(o, p) && !loan_obligations_is_succeeded(o, p);
    return JSON_OBJECT_OF(
        PUT("role", loan_obligations_roles[one->ground]),
        PUT("name", is_sued(o, p) ? p->name : p->label), PUT("label", p->label),
        PUT_IF(one->guarantee.is_whole, "guarantee", json_deep_copy(one->guarantee.json)),
        PUT_IF(is_omitted, "is_omitted", is_omitted),
        PUT_IF(is_omitted && p->is_omitted && p->omitted_because[0] != 0, "why",
               p->omitted_because));
}

/* Whoever owes on another ground as well is listed for that one only. His collateral names him. */
static bool is_signers_own(const struct loan_obligations *o, const struct loan_obligation *one)
{
    const struct loan_person *p = one->person;
    if (one->is_inherited || p->is_mistaken || p->name[0] == 0) return false;
    return one->ground != GROUND_PROVIDER || loan_obligations_main_ground(o, p) == GROUND_PROVIDER;
}

/* Staff's files may name a predecessor whom no record knows. */
static json_t *unrecorded_signer_json(const struct loan_obligation *inherited)
{
    const json_t *named = json_object_get(inherited->person->details, "stands_for");
    return JSON_OBJECT_OF(PUT("role", loan_obligations_roles[inherited->ground]),
                          PUT("name", json_member_str(named, "name")),
                          PUT_IF(inherited->guarantee.is_whole, "guarantee",
                                 json_deep_copy(inherited->guarantee.json)));
}

static enum gz_err write_signers(const struct loan_obligations *o, json_t *suit)
{
    DEFER(json_unref) json_t *signers = json_array();
    bool                      differ_from_defendants = false, sues_borrower = false;
    POOL_EACH(one, o->obligations) {
        const struct loan_person *p = one->person;
        sues_borrower |= one->ground == GROUND_BORROWER && is_sued(o, p);
        if (one->is_inherited && one->predecessor == NULL && !p->is_omitted)
            TRY(json_append(signers, unrecorded_signer_json(one)));
        differ_from_defendants |= one->is_inherited && !p->is_omitted;
        if (!is_signers_own(o, one)) continue;
        differ_from_defendants |=
            !is_sued(o, p) || one->ground != loan_obligations_main_ground(o, p);
        TRY(json_append(signers, signer_json(o, one)));
    }
    /* Without a borrower there is no complaint, and its validation says so. */
    if (!differ_from_defendants || !sues_borrower) return GZ_OK;
    return json_put(suit, "signers", json_incref(signers));
}

static json_t *reserved_json(const struct loan_security *s)
{
    return JSON_OBJECT_OF(PUT("kind", security_wording_kinds[s->kind]),
                          PUT_IF(s->owners[0] != 0, "owner", s->owners),
                          PUT_IF(s->object[0] != 0, "object", s->object),
                          PUT_IF(s->state == SECURITY_LEFT_OUT && s->omitted_because[0] != 0, "why",
                                 s->omitted_because));
}

static enum gz_err write_securities(const struct loan_obligations *o, json_t *suit)
{
    DEFER(json_unref) json_t *claimed = json_array(), *reserved = json_array();
    bool                      has_list = false;
    POOL_EACH(s, o->securities) {
        has_list |= s->details != NULL;
        if (s->state == SECURITY_CLAIMED) TRY(json_append(claimed, json_incref(s->details)));
        if (s->state == SECURITY_LEFT_OUT || s->state == SECURITY_UNDESCRIBED)
            TRY(json_append(reserved, reserved_json(s)));
    }
    if (has_list) TRY(json_put(suit, "collateral", json_incref(claimed)));
    return json_array_size(reserved) == 0 ? GZ_OK
                                          : json_put(suit, "reserved", json_incref(reserved));
}

enum gz_err suit_selection_write(const struct loan_obligations *o, json_t *suit)
{
    json_t *defendants = json_array();
    TRY(json_put(suit, "defendants", defendants));
    POOL_EACH(p, o->persons)
        if (is_sued(o, p)) TRY(json_append(defendants, suit_selection_defendant(o, p)));
    TRY(write_signers(o, suit));
    return write_securities(o, suit);
}
