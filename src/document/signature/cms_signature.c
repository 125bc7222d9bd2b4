#include "document/signature/cms_signature.h"

#include <openssl/cms.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/ess.h>
#include <openssl/evp.h>
#include <openssl/x509_vfy.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "document/signature/cms_gm.h"
#include "document/signature/der.h"
#include "document/signature/seal_signature.h"
#include "document/signature/signer_certificate.h"
#include "document/signature/timestamp_token.h"

enum { RSA_BITS_MIN = 2048, GROUP_NAME_SIZE = 32, OBJECT_TEXT_SIZE = 64 };

/* A signature being checked. */
struct check {
    const struct cms_question *q;
    struct cms_answer         *out;
    CMS_ContentInfo           *cms;
    CMS_SignerInfo            *signer; /* of cms */
    EVP_PKEY                  *key;    /* of certificate */
    X509                      *certificate;
    const EVP_MD              *digest;
    STACK_OF(X509) * chain;
};

static void check_fini(struct check *c)
{
    sk_X509_pop_free(c->chain, X509_free);
    CMS_ContentInfo_free(c->cms);
    ERR_clear_error();
}

static void free_md_ctx(EVP_MD_CTX **c)
{
    EVP_MD_CTX_free(*c);
}

/* Says it; the check ends there. */
static bool settle(struct check *c, enum cms_state state, const char *why)
{
    c->out->state = state;
    c->out->why = why;
    return false;
}

/* --- form ------------------------------------------------------------------------------------- */

static bool is_padding(struct bytes rest)
{
    for (size_t i = 0; i < rest.n; i++)
        if (rest.p[i] != 0) return false;
    return true;
}

/* "data", of CMS or of GM/T 0010. */
static bool is_data(const ASN1_OBJECT *type)
{
    char text[OBJECT_TEXT_SIZE];
    if (OBJ_obj2nid(type) == NID_pkcs7_data) return true;
    return OBJ_obj2txt(text, sizeof text, type, 1) > 0 && strcmp(text, CMS_GM_DATA) == 0;
}

/* NULL: it is no CMS. *has_rest: there is more behind it than zeros. */
static CMS_ContentInfo *read_cms(struct bytes given, bool *has_rest)
{
    DEFER(buf_fini) struct buf standard = {0};
    const struct bytes cms = cms_from_gm(given, &standard) == GZ_OK ? buf_bytes(&standard) : given;
    const uint8_t     *p = cms.p;
    CMS_ContentInfo   *read = d2i_CMS_ContentInfo(NULL, &p, (long)cms.n);
    *has_rest = read != NULL && !is_padding(bytes_slice(cms, (size_t)(p - cms.p), cms.n));
    return read;
}

static bool is_token(CMS_ContentInfo *cms)
{
    return OBJ_obj2nid(CMS_get0_type(cms)) == NID_pkcs7_signed && CMS_is_detached(cms) == 0 &&
           OBJ_obj2nid(CMS_get0_eContentType(cms)) == NID_id_smime_ct_TSTInfo;
}

static void free_cms(CMS_ContentInfo **cms)
{
    CMS_ContentInfo_free(*cms);
    ERR_clear_error();
}

enum gz_err cms_token_content(struct bytes cms, struct buf *out)
{
    bool                             has_rest = false;
    DEFER(free_cms) CMS_ContentInfo *read = cms.n > CMS_SIZE_MAX ? NULL : read_cms(cms, &has_rest);
    if (read == NULL || has_rest || !is_token(read)) return GZ_MALFORMED;
    const ASN1_OCTET_STRING *content = *CMS_get0_content(read);
    return buf_add(
        out, (struct bytes){ASN1_STRING_get0_data(content), (size_t)ASN1_STRING_length(content)});
}

static bool decode(struct check *c)
{
    bool has_rest;
    c->cms = read_cms(c->q->cms, &has_rest);
    if (c->cms == NULL) return settle(c, CMS_INVALID, "签名数据不是 CMS 格式，或已损坏");
    if (has_rest && c->q->is_token) return settle(c, CMS_INVALID, "时间戳令牌之后还有别的数据");
    if (c->q->is_token) return is_token(c->cms) || settle(c, CMS_UNSUPPORTED, "不是时间戳令牌");
    if (OBJ_obj2nid(CMS_get0_type(c->cms)) != NID_pkcs7_signed)
        return settle(c, CMS_UNSUPPORTED, "签名数据的类型不是 CMS 或 GM/T 0010 的签名");
    if (CMS_is_detached(c->cms) != 1 || !is_data(CMS_get0_eContentType(c->cms)))
        return settle(c, CMS_UNSUPPORTED, "签名不是对文件字节的分离式签名");
    return true;
}

