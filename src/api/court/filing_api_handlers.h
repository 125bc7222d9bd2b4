/* The handlers of the courts' filing API, one per operation. */
#pragma once
#include "api/court/filing_api_auth.h"
#include "api/court/filing_api_errors.h"

enum gz_err court_get_filing_rules(void *ctx, const struct http_request *r,
                                   struct http_reply *reply);
enum gz_err court_get_health(void *ctx, const struct http_request *r, struct http_reply *reply);
enum gz_err court_get_openapi_document(void *ctx, const struct http_request *r,
                                       struct http_reply *reply);
enum gz_err court_get_api_docs_page(void *ctx, const struct http_request *r,
                                    struct http_reply *reply);

enum gz_err court_post_sign_in_ticket(void *ctx, const struct http_request *r,
                                      struct http_reply *reply);

enum gz_err court_put_file(void *ctx, const struct http_request *r, struct http_reply *reply);
enum gz_err court_post_small_files(void *ctx, const struct http_request *r,
                                   struct http_reply *reply);
enum gz_err court_get_file(void *ctx, const struct http_request *r, struct http_reply *reply);

enum gz_err court_post_validate_filings(void *ctx, const struct http_request *r,
                                        struct http_reply *reply);
enum gz_err court_post_filings(void *ctx, const struct http_request *r, struct http_reply *reply);
enum gz_err court_post_defendant_evidence(void *ctx, const struct http_request *r,
                                          struct http_reply *reply);
enum gz_err court_post_loan_records(void *ctx, const struct http_request *r,
                                    struct http_reply *reply);
enum gz_err court_list_filings(void *ctx, const struct http_request *r, struct http_reply *reply);
enum gz_err court_get_filing(void *ctx, const struct http_request *r, struct http_reply *reply);
enum gz_err court_get_receipt_certificate(void *ctx, const struct http_request *r,
                                          struct http_reply *reply);
enum gz_err court_get_receipt_pdf(void *ctx, const struct http_request *r,
                                  struct http_reply *reply);
enum gz_err court_get_verification_report_pdf(void *ctx, const struct http_request *r,
                                              struct http_reply *reply);
