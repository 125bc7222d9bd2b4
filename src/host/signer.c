#include "host/signer.h"

#include <fcntl.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/crypto/sm2_sign.h"
#include "core/note.h"
#include "host/file.h"
#include "host/host.h"
#include "host/sdf_signer.h"

enum { PEM_MAX = 16 * 1024, NONCES_MAX = 8, SIGNED_TOGETHER = 64 };

/* Nothing of it is changed after open, so threads may share it. */
struct signer {
    struct key         key;
    struct sm2_secret  sm2;    /* suite gm */
    EVP_PKEY          *secret; /* suite intl */
    struct sdf_signer *device; /* in place of both */
};

/* Multiples of SM2's base point, for all signers. */
static struct sm2_table base;
static pthread_once_t   base_once = PTHREAD_ONCE_INIT;

static void make_base(void)
{
    sm2_table_init_base(&base);
}

static void free_pkey(EVP_PKEY **p)
{
    EVP_PKEY_free(*p);
}

static void free_bio(BIO **b)
{
    BIO_free(*b);
}

static void free_md_ctx(EVP_MD_CTX **c)
{
    EVP_MD_CTX_free(*c);
}

static void free_secret_number(BIGNUM **n)
{
    BN_clear_free(*n);
}

static void wipe_buf(struct buf *b)
{
    OPENSSL_cleanse(b->p, b->cap);
    buf_fini(b);
}

static const char *algorithm(enum suite suite)
{
    return suite == SUITE_GM ? "SM2" : "ED25519";
}

/* The public half as the format writes it. A key of type EC on the curve of SM2 would silently sign
 * by ECDSA, so the type is checked here, where every key passes. */