static bool find_signer(struct check *c)
{
    STACK_OF(CMS_SignerInfo) *all = CMS_get0_SignerInfos(c->cms);
    if (sk_CMS_SignerInfo_num(all) != 1)
        return settle(c, CMS_UNSUPPORTED, "一处签名中的签名人不是恰好一个");
    c->chain = CMS_get1_certs(c->cms);
    for (int i = 0; i < sk_X509_num(c->chain); i++)
        signer_certificate_prepare(sk_X509_value(c->chain, i));
    if (CMS_set1_signers_certs(c->cms, NULL, 0) != 1)
        return settle(c, CMS_UNSUPPORTED, "签名中没有签名人的证书");
    c->signer = sk_CMS_SignerInfo_value(all, 0);
    CMS_SignerInfo_get0_algs(c->signer, &c->key, &c->certificate, NULL, NULL);
    return c->key != NULL || settle(c, CMS_UNSUPPORTED, "签名人证书中的公钥不能识别");
}

/* --- who, when, how --------------------------------------------------------------------------- */

static void note_time(struct check *c)
{
    const ASN1_TYPE *value = NULL;
    struct tm        tm;
    const int        at = CMS_signed_get_attr_by_NID(c->signer, NID_pkcs9_signingTime, -1);
    c->out->has_time = c->q->has_time;
    c->out->time = c->q->time;
    if (at < 0 || c->q->is_token) return;
    value = X509_ATTRIBUTE_get0_type(CMS_signed_get_attr(c->signer, at), 0);
    if (value == NULL || (value->type != V_ASN1_UTCTIME && value->type != V_ASN1_GENERALIZEDTIME) ||
        ASN1_TIME_to_tm(value->value.asn1_string, &tm) != 1)
        return;
    c->out->has_time = true;
    c->out->time = (struct time){timegm(&tm), 0};
}

static const char *digest_name(int nid)
{
    switch (nid) {
    case NID_sha256: return "SHA-256";
    case NID_sha384: return "SHA-384";
    case NID_sha512: return "SHA-512";
    case NID_sm3: return "SM3";
    default: return NULL;
    }
}

/* As people call the curves of NIST. */
static const char *curve_name(const char *group)
{
    static const char *const names[][2] = {
        {"prime256v1", "P256"}, {"secp384r1", "P384"}, {"secp521r1", "P521"}};
    for (size_t i = 0; i < COUNT_OF(names); i++)
        if (strcmp(group, names[i][0]) == 0) return names[i][1];
    return group;
}

static void note_algorithm(struct check *c, const char *digest)
{
    char        group[GROUP_NAME_SIZE] = "";
    size_t      n = 0;
    const char *type = EVP_PKEY_get0_type_name(c->key);
    (void)EVP_PKEY_get_group_name(c->key, group, sizeof group, &n);
    if (EVP_PKEY_is_a(c->key, "SM2")) (void)snprintf(group, sizeof group, "256");
    if (group[0] == 0) (void)snprintf(group, sizeof group, "%d", EVP_PKEY_get_bits(c->key));
    if (EVP_PKEY_is_a(c->key, "EC")) type = "ECDSA";
    (void)snprintf(c->out->algorithm, CMS_ALGORITHM_SIZE, "%s-%s %s", type == NULL ? "?" : type,
                   curve_name(group), digest);
    ERR_clear_error();
}

/* Many signature algorithms name a digest, and then it must be that one. */
static bool is_named_digest(const struct check *c, int digest)
{
    X509_ALGOR        *algorithm = NULL;
    const ASN1_OBJECT *object = NULL;
    int                named = NID_undef;
    CMS_SignerInfo_get0_algs(c->signer, NULL, NULL, NULL, &algorithm);
    X509_ALGOR_get0(&object, NULL, NULL, algorithm);
    return OBJ_find_sigid_algs(OBJ_obj2nid(object), &named, NULL) != 1 || named == NID_undef ||
           named == digest;
}

