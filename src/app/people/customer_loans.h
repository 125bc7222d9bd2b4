/* The loans that a customer sees on the phone: personal loans, and loans of the firms that the
 * customer represents. The bank's app reports those firms at each sign-in. */
#pragma once
#include "app/loan/loan_party_roles.h"

struct customer_loans {
    size_t  n;
    int64_t ids[PERSON_LOANS_MAX];
};
/* Lists the customer's loans. Like customer_check_loan_access, it trusts a database index;
 * customer_find_role_in_loan confirms from the loan's parties that the customer is a party. */
enum gz_err customer_loans_list(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                struct customer_loans *out);
enum gz_err customer_check_loan_access(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                       int64_t matter_id);
/* Finds the customer's role in the loan. GZ_MISSING: neither the customer nor one of the customer's
 * firms is a party. */
enum gz_err customer_find_role_in_loan(const struct bank *bank, struct db *db,
                                       const struct loan_customers *customers,
                                       const uint8_t                person[PERSON_HASH_SIZE],
                                       struct person_role_in_loan  *out);
