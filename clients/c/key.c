#include "key.h"

#include <errno.h>
#include <fcntl.h>
#include <openssl/ec.h>
#include <openssl/pem.h>
#include <string.h>
#include <unistd.h>

#include "guzheng_client.h"

enum { HALF = GZC_SIGNATURE_SIZE / 2, DER_MAX = 80, SM2_POINT_SIZE = 65, ED25519_SIZE = 32 };
enum { NAME_SIZE_MAX = 128, OWNER_ONLY = 0600 };

static const char sm2_type[] = "\377sm2-sm3/http/v1", ed25519_type[] = "\377ed25519/http/v1";
static const char sm2_user[] = "1234567812345678";

static EVP_PKEY *read_sm2_point(uint8_t *point)
{
    char          group[] = "SM2";
    OSSL_PARAM    parts[] = {OSSL_PARAM_utf8_string("group", group, sizeof group - 1),
                             OSSL_PARAM_octet_string("pub", point, SM2_POINT_SIZE), OSSL_PARAM_END};
    EVP_PKEY     *key = NULL;
    EVP_PKEY_CTX *ctx = EVP_PKEY_CTX_new_from_name(NULL, group, NULL);
    if (ctx != NULL && EVP_PKEY_fromdata_init(ctx) == 1)
        (void)EVP_PKEY_fromdata(ctx, &key, EVP_PKEY_PUBLIC_KEY, parts);
    EVP_PKEY_CTX_free(ctx);
    return key;
}

bool gzc_key_read_public(const char *vkey, struct gzc_key *out)
{
    uint8_t     typed[128] = {0};
    const char *first = vkey == NULL ? NULL : strchr(vkey, '+');
    const char *second = first == NULL ? NULL : strchr(first + 1, '+');
    *out = (struct gzc_key){0};
    if (second == NULL || second - vkey >= GZC_KEY_ID_SIZE || strlen(second) > sizeof typed ||
        EVP_DecodeBlock(typed, (const uint8_t *)second + 1, (int)strlen(second + 1)) < 0)
        return false;
    memcpy(out->id, vkey, (size_t)(second - vkey));
    out->is_sm2 = memcmp(typed, sm2_type, sizeof sm2_type) == 0;
    if (out->is_sm2) out->pkey = read_sm2_point(typed + sizeof sm2_type);
    if (memcmp(typed, ed25519_type, sizeof ed25519_type) == 0)
        out->pkey = EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, NULL, typed + sizeof ed25519_type,
                                                ED25519_SIZE);
    return out->pkey != NULL;
}

bool gzc_key_read_private(const char *path, struct gzc_key *key)
{
    BIO       *file = path == NULL ? NULL : BIO_new_file(path, "r");
    EVP_PKEY  *pair = file == NULL ? NULL : PEM_read_bio_PrivateKey(file, NULL, NULL, NULL);
    const bool matches = pair != NULL && EVP_PKEY_eq(pair, key->pkey) == 1;
    BIO_free(file);
    EVP_PKEY_free(key->pkey);
    key->pkey = pair;
    return matches;
}

static const char *write_public_line(const EVP_PKEY *pair, const char *name, char *vkey)
{
    static const char letters[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-";
    const size_t n = strlen(name);
    if (n == 0 || n > NAME_SIZE_MAX || strspn(name, letters) != n)
        return "the name must be 1 to 128 letters, digits, dots, hyphens or underscores";
    const bool sm2 = pair != NULL && EVP_PKEY_is_a(pair, "SM2");
    if (!sm2 && (pair == NULL || !EVP_PKEY_is_a(pair, "ED25519")))
        return "the file holds no unencrypted SM2 or Ed25519 private key";
    /* The key's ID is a hash of the name, a line feed, the type and the public key. */
    uint8_t      named[NAME_SIZE_MAX + 1 + sizeof sm2_type + SM2_POINT_SIZE], id[EVP_MAX_MD_SIZE];
    size_t       size = 0;
    const size_t head = 1 + (size_t)snprintf((char *)named, sizeof named, "%s\n%s", name,
                                             sm2 ? sm2_type : ed25519_type);
    if (!EVP_PKEY_get_octet_string_param(pair, sm2 ? "encoded-pub-key" : "pub", named + head,
                                         SM2_POINT_SIZE, &size) ||
        !EVP_Digest(named, head + size, id, NULL, sm2 ? EVP_sm3() : EVP_sha256(), NULL))
        return "this OpenSSL cannot use the key";
    const int at =
        snprintf(vkey, GZC_VKEY_SIZE, "%s+%02x%02x%02x%02x+", name, id[0], id[1], id[2], id[3]);
    EVP_EncodeBlock((uint8_t *)vkey + at, named + n + 1, (int)(head + size - n - 1));
    return NULL;
}

const char *gzc_public_line(const char *key_file, const char *name, char vkey[GZC_VKEY_SIZE])
{
    char no_password[] = ""; /* keeps OpenSSL from asking at the terminal */
    BIO *file = BIO_new_file(key_file, "r");
    if (file == NULL) return "the key file is missing or unreadable";
    EVP_PKEY   *pair = PEM_read_bio_PrivateKey(file, NULL, NULL, no_password);
    const char *why = write_public_line(pair, name, vkey);
    EVP_PKEY_free(pair);
    BIO_free(file);
    return why;
}

static const char *create_key_file(const char *path, const EVP_PKEY *pair)
{
    const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, OWNER_ONLY);
    if (fd < 0)
        return errno == EEXIST ? "the key file exists and was not changed: choose another name"
                               : "the key file cannot be created: check its folder";
    BIO       *file = BIO_new_fd(fd, BIO_NOCLOSE);
    const bool is_written = file != NULL &&
                            PEM_write_bio_PrivateKey(file, pair, NULL, NULL, 0, NULL, NULL) == 1 &&
                            fsync(fd) == 0;
    BIO_free(file);
    if (close(fd) == 0 && is_written) return NULL;
    (void)unlink(path);
    return "the key file cannot be written: check its disk";
}