static bool describe(struct check *c)
{
    X509_ALGOR        *algorithm = NULL;
    const ASN1_OBJECT *object = NULL;
    CMS_SignerInfo_get0_algs(c->signer, NULL, NULL, &algorithm, NULL);
    X509_ALGOR_get0(&object, NULL, NULL, algorithm);
    const char *digest = digest_name(OBJ_obj2nid(object));
    signer_certificate_name(c->certificate, c->out->signer);
    note_time(c);
    note_algorithm(c, digest == NULL ? "?" : digest);
    if (digest == NULL) return settle(c, CMS_UNSUPPORTED, "签名的摘要算法过弱或不认识");
    if (!is_named_digest(c, OBJ_obj2nid(object)))
        return settle(c, CMS_UNSUPPORTED, "签名中两处所称的摘要算法不一致");
    c->digest = EVP_get_digestbynid(OBJ_obj2nid(object));
    const bool is_rsa = EVP_PKEY_is_a(c->key, "RSA") || EVP_PKEY_is_a(c->key, "RSA-PSS");
    if (is_rsa && EVP_PKEY_get_bits(c->key) < RSA_BITS_MIN)
        return settle(c, CMS_UNSUPPORTED, "签名的 RSA 密钥短于 2048 位");
    if (!is_rsa && !EVP_PKEY_is_a(c->key, "EC") && !EVP_PKEY_is_a(c->key, "SM2"))
        return settle(c, CMS_UNSUPPORTED, "签名算法不认识");
    return true;
}

/* --- the bytes -------------------------------------------------------------------------------- */

static bool digest_content(const struct check *c, uint8_t out[EVP_MAX_MD_SIZE], unsigned *n)
{
    DEFER(free_md_ctx) EVP_MD_CTX *ctx = EVP_MD_CTX_new();
    return ctx != NULL && EVP_DigestInit_ex(ctx, c->digest, NULL) &&
           EVP_DigestUpdate(ctx, c->q->head.p, c->q->head.n) &&
           EVP_DigestUpdate(ctx, c->q->tail.p, c->q->tail.n) && EVP_DigestFinal_ex(ctx, out, n);
}

/* An attribute that must be there once, with one value. */
static const void *attribute(const struct check *c, int nid, int type)
{
    return CMS_signed_get0_data_by_OBJ(c->signer, OBJ_nid2obj(nid), -3, type);
}

static bool has_attributes(const struct check *c)
{
    return CMS_signed_get_attr_count(c->signer) > 0;
}

static bool check_content(struct check *c)
{
    uint8_t  found[EVP_MAX_MD_SIZE];
    unsigned n = 0;
    if (!has_attributes(c) && !c->q->is_token) return true; /* then the content itself is signed */
    const ASN1_OCTET_STRING *stated = attribute(c, NID_pkcs9_messageDigest, V_ASN1_OCTET_STRING);
    const ASN1_OBJECT       *type = attribute(c, NID_pkcs9_contentType, V_ASN1_OBJECT);
    if (stated == NULL || type == NULL || OBJ_cmp(type, CMS_get0_eContentType(c->cms)) != 0)
        return settle(c, CMS_INVALID, "签名属性缺少或重复");
    if (!digest_content(c, found, &n)) return settle(c, CMS_UNSUPPORTED, "签名的摘要算法不能计算");
    const struct bytes want = {ASN1_STRING_get0_data(stated), (size_t)ASN1_STRING_length(stated)};
    if (!bytes_eq(want, (struct bytes){found, n}))
        return settle(c, CMS_INVALID, "签名之后文件被改动过");
    return true;
}

/* The signed attributes as they were signed: a SET OF, in the order in which they stand. */
static enum gz_err encode_attributes(const struct check *c, struct buf *out)
{
    DEFER(buf_fini) struct buf body = {0};
    for (int i = 0; i < CMS_signed_get_attr_count(c->signer); i++) {
        uint8_t  *der = NULL;
        const int n = i2d_X509_ATTRIBUTE(CMS_signed_get_attr(c->signer, i), &der);
        if (n < 0) return GZ_MEMORY;
        const enum gz_err e = buf_add(&body, (struct bytes){der, (size_t)n});
        OPENSSL_free(der);
        TRY(e);
    }
    const int size = ASN1_object_size(1, (int)body.n, V_ASN1_SET);
    if (size < 0) return GZ_LIMIT;
    TRY(buf_reserve(out, (size_t)size));
    uint8_t *p = out->p;
    ASN1_put_object(&p, 1, (int)body.n, V_ASN1_SET, V_ASN1_UNIVERSAL);
    out->n = (size_t)(p - out->p);
    return buf_add(out, buf_bytes(&body));
}

