/* A loan's parties as the phone, the consents and the safeguards see them. They are read by
 * litigation/suit/loan_parties.h. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "litigation/memory_pool.h"
#include "store/people/person_loan.h"

/* A party and his role in the loan. The texts may be empty, and belong to the loan's facts or to
 * the list of its customers. */
struct person_role_in_loan {
    enum loan_participant_role   role;
    struct bytes                 id_number;
    const struct voucher_record *party; /* his party record, or else the ledger or the contract */
    struct bytes                 role_label;
    struct bytes                 name;      /* of the party, which may be a firm */
    struct bytes                 own_name;  /* of the person, also if he represents a firm */
    struct bytes                 firm_code; /* if the party is itself a firm: its credit code */
    /* Only an imported ledger or an edit names him. Nothing ties the loan's records to such a
     * party, and the ledger itself reveals a suit. He therefore sees neither them nor a sum. */
    bool                         has_no_record;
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
void loan_customers_fini(struct loan_customers *c); /* Use with DEFER. */
/* Returns the first role of the person whose identity number has this hash, or NULL. */
const struct person_role_in_loan *loan_customers_find(const struct bank           *bank,
                                                      const struct loan_customers *c,
                                                      const uint8_t id_hash[PERSON_HASH_SIZE]);
