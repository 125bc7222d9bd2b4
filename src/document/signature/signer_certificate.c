#include "document/signature/signer_certificate.h"

#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/x509_vfy.h>
#include <openssl/x509v3.h>
#include <string.h>
#include <time.h>

#include "base/text.h"
#include "document/signature/der.h"

/* OpenSSL's security level 2 requires 112 bits, which rules out MD5, SHA-1 and RSA below 2048 bits.
 * A trusted root's key must meet it, but its self-signature need not. */
enum { AUTH_LEVEL = 2 };
enum { SM2_NUMBER_SIZE = 32, SM2_DER_SIZE_MAX = 72 };

static const char sm2_id[] = "1234567812345678";

void signer_certificate_prepare(void *x509)
{
    const X509 *x = x509;
    if (X509_get_signature_nid(x) != NID_SM2_with_SM3) return;
    ASN1_OCTET_STRING *id = ASN1_OCTET_STRING_new();
    if (id != NULL && ASN1_OCTET_STRING_set(id, (const uint8_t *)sm2_id, sizeof sm2_id - 1))
        X509_set0_distinguishing_id(x509, id);
    else ASN1_OCTET_STRING_free(id);
}

static void copy_replacing_invisible_chars(struct bytes text, char out[SIGNER_NAME_SIZE])
{
    size_t n = 0;
    if (!text_is_utf8(text)) return;
    for (size_t at = 0; at < text.n;) {
        const size_t from = at;
        const bool   is_hidden = text_is_hidden_rune(text_next_rune(text, &at));
        const size_t size = is_hidden ? 1 : at - from;
        if (n + size > SIGNER_NAME_SIZE - 1) break;
        if (is_hidden) out[n] = '?';
        else memcpy(out + n, text.p + from, size);
        n += size;
    }
    out[n] = 0;
}

void signer_certificate_name(const void *x509, char out[SIGNER_NAME_SIZE])
{
    const X509_NAME *subject = X509_get_subject_name(x509);
    int              at = X509_NAME_get_index_by_NID(subject, NID_commonName, -1);
    uint8_t         *text = NULL;
    out[0] = 0;
    if (at < 0) at = X509_NAME_get_index_by_NID(subject, NID_organizationName, -1);
    if (at < 0) return;
    const int n =
        ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, at)));
    if (n >= 0) copy_replacing_invisible_chars((struct bytes){text, (size_t)n}, out);
    OPENSSL_free(text);
}

enum gz_err signer_certificate_identify(const void *x509, struct signer_identity *out)
{
    const EVP_MD *digest = EVP_sha256();
    return X509_NAME_digest(X509_get_subject_name(x509), digest, out->subject, NULL) == 1 &&
                   X509_NAME_digest(X509_get_issuer_name(x509), digest, out->issuer, NULL) == 1 &&
                   X509_pubkey_digest(x509, digest, out->key, NULL) == 1
               ? GZ_OK
               : GZ_MEMORY;
}

static void free_md_ctx(EVP_MD_CTX **c)
{
    EVP_MD_CTX_free(*c);
}
static void free_pkey_ctx(EVP_PKEY_CTX **c)
{
    EVP_PKEY_CTX_free(*c);
}

/* Some vendors write an SM2 signature as r and s side by side, where the library wants DER.
 * Returns the size of that DER in out, or 0 for a signature of any other form. */
static size_t sm2_signature_to_der(struct bytes signature, uint8_t out[SM2_DER_SIZE_MAX])
{
    struct bytes rest = signature, content;
    if (signature.n != 2 * (size_t)SM2_NUMBER_SIZE ||
        (der_take_universal(&rest, V_ASN1_SEQUENCE, &content) && rest.n == 0 &&
         der_take_universal(&content, V_ASN1_INTEGER, &rest) &&
         der_take_universal(&content, V_ASN1_INTEGER, &rest) && content.n == 0))
        return 0;
    ECDSA_SIG *pair = ECDSA_SIG_new();
    BIGNUM    *r = BN_bin2bn(signature.p, SM2_NUMBER_SIZE, NULL);
    BIGNUM    *s = BN_bin2bn(signature.p + SM2_NUMBER_SIZE, SM2_NUMBER_SIZE, NULL);
    const bool is_set = pair != NULL && ECDSA_SIG_set0(pair, r, s) == 1;
    const int  n = is_set ? i2d_ECDSA_SIG(pair, &out) : 0;
    if (!is_set) {
        BN_free(r);
        BN_free(s);
    }
    ECDSA_SIG_free(pair);
    return n > 0 ? (size_t)n : 0;
}

