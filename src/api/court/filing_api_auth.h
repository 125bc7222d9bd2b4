/* Authenticates callers of the filing API. A request's signature is checked first, before its body
 * is read. The body's digest is checked once the body is complete. */
#pragma once
#include "api/court/filing_api_state.h"

struct filing_api_call {
    struct filing_api_state     *api_state;
    /* The database session. It is open only while a handler runs, and NULL otherwise. */
    struct db                   *db;
    struct http_signature_result signature;
    struct court_filer           filer;
    /* True if the request asks for a person's sign-in ticket. The caller must then be the court's
     * identity service, and the member `filer` is unset. */
    bool                         wants_sign_in_ticket;
    /* True if the request has been counted against the calling organisation's rate and concurrency
     * limits. */
    bool                         is_counted_in_limits;
    struct buf                   body;
    size_t        reserved_body_bytes; /* The memory reserved for the request body. */
    struct hasher hasher;
};
static inline const char *filing_api_caller_name(const struct filing_api_call *c)
{
    return c->signature.key.name;
}
void        filing_api_call_fini(struct filing_api_call *c);
/* Authenticates a request from its headers. A refusal returns GZ_OK and sets reply->status. */
enum gz_err filing_api_call_authenticate(struct filing_api_state *s, const struct http_request *r,
                                         struct http_reply *reply, struct filing_api_call *out);
/* Checks the digest of a fully received request body, and sets *out to the request's state. On a
 * refusal it returns GZ_OK, sets reply->status and leaves *out unchanged. */
enum gz_err filing_api_call_verify_body(const struct http_request *r, struct http_reply *reply,
                                        struct filing_api_call **out);
/* Closes the call's database session. Use with DEFER. */
void        filing_api_call_close_db(struct filing_api_call **c);

/* The http_upload callbacks that authenticate a request and collect its body. */
enum gz_err filing_api_body_begin(void *ctx, const struct http_request *r, struct http_reply *reply,
                                  void **state);
enum gz_err filing_api_body_add_chunk(void *state, struct bytes chunk, struct http_reply *reply);
void        filing_api_body_free(void *state);
