/* The loans that a customer sees on the phone: his own, and those of the firms for which the bank's
 * app said at his latest entry that he acts. */
#pragma once
#include "app/loan/loan_people.h"

struct customer_loans {
    size_t  n;
    int64_t ids[PERSON_LOANS_MAX];
};
/* Both ask only the indexes. customer_find_party has the last word. */
enum gz_err customer_loans_list(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                struct customer_loans *out);
enum gz_err customer_loan_check(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                int64_t matter_id);
/* GZ_MISSING: neither he nor one of his firms is a party. */
enum gz_err customer_find_party(const struct bank *bank, struct db *db, const struct loan_facts *f,
                                const uint8_t person[PERSON_HASH_SIZE], struct loan_person *out);
