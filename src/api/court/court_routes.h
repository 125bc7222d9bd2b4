/* The courts' filing interface (data/api/court.openapi.json) over HTTP. */
#pragma once
#include "app/court/admission.h"
#include "app/court/court.h"
#include "base/embedded.h"
#include "host/http_server.h"

enum {
    COURT_THREADS = 8,
    COURT_CHUNK_MAX = 8 * 1024 * 1024,  /* bytes; the rules of receiving may say less */
    COURT_BATCH_MAX = 16 * 1024 * 1024, /* likewise */
    COURT_TICKET_MAX = 8 * 1024,        /* bytes of a request for a ticket */
    COURT_ANSWER_MS = 50 * 1000,        /* lines of a batch that are not begun by then are busy */
};

extern const struct embedded_file court_documents[]; /* the description, then the page of it */
extern const size_t               court_documents_n;

/* Everything is the caller's and outlives the site. */
struct court_options {
    const struct court *court;
    struct admissions   admissions;
    struct admissions   identity_keys;  /* may ask for tickets, and for nothing else */
    const char         *party_url;      /* published with the rules; "": none */
    const char         *base;           /* of the signatures' addresses: "https://court.example" */
    const char         *gateway_header; /* in which the gateway names the client's organisation;
                                           "": it does not */
};
struct court_site;
enum gz_err court_site_new(const struct court_options *o, struct court_site **out);
void        court_site_free(struct court_site **s); /* for DEFER; after the server was closed */

/* For http_options, with the site as ctx. */
extern const struct http_route  court_http_routes[];
extern const size_t             court_http_routes_n;
extern const struct http_upload court_http_uploads[];
extern const size_t             court_http_uploads_n;
