/* Stores when each customer was sent the notice that the bank is shutting down the service, and
 * when it arrived. Every participant in a loan counts as a customer, even one who joined after the
 * shutdown was planned. person_hash has PERSON_HASH_SIZE bytes, or is NULL for everybody. Functions
 * that write require a transaction. */
#pragma once
#include "compliance/procedure.h"
#include "store/people/person_loan.h"

enum gz_err count_customers_by_shutdown_notice_state(struct db *db, const uint8_t *person_hash,
                                                     struct shutdown_notice_counts *out);
/* Counts the loans that have no customer, so that no notice can reach their parties. */
enum gz_err exit_customers_count_loans_without(struct db *db, int64_t *n);
/* Records the day on which a customer was sent the notice that the bank is ending this service. A
 * day of sending or delivery that is already stored is never overwritten. */
enum gz_err service_shutdown_notice_mark_sent(struct db *db, const uint8_t *person_hash,
                                              int64_t day);
enum gz_err service_shutdown_notice_mark_delivered(struct db *db, const uint8_t *person_hash,
                                                   int64_t day, int64_t latest_sent_day);
enum gz_err shutdown_notices_delete_all(struct db *db);
/* Deletes the service shutdown notices of this loan's customers who have no other loan. Call it
 * before person_loan_remove. */
enum gz_err exit_customers_forget(struct db *db, int64_t matter_id);
