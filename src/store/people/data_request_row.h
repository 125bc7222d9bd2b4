/* Customers' requests about their data. All texts are sealed under the loan's key. */
#pragma once
#include "compliance/consent_step.h"
#include "litigation/pool.h"
#include "store/people/person_loan.h"

#define DATA_REQUEST_OPEN INT64_MAX
#define DATA_REQUEST_LIST "consents" /* in store/operation/work_due.h */

struct data_request_row {
    int64_t           id, loan_id;
    uint8_t           person[PERSON_HASH_SIZE];
    enum data_wish    what;
    enum wish_outcome outcome;
    int64_t           asked_s, answered_s; /* answered_s may be DATA_REQUEST_OPEN. */
    struct bytes      sealed;
};
struct data_request_rows {
    struct pool              pool;
    struct data_request_row *all;
    size_t                   n;
};
void data_request_rows_fini(struct data_request_rows *rows);

enum data_request_filter { REQUESTS_BY_ID, REQUESTS_BY_LOAN, REQUESTS_ANSWERED_SINCE };
/* Open requests count as answered after any time. */
enum gz_err data_request_rows_read(struct db *db, enum data_request_filter by, int64_t value,
                                   struct data_request_rows *out);

/* These need a transaction. GZ_CONFLICT: the person has an open request of this kind. */
enum gz_err data_request_row_add(struct db *db, struct data_request_row *r);
/* GZ_CONFLICT: it was answered already. */
enum gz_err data_request_row_answer(struct db *db, const struct data_request_row *r);
/* Empties the rows of a loan. They stay, so that no number is used twice. */
enum gz_err data_request_rows_forget(struct db *db, int64_t loan_id);
