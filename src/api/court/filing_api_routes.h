/* The HTTP routes of the courts' filing API (data/api/court.openapi.json). */
#pragma once
#include "app/court/admitted_filer_keys.h"
#include "app/court/court_platform_context.h"
#include "base/embedded.h"
#include "host/http_server.h"

enum {
    COURT_THREADS = 8,
    COURT_CHUNK_MAX = 8 * 1024 * 1024, /* Bytes per upload chunk. Court rules may allow less. */
    /* Bytes per batch of filings. Court rules may allow less. */
    COURT_BATCH_MAX = 16 * 1024 * 1024,
    COURT_TICKET_MAX = 8 * 1024, /* The most bytes in a request for a sign-in ticket. */
    /* The time limit for processing one batch of filings. Filings that have not been started by
     * then are answered as busy. */
    COURT_ANSWER_MS = 50 * 1000,
};

extern const struct embedded_file court_documents[]; /* The OpenAPI document, then its HTML page. */
extern const size_t               court_documents_n;

/* The settings of the filing API. The caller owns all members, which must outlive the struct
 * filing_api_state made from them. */
struct filing_api_options {
    const struct court        *court;
    struct admitted_filer_keys filers;
    /* The signing keys of the court's identity service. It may only request tickets that sign a
     * person in to the defendants' pages. */
    struct admitted_filer_keys sign_in_ticket_requesters;
    /* The URL of the defendants' web pages, which is published with the court's filing rules; "" if
     * none. */
    const char                *defendant_pages_url;
    /* The base of the URLs that callers sign, such as "https://court.example". */
    const char                *base_url;
    /* The HTTP header in which the reverse proxy names the client's organisation; "" if none. */
    const char                *gateway_header;
};
struct filing_api_state;
enum gz_err filing_api_state_new(const struct filing_api_options *o, struct filing_api_state **out);
/* Frees the filing API's state. Close the HTTP server first. Use with DEFER. */
void        filing_api_state_free(struct filing_api_state **s);

/* The filing API's routes, for http_options. Their handlers take a struct filing_api_state * as
 * ctx. */
extern const struct http_route  court_http_routes[];
extern const size_t             court_http_routes_n;
extern const struct http_upload court_http_uploads[];
extern const size_t             court_http_uploads_n;
