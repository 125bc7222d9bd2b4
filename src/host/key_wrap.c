#include "host/key_wrap.h"

#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <stdlib.h>

#include "base/wiped_buf.h"
#include "host/file.h"

enum { PEM_MAX = 16 * 1024 };

struct unwrap_key {
    EVP_PKEY *secret;
    uint8_t   point[KEY_PUBLIC_MAX];
};

static void free_public_key(EVP_PKEY **p)
{
    EVP_PKEY_free(*p);
}

static void free_pkey_ctx(EVP_PKEY_CTX **c)
{
    EVP_PKEY_CTX_free(*c);
}

static enum gz_err import_sm2_public_key(const struct key *k, EVP_PKEY **out)
{
    DEFER(free_pkey_ctx) EVP_PKEY_CTX *c = EVP_PKEY_CTX_new_from_name(NULL, "SM2", NULL);
    char                               group[] = "SM2";
    uint8_t                            point[KEY_PUBLIC_MAX];
    memcpy(point, k->public_key, sizeof point);
    OSSL_PARAM params[] = {
        OSSL_PARAM_construct_utf8_string(OSSL_PKEY_PARAM_GROUP_NAME, group, 0),
        OSSL_PARAM_construct_octet_string(OSSL_PKEY_PARAM_PUB_KEY, point, sizeof point),
        OSSL_PARAM_construct_end()};
    if (c == NULL || EVP_PKEY_fromdata_init(c) != 1) return GZ_MEMORY;
    return EVP_PKEY_fromdata(c, out, EVP_PKEY_PUBLIC_KEY, params) == 1 ? GZ_OK : GZ_MALFORMED;
}

enum gz_err key_wrap(const struct key *to, struct bytes secret, struct buf *out)
{
    DEFER(free_public_key) EVP_PKEY *point = NULL;
    uint8_t                          wrapped[KEY_WRAP_MAX];
    size_t                           n = sizeof wrapped;
    assert(secret.n > 0 && secret.n <= KEY_WRAP_SECRET_MAX);
    if (to->purpose != KEY_BACKUP) return GZ_MALFORMED;
    TRY(import_sm2_public_key(to, &point));
    DEFER(free_pkey_ctx) EVP_PKEY_CTX *c = EVP_PKEY_CTX_new_from_pkey(NULL, point, NULL);
    if (c == NULL || EVP_PKEY_encrypt_init(c) != 1 ||
        EVP_PKEY_encrypt(c, wrapped, &n, secret.p, secret.n) != 1)
        return GZ_MEMORY;
    return buf_add(out, (struct bytes){wrapped, n});
}

static enum gz_err extract_public_key(struct unwrap_key *k)
{
    size_t n = 0;
    if (k->secret == NULL || !EVP_PKEY_is_a(k->secret, "SM2")) return GZ_MALFORMED;
    const int got = EVP_PKEY_get_octet_string_param(k->secret, OSSL_PKEY_PARAM_PUB_KEY, k->point,
                                                    sizeof k->point, &n);
    return got == 1 && n == sizeof k->point ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err decode_private_key(struct bytes pem, struct unwrap_key *k)
{
    char no_passphrase[] = ""; /* Stops OpenSSL from prompting for a passphrase. */
    BIO *bio = BIO_new_mem_buf(pem.p, (int)pem.n);
    if (bio == NULL) return GZ_MEMORY;
    k->secret = PEM_read_bio_PrivateKey(bio, NULL, NULL, no_passphrase);
    BIO_free(bio);
    return extract_public_key(k);
}

enum gz_err unwrap_key_open(const char *path, struct unwrap_key **out)
{
    DEFER(wiped_buf_fini) struct buf           pem = {0};
    DEFER(unwrap_key_close) struct unwrap_key *k = calloc(1, sizeof *k);
    if (k == NULL) return GZ_MEMORY;
    /* Growing the buffer later would leave copies of the key in freed memory. */
    TRY(buf_reserve(&pem, PEM_MAX));
    const enum gz_err e = file_read(path, PEM_MAX, &pem);
    TRY(e == GZ_LIMIT ? GZ_MALFORMED : e);
    TRY(decode_private_key(buf_bytes(&pem), k));
    *out = k;
    k = NULL;
    return GZ_OK;
}

enum gz_err unwrap_key_from_private_scalar(const uint8_t       scalar[UNWRAP_SCALAR_SIZE],
                                           struct unwrap_key **out)
{
    /* Builds a DER ECPrivateKey (RFC 5915) on the SM2 curve. OpenSSL derives the public key. */
    const struct bytes head = BYTES_LIT("\x30\x31\x02\x01\x01\x04\x20");
    const struct bytes curve = BYTES_LIT("\xa0\x0a\x06\x08\x2a\x81\x1c\xcf\x55\x01\x82\x2d");
    DEFER(wiped_buf_fini) struct buf           der = {0};
    DEFER(unwrap_key_close) struct unwrap_key *k = calloc(1, sizeof *k);
    if (k == NULL) return GZ_MEMORY;
    TRY(buf_reserve(&der, head.n + UNWRAP_SCALAR_SIZE + curve.n));
    TRY(buf_add(&der, head));
    TRY(buf_add(&der, (struct bytes){scalar, UNWRAP_SCALAR_SIZE}));
    TRY(buf_add(&der, curve));
    const uint8_t *next = der.p;
    k->secret = d2i_AutoPrivateKey(NULL, &next, (long)der.n);
    TRY(extract_public_key(k));
    *out = k;
    k = NULL;
    return GZ_OK;
}

void unwrap_key_close(struct unwrap_key **k)
{
    if (*k == NULL) return;
    EVP_PKEY_free((*k)->secret);
    free(*k);
    *k = NULL;
}

bool unwrap_key_matches_public(const struct unwrap_key *k, const struct key *public_half)
{
    return bytes_eq(BYTES_OF(k->point),
                    (struct bytes){public_half->public_key, public_half->public_n});
}

enum gz_err key_unwrap(const struct unwrap_key *k, struct bytes wrapped, uint8_t *secret, size_t n)
{
    DEFER(free_pkey_ctx) EVP_PKEY_CTX *c = EVP_PKEY_CTX_new_from_pkey(NULL, k->secret, NULL);
    uint8_t                            plain[KEY_WRAP_MAX];
    size_t                             plain_n = sizeof plain;
    if (c == NULL || EVP_PKEY_decrypt_init(c) != 1) return GZ_MEMORY;
    if (wrapped.n == 0 || wrapped.n > KEY_WRAP_MAX) return GZ_MISMATCH;
    const bool is_open =
        EVP_PKEY_decrypt(c, plain, &plain_n, wrapped.p, wrapped.n) == 1 && plain_n == n;
    if (is_open) memcpy(secret, plain, n);
    explicit_bzero(plain, sizeof plain);
    return is_open ? GZ_OK : GZ_MISMATCH;
}
