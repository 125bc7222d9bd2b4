/* A CMS signature (RFC 5652), detached, over bytes in two parts; or a time stamp's token, which
 * holds them. RSA, ECDSA, and SM2 with SM3 (GB/T 32918.2, the usual ID), which the library cannot
 * check as CMS by itself; also in the form of GM/T 0010, or an electronic seal. */
#pragma once
#include "base/time.h"
#include "document/signature/signer_certificate.h"

enum { CMS_SIZE_MAX = 512 * 1024, CMS_SIGNER_SIZE = SIGNER_NAME_SIZE, CMS_ALGORITHM_SIZE = 48 };

/* The worse, the greater. */
enum cms_state {
    CMS_VALID,       /* and its certificate leads to a trusted one */
    CMS_UNTRUSTED,   /* valid, its certificate does not, or is for something else */
    CMS_UNSUPPORTED, /* it cannot be judged here: form or algorithm */
    CMS_INVALID      /* it is not the signature of these bytes */
};
struct cms_question {
    struct bytes                  cms;        /* DER or BER; anything may fill up what follows */
    struct bytes                  head, tail; /* what it covers, in this order */
    const struct signature_roots *roots;      /* NULL: nobody is trusted */
    struct time                   now;
    bool                          has_time; /* when it was signed, where the CMS does not say */
    struct time                   time;
    bool                          has_proof; /* it was there by then: a time stamp beside it */
    struct time                   proof;
    bool                          is_token; /* of RFC 3161; then time is the token's */
};
struct cms_answer {
    enum cms_state state;
    const char    *why; /* static, Chinese; of a valid one what is to be known, else NULL */
    char           signer[CMS_SIGNER_SIZE]; /* common name, UTF-8, nothing hidden in it; or "" */
    char           algorithm[CMS_ALGORITHM_SIZE]; /* "RSA-2048 SHA-256"; or "" */
    bool           has_time;
    struct time    time; /* as the signer states it; else as a time stamp proves it */

    struct signer_identity identity; /* of one that is valid, trusted or not */
};
/* Certificates are judged as signer_certificate.h says; a signature's own time stamp counts where
 * its authority leads to a root. GZ_MEMORY. */
enum gz_err cms_signature_check(const struct cms_question *q, struct cms_answer *out);
/* What a token of RFC 3161 holds (TSTInfo), in DER; is_token's head. GZ_MALFORMED: it is none. */
enum gz_err cms_token_content(struct bytes cms, struct buf *out);
