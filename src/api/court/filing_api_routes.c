#include "api/court/filing_api_routes.h"

#include "api/court/filing_api_handlers.h"
#include "api/route.h"

enum { SHORT_REQUEST_MAX = 4096 };

static const struct route_handler handlers[] = {
    {"GET /v1/policy", court_get_filing_rules},
    {"PUT /v1/files/{sm3*}", court_put_file},
    {"POST /v1/files", court_post_small_files},
    {"GET /v1/files/{sm3*}", court_get_file},
    {"POST /v1/check", court_post_validate_filings},
    {"POST /v1/filings", court_post_filings},
    {"POST /v1/kept", court_post_defendant_evidence},
    {"POST /v1/records", court_post_loan_records},
    {"GET /v1/filings", court_list_filings},
    {"GET /v1/filings/{reference*}", court_get_filing},
    {"GET /v1/filings/{reference*}/certificate", court_get_receipt_certificate},
    {"GET /v1/filings/{reference*}/receipt.pdf", court_get_receipt_pdf},
    {"GET /v1/filings/{reference*}/report.pdf", court_get_verification_report_pdf},
    {"GET /healthz", court_get_health},
    {"GET /openapi.json", court_get_openapi_document},
    {"GET /docs", court_get_api_docs_page},
};

/* Passes a request to its handler without checking the caller's role. Only the request's signature
 * identifies the filer, so filing_api_auth.c checks signature and role together. For an upload, it
 * does so before the body arrives. */
static enum gz_err dispatch_filing_api_request(void *ctx, const struct http_request *r,
                                               struct http_reply *reply)
{
    struct routed found;
    TRY(route_find(AT_FILING_API, r, NULL, &found));
    return route_handler_of(found.route, handlers, COUNT_OF(handlers))(ctx, r, reply);
}

const struct http_route court_http_routes[] = {
    {"GET", "/v1/policy", dispatch_filing_api_request, 0},
    {"PUT", "/v1/files/", dispatch_filing_api_request, COURT_CHUNK_MAX},
    {"POST", "/v1/files", dispatch_filing_api_request, COURT_CHUNK_MAX},
    {"GET", "/v1/files/", dispatch_filing_api_request, 0},
    {"POST", "/v1/check", dispatch_filing_api_request, COURT_BATCH_MAX},
    {"POST", "/v1/filings", dispatch_filing_api_request, COURT_BATCH_MAX},
    {"GET", "/v1/filings", dispatch_filing_api_request, 0},
    {"GET", "/v1/filings/", dispatch_filing_api_request, 0},
    {"POST", "/v1/kept", dispatch_filing_api_request, SHORT_REQUEST_MAX},
    {"POST", "/v1/records", dispatch_filing_api_request, SHORT_REQUEST_MAX},
    {"POST", "/v1/tickets", court_post_sign_in_ticket, COURT_TICKET_MAX},
    {"GET", "/healthz", dispatch_filing_api_request, 0},
    {"GET", "/openapi.json", dispatch_filing_api_request, 0},
    {"GET", "/docs", dispatch_filing_api_request, 0},
};
const size_t court_http_routes_n = COUNT_OF(court_http_routes);

const struct http_upload court_http_uploads[] = {
    {"/v1/files/", filing_api_body_begin, filing_api_body_add_chunk, filing_api_body_free, false},
    {"/v1/files", filing_api_body_begin, filing_api_body_add_chunk, filing_api_body_free, false},
    {"/v1/tickets", filing_api_body_begin, filing_api_body_add_chunk, filing_api_body_free, false},
    {"/v1/kept", filing_api_body_begin, filing_api_body_add_chunk, filing_api_body_free, false},
    {"/v1/records", filing_api_body_begin, filing_api_body_add_chunk, filing_api_body_free, false},
    {"/v1/check", filing_api_body_begin, filing_api_body_add_chunk, filing_api_body_free, false},
    {"/v1/filings", filing_api_body_begin, filing_api_body_add_chunk, filing_api_body_free, false},
};
const size_t court_http_uploads_n = COUNT_OF(court_http_uploads);
