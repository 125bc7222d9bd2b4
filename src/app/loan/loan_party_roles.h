/* The people involved in a loan, according to its corrected party records. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "store/people/person_loan.h"

/* A person and that person's role in the loan. loan_read_person_role_from_party_record reads both
 * from a party record, and returns false if the record has no identity number or an unknown role.
 */
struct person_role_in_loan {
    enum loan_participant_role   role;
    struct bytes                 id_number;
    const struct voucher_record *party;
};
bool loan_read_person_role_from_party_record(const struct loan_facts     *f,
                                             const struct voucher_record *r,
                                             struct person_role_in_loan  *out);
/* Reads a firm's role in the loan from a party record. The role applies to anyone who acts for the
 * firm, so out->id_number stays empty. Returns false if the party is not a firm. */
bool loan_read_firm_role_from_party_record(const struct loan_facts     *f,
                                           const struct voucher_record *r,
                                           struct person_role_in_loan  *out);
/* Finds the first party record of the person whose identity number has this hash. Returns false if
 * the person has no role in the loan. */
bool loan_find_person_by_id_hash(const struct bank *bank, const struct loan_facts *f,
                                 const uint8_t               id_hash[PERSON_HASH_SIZE],
                                 struct person_role_in_loan *out);

/* Takes the next loan whose parties have changed, and updates the index that maps persons to their
 * loans. Sets *did_work if it did so. While that loan has records that are not yet on the chain, it
 * waits, and so do all loans after it. */
enum gz_err loan_reindex_parties_of_next_changed_loan(const struct bank *bank, struct db *db,
                                                      bool *did_work);
