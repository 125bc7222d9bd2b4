/* The bank's HTTP client for the courts' filing API. It signs requests, and classifies each
 * response as done, not done or uncertain. The caller decides what follows. */
#pragma once
#include <jansson.h>

#include "host/http_client.h"
#include "host/signer.h"
#include "litigation/filing_state_machine.h"

enum {
    COURT_KEYS_MAX = 4,
    /* Timeout of POST and PUT. The court may take 60 s for a batch of filings. */
    COURT_SEND_MS = 120 * 1000,
    COURT_ASK_MS = 30 * 1000,
    COURT_ANSWER_MAX = 64 * 1024 * 1024,
};

/* The configuration of the courts' platform. It is shared between threads, and must outlive its
 * clients. */
struct court {
    /* The URL to which requests are sent: the courts' API itself, or a gateway in front of it. */
    const char    *url;
    const char    *base;   /* the base URL agreed with the court, used in signatures */
    struct signer *signer; /* signs the bank's requests; a key with the purpose KEY_HTTP */
    size_t         receipt_keys_n, http_keys_n;
    /* The court's public keys, for its receipts and for its HTTP requests. */
    struct key     receipt_keys[COURT_KEYS_MAX], http_keys[COURT_KEYS_MAX];
};

/* One thread's HTTP client for the courts' API. Do not move or copy a client while it is open. */
struct court_client {
    const struct court *court;
    struct http_client *http;
    _Atomic bool        is_stopping; /* set by another thread to stop waiting for responses */
    /* When the current request times out, as a clock_monotonic_ms value. */
    int64_t             deadline_ms;
    unsigned            unanswered_n; /* consecutive requests without a definite response */

    /* Another client, or NULL. When its is_stopping flag is set, this client stops waiting too. */
    const struct court_client *parent;
};
enum gz_err court_client_open(const struct court *court, struct court_client *c);
void        court_client_close(struct court_client *c); /* Frees its contents. Use with DEFER. */

struct court_answer {
    enum {
        COURT_DONE,      /* success; `body` is the result */
        COURT_DENIED,    /* refused; the request had no effect */
        COURT_ABSENT,    /* The court answered 404 not_found. */
        COURT_NO_ANSWER, /* no definite response; the request may have taken effect */
    } outcome;
    /* The parsed JSON response, owned. For a refusal it is the error object, if there is one. */
    json_t    *body;
    struct buf raw;            /* The unparsed response body, owned. */
    unsigned   retry_after_s;  /* the seconds to wait, from the Retry-After header */
    int        status;         /* the HTTP status; 0: no response */
    char       error_code[64]; /* the "code" of the response's error object */
};
void court_answer_fini(struct court_answer *a); /* Frees its contents. Use with DEFER. */

/* Sends a signed POST, or a GET if media_type is NULL. `target` is the path and query. An error
 * return is a local failure, such as GZ_MEMORY or a key that cannot sign, and means that nothing
 * was sent. */
enum gz_err court_api_send_request(struct court_client *c, const char *target,
                                   const char *media_type, struct bytes body,
                                   struct court_answer *out);
/* Uploads one chunk of a file with PUT. *received is the number of bytes, from the file's start,
 * that the court has now. */
enum gz_err court_upload_file_chunk(struct court_client *c, struct hash file, uint64_t size,
                                    uint64_t offset, struct bytes chunk, struct court_answer *out,
                                    uint64_t *received);
/* Downloads a file or certificate and appends its bytes. GZ_MISSING: the court does not provide it
 * at the moment. */
enum gz_err court_download_file(struct court_client *c, const char *target, struct buf *out);
/* Downloads a filing's "receipt.pdf" or "report.pdf" and appends its bytes. GZ_MISSING: the court
 * does not provide the file at the moment. */
enum gz_err court_download_filing_pdf(struct court_client *c, const char *filing_reference,
                                      const char *pdf_name, struct buf *out);
/* Converts a refusal, a "not found" or a missing response from the court into an event for a
 * filing's state machine. */
struct filing_event filing_event_of_court_answer(const struct court_answer *a);
/* Returns true if a gateway rejected the request as too large. Nothing has reached the court
 * then. */
bool                court_gateway_rejects_size(const struct court_answer *a);
/* If retrying cannot succeed until an operator acts, returns a static message of the form
 * "cause：remedy". Otherwise returns NULL. */
const char         *court_error_message_for_operator(const struct court_answer *a);
