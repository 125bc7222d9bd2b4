/* The mobile app's endpoints for one of the customer's loans (data/api/pages/phone/loan.json). */
#pragma once
#include "api/people/customer_app_handlers.h"

/* The loan that the request's URL names, loaded for the signed-in customer, who is one of its
 * parties. */
struct customer_app_loan {
    struct customer_app_request request;
    struct loan_facts           facts;
    struct loan_customers       customers;
    uint8_t                     person[PERSON_HASH_SIZE];
    struct person_role_in_loan  customer; /* his role among them */
};
void customer_app_loan_fini(struct customer_app_loan *l);

enum loan_record_filter { RECORDS_PUBLISHED, RECORDS_ALL };
/* Opens the loan that the path names. Another person's loan gets the same refusal as one that does
 * not exist. */
enum gz_err customer_app_loan_open(const struct customer_app_context *app, struct page_call *call,
                                   enum loan_record_filter filter, struct customer_app_loan *out);

/* The handlers of the phone's loan pages. `site` is a struct customer_app_context *. */
enum gz_err customer_app_get_loan(void *site, struct page_call *call, json_t **answer);
enum gz_err customer_app_get_loan_records(void *site, struct page_call *call, json_t **answer);
enum gz_err customer_app_get_record_certificate(void *site, struct page_call *call,
                                                json_t **answer);
enum gz_err customer_app_get_record_file(void *site, struct page_call *call, json_t **answer);
enum gz_err customer_app_list_uploaded_evidence(void *site, struct page_call *call,
                                                json_t **answer);
enum gz_err customer_app_upload_evidence(void *site, struct page_call *call, json_t **answer);
