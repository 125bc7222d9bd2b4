/* Customers' requests about their personal data. All texts are encrypted with the loan's key. */
#pragma once
#include "compliance/consent_state_machine.h"
#include "litigation/memory_pool.h"
#include "store/people/person_loan.h"

#define DATA_REQUEST_OPEN INT64_MAX
/* The name of the staff's work list for customers' personal data requests
 * (store/operation/work_item_deadline.h). */
#define DATA_REQUEST_LIST "consents"

struct personal_data_request_row {
    int64_t                            id, loan_id;
    uint8_t                            person_hash[PERSON_HASH_SIZE];
    enum personal_data_request_type    type;
    enum personal_data_request_outcome outcome;
    int64_t      requested_s, answered_s; /* answered_s is DATA_REQUEST_OPEN until answered. */
    struct bytes encrypted_texts;
};
struct personal_data_request_rows {
    struct memory_pool                pool;
    struct personal_data_request_row *all;
    size_t                            n;
};
void personal_data_request_rows_fini(struct personal_data_request_rows *rows);

enum personal_data_request_filter { REQUESTS_BY_ID, REQUESTS_BY_LOAN, REQUESTS_ANSWERED_SINCE };
/* Reads the requests that match a filter. REQUESTS_ANSWERED_SINCE also matches all open
 * requests. */
enum gz_err personal_data_requests_read(struct db *db, enum personal_data_request_filter filter,
                                        int64_t                            filter_value,
                                        struct personal_data_request_rows *out);

/* Stores a customer's request about their data. GZ_CONFLICT: the person already has an open request
 * of this kind. This function and those below require a transaction. */
enum gz_err personal_data_request_insert(struct db *db, struct personal_data_request_row *r);
/* Stores the answer to a customer's data request. GZ_CONFLICT: the request was already answered. */
enum gz_err personal_data_request_store_answer(struct db                              *db,
                                               const struct personal_data_request_row *r);
/* Erases the content of a loan's requests. The rows remain, so that no ID is reused. */
enum gz_err data_request_rows_forget(struct db *db, int64_t loan_id);
