/* The courts' filing interface as its filer calls it: signed requests, and of each answer whether
 * something was done, nothing was done, or nobody knows. Whoever asks decides what follows. */
#pragma once
#include <jansson.h>

#include "host/http_client.h"
#include "host/signer.h"
#include "litigation/filing_step.h"

enum {
    COURT_KEYS_MAX = 4,
    COURT_SEND_MS = 120 * 1000, /* of POST and PUT; the court answers a batch within 60 s */
    COURT_ASK_MS = 30 * 1000,
    COURT_ANSWER_MAX = 64 * 1024 * 1024,
};

/* The platform, as the configuration names it. All of it outlives its clients; shared by threads.
 */
struct court {
    const char    *url;    /* where requests go: its own, or a gateway's */
    const char    *base;   /* as agreed with the court: what is signed */
    struct signer *signer; /* KEY_HTTP */
    size_t         receipt_keys_n, http_keys_n;
    struct key     receipt_keys[COURT_KEYS_MAX], http_keys[COURT_KEYS_MAX]; /* the court's */
};

/* One thread's way to it. It stays where it is while it is open. */
struct court_client {
    const struct court *court;
    struct http_client *http;
    _Atomic bool        is_ending;   /* another thread says: no answer is waited for any more */
    int64_t             deadline_ms; /* of the request under way, clock_monotonic_ms */
    unsigned            lost_n;      /* requests in a row without a certain answer */

    const struct court_client *leader; /* NULL, or another whose is_ending holds for this one too */
};
enum gz_err court_client_open(const struct court *court, struct court_client *c);
void        court_client_close(struct court_client *c); /* for DEFER */

struct court_answer {
    enum {
        COURT_DONE,   /* body is what was asked for */
        COURT_DENIED, /* nothing was done */
        COURT_ABSENT, /* 404 not_found */
        COURT_LOST,   /* no certain answer */
    } outcome;
    json_t    *body;     /* owned; of a refusal its problem, where there is one */
    struct buf raw;      /* owned; the same as it came */
    unsigned   after_s;  /* Retry-After */
    int        status;   /* 0: none came */
    char       code[64]; /* of the problem */
};
void court_answer_fini(struct court_answer *a); /* for DEFER */

/* target: path and query. media_type NULL: GET. An error is our own (GZ_MEMORY, a key that cannot
 * sign): nothing was sent. */
enum gz_err         court_call(struct court_client *c, const char *target, const char *media_type,
                               struct bytes body, struct court_answer *out);
/* PUT of a piece of a file; *received: how many bytes from the begin the court has now. */
enum gz_err         court_put_piece(struct court_client *c, struct hash file, uint64_t size,
                                    uint64_t offset, struct bytes piece, struct court_answer *out,
                                    uint64_t *received);
/* A file or certificate as it is: GZ_MISSING, where the court does not give it out now. */
enum gz_err         court_get_raw(struct court_client *c, const char *target, struct buf *out);
/* What the answer to a sending or query means for the filing, where it is no result of its own. */
struct filing_event court_event_of(const struct court_answer *a);
/* Has a gateway on the way found the request too large? Nothing of it has reached the court. */
bool                court_gateway_refuses(const struct court_answer *a);
/* Where no later attempt will fare better until an operator acts: a static sentence for people,
 * "cause：remedy". NULL: it is no such answer. */
const char         *court_obstacle(const struct court_answer *a);