bool signer_key_verify(void *key, const void *digest, const struct bytes *parts, size_t n,
                       struct bytes signature)
{
    DEFER(free_md_ctx) EVP_MD_CTX     *ctx = EVP_MD_CTX_new();
    DEFER(free_pkey_ctx) EVP_PKEY_CTX *with = EVP_PKEY_CTX_new(key, NULL);
    if (ctx == NULL || with == NULL) return false;
    if (EVP_PKEY_is_a(key, "SM2") &&
        EVP_PKEY_CTX_set1_id(with, sm2_id, (int)sizeof sm2_id - 1) <= 0)
        return false;
    uint8_t      der[SM2_DER_SIZE_MAX];
    const size_t wrapped = EVP_PKEY_is_a(key, "SM2") ? sm2_signature_to_der(signature, der) : 0;
    if (wrapped > 0) signature = (struct bytes){der, wrapped};
    EVP_MD_CTX_set_pkey_ctx(ctx, with);
    bool is_fine = EVP_DigestVerifyInit(ctx, NULL, digest, NULL, key) == 1;
    for (size_t i = 0; i < n && is_fine; i++)
        is_fine = EVP_DigestVerifyUpdate(ctx, parts[i].p, parts[i].n) == 1;
    is_fine = is_fine && EVP_DigestVerifyFinal(ctx, signature.p, signature.n) == 1;
    ERR_clear_error();
    return is_fine;
}

/* --- Checking that a certificate's key usage allows signing ----------------------------------- */

static void free_extended_key_usage(EXTENDED_KEY_USAGE **p)
{
    sk_ASN1_OBJECT_pop_free(*p, ASN1_OBJECT_free);
}

/* Returns true for an extended key usage meant for machines or software, and not for a person's
 * signature. */
static bool is_key_usage_for_machines(int purpose)
{
    static const int purposes[] = {
        NID_server_auth,    NID_code_sign,   NID_time_stamp,  NID_OCSP_sign,   NID_dvcs,
        NID_ns_sgc,         NID_ms_sgc,      NID_ms_code_ind, NID_ms_code_com, NID_ms_efs,
        NID_ipsecEndSystem, NID_ipsecTunnel, NID_ipsecUser,   NID_ipsec_IKE};
    for (size_t i = 0; i < COUNT_OF(purposes); i++)
        if (purpose == purposes[i]) return true;
    return false;
}

/* Returns true if the extended key usage suits a person. Many people sign with their login
 * certificate (clientAuth), but one that also has serverAuth belongs to a website. */
static bool key_usage_allows_personal_signatures(const X509 *x)
{
    DEFER(free_extended_key_usage) EXTENDED_KEY_USAGE *all =
        X509_get_ext_d2i(x, NID_ext_key_usage, NULL, NULL);
    bool is_client = false, is_server = false;
    for (int i = 0; i < sk_ASN1_OBJECT_num(all); i++) {
        const int purpose = OBJ_obj2nid(sk_ASN1_OBJECT_value(all, i));
        is_client |= purpose == NID_client_auth;
        is_server |= purpose == NID_server_auth;
        if (purpose != NID_client_auth && !is_key_usage_for_machines(purpose)) return true;
    }
    return is_client && !is_server;
}

/* Returns why the certificate may not sign contracts, or NULL if it may (RFC 5280 sections 4.2.1.3,
 * 4.2.1.9 and 4.2.1.12). Encryption certificates are rejected because their issuer also holds the
 * key (GM/T 0015). */
static const char *why_unfit_to_sign_contracts(X509 *x)
{
    const uint32_t flags = X509_get_extension_flags(x);
    if ((flags & EXFLAG_INVALID) != 0) return "签名人的证书格式有误";
    if ((flags & EXFLAG_CA) != 0) return "所用的是签发证书的机构证书，不能用于签署合同";
    if ((X509_get_key_usage(x) & (KU_DIGITAL_SIGNATURE | KU_NON_REPUDIATION)) == 0)
        return "所用的不是签名证书（如加密证书，其私钥可能另有人持有），不能用于签署合同";
    if ((flags & EXFLAG_XKUSAGE) != 0 && !key_usage_allows_personal_signatures(x))
        return "所用的是网站、软件等专用的证书，不能用于签署合同";
    return NULL;
}

/* --- Verifying the certificate chain up to a trusted root ------------------------------------- */

static void free_store_ctx(X509_STORE_CTX **c)
{
    X509_STORE_CTX_free(*c);
}

