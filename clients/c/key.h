/* SM2 and Ed25519 keys as `guzheng keygen --purpose http` writes them. */
#pragma once
#include <openssl/evp.h>

enum { GZC_SIGNATURE_SIZE = 64, GZC_DIGEST_FIELD_SIZE = 64, GZC_KEY_ID_SIZE = 160 };

struct gzc_key {
    char      id[GZC_KEY_ID_SIZE];
    bool      is_sm2;
    EVP_PKEY *pkey; /* the caller frees it */
};
[[nodiscard]] bool gzc_key_read_public(const char *vkey, struct gzc_key *out);
/* Fails unless the file holds the private half of this public key. */
[[nodiscard]] bool gzc_key_read_private(const char *path, struct gzc_key *key);
/* Writes the value of Content-Digest. */
[[nodiscard]] bool gzc_key_digest(const struct gzc_key *key, const void *body, size_t size,
                                  char out[GZC_DIGEST_FIELD_SIZE]);
[[nodiscard]] bool gzc_key_sign(const struct gzc_key *key, const char *text,
                                uint8_t out[GZC_SIGNATURE_SIZE]);
[[nodiscard]] bool gzc_key_verifies(const struct gzc_key *key, const char *text,
                                    const uint8_t signature[GZC_SIGNATURE_SIZE]);
