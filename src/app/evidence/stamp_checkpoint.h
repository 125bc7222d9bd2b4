/* Have the newest checkpoint stamped by an authority outside of the consortium (RFC 3161), so that
 * its time stands also for those who trust none of the members. */
#pragma once
#include "app/bank.h"
#include "host/http_client.h"

struct stamping {
    const char                   *url;
    const struct signature_roots *roots; /* of the authority; nothing else is stored */
    struct http_client           *http;
};
/* GZ_MISSING: nothing new, or nothing that is certain to be kept yet. GZ_IO: no answer.
 * GZ_DENIED: it refuses. GZ_MISMATCH: its token does not prove it. The last two add the reason to
 * *why. */
enum gz_err stamp_checkpoint(const struct bank *bank, struct db *db, const struct stamping *s,
                             struct buf *why);
/* Its exchange with the authority alone, with the same errors: the token is appended. */
enum gz_err stamp_digest(enum suite suite, const struct stamping *s, const struct hash *digest,
                         struct buf *token, struct buf *why);
