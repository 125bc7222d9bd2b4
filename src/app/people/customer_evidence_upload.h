/* Records evidence that a customer uploads. The customer's phone has encrypted the file with the
 * court's public key, so the bank cannot read it. */
#pragma once
#include "app/kept_holder.h"
#include "app/loan/loan_party_roles.h"

enum { DEPOSITS_PER_PERSON_MAX = 50 }; /* The most files that one person may upload for one loan. */

/* Returns the court's public encryption key, from the filing rules that the bank last fetched from
 * the court. GZ_MISSING: those rules contain no such key. */
enum gz_err customer_evidence_get_court_public_key(struct db *db, struct key *out);
bool        is_evidence_uploaded_by_customer(const struct loan_facts          *f,
                                             const struct person_role_in_loan *customer,
                                             const struct voucher_record      *r);

struct customer_evidence_upload {
    const struct bank                *bank;
    struct db                        *db;
    /* The loan's records, including those that are not yet on the chain. */
    const struct loan_facts          *facts;
    const struct person_role_in_loan *customer;
    const char                       *title; /* The file's title, which may be "". */
    struct bytes                      encrypted_file;
    struct time                       now;
};
/* Records the encrypted file, unless the same bytes are already recorded. Every refusal has a
 * sentence in *why. */
enum gz_err customer_evidence_record_upload(const struct customer_evidence_upload *k,
                                            struct buf                            *why);