static bool verify_parts(const struct check *c, const struct bytes *parts, size_t n)
{
    const ASN1_OCTET_STRING *signature = CMS_SignerInfo_get0_signature(c->signer);
    return signer_key_verify(
        c->key, c->digest, parts, n,
        (struct bytes){ASN1_STRING_get0_data(signature), (size_t)ASN1_STRING_length(signature)});
}

/* The library signs and verifies attributes as it would write them; what stands there must be the
 * same (RFC 5652 section 5.3 wants DER), so that no bit of it can be another one. */
static bool verify_attributes(const struct check *c)
{
    DEFER(buf_fini) struct buf attributes = {0};
    if (encode_attributes(c, &attributes) != GZ_OK) return false;
    struct bytes all = buf_bytes(&attributes), body;
    if (!der_take_universal(&all, V_ASN1_SET, &body) ||
        memmem(c->q->cms.p, c->q->cms.n, body.p, body.n) == NULL)
        return false;
    if (!EVP_PKEY_is_a(c->key, "SM2")) return CMS_SignerInfo_verify(c->signer) == 1;
    const struct bytes signed_part = buf_bytes(&attributes);
    return verify_parts(c, &signed_part, 1);
}

static bool verify_signature(const struct check *c)
{
    const struct bytes content[] = {c->q->head, c->q->tail};
    return has_attributes(c) ? verify_attributes(c) : verify_parts(c, content, COUNT_OF(content));
}

static bool is_pss(const struct check *c)
{
    X509_ALGOR        *algorithm = NULL;
    const ASN1_OBJECT *object = NULL;
    CMS_SignerInfo_get0_algs(c->signer, NULL, NULL, NULL, &algorithm);
    X509_ALGOR_get0(&object, NULL, NULL, algorithm);
    return OBJ_obj2nid(object) == NID_rsassaPss;
}

static bool check_signature(struct check *c)
{
    if (EVP_PKEY_is_a(c->key, "SM2") && EVP_MD_get_type(c->digest) != NID_sm3)
        return settle(c, CMS_UNSUPPORTED, "SM2 签名所用的摘要算法不是 SM3");
    if (!has_attributes(c) && is_pss(c))
        return settle(c, CMS_UNSUPPORTED, "没有签名属性的 RSA-PSS 签名");
    if (verify_signature(c)) return true;
    return settle(c, CMS_INVALID,
                  has_attributes(c) ? "签名与签名人证书中的公钥不符"
                                    : "签名之后文件被改动过，或签名与证书中的公钥不符");
}

/* --- the named certificate -------------------------------------------------------------------- */

/* Such an attribute with the first of its certificates alone: the signer's. Those of issuers may
 * follow (RFC 5035 section 5.4); which issuers count, the trusted roots decide. */
static enum gz_err keep_first_named(const ASN1_STRING *attribute, struct buf *out)
{
    DEFER(buf_fini) struct buf one = {0}, list = {0};
    struct bytes all = {ASN1_STRING_get0_data(attribute), (size_t)ASN1_STRING_length(attribute)};
    struct bytes named, first;
    if (!der_take_universal(&all, V_ASN1_SEQUENCE, &named) ||
        !der_take_universal(&named, V_ASN1_SEQUENCE, &named) ||
        !der_take_universal(&named, V_ASN1_SEQUENCE, &first))
        return GZ_MALFORMED;
    TRY(der_add(V_ASN1_SEQUENCE, V_ASN1_UNIVERSAL, first, &one));
    TRY(der_add(V_ASN1_SEQUENCE, V_ASN1_UNIVERSAL, buf_bytes(&one), &list));
    return der_add(V_ASN1_SEQUENCE, V_ASN1_UNIVERSAL, buf_bytes(&list), out);
}

/* Whether the attribute, of the one form or the other, names the signer's certificate. */
static bool names_signer(const struct check *c, int nid)
{
    DEFER(buf_fini) struct buf named = {0};
    const ASN1_STRING         *value = attribute(c, nid, V_ASN1_SEQUENCE);
    if (value == NULL || keep_first_named(value, &named) != GZ_OK) return false;
    const uint8_t       *p = named.p;
    const bool           is_old = nid == NID_id_smime_aa_signingCertificate;
    ESS_SIGNING_CERT    *one = is_old ? d2i_ESS_SIGNING_CERT(NULL, &p, (long)named.n) : NULL;
    ESS_SIGNING_CERT_V2 *two = is_old ? NULL : d2i_ESS_SIGNING_CERT_V2(NULL, &p, (long)named.n);
    STACK_OF(X509) *signer = sk_X509_new_null();
    const bool is_named = signer != NULL && sk_X509_push(signer, c->certificate) > 0 &&
                          OSSL_ESS_check_signing_certs(one, two, signer, 1) == 1;
    sk_X509_free(signer);
    ESS_SIGNING_CERT_free(one);
    ESS_SIGNING_CERT_V2_free(two);
    return is_named;
}

