#include "app/litigation/suit/loan_parties.h"

#include <string.h>

#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/loan/party_classification.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum gz_err loan_parties_read(const struct bank *bank, struct db *db, const struct loan_facts *f,
                              struct loan_obligations *out)
{
    DEFER(json_unref) json_t *edits = NULL;
    TRY(suit_manual_edits_read(bank, db, f->matter_id, &edits));
    return suit_compose_obligations(f, NULL, NULL, (struct suit_staff_input){.edits = edits}, out);
}

bool loan_parties_has_unrecorded_role(const struct loan_facts *f, const struct loan_obligations *o,
                                      const struct loan_person *p)
{
    const enum obligation_ground ground = loan_obligations_main_ground(o, p);
    LOAN_RECORD_EACH(r, f) {
        if (!loan_obligations_is_record_of(f, r, p)) continue;
        const char *role = party_role_and_type_of(f, r).role;
        if (p->ledger_key[0] == 0 || ground == GROUNDS ||
            (role != NULL && strcmp(role, loan_obligations_roles[ground]) == 0))
            return false;
    }
    return true;
}

/* --- the parties as customers ----------------------------------------------------------------- */

static const struct {
    const char                *recorded;
    enum loan_participant_role role;
} person_roles[] = {
    {"企业", PERSON_OWNER},          {"小微企业", PERSON_OWNER},      {"个体工商户", PERSON_OWNER},
    {"小微企业主", PERSON_BORROWER}, {"共同借款人", PERSON_BORROWER}, {"保证人", PERSON_GUARANTOR},
    {"抵押人", PERSON_PLEDGER},      {"出质人", PERSON_PLEDGER},
};

/* Replaces *text with a copy of the first of these details that the person has. */
static void take_detail(const struct loan_person *p, const char *const *paths,
                        struct loan_customers *c, struct bytes *text)
{
    struct bytes value = {0};
    for (; value.n == 0 && *paths != NULL; paths++)
        value = json_string_bytes(json_path_get(p->details, *paths));
    if (value.n > 0) *text = bytes_str(pool_copy_string(&c->pool, value));
}

static void take_identity(const struct loan_person *p, struct loan_customers *c,
                          struct person_role_in_loan *out)
{
    static const char *const numbers[] = {"id_number", "operator/id_number", "head/id_number",
                                          NULL};
    static const char *const codes[] = {"credit_code", NULL};
    take_detail(p, numbers, c, &out->id_number);
    if (out->has_no_record || out->firm_code.n > 0) take_detail(p, codes, c, &out->firm_code);
}

/* An heir has signed nothing, and neither has somebody who was entered by mistake. */
static const struct loan_obligation *find_signed_obligation(const struct loan_obligations *o,
                                                            const struct loan_person      *p)
{
    POOL_EACH(one, o->obligations)
        if (one->person == p && !one->is_inherited && !p->is_mistaken) return one;
    return NULL;
}

static void add_customer(struct loan_customers *c, struct person_role_in_loan p)
{
    if (p.id_number.n > 0) POOL_APPEND(&c->pool, *c, &p);
    else POOL_APPEND(&c->pool, c->unnumbered, &p);
}

/* A record belongs to no person if it is another borrower's under the same contract number. Its
 * holder keeps his rights to his data. */
static void add_recorded_customer(const struct loan_facts *f, const struct loan_obligations *o,
                                  const struct voucher_record *r, struct loan_customers *c)
{
    const struct loan_person  *person = loan_obligations_person_of_record(o, f, r);
    struct person_role_in_loan p = {.id_number = loan_field_value(f, r, "id_number"),
                                    .party = r,
                                    .role_label = loan_field_value(f, r, "role"),
                                    .name = loan_field_value(f, r, "name"),
                                    .own_name = loan_field_value(f, r, "person.name")};
    for (size_t i = 0; i < COUNT_OF(person_roles); i++)
        if (bytes_eq(p.role_label, bytes_str(person_roles[i].recorded)))
            p.role = person_roles[i].role;
    if (p.role == 0 || (person != NULL && find_signed_obligation(o, person) == NULL)) return;
    if (p.own_name.n == 0) p.own_name = p.name;
    /* A firm that is merely mentioned in its owner's personal record is not a party. */
    if (p.role == PERSON_OWNER ||
        bytes_eq(loan_field_value(f, r, "id_type"), BYTES_LIT("营业执照")))
        p.firm_code = loan_field_value(f, r, "credit_code");
    if (person != NULL) take_identity(person, c, &p);
    add_customer(c, p);
}

static void add_unrecorded_customer(const struct loan_facts *f, const struct loan_obligation *own,
                                    struct loan_customers *c)
{
    static const enum loan_participant_role roles[GROUNDS] = {PERSON_BORROWER, PERSON_GUARANTOR,
                                                              PERSON_PLEDGER};
    const struct loan_person               *person = own->person;
    const struct bytes name = bytes_str(pool_copy_string(&c->pool, bytes_str(person->name)));
    struct person_role_in_loan p = {.role = roles[own->ground],
                                    .party = person->ledger_key[0] != 0
                                                 ? loan_newest_record_of_kind(f, LEDGER_KIND, 0)
                                                 : loan_contract_or_ledger(f),
                                    .role_label = bytes_str(loan_obligations_labels[own->ground]),
                                    .name = name,
                                    .own_name = name,
                                    .has_no_record = true};
    take_identity(person, c, &p);
    if (p.party != NULL) add_customer(c, p);
}

enum gz_err loan_customers_read(const struct bank *bank, struct db *db, const struct loan_facts *f,
                                struct loan_customers *out)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    TRY(loan_parties_read(bank, db, f, &o));
    LOAN_RECORD_EACH(r, f)
        if (record_is_current_and_of_kind(f, r, "loan.party")) add_recorded_customer(f, &o, r, out);
    POOL_EACH(p, o.persons) {
        const struct loan_obligation *own = find_signed_obligation(&o, p);
        if (own != NULL && !p->is_only_in_contract && loan_parties_has_unrecorded_role(f, &o, p))
            add_unrecorded_customer(f, own, out);
    }
    return pool_check_for_failed_allocation(&out->pool);
}
