/* Whether a signer's certificate carries the signature: what it is for, whether it leads to a
 * trusted one over links that are strong enough, and whether it was valid when it signed. */
#pragma once
#include "base/time.h"
#include "document/signature/signature_roots.h"

enum {
    SIGNER_NAME_SIZE = 256,
    SIGNER_HASH_SIZE = 32,
    CERTIFICATE_DEPTH_MAX = 10, /* between the signer's and the trusted one */
    CERTIFICATE_CLOCK_TOLERANCE =
        300 /* seconds that a signer's clock may be behind its authority's */
};
/* Whom a certificate (X509 *) names, by whose word, and the key: SHA-256 of each. GZ_MEMORY. */
struct signer_identity {
    uint8_t subject[SIGNER_HASH_SIZE], issuer[SIGNER_HASH_SIZE], key[SIGNER_HASH_SIZE];
};
enum gz_err signer_certificate_identify(const void *x509, struct signer_identity *out);

enum certificate_use { CERTIFICATE_SIGNS_CONTRACTS, CERTIFICATE_SIGNS_TIME };
struct certificate_question {
    void                         *x509, *others; /* X509 *; STACK_OF(X509) *, what came along */
    const struct signature_roots *roots;         /* NULL: nobody is trusted */
    enum certificate_use          use;
    struct time                   latest;   /* it had signed by then: proven */
    bool                          has_time; /* when it signed, by its own word */
    struct time                   time;
};
struct certificate_answer {
    bool is_trusted;
    const char
        *why; /* static, Chinese: why it is not, or what is to be known of one that is; NULL */
};
/* A certificate that was valid at the latest time was so when it signed. One that had expired by
 * then is judged at the time that the signer states; that this is no more than its word is said. */
struct certificate_answer signer_certificate_check(const struct certificate_question *q);
/* A certificate (X509 *) signed with SM2 is checked with the usual ID from now on. */
void                      signer_certificate_prepare(void *x509);
/* The common name, or else the organisation: UTF-8, nothing hidden in it; or "". */
void                      signer_certificate_name(const void *x509, char out[SIGNER_NAME_SIZE]);
/* The key's (EVP_PKEY *) signature over the parts one after the other, with that digest
 * (EVP_MD *). SM2 has the usual ID. */
bool signer_key_verify(void *key, const void *digest, const struct bytes *parts, size_t n,
                       struct bytes signature);
