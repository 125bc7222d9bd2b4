#include "document/signature/timestamp_token.h"

#include <openssl/err.h>
#include <openssl/ts.h>
#include <string.h>
#include <time.h>

#include "base/text.h"
#include "document/signature/der.h"

/* --- asking ----------------------------------------------------------------------------------- */

static int digest_nid(enum suite suite)
{
    return suite == SUITE_GM ? NID_sm3 : NID_sha256;
}

static void free_request(TS_REQ **r)
{
    TS_REQ_free(*r);
}
static void free_imprint(TS_MSG_IMPRINT **m)
{
    TS_MSG_IMPRINT_free(*m);
}
static void free_algorithm(X509_ALGOR **a)
{
    X509_ALGOR_free(*a);
}
static void free_integer(ASN1_INTEGER **i)
{
    ASN1_INTEGER_free(*i);
}
static void free_info(TS_TST_INFO **i)
{
    TS_TST_INFO_free(*i);
    ERR_clear_error();
}

static bool set_imprint(TS_REQ *r, enum suite suite, const struct hash *digest)
{
    DEFER(free_imprint) TS_MSG_IMPRINT *imprint = TS_MSG_IMPRINT_new();
    DEFER(free_algorithm) X509_ALGOR   *algorithm = X509_ALGOR_new();
    uint8_t                             bytes[HASH_SIZE];
    memcpy(bytes, digest->b, HASH_SIZE);
    return imprint != NULL && algorithm != NULL &&
           X509_ALGOR_set0(algorithm, OBJ_nid2obj(digest_nid(suite)), V_ASN1_NULL, NULL) == 1 &&
           TS_MSG_IMPRINT_set_algo(imprint, algorithm) == 1 &&
           TS_MSG_IMPRINT_set_msg(imprint, bytes, HASH_SIZE) == 1 &&
           TS_REQ_set_msg_imprint(r, imprint) == 1;
}

enum gz_err timestamp_request(enum suite suite, const struct hash *digest, uint64_t nonce,
                              struct buf *out)
{
    DEFER(free_request) TS_REQ       *r = TS_REQ_new();
    DEFER(free_integer) ASN1_INTEGER *n = ASN1_INTEGER_new();
    uint8_t                          *der = NULL;
    if (r == NULL || n == NULL || ASN1_INTEGER_set_uint64(n, nonce) != 1) return GZ_MEMORY;
    if (TS_REQ_set_version(r, 1) != 1 || !set_imprint(r, suite, digest) ||
        TS_REQ_set_nonce(r, n) != 1 || TS_REQ_set_cert_req(r, 1) != 1)
        return GZ_MEMORY;
    const int size = i2d_TS_REQ(r, &der);
    if (size <= 0) return GZ_MEMORY;
    const enum gz_err e = buf_add(out, (struct bytes){der, (size_t)size});
    OPENSSL_free(der);
    return e;
}

/* --- its answer ------------------------------------------------------------------------------- */

/* SEQUENCE { SEQUENCE { status INTEGER, … }, token OPTIONAL }; 0 and 1 are "granted" */
enum gz_err timestamp_response(struct bytes answer, struct bytes *token)
{
    struct bytes inside, about, status;
    const bool is_formed = der_take_universal(&answer, V_ASN1_SEQUENCE, &inside) && answer.n == 0 &&
                           der_take_universal(&inside, V_ASN1_SEQUENCE, &about) &&
                           der_take_universal(&about, V_ASN1_INTEGER, &status) && status.n == 1;
    if (!is_formed) return GZ_MALFORMED;
    if (status.p[0] > 1) return GZ_MISSING;
    *token = inside;
    return inside.n > 0 && inside.n <= TIMESTAMP_TOKEN_MAX ? GZ_OK : GZ_MALFORMED;
}

static void free_status(TS_STATUS_INFO **s)
{
    TS_STATUS_INFO_free(*s);
    ERR_clear_error();
}

static bool is_one_plain_line(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] < ' ' || text.p[i] == 0x7f) return false;
    return text_is_utf8(text);
}

/* The bits of PKIFailureInfo are those of RFC 3161, section 2.4.2. */
enum gz_err timestamp_refusal_describe(struct bytes answer, struct buf *out)
{
    enum { WORDS_MAX = 200 };
    static const struct {
        int         bit;
        const char *text;
    } failures[] = {{0, "不支持该摘要算法"}, {2, "不允许该请求"},  {5, "请求格式有误"},
                    {14, "时间源不可用"},    {15, "不支持该策略"}, {16, "不支持该扩展"},
                    {17, "附加信息不可用"},  {25, "系统故障"}};
    if (!der_take_universal(&answer, V_ASN1_SEQUENCE, &answer)) return GZ_MALFORMED;
    DEFER(free_status) TS_STATUS_INFO *s = d2i_TS_STATUS_INFO(NULL, &answer.p, (long)answer.n);
    if (s == NULL) return buf_add_str(out, "原因无法解读");
    TRY(buf_addf(out, "状态 %ld", ASN1_INTEGER_get(TS_STATUS_INFO_get0_status(s))));
    for (size_t i = 0; i < COUNT_OF(failures); i++)
        if (ASN1_BIT_STRING_get_bit(TS_STATUS_INFO_get0_failure_info(s), failures[i].bit))
            TRY(buf_add_all(out, "，", failures[i].text));
    const ASN1_STRING *first = sk_ASN1_UTF8STRING_value(TS_STATUS_INFO_get0_text(s), 0);
    if (first == NULL) return GZ_OK;
    const struct bytes words = {ASN1_STRING_get0_data(first), (size_t)ASN1_STRING_length(first)};
    if (words.n > WORDS_MAX || !is_one_plain_line(words)) return GZ_OK;
    return buf_addf(out, "，“%.*s”", (int)words.n, (const char *)words.p);
}

