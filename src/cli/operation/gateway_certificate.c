#include "cli/operation/gateway_certificate.h"

#include <arpa/inet.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <stdio.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "cli/init_address.h"
#include "host/host.h"

enum { DAY_S = 24 * 3600, VALID_DAYS = 3650, SERIAL_BYTES = 8, SHA1_SIZE = 20 };

void gateway_certificate_fini(struct gateway_certificate *c)
{
    buf_fini(&c->chain);
    wiped_buf_fini(&c->key);
    buf_fini(&c->root);
}

struct certified_key {
    X509     *certificate;
    EVP_PKEY *key;
};

static void certified_key_fini(struct certified_key *k)
{
    X509_free(k->certificate);
    EVP_PKEY_free(k->key);
}

static void close_bio(BIO **bio)
{
    (void)BIO_free(*bio);
}

static bool is_ip_address(const char *host)
{
    struct in_addr number;
    return inet_pton(AF_INET, host, &number) == 1;
}

/* --- Making a certificate --------------------------------------------------------------------- */

/* It is valid from yesterday, because a PC's clock may be behind. */
static bool begin_certificate(const char *common_name, struct certified_key *out)
{
    uint8_t serial[SERIAL_BYTES];
    random_bytes(serial, sizeof serial);
    out->key = EVP_PKEY_Q_keygen(NULL, NULL, "EC", "P-256");
    X509 *x = out->certificate = X509_new();
    return out->key != NULL && x != NULL && X509_set_version(x, X509_VERSION_3) &&
           ASN1_INTEGER_set_uint64(X509_get_serialNumber(x), read_be64(serial) | 1) &&
           X509_gmtime_adj(X509_getm_notBefore(x), -DAY_S) != NULL &&
           X509_gmtime_adj(X509_getm_notAfter(x), (long)VALID_DAYS * DAY_S) != NULL &&
           X509_NAME_add_entry_by_txt(X509_get_subject_name(x), "CN", MBSTRING_UTF8,
                                      (const unsigned char *)common_name, -1, -1, 0) &&
           X509_set_pubkey(x, out->key);
}

static bool add_extension(X509 *x, X509 *issuer, int nid, const char *value)
{
    X509V3_CTX context;
    X509V3_set_ctx(&context, issuer, x, NULL, NULL, 0);
    X509_EXTENSION *extension = X509V3_EXT_conf_nid(NULL, &context, nid, value);
    const bool      is_added = extension != NULL && X509_add_ext(x, extension, -1);
    X509_EXTENSION_free(extension);
    return is_added;
}

static bool sign_certificate(X509 *x, const struct certified_key *issuer)
{
    return X509_set_issuer_name(x, X509_get_subject_name(issuer->certificate)) &&
           add_extension(x, issuer->certificate, NID_subject_key_identifier, "hash") &&
           add_extension(x, issuer->certificate, NID_authority_key_identifier, "keyid:always") &&
           X509_sign(x, issuer->key, EVP_sha256()) > 0;
}

static bool make_root(struct certified_key *out)
{
    return begin_certificate("Guzheng root", out) &&
           add_extension(out->certificate, NULL, NID_basic_constraints,
                         "critical,CA:TRUE,pathlen:0") &&
           add_extension(out->certificate, NULL, NID_key_usage, "critical,keyCertSign") &&
           sign_certificate(out->certificate, out);
}

static bool make_server_certificate(const char *host, const struct certified_key *root,
                                    struct certified_key *out)
{
    char name[INIT_HOST_MAX + sizeof "DNS:"];
    (void)snprintf(name, sizeof name, "%s:%s", is_ip_address(host) ? "IP" : "DNS", host);
    return begin_certificate("Guzheng pages", out) &&
           add_extension(out->certificate, NULL, NID_basic_constraints, "critical,CA:FALSE") &&
           add_extension(out->certificate, NULL, NID_ext_key_usage, "serverAuth") &&
           add_extension(out->certificate, NULL, NID_subject_alt_name, name) &&
           sign_certificate(out->certificate, root);
}

/* Encodes the certificate, or the key if that is NULL. */
static enum gz_err encode_pem(const X509 *certificate, const EVP_PKEY *key, struct buf *out)
{
    DEFER(close_bio) BIO *bio = BIO_new(BIO_s_secmem());
    char                 *text = NULL;
    if (bio == NULL) return GZ_MEMORY;
    if (!(certificate != NULL ? PEM_write_bio_X509(bio, certificate)
                              : PEM_write_bio_PrivateKey(bio, key, NULL, NULL, 0, NULL, NULL)))
        return GZ_MEMORY;
    const long n = BIO_get_mem_data(bio, &text);
    return buf_add(out, (struct bytes){(const uint8_t *)text, (size_t)n});
}

enum gz_err gateway_certificate_make(const char *host, struct gateway_certificate *out)
{
    DEFER(certified_key_fini) struct certified_key root = {0}, server = {0};
    if (!make_root(&root) || !make_server_certificate(host, &root, &server)) return GZ_MEMORY;
    TRY(encode_pem(root.certificate, NULL, &out->root));
    TRY(encode_pem(server.certificate, NULL, &out->chain));
    return encode_pem(NULL, server.key, &out->key);
}

/* --- Judging a certificate -------------------------------------------------------------------- */

static X509 *decode_certificate(const struct buf *pem)
{
    DEFER(close_bio) BIO *bio = pem->n == 0 ? NULL : BIO_new_mem_buf(pem->p, (int)pem->n);
    return bio == NULL ? NULL : PEM_read_bio_X509(bio, NULL, NULL, NULL);
}

static EVP_PKEY *decode_key(const struct buf *pem)
{
    DEFER(close_bio) BIO *bio = pem->n == 0 ? NULL : BIO_new_mem_buf(pem->p, (int)pem->n);
    char                  no_password[] = "";
    return bio == NULL ? NULL : PEM_read_bio_PrivateKey(bio, NULL, NULL, no_password);
}

/* Browsers ignore the common name. */
static bool names_host(X509 *x, const char *host)
{
    if (is_ip_address(host)) return X509_check_ip_asc(x, host, 0) == 1;
    return X509_check_host(x, host, 0, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, NULL) == 1;
}

const char *gateway_certificate_defect(const struct gateway_certificate *c, const char *host)
{
    DEFER(certified_key_fini) struct certified_key k = {decode_certificate(&c->chain),
                                                        decode_key(&c->key)};
    if (k.certificate == NULL) return "证书不是 PEM 格式";
    if (k.key == NULL) return "私钥不是 PEM 格式，或设有密码";
    if (X509_check_private_key(k.certificate, k.key) != 1) return "私钥与证书不是一对";
    if (!names_host(k.certificate, host)) return "证书的使用者可选名称 (SAN) 中没有 --pages 的主机";
    return X509_cmp_current_time(X509_get0_notAfter(k.certificate)) < 0 ? "证书已过期" : NULL;
}

bool gateway_certificate_thumbprint(const struct gateway_certificate *c, char out[THUMBPRINT_SIZE])
{
    DEFER(certified_key_fini) struct certified_key root = {decode_certificate(&c->root), NULL},
                                                   server = {decode_certificate(&c->chain), NULL};
    uint8_t                                        sum[SHA1_SIZE];
    if (root.certificate == NULL || server.certificate == NULL ||
        X509_verify(server.certificate, X509_get0_pubkey(root.certificate)) != 1 ||
        !X509_digest(root.certificate, EVP_sha1(), sum, NULL))
        return false;
    text_to_hex(BYTES_OF(sum), out);
    return true;
}
