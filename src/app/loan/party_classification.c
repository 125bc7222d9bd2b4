#include "app/loan/party_classification.h"

#include <string.h>

#include "document/imported_record.h"
#include "litigation/fixing.h"
#include "litigation/lenient_text_compare.h"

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

const struct voucher_record *party_find_signing_co_borrower(const struct loan_facts *f,
                                                            struct bytes             id_number)
{
    constexpr int64_t            day_ms = INT64_C(24) * 3600 * 1000;
    const struct voucher_record *contract = loan_first_contract(f);
    LOAN_RECORD_EACH(r, f)
        if (contract != NULL && record_is_current_and_of_kind(f, r, "loan.party") &&
            !voucher_is_imported(r) &&
            r->received_ms <= contract->received_ms + RECORDING_LATE_DAYS * day_ms &&
            bytes_eq(loan_field_value(f, r, "role"), BYTES_LIT("共同借款人")) &&
            id_numbers_match(loan_field_value(f, r, "id_number"), id_number))
            return r;
    return NULL;
}

/* --- a sole trader's operator ----------------------------------------------------------------- */

/* The records that name a person beside his number, and the shop that he acts for. */
static const struct naming_record {
    const char *kind, *name, *number, *code;
} naming_records[] = {
    {"loan.party", "person.name", "id_number", "credit_code"},
    {"identity.check", "subject.name", "subject.id_number", "subject.credit_code"},
};

static const struct naming_record *find_naming_record(const struct loan_facts     *f,
                                                      const struct voucher_record *r)
{
    for (size_t i = 0; i < COUNT_OF(naming_records); i++)
        if (record_is_current_and_of_kind(f, r, naming_records[i].kind)) return &naming_records[i];
    return NULL;
}

static bool is_same_text(struct bytes a, struct bytes b)
{
    return a.n > 0 && texts_compare_leniently(a, b) == TEXTS_SAME;
}

/* A shop can change hands, and its former operator's number must not pass to the new one. */
static bool signer_may_be_operator(const struct loan_facts *f, const struct voucher_record *shop,
                                   struct bytes signers_number)
{
    LOAN_RECORD_EACH(r, f) {
        const struct naming_record *n = find_naming_record(f, r);
        if (n == NULL) continue;
        const struct bytes name = loan_field_value(f, r, n->name);
        const bool         is_of_shop =
            is_same_text(loan_field_value(f, r, n->code), loan_field_value(f, shop, "credit_code"));
        if ((is_of_shop || is_same_text(loan_field_value(f, r, n->number), signers_number)) &&
            name.n > 0 && !is_same_text(name, loan_field_value(f, shop, "person.name")))
            return false;
    }
    return true;
}

static bool shop_signed_contract(const struct loan_facts *f, const struct voucher_record *shop,
                                 const struct voucher_record *contract)
{
    const struct bytes code = loan_field_value(f, contract, "borrower.credit_code");
    const struct bytes name = loan_field_value(f, contract, "borrower.name");
    if (!bytes_eq(loan_field_value(f, contract, "borrower.kind"), BYTES_LIT("个体工商户")))
        return false;
    if (code.n > 0) return is_same_text(code, loan_field_value(f, shop, "credit_code"));
    return is_same_text(name, loan_field_value(f, shop, "name")) ||
           is_same_text(name, loan_field_value(f, shop, "person.name"));
}

struct recorded_field party_find_operator_number(const struct loan_facts     *f,
                                                 const struct voucher_record *shop)
{
    struct recorded_field found = {shop, "id_number"};
    if (loan_field_value(f, shop, found.field).n > 0) return found;
    const struct voucher_record *contract = loan_first_contract(f);
    if (shop_signed_contract(f, shop, contract) &&
        signer_may_be_operator(f, shop, loan_field_value(f, contract, "borrower.id_number")))
        return (struct recorded_field){contract, "borrower.id_number"};
    LOAN_RECORD_EACH(r, f) {
        const struct naming_record *n = find_naming_record(f, r);
        if (n != NULL && loan_field_value(f, r, n->number).n > 0 &&
            is_same_text(loan_field_value(f, r, n->code),
                         loan_field_value(f, shop, "credit_code")) &&
            is_same_text(loan_field_value(f, r, n->name), loan_field_value(f, shop, "person.name")))
            found = (struct recorded_field){r, n->number};
    }
    return found;
}
