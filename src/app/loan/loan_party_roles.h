/* Who a loan's customers are, according to its corrected party records and its imported ledger. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "litigation/memory_pool.h"
#include "store/people/person_loan.h"

/* A party and his role in the loan. The texts belong to the loan's facts, and may be empty. */
struct person_role_in_loan {
    enum loan_participant_role   role;
    struct bytes                 id_number;
    const struct voucher_record *party; /* his party record, or else the ledger that names him */
    struct bytes                 role_label;
    struct bytes                 name;      /* of the party, which may be a firm */
    struct bytes                 own_name;  /* of the person, also if he represents a firm */
    struct bytes                 firm_code; /* if the party is itself a firm: its credit code */
    /* Nothing ties the loan's other records to such a party, and the ledger itself reveals a suit.
     * He therefore sees neither them nor a sum. */
    bool                         is_only_in_ledger;
};
struct loan_customers {
    struct person_role_in_loan *all; /* one for each role of each person with an identity number */
    size_t                      n;
    struct {
        struct person_role_in_loan *all;
        size_t                      n;
    } unnumbered; /* firms without a representative, and persons known only by name */
    struct memory_pool pool;
};
void        loan_customers_fini(struct loan_customers *c); /* Use with DEFER. */
/* Lists those with a party record first, and then those whom only an imported ledger names. */
enum gz_err loan_customers_read(const struct loan_facts *f, struct loan_customers *out);
/* Finds the first role of the person whose identity number has this hash. Returns false if the
 * person has none. */
bool        loan_find_person_by_id_hash(const struct bank *bank, const struct loan_facts *f,
                                        const uint8_t               id_hash[PERSON_HASH_SIZE],
                                        struct person_role_in_loan *out);

/* Takes the next loan whose parties have changed, and updates the index that maps persons to their
 * loans. Sets *did_work if it did so. While that loan has records that are not yet on the chain, it
 * waits, and so do all loans after it. */
enum gz_err loan_reindex_parties_of_next_changed_loan(const struct bank *bank, struct db *db,
                                                      bool *did_work);
