/* One person in one loan, with the consents that this person has given. The UI and the validation
 * of incoming records read the consents from the same table, so they always agree. */
#pragma once
#include "app/loan/loan_party_roles.h"
#include "app/privacy/privacy_request_context.h"
#include "compliance/consent_state_machine.h"
#include "litigation/memory_pool.h"

struct granted_consent {
    const struct voucher_record *record;
    enum agreement               agreement;
    enum consent_grant_state     state;
    struct date                  from, until, withdrawn_on; /* A date with year 0 is not set. */
};
struct data_subject {
    const struct loan_facts   *loan; /* The person's loan. This struct does not own it. */
    struct loan_customers      customers;
    struct person_role_in_loan party; /* one of them */
    uint8_t                    person_hash[PERSON_HASH_SIZE];
    struct bytes               name, firm, credit_code; /* firm and credit_code may be empty. */
    bool               has_ambiguous_borrower; /* The loan's records name more than one borrower. */
    struct memory_pool pool;
    struct {
        struct granted_consent *all;
        size_t                  n;
    } grants; /* the person's consents, in the order in which they were recorded */
};
void        data_subject_fini(struct data_subject *s);
/* Reads the person with this hash. GZ_MISSING: the person has no role in the loan. */
enum gz_err data_subject_read(const struct privacy_request_context *x,
                              const struct loan_facts *loan, const uint8_t person[PERSON_HASH_SIZE],
                              struct data_subject *out);
/* Reads the data and consents of the loan's nth person in record order, counting from 1. */
enum gz_err data_subject_read_nth_person_of_loan(const struct privacy_request_context *x,
                                                 const struct loan_facts *loan, uint64_t number,
                                                 struct data_subject *out);

/* Returns the person's newest consent to this agreement that is in force, or else the newest in any
 * state, or else NULL. */
const struct granted_consent *data_subject_latest_consent(const struct data_subject *s,
                                                          enum agreement             a);
bool                          agreement_concerns_company(enum agreement a);
/* Returns whether the person can give this consent. Consent on behalf of a company needs a company,
 * which a guarantor, for example, may not have. */
bool         data_subject_may_consent_to(const struct data_subject *s, enum agreement a);
struct bytes data_subject_contract_no(const struct data_subject *s);

/* The word by which a page names the person whom it has shown. */
struct data_subject_key {
    char text[2 * ENTRY_ID_SIZE];
};
struct data_subject_key data_subject_key_of(const struct data_subject *s);