/* A token must name it (RFC 3161 section 2.4.2, RFC 5816), other signatures may. */
static bool check_named_certificate(struct check *c)
{
    static const int nids[] = {NID_id_smime_aa_signingCertificate,
                               NID_id_smime_aa_signingCertificateV2};
    bool             is_there = false;
    for (size_t i = 0; i < COUNT_OF(nids); i++) {
        if (CMS_signed_get_attr_by_NID(c->signer, nids[i], -1) < 0) continue;
        is_there = true;
        if (!names_signer(c, nids[i]))
            return settle(c, CMS_INVALID, "签名中指明的证书不是签名人的证书");
    }
    return is_there || !c->q->is_token || settle(c, CMS_INVALID, "令牌没有指明签名人的证书");
}

/* --- trust ------------------------------------------------------------------------------------ */

/* A time stamp upon the signature itself (RFC 3161 appendix A), where its authority is trusted. */
static enum gz_err find_proof(const struct check *c, struct time *proof)
{
    const ASN1_OCTET_STRING *signature = CMS_SignerInfo_get0_signature(c->signer);
    const int at = CMS_unsigned_get_attr_by_NID(c->signer, NID_id_smime_aa_timeStampToken, -1);
    const ASN1_TYPE *value =
        at < 0 ? NULL : X509_ATTRIBUTE_get0_type(CMS_unsigned_get_attr(c->signer, at), 0);
    struct timestamp t;
    if (value == NULL || value->type != V_ASN1_SEQUENCE) return GZ_OK;
    const ASN1_STRING *token = value->value.sequence;
    const struct bytes parts[] = {
        {ASN1_STRING_get0_data(token), (size_t)ASN1_STRING_length(token)},
        {ASN1_STRING_get0_data(signature), (size_t)ASN1_STRING_length(signature)}};
    TRY(timestamp_check_parts(parts[0], parts[1], (struct bytes){0}, c->q->roots, c->q->now, &t));
    if (t.state == TIMESTAMP_VALID && time_cmp(t.time, *proof) < 0) *proof = t.time;
    return GZ_OK;
}

static enum gz_err judge_certificate(struct check *c)
{
    struct time latest = c->q->now;
    if (c->q->has_proof && time_cmp(c->q->proof, latest) < 0) latest = c->q->proof;
    if (c->q->is_token && time_cmp(c->q->time, latest) < 0) latest = c->q->time;
    if (!c->q->is_token) TRY(find_proof(c, &latest));
    TRY(signer_certificate_identify(c->certificate, &c->out->identity));
    const struct certificate_question q = {.x509 = c->certificate,
                                           .others = c->chain,
                                           .roots = c->q->roots,
                                           .use = c->q->is_token ? CERTIFICATE_SIGNS_TIME
                                                                 : CERTIFICATE_SIGNS_CONTRACTS,
                                           .latest = latest,
                                           .has_time = c->out->has_time && !c->q->is_token,
                                           .time = c->out->time};
    const struct certificate_answer   answer = signer_certificate_check(&q);
    (void)settle(c, answer.is_trusted ? CMS_VALID : CMS_UNTRUSTED, answer.why);
    if (c->out->has_time || time_cmp(latest, c->q->now) == 0) return GZ_OK;
    c->out->has_time = true;
    c->out->time = latest;
    return GZ_OK;
}

enum gz_err cms_signature_check(const struct cms_question *q, struct cms_answer *out)
{
    DEFER(check_fini) struct check c = {.q = q, .out = out};
    *out = (struct cms_answer){.state = CMS_UNSUPPORTED, .why = "签名数据过大"};
    if (q->cms.n > CMS_SIZE_MAX) return GZ_OK;
    if (!q->is_token && is_seal_signature(q->cms)) return seal_signature_check(q, out);
    if (!decode(&c) || !find_signer(&c) || !describe(&c) || !check_content(&c) ||
        !check_signature(&c) || !check_named_certificate(&c))
        return GZ_OK;
    return judge_certificate(&c);
}
