/* When each customer was sent the notice of the exit, and when it reached them. Every person with a
 * part in a loan is a customer, also one who came after the plan. `person` is a hash of
 * PERSON_HASH_SIZE bytes, or NULL for everybody. Functions that write need a transaction. */
#pragma once
#include "compliance/procedure.h"
#include "store/people/person_loan.h"

enum gz_err exit_customers_count(struct db *db, const uint8_t *person, struct exit_roll *out);
/* An earlier day stays. */
enum gz_err exit_customers_set_sent(struct db *db, const uint8_t *person, int64_t day);
enum gz_err exit_customers_set_told(struct db *db, const uint8_t *person, int64_t day,
                                    int64_t sent_until);
enum gz_err exit_customers_clear(struct db *db);
/* Removes those who have no other loan. Call it before person_loan_remove. */
enum gz_err exit_customers_forget(struct db *db, int64_t matter_id);
