#include "app/loan/party_classification.h"

#include <string.h>

static const struct {
    /* Each row maps a role in the bank's records to the role in a suit and to the type of party
     * (person, firm or sole trader). If `kind` is NULL, the type is inferred from the party's
     * record. */
    const char *recorded, *role, *kind;
} roles[] = {
    {"企业", "borrower", "firm"},
    {"小微企业", "borrower", "firm"},
    {"个体工商户", "borrower", "trader"},
    {"小微企业主", "borrower", "person"},
    {"共同借款人", "borrower", NULL},
    {"保证人", "guarantor", NULL},
    {"抵押人", "owner", NULL},
    {"出质人", "owner", NULL},
};

/* Returns whether another party has the same credit code under another name. The code then does not
 * belong to this party. */
static bool does_other_party_have_same_credit_code(const struct loan_facts     *f,
                                                   const struct voucher_record *party)
{
    const struct bytes code = loan_field_value(f, party, "credit_code");
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (record_is_current_and_of_kind(f, r, "loan.party") &&
            bytes_eq(loan_field_value(f, r, "credit_code"), code) &&
            !bytes_eq(loan_field_value(f, r, "name"), loan_field_value(f, party, "name")))
            return true;
    }
    return false;
}

static bool is_natural_person_record(const struct loan_facts *f, const struct voucher_record *party)
{
    const struct bytes name = loan_field_value(f, party, "name"),
                       head = loan_field_value(f, party, "person.name"),
                       firm = loan_field_value(f, party, "enterprise.name");
    if (head.n > 0) return bytes_eq(name, head);
    if (firm.n > 0) return !bytes_eq(name, firm);
    return !bytes_eq(loan_field_value(f, party, "id_type"), BYTES_LIT("营业执照")) &&
           does_other_party_have_same_credit_code(f, party);
}

static const char *infer_person_firm_or_trader(const struct loan_facts     *f,
                                               const struct voucher_record *party)
{
    const struct bytes code = loan_field_value(f, party, "credit_code");
    if (code.n == 0 || is_natural_person_record(f, party)) return "person";
    return bytes_starts(code, BYTES_LIT("92")) ? "trader" : "firm";
}

struct party_role_and_type party_role_and_type_of(const struct loan_facts     *f,
                                                  const struct voucher_record *party)
{
    const struct bytes role = loan_field_value(f, party, "role");
    for (size_t i = 0; i < COUNT_OF(roles); i++) {
        if (!bytes_eq(role, bytes_str(roles[i].recorded))) continue;
        const char *kind = roles[i].kind;
        return (struct party_role_and_type){
            roles[i].role, kind != NULL ? kind : infer_person_firm_or_trader(f, party),
            kind != NULL};
    }
    return (struct party_role_and_type){.kind = infer_person_firm_or_trader(f, party)};
}

struct bytes party_id_or_credit_code(const struct loan_facts *f, const struct voucher_record *party)
{
    const struct bytes id = loan_field_value(f, party, "id_number"),
                       code = loan_field_value(f, party, "credit_code");
    const bool         is_person = strcmp(party_role_and_type_of(f, party).kind, "person") == 0;
    return code.n > 0 && (!is_person || id.n == 0) ? code : id;
}