/* --- the token -------------------------------------------------------------------------------- */

/* What the token is of: the digest's algorithm and value. */
static int imprint_of(TS_TST_INFO *info, struct bytes *digest)
{
    TS_MSG_IMPRINT          *imprint = TS_TST_INFO_get_msg_imprint(info);
    const ASN1_OBJECT       *object = NULL;
    const ASN1_OCTET_STRING *hashed = TS_MSG_IMPRINT_get_msg(imprint);
    X509_ALGOR_get0(&object, NULL, NULL, TS_MSG_IMPRINT_get_algo(imprint));
    *digest = (struct bytes){ASN1_STRING_get0_data(hashed), (size_t)ASN1_STRING_length(hashed)};
    return OBJ_obj2nid(object);
}

static bool is_of(TS_TST_INFO *info, enum suite suite, const struct hash *digest)
{
    struct bytes stated;
    return imprint_of(info, &stated) == digest_nid(suite) && bytes_eq(stated, BYTES_OF(digest->b));
}

static void free_md_ctx(EVP_MD_CTX **c)
{
    EVP_MD_CTX_free(*c);
}

/* NULL: a digest that is too weak, or unknown. */
static const EVP_MD *strong_digest(int nid)
{
    static const int strong[] = {NID_sha256, NID_sha384, NID_sha512, NID_sm3};
    for (size_t i = 0; i < COUNT_OF(strong); i++)
        if (nid == strong[i]) return EVP_get_digestbynid(nid);
    return NULL;
}

/* The state of a token that is in order but for what it is of. */
static enum timestamp_state compare_parts(TS_TST_INFO *info, struct bytes head, struct bytes tail,
                                          enum timestamp_state so_far)
{
    DEFER(free_md_ctx) EVP_MD_CTX *ctx = EVP_MD_CTX_new();
    uint8_t                        found[EVP_MAX_MD_SIZE];
    unsigned                       n = 0;
    struct bytes                   stated;
    const EVP_MD                  *digest = strong_digest(imprint_of(info, &stated));
    if (digest == NULL || ctx == NULL || !EVP_DigestInit_ex(ctx, digest, NULL) ||
        !EVP_DigestUpdate(ctx, head.p, head.n) || !EVP_DigestUpdate(ctx, tail.p, tail.n) ||
        !EVP_DigestFinal_ex(ctx, found, &n))
        return TIMESTAMP_BROKEN;
    return bytes_eq(stated, (struct bytes){found, n}) ? so_far : TIMESTAMP_OF_ANOTHER;
}

static bool read_time(const TS_TST_INFO *info, struct time *out)
{
    struct tm tm;
    if (ASN1_TIME_to_tm(TS_TST_INFO_get_time(info), &tm) != 1) return false;
    *out = (struct time){timegm(&tm), 0};
    return true;
}

static uint64_t read_nonce(const TS_TST_INFO *info)
{
    uint64_t nonce = 0;
    return TS_TST_INFO_get_nonce(info) != NULL &&
                   ASN1_INTEGER_get_uint64(&nonce, TS_TST_INFO_get_nonce(info)) == 1
               ? nonce
               : 0;
}

static enum timestamp_state state_of(enum cms_state signature)
{
    if (signature == CMS_VALID) return TIMESTAMP_VALID;
    return signature == CMS_UNTRUSTED ? TIMESTAMP_UNTRUSTED : TIMESTAMP_BROKEN;
}

/* Checks the token but for what it was made of, which the caller compares by *info. That is NULL
 * where the token is broken. */
static enum gz_err check_token(struct bytes token, const struct signature_roots *roots,
                               struct time now, TS_TST_INFO **info, struct timestamp *out)
{
    DEFER(buf_fini) struct buf    content = {0};
    DEFER(free_info) TS_TST_INFO *read = NULL;
    struct cms_answer             signature;
    *out = (struct timestamp){.state = TIMESTAMP_BROKEN};
    const enum gz_err e = cms_token_content(token, &content);
    if (e != GZ_OK) return e == GZ_MALFORMED ? GZ_OK : e;
    const uint8_t *p = content.p;
    read = d2i_TS_TST_INFO(NULL, &p, (long)content.n);
    if (read == NULL || p != content.p + content.n || !read_time(read, &out->time)) return GZ_OK;
    out->nonce = read_nonce(read);
    const struct cms_question q = {.cms = token,
                                   .head = buf_bytes(&content),
                                   .roots = roots,
                                   .now = now,
                                   .has_time = true,
                                   .time = out->time,
                                   .is_token = true};
    TRY(cms_signature_check(&q, &signature));
    memcpy(out->authority, signature.signer, sizeof out->authority);
    out->state = state_of(signature.state);
    if (out->state == TIMESTAMP_BROKEN) return GZ_OK;
    *info = read;
    read = NULL;
    return GZ_OK;
}

enum gz_err timestamp_check(struct bytes token, enum suite suite, const struct hash *digest,
                            const struct signature_roots *roots, struct time now,
                            struct timestamp *out)
{
    DEFER(free_info) TS_TST_INFO *info = NULL;
    TRY(check_token(token, roots, now, &info, out));
    if (info != NULL && !is_of(info, suite, digest)) out->state = TIMESTAMP_OF_ANOTHER;
    return GZ_OK;
}

enum gz_err timestamp_check_parts(struct bytes token, struct bytes head, struct bytes tail,
                                  const struct signature_roots *roots, struct time now,
                                  struct timestamp *out)
{
    DEFER(free_info) TS_TST_INFO *info = NULL;
    TRY(check_token(token, roots, now, &info, out));
    if (info != NULL) out->state = compare_parts(info, head, tail, out->state);
    return GZ_OK;
}
