/* Who asks: the signature of a request is checked before anything else, and before its body is
 * read; the body's digest once it is whole. */
#pragma once
#include "api/court/court_site.h"

struct court_call {
    struct court_site    *site;
    struct db            *db; /* while it is worked on; else NULL */
    struct http_signature signature;
    struct court_filer    filer;
    bool          wants_ticket; /* the caller must be the identity service, and has no `filer` */
    bool          has_begun;    /* it counts for the filer's limits */
    struct buf    body;
    size_t        kept; /* what the body may take, of all that are received */
    struct hasher hasher;
};
static inline const char *court_caller(const struct court_call *c)
{
    return c->signature.key.name;
}
void        court_call_fini(struct court_call *c); /* for DEFER */
/* Of a request without a body. Where it is refused, the reply is set. */
enum gz_err court_call_open(struct court_site *s, const struct http_request *r,
                            struct http_reply *reply, struct court_call *out);
/* Of one whose body has come whole: its digest is checked. Likewise. */
enum gz_err court_call_resume(const struct http_request *r, struct http_reply *reply,
                              struct court_call **out);
void        court_call_rest(struct court_call **c); /* for DEFER: ends its session */

/* Bodies (http_upload). */
enum gz_err court_body_open(void *ctx, const struct http_request *r, struct http_reply *reply,
                            void **state);
enum gz_err court_body_take(void *state, struct bytes piece, struct http_reply *reply);
void        court_body_close(void *state);