const char *gzc_generate_key(const char *key_file, const char *name, const char *suite,
                             char vkey[GZC_VKEY_SIZE])
{
    const bool sm2 = strcmp(suite, "gm") == 0;
    if (!sm2 && strcmp(suite, "intl") != 0) return "the suite must be gm or intl";
    EVP_PKEY *pair = EVP_PKEY_Q_keygen(NULL, NULL, sm2 ? "SM2" : "ED25519");
    if (pair == NULL) return "this OpenSSL cannot make keys of the suite";
    const char *why = write_public_line(pair, name, vkey);
    if (why == NULL) why = create_key_file(key_file, pair);
    EVP_PKEY_free(pair);
    return why;
}

bool gzc_key_digest(const struct gzc_key *key, const void *body, size_t size,
                    char out[GZC_DIGEST_FIELD_SIZE])
{
    uint8_t digest[32], text[45];
    if (!EVP_Digest(body, size, digest, NULL, key->is_sm2 ? EVP_sm3() : EVP_sha256(), NULL))
        return false;
    EVP_EncodeBlock(text, digest, sizeof digest);
    (void)snprintf(out, GZC_DIGEST_FIELD_SIZE, "%s=:%s:", key->is_sm2 ? "sm3" : "sha-256", text);
    return true;
}

/* OpenSSL writes and reads SM2 signatures in DER, and the protocol has r and s side by side. */
static bool from_der(const uint8_t *der, size_t size, uint8_t *out)
{
    ECDSA_SIG *pair = d2i_ECDSA_SIG(NULL, &der, (long)size);
    const bool ok = pair != NULL && BN_bn2binpad(ECDSA_SIG_get0_r(pair), out, HALF) == HALF &&
                    BN_bn2binpad(ECDSA_SIG_get0_s(pair), out + HALF, HALF) == HALF;
    ECDSA_SIG_free(pair);
    return ok;
}

static int to_der(const uint8_t *signature, uint8_t *der)
{
    ECDSA_SIG *pair = ECDSA_SIG_new();
    BIGNUM    *r = BN_bin2bn(signature, HALF, NULL), *s = BN_bin2bn(signature + HALF, HALF, NULL);
    int        size = 0;
    if (pair != NULL && ECDSA_SIG_set0(pair, r, s)) {
        size = i2d_ECDSA_SIG(pair, &der);
    } else {
        BN_free(r);
        BN_free(s);
    }
    ECDSA_SIG_free(pair);
    return size;
}

static bool set_sm2_user(EVP_MD_CTX *ctx)
{
    return EVP_PKEY_CTX_set1_id(EVP_MD_CTX_get_pkey_ctx(ctx), sm2_user, sizeof sm2_user - 1) == 1;
}

bool gzc_key_sign(const struct gzc_key *key, const char *text, uint8_t out[GZC_SIGNATURE_SIZE])
{
    uint8_t     der[DER_MAX];
    const bool  sm2 = key->is_sm2;
    size_t      size = sm2 ? sizeof der : GZC_SIGNATURE_SIZE;
    EVP_MD_CTX *ctx = EVP_MD_CTX_new();
    const bool  ok =
        ctx != NULL &&
        EVP_DigestSignInit_ex(ctx, NULL, sm2 ? "SM3" : NULL, NULL, NULL, key->pkey, NULL) == 1 &&
        (!sm2 || set_sm2_user(ctx)) &&
        EVP_DigestSign(ctx, sm2 ? der : out, &size, (const uint8_t *)text, strlen(text)) == 1;
    EVP_MD_CTX_free(ctx);
    return ok && (!sm2 || from_der(der, size, out));
}

bool gzc_key_verifies(const struct gzc_key *key, const char *text,
                      const uint8_t signature[GZC_SIGNATURE_SIZE])
{
    uint8_t     der[DER_MAX];
    const bool  sm2 = key->is_sm2;
    const int   size = sm2 ? to_der(signature, der) : GZC_SIGNATURE_SIZE;
    EVP_MD_CTX *ctx = EVP_MD_CTX_new();
    const bool  ok =
        ctx != NULL && size > 0 &&
        EVP_DigestVerifyInit_ex(ctx, NULL, sm2 ? "SM3" : NULL, NULL, NULL, key->pkey, NULL) == 1 &&
        (!sm2 || set_sm2_user(ctx)) &&
        EVP_DigestVerify(ctx, sm2 ? der : signature, (size_t)size, (const uint8_t *)text,
                         strlen(text)) == 1;
    EVP_MD_CTX_free(ctx);
    return ok;
}
