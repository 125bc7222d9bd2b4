/* Time stamps of an authority (RFC 3161; GM/T 0033, whose tokens are signed with SM2 in the form of
 * GM/T 0010): what it is asked, and what its token says of a digest. */
#pragma once
#include "core/verify.h"
#include "document/signature/cms_signature.h"

enum { TIMESTAMP_TOKEN_MAX = 64 * 1024 };

/* TimeStampReq for a digest of this suite; the authority's certificate is to come along. */
enum gz_err timestamp_request(enum suite suite, const struct hash *digest, uint64_t nonce,
                              struct buf *out);
/* The token in a TimeStampResp; lives with it. GZ_MALFORMED: it is none. GZ_MISSING: the authority
 * refuses. */
enum gz_err timestamp_response(struct bytes answer, struct bytes *token);
/* Appends, in Chinese, why the authority refuses in this TimeStampResp. */
enum gz_err timestamp_refusal_describe(struct bytes answer, struct buf *out);

struct timestamp {
    enum timestamp_state state;
    char                 authority[CMS_SIGNER_SIZE]; /* as in its certificate; or "" */
    struct time          time;                       /* that it states */
    uint64_t             nonce;                      /* 0: it has none, or another form */
};
/* now: for certificates; a token of the past is judged at its own time. GZ_MEMORY. */
enum gz_err timestamp_check(struct bytes token, enum suite suite, const struct hash *digest,
                            const struct signature_roots *roots, struct time now,
                            struct timestamp *out);
/* Likewise, of bytes in two parts, with whatever digest the authority was asked for:
 * TIMESTAMP_BROKEN where that is too weak. */
enum gz_err timestamp_check_parts(struct bytes token, struct bytes head, struct bytes tail,
                                  const struct signature_roots *roots, struct time now,
                                  struct timestamp *out);