static enum gz_err public_half(EVP_PKEY *secret, enum suite suite, uint8_t out[KEY_PUBLIC_MAX])
{
    if (!EVP_PKEY_is_a(secret, algorithm(suite))) return GZ_MALFORMED;
    size_t    n = KEY_PUBLIC_MAX;
    const int got = suite == SUITE_GM
                        ? EVP_PKEY_get_octet_string_param(secret, OSSL_PKEY_PARAM_PUB_KEY, out,
                                                          KEY_PUBLIC_MAX, &n)
                        : EVP_PKEY_get_raw_public_key(secret, out, &n);
    return got == 1 && n == (suite == SUITE_GM ? 65 : 32) ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err make_key(EVP_PKEY *secret, enum suite suite, enum key_purpose purpose,
                            struct bytes name, struct key *out)
{
    uint8_t point[KEY_PUBLIC_MAX] = {0};
    TRY(public_half(secret, suite, point));
    return key_init(out, suite, purpose, name, point);
}

enum gz_err signer_create(const char *path, enum suite suite, enum key_purpose purpose,
                          struct bytes name, struct key *out)
{
    DEFER(free_pkey) EVP_PKEY *secret = EVP_PKEY_Q_keygen(NULL, NULL, algorithm(suite));
    DEFER(free_bio) BIO       *pem = BIO_new(BIO_s_secmem());
    struct key                 key;
    uint8_t                   *p = NULL;
    if (secret == NULL || pem == NULL) return GZ_MEMORY;
    TRY(make_key(secret, suite, purpose, name, &key));
    if (!PEM_write_bio_PKCS8PrivateKey(pem, secret, NULL, NULL, 0, NULL, NULL)) return GZ_MEMORY;
    const long n = BIO_get_mem_data(pem, &p);
    if (n <= 0) return GZ_MEMORY;
    TRY(file_create(path, (struct bytes){p, (size_t)n}, 0600));
    *out = key;
    return GZ_OK;
}

/* A key that others can read is no secret: refuse it before it signs anything. */
static enum gz_err check_mode(const char *path)
{
    struct stat st;
    if (stat(path, &st)) return GZ_MISSING;
    if ((st.st_mode & 0177) == 0 && st.st_uid == geteuid()) return GZ_OK;
    log_line(LOG_ERROR, "signer", "refused: %s must have mode 0600 and be ours (chmod 600)", path);
    return GZ_DENIED;
}

/* No prompt: an encrypted file is a defect, not a question. */
static int no_passphrase(char *out, int size, int writing, void *ctx)
{
    (void)out, (void)size, (void)writing, (void)ctx;
    return -1;
}

/* The number that signs, out of OpenSSL's hands; what is wrong with it was signed by nobody. */
static enum gz_err take_sm2(EVP_PKEY *pkey, const struct key *key, struct sm2_secret *out)
{
    DEFER(free_secret_number) BIGNUM *number = NULL;
    uint8_t                           d[SM2_SECRET_SIZE];
    if (EVP_PKEY_get_bn_param(pkey, OSSL_PKEY_PARAM_PRIV_KEY, &number) != 1 ||
        BN_bn2binpad(number, d, sizeof d) != sizeof d)
        return GZ_MALFORMED;
    (void)pthread_once(&base_once, make_base);
    const enum gz_err e = sm2_secret_init(out, &base, d, key->public_key);
    OPENSSL_cleanse(d, sizeof d);
    return e == GZ_OK ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err read_key(struct bytes pem, enum suite suite, enum key_purpose purpose,
                            struct bytes name, struct signer *s)
{
    DEFER(free_bio) BIO *bio = BIO_new_mem_buf(pem.p, (int)pem.n);
    if (bio == NULL) return GZ_MEMORY;
    DEFER(free_pkey) EVP_PKEY *secret = PEM_read_bio_PrivateKey(bio, NULL, no_passphrase, NULL);
    if (secret == NULL) return GZ_MALFORMED;
    TRY(make_key(secret, suite, purpose, name, &s->key));
    if (suite == SUITE_GM) return take_sm2(secret, &s->key, &s->sm2);
    s->secret = secret;
    secret = NULL;
    return GZ_OK;
}

static enum gz_err read_device_key(struct bytes text, const char *path, enum key_purpose purpose,
                                   struct bytes name, struct signer *s)
{
    DEFER(buf_fini) struct buf why = {0};
    uint8_t                    point[KEY_PUBLIC_MAX];
    const enum gz_err          e = sdf_signer_open(text, path, &s->device, point, &why);
    if (why.n > 0) log_line(LOG_ERROR, "signer", "%.*s", (int)why.n - 1, (const char *)why.p);
    return e == GZ_OK ? key_init(&s->key, SUITE_GM, purpose, name, point) : e;
}

enum gz_err signer_open(const char *path, enum suite suite, enum key_purpose purpose,
                        struct bytes name, struct signer **out)
{
    DEFER(wipe_buf) struct buf        pem = {0};
    DEFER(signer_free) struct signer *s = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    TRY(check_mode(path));
    TRY(buf_reserve(&pem, PEM_MAX)); /* no growth that would leave copies behind */
    TRY(file_read(path, PEM_MAX, &pem));
    const bool is_in_device = suite == SUITE_GM && purpose != KEY_SEAL && purpose != KEY_BACKUP &&
                              sdf_key_is_text(buf_bytes(&pem));
    const enum gz_err e = is_in_device ? read_device_key(buf_bytes(&pem), path, purpose, name, s)
                                       : read_key(buf_bytes(&pem), suite, purpose, name, s);
    if (e != GZ_OK) {
        log_line(LOG_ERROR, "signer", "refused: %s holds no %s key", path, algorithm(suite));
        return e;
    }
    *out = s;
    s = NULL;
    return GZ_OK;
}

void signer_free(struct signer **s)
{
    if (*s == NULL) return;
    sdf_signer_close(&(*s)->device);
    EVP_PKEY_free((*s)->secret);
    sm2_secret_fini(&(*s)->sm2);
    free(*s);
    *s = NULL;
}

const struct key *signer_key(const struct signer *s)
{
    return &s->key;
}

enum gz_err signer_check(const struct signer *s, struct buf *why)
{
    return s->device == NULL ? GZ_OK : sdf_signer_check(s->device, why);
}

enum gz_err signer_watch(struct signer *s)
{
    return s->device == NULL ? GZ_OK : sdf_signer_watch(s->device);
}

bool signer_is_down(const struct signer *s)
{
    return s != NULL && s->device != NULL && sdf_signer_is_down(s->device);
}

/* At most SIGNED_TOGETHER. A nonce that gives no signature has a chance of 2^-32. */
static enum gz_err sign_sm2(const struct sm2_secret *secret, const struct bytes *messages, size_t n,
                            uint8_t (*out)[KEY_SIGNATURE_SIZE])
{
    uint8_t     random[SIGNED_TOGETHER][32];
    enum gz_err e = GZ_BUSY;
    for (unsigned i = 0; i < NONCES_MAX && e == GZ_BUSY; i++) {
        random_bytes(random[0], n * sizeof *random);
        e = sm2_sign_many(secret, &base, messages, random, n, out);
    }
    OPENSSL_cleanse(random, n * sizeof *random);
    return e;
}

static enum gz_err sign_ed25519(EVP_PKEY *secret, struct bytes m, uint8_t out[KEY_SIGNATURE_SIZE])
{
    DEFER(free_md_ctx) EVP_MD_CTX *md = EVP_MD_CTX_new();
    uint8_t                        raw[KEY_SIGNATURE_SIZE];
    size_t                         n = sizeof raw;
    if (md == NULL || EVP_DigestSignInit(md, NULL, NULL, NULL, secret) <= 0 ||
        EVP_DigestSign(md, raw, &n, m.p, m.n) <= 0 || n != sizeof raw)
        return GZ_MEMORY;
    memcpy(out, raw, sizeof raw);
    return GZ_OK;
}

static enum gz_err sign_some(struct signer *s, const struct bytes *messages, size_t n,
                             uint8_t (*signatures)[KEY_SIGNATURE_SIZE])
{
    if (s->device != NULL) return sdf_signer_sign(s->device, messages, n, signatures);
    if (s->key.suite == SUITE_GM) return sign_sm2(&s->sm2, messages, n, signatures);
    for (size_t i = 0; i < n; i++) TRY(sign_ed25519(s->secret, messages[i], signatures[i]));
    return GZ_OK;
}

enum gz_err signer_sign_many(struct signer *s, const struct bytes *messages, size_t n,
                             uint8_t (*signatures)[KEY_SIGNATURE_SIZE])
{
    for (size_t i = 0; i < n; i += SIGNED_TOGETHER)
        TRY(sign_some(s, messages + i, n - i < SIGNED_TOGETHER ? n - i : SIGNED_TOGETHER,
                      signatures + i));
    return GZ_OK;
}

enum gz_err signer_sign(struct signer *s, struct bytes message,
                        uint8_t signature[KEY_SIGNATURE_SIZE])
{
    return signer_sign_many(s, &message, 1, (uint8_t(*)[KEY_SIGNATURE_SIZE])signature);
}

enum gz_err signer_sign_note(struct signer *s, struct bytes text, struct buf *line)
{
    uint8_t signature[KEY_SIGNATURE_SIZE];
    assert(s->key.purpose != KEY_WITNESS);
    TRY(signer_sign(s, text, signature));
    return note_add_line(bytes_str(s->key.name), s->key.id, BYTES_OF(signature), line);
}

enum gz_err signer_cosign(struct signer *s, struct bytes text, uint64_t t, struct buf *line)
{
    DEFER(buf_fini) struct buf message = {0};
    uint8_t                    blob[COSIGNATURE_BLOB_SIZE];
    assert(s->key.purpose == KEY_WITNESS && t > 0 && t <= INT64_MAX);
    TRY(cosignature_message(t, text, &message));
    write_be64(blob, t);
    TRY(signer_sign(s, buf_bytes(&message), blob + 8));
    return note_add_line(bytes_str(s->key.name), s->key.id, BYTES_OF(blob), line);
}