/* Verifies the chain at time `at`. Returns X509_V_OK or the first error. */
static int verify_certificate_chain(const struct certificate_question *q, struct time at)
{
    DEFER(free_store_ctx) X509_STORE_CTX *ctx = X509_STORE_CTX_new();
    if (q->roots == NULL) return X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY;
    if (ctx == NULL ||
        !X509_STORE_CTX_init(ctx, signature_roots_store(q->roots), q->x509, q->others))
        return X509_V_ERR_OUT_OF_MEM;
    X509_VERIFY_PARAM *rules = X509_STORE_CTX_get0_param(ctx);
    X509_VERIFY_PARAM_set_time(rules, (time_t)at.s);
    X509_VERIFY_PARAM_set_flags(rules, X509_V_FLAG_PARTIAL_CHAIN);
    X509_VERIFY_PARAM_set_auth_level(rules, AUTH_LEVEL);
    X509_VERIFY_PARAM_set_depth(rules, CERTIFICATE_DEPTH_MAX);
    if (q->use == CERTIFICATE_SIGNS_TIME &&
        X509_STORE_CTX_set_purpose(ctx, X509_PURPOSE_TIMESTAMP_SIGN) != 1)
        return X509_V_ERR_INVALID_PURPOSE;
    const bool is_fine = X509_verify_cert(ctx) == 1;
    ERR_clear_error();
    return is_fine ? X509_V_OK : X509_STORE_CTX_get_error(ctx);
}

static const char *describe_certificate_chain_error(int error)
{
    switch (error) {
    case X509_V_OK: return NULL;
    case X509_V_ERR_CERT_HAS_EXPIRED: return "签名时证书已过期";
    case X509_V_ERR_CERT_NOT_YET_VALID: return "签名时证书尚未生效";
    case X509_V_ERR_EE_KEY_TOO_SMALL:
    case X509_V_ERR_CA_KEY_TOO_SMALL:
        return "签发证书所用的密钥过短（RSA 应不短于 2048 位），证书不足为凭";
    case X509_V_ERR_CA_MD_TOO_WEAK:
        return "签发证书所用的摘要算法过弱（如 MD5、SHA-1），证书不足为凭";
    case X509_V_ERR_INVALID_PURPOSE: return "证书的用途不符";
    default: return "签名人的证书不能追溯到所信任的根证书";
    }
}

/* --- Checking the signing time that the signer stated ----------------------------------------- */

static struct time not_before_of(const X509 *x)
{
    struct tm tm;
    return ASN1_TIME_to_tm(X509_get0_notBefore(x), &tm) == 1 ? (struct time){timegm(&tm), 0}
                                                             : (struct time){0};
}

/* Returns the signing time that the signer stated. To allow for clock skew, a time just before the
 * certificate became valid is rounded up to that moment. This matters for single-use certificates,
 * which are issued at signing. */
static struct time signing_time_with_clock_tolerance(const struct certificate_question *q)
{
    const struct time begin = not_before_of(q->x509);
    const int64_t     early = begin.s - q->time.s;
    return early > 0 && early <= CERTIFICATE_CLOCK_TOLERANCE ? begin : q->time;
}

/* Returns why the stated signing time is implausible for an otherwise valid certificate, or
 * NULL. */
static const char *why_signing_time_implausible(const struct certificate_question *q,
                                                struct time                        stated)
{
    if (!q->has_time) return NULL;
    if (time_cmp(stated, not_before_of(q->x509)) < 0)
        return "签名人所称的签名时间早于其证书生效的时间，不可信";
    if (stated.s > q->latest.s + CERTIFICATE_CLOCK_TOLERANCE)
        return "签名人所称的签名时间晚于收到文件（或时间戳）的时间，不可信";
    return NULL;
}

struct certificate_answer signer_certificate_check(const struct certificate_question *q)
{
    const struct time stated = signing_time_with_clock_tolerance(q);
    const char       *why =
        q->use == CERTIFICATE_SIGNS_CONTRACTS ? why_unfit_to_sign_contracts(q->x509) : NULL;
    if (why != NULL) return (struct certificate_answer){false, why};
    const int error = verify_certificate_chain(q, q->latest);
    if (error == X509_V_OK)
        return (struct certificate_answer){true, why_signing_time_implausible(q, stated)};
    if (error != X509_V_ERR_CERT_HAS_EXPIRED)
        return (struct certificate_answer){false, describe_certificate_chain_error(error)};
    if (!q->has_time)
        return (struct certificate_answer){false, "签名没有说明时间；收到文件时证书已过期"};
    const int then =
        verify_certificate_chain(q, time_cmp(stated, q->latest) < 0 ? stated : q->latest);
    if (then != X509_V_OK)
        return (struct certificate_answer){false, describe_certificate_chain_error(then)};
    return (struct certificate_answer){true, "签名时间为签名人自称；收到文件时证书已过期"};
}
