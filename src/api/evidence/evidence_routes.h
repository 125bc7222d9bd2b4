/* The push API of a bank, on a listener of its own: items of evidence in, receipts and certificates
 * out. openapi.json says what each operation takes and gives; conventions in api/problem.h.
 * This listener takes unsigned requests from this machine; signed_port.h serves all others. */
#pragma once
#include "app/evidence/intake_queue.h"
#include "host/http_server.h"

#define EVIDENCE_BATCHES_PATH "/v1/evidence/batches"
#define EVIDENCE_CHECK_PATH   "/v1/evidence/check"
#define EVIDENCE_SEALED_TYPE  "application/vnd.guzheng.sealed"
#define EVIDENCE_BATCH_MAX    (UINT64_C(16) << 30) /* bytes of a body */
enum {
    EVIDENCE_LINE_MAX = 8 * 1024 * 1024,
    EVIDENCE_BODY_MAX = 64 * 1024 * 1024, /* of what is kept of it; JSON alone: JSON_ITEM_MAX */
    EVIDENCE_KEY_MAX = 255,               /* characters of an Idempotency-Key */
    EVIDENCE_DISCLOSE_MAX = 4096,         /* characters of a choice of fields */
    EVIDENCE_THREADS = 16,                /* for batches, certificates and large bodies */
    EVIDENCE_LOOPS = 2,                   /* for single items, up to where they are recorded */
};

struct evidence_site;
struct evidence_options {
    const struct bank   *bank;
    struct intake_queue *queue;
    const char          *folder;  /* where the results of a large batch wait, in no named file */
    int                  files_in_minute; /* as of strays_told_until */
    struct bytes         genesis;         /* the file */
    const struct key    *seal_key;        /* to which callers seal bodies; NULL: none */
};
enum gz_err evidence_site_new(const struct evidence_options *o, struct evidence_site **out);
void        evidence_site_free(struct evidence_site **s); /* for DEFER */
/* For intake_queue_options.answer: of the queue that the site was given. */
void        evidence_answer_posts(struct evidence_site *s, struct intake_request *const *requests,
                                  size_t n);

/* Has a gateway forwarded a request to the unsigned listener since the process started? */
bool evidence_is_forwarded(void);

/* What http_options of the listener are made of; ctx = struct evidence_site *. */
extern const struct http_route         evidence_http_routes[];
extern const size_t                    evidence_http_routes_n;
extern const struct http_upload        evidence_http_uploads[];
extern const size_t                    evidence_http_uploads_n;
