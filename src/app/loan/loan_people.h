/* Who has a part in a loan, as the records of its parties say it after their corrections. */
#pragma once
#include "app/loan/loan_facts.h"
#include "store/people/person_loan.h"

/* id_number: whose. False: the record names no person, or a role that is none. */
struct loan_person {
    enum person_role             role;
    struct bytes                 id_number;
    const struct voucher_record *party;
};
bool loan_person_of(const struct loan_facts *f, const struct voucher_record *r,
                    struct loan_person *out);
/* The same for whoever acts for a firm, so id_number stays empty. False: the party is no firm. */
bool loan_firm_of(const struct loan_facts *f, const struct voucher_record *r,
                  struct loan_person *out);
/* The person with this hash: his first record. False: he has no part in it. */
bool loan_person_find(const struct bank *bank, const struct loan_facts *f,
                      const uint8_t person[PERSON_HASH_SIZE], struct loan_person *out);

/* The next loan with news of its parties goes into the index of person_loan.h, whole. *did: there
 * was one. A loan whose records the courts have not cosigned yet waits, and those behind it. */
enum gz_err loan_people_index(const struct bank *bank, struct db *db, bool *did);
