#include "document/signature/seal_signature.h"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/x509.h>
#include <string.h>
#include <time.h>

#include "core/crypto/sm2_steps.h"
#include "document/signature/der.h"
#include "document/signature/signer_certificate.h"
#include "document/signature/timestamp_token.h"

/* This value of a seal's certListType means that its authorised users are listed as whole
 * certificates. Other values mean that they are listed as digests. */
enum { CERTIFICATES_WHOLE = 1 };

/* Signed data, with its signer's certificate and the signature. */
struct signed_data_with_signer {
    struct bytes body, certificate, signature; /* `body` includes its DER header. */
};
struct parsed_seal_signature {
    /* The two signatures: the seal's holder signs the document, and the seal's maker signs the
     * seal. */
    struct signed_data_with_signer document, seal_data;
    /* The certificate and signature algorithm of the seal's issuer (maker). Set only for seals of
     * the standard GM/T 0031. */
    struct bytes                   gmt0031_maker;
    struct bytes                   certificates; /* The certificates that may use the seal. */
    bool         has_digests; /* The authorised certificates are listed as digests. */
    struct bytes valid_from, valid_until,
        signing_time; /* The seal's validity and the signing time, in ASN.1. */
    struct bytes digest, timestamp_token;
};

/* --- Parsing an electronic seal signature from DER -------------------------------------------- */

/* Reads the next DER element, which must have the universal `tag`, including its header. */
static bool take_der_with_header(struct bytes *rest, int tag, struct bytes *whole)
{
    const uint8_t *from = rest->p;
    struct bytes   content;
    if (!der_take_universal(rest, tag, &content)) return false;
    *whole = (struct bytes){from, (size_t)(rest->p - from)};
    return true;
}

static bool take_der_bit_string(struct bytes *rest, struct bytes *out)
{
    struct bytes bits;
    if (!der_take_universal(rest, V_ASN1_BIT_STRING, &bits) || bits.n == 0 || bits.p[0] != 0)
        return false;
    *out = bytes_slice(bits, 1, bits.n);
    return true;
}

/* Reads a DER time. Seals under GB/T 38540 use GeneralizedTime, and those under GM/T 0031
 * UTCTime. */
static bool take_der_time(struct bytes *rest, struct bytes *out)
{
    return take_der_with_header(rest, V_ASN1_GENERALIZEDTIME, out) ||
           take_der_with_header(rest, V_ASN1_UTCTIME, out);
}

/* Reads a signer's certificate, algorithm and signature. */
static bool take_certificate_and_signature(struct bytes *rest, struct signed_data_with_signer *out)
{
    struct bytes algorithm;
    return der_take_universal(rest, V_ASN1_OCTET_STRING, &out->certificate) &&
           der_take_universal(rest, V_ASN1_OBJECT, &algorithm) &&
           take_der_bit_string(rest, &out->signature);
}

/* Reads the seal's properties: who may use it, and its validity period. */
static bool read_seal_properties(struct bytes property, struct parsed_seal_signature *out)
{
    struct bytes type, name, list_type = {0}, created;
    if (!der_take_universal(&property, V_ASN1_INTEGER, &type) ||
        !der_take_universal(&property, V_ASN1_UTF8STRING, &name))
        return false;
    if (der_take_universal(&property, V_ASN1_INTEGER, &list_type))
        out->has_digests = list_type.n != 1 || list_type.p[0] != CERTIFICATES_WHOLE;
    return der_take_universal(&property, V_ASN1_SEQUENCE, &out->certificates) &&
           take_der_time(&property, &created) && take_der_time(&property, &out->valid_from) &&
           take_der_time(&property, &out->valid_until);
}

/* Parses the electronic seal itself, which its issuer (the "maker") signed. The older standard GM/T
 * 0031 wraps the issuer's certificate and signature in an extra DER sequence. */
static bool parse_seal_and_maker_signature(struct bytes seal, struct parsed_seal_signature *out)
{
    struct bytes info, header, id, property, signer, skipped;
    if (!take_der_with_header(&seal, V_ASN1_SEQUENCE, &out->seal_data.body)) return false;
    struct bytes body = out->seal_data.body;
    if (!der_take_universal(&body, V_ASN1_SEQUENCE, &info) ||
        !der_take_universal(&info, V_ASN1_SEQUENCE, &header) ||
        !der_take_universal(&info, V_ASN1_IA5STRING, &id) ||
        !der_take_universal(&info, V_ASN1_SEQUENCE, &property) ||
        !read_seal_properties(property, out))
        return false;
    if (!der_take_universal(&seal, V_ASN1_SEQUENCE, &signer))
        return take_certificate_and_signature(&seal, &out->seal_data);
    struct bytes rest = signer;
    if (!der_take_universal(&rest, V_ASN1_OCTET_STRING, &skipped) ||
        !der_take_universal(&rest, V_ASN1_OBJECT, &skipped))
        return false;
    out->gmt0031_maker = bytes_slice(signer, 0, signer.n - rest.n);
    return take_certificate_and_signature(&signer, &out->seal_data);
}

/* Rebuilds in `storage` the data that the seal's issuer signed, which seals of the older standard
 * GM/T 0031 do not hold in one piece. It consists of the seal's information, the issuer's
 * certificate and the algorithm. */
static enum gz_err rebuild_gmt0031_signed_data(struct parsed_seal_signature *seal,
                                               struct buf                   *storage)
{
    DEFER(buf_fini) struct buf parts = {0};
    TRY(buf_add(&parts, seal->seal_data.body));
    TRY(buf_add(&parts, seal->gmt0031_maker));
    TRY(der_add(V_ASN1_SEQUENCE, V_ASN1_UNIVERSAL, buf_bytes(&parts), storage));
    seal->seal_data.body = buf_bytes(storage);
    return GZ_OK;
}

/* Reads the signed fields that the seal standards GB/T 38540 and GM/T 0031 have in common. *rest
 * receives the remaining signed fields. */
static bool read_fields_common_to_seal_standards(struct bytes *all, struct bytes *rest,
                                                 struct parsed_seal_signature *out)
{
    struct bytes version, seal, about;
    if (!take_der_with_header(all, V_ASN1_SEQUENCE, &out->document.body)) return false;
    struct bytes body = out->document.body;
    if (!der_take_universal(&body, V_ASN1_SEQUENCE, rest) ||
        !der_take_universal(rest, V_ASN1_INTEGER, &version) ||
        !der_take_universal(rest, V_ASN1_SEQUENCE, &seal) ||
        !parse_seal_and_maker_signature(seal, out))
        return false;
    if (!take_der_time(rest, &out->signing_time) && !take_der_bit_string(rest, &out->signing_time))
        return false;
    return take_der_bit_string(rest, &out->digest) &&
           der_take_universal(rest, V_ASN1_IA5STRING, &about);
}

static bool parse_seal_signature(struct bytes der, struct parsed_seal_signature *out)
{
    struct bytes all, rest, token;
    if (!der_take_universal(&der, V_ASN1_SEQUENCE, &all) ||
        !read_fields_common_to_seal_standards(&all, &rest, out))
        return false;
    if (take_der_bit_string(&all, &out->document.signature)) {
        /* Under the older seal standard GM/T 0031, the signer's certificate and the algorithm are
         * inside the signed data. */
        struct bytes algorithm;
        return der_take_universal(&rest, V_ASN1_OCTET_STRING, &out->document.certificate) &&
               der_take_universal(&rest, V_ASN1_OBJECT, &algorithm);
    }
    if (!take_certificate_and_signature(&all, &out->document)) return false;
    if (der_take(&all, 0, V_ASN1_CONTEXT_SPECIFIC, &token))
        (void)take_der_bit_string(&token, &out->timestamp_token);
    return true;
}

/* --- Verifying an electronic seal's signatures and digest ------------------------------------- */

static void free_x509(X509 **x)
{
    X509_free(*x);
}
static void free_pkey(EVP_PKEY **k)
{
    EVP_PKEY_free(*k);
}

static X509 *read_certificate(struct bytes der)
{
    const uint8_t *p = der.p;
    X509          *x = d2i_X509(NULL, &p, (long)der.n);
    if (x != NULL) signer_certificate_prepare(x);
    ERR_clear_error();
    return x;
}

/* Parses an ASN.1 time. Returns false for anything else, since an older seal may hold a timestamp
 * token or text in that field. */
static bool parse_asn1_time(struct bytes der, struct time *out)
{
    struct tm      tm;
    const uint8_t *p = der.p;
    ASN1_TIME     *t = d2i_ASN1_TIME(NULL, &p, (long)der.n);
    const bool     is_read = t != NULL && ASN1_TIME_to_tm(t, &tm) == 1;
    if (is_read) *out = (struct time){timegm(&tm), 0};
    ASN1_TIME_free(t);
    ERR_clear_error();
    return is_read;
}

static bool is_signed_by_certificate(const struct signed_data_with_signer *part, X509 *certificate)
{
    DEFER(free_pkey) EVP_PKEY *key = X509_get_pubkey(certificate);
    return key != NULL && EVP_PKEY_is_a(key, "SM2") &&
           signer_key_verify(key, EVP_sm3(), &part->body, 1, part->signature);
}

/* Returns true if `stated` is the document's SM3 digest. Some vendors hash only the document.
 * Others prepend the signer's identity, as for an SM2 signature. */
static bool matches_document_digest(const struct cms_question *q, struct bytes stated,
                                    const X509 *x)
{
    const ASN1_BIT_STRING *point = X509_get0_pubkey_bitstr(x);
    struct hasher          plain, with_identity;
    if (ASN1_STRING_length(point) != SM2_POINT_SIZE) return false;
    const struct hash identity = sm2_identity(ASN1_STRING_get0_data(point));
    hasher_init(&plain, SUITE_GM);
    hasher_add(&plain, q->head);
    hasher_add(&plain, q->tail);
    const struct hash first = hasher_end(&plain);
    if (bytes_eq(stated, BYTES_OF(first.b))) return true;
    hasher_init(&with_identity, SUITE_GM);
    hasher_add(&with_identity, BYTES_OF(identity.b));
    hasher_add(&with_identity, q->head);
    hasher_add(&with_identity, q->tail);
    const struct hash second = hasher_end(&with_identity);
    return bytes_eq(stated, BYTES_OF(second.b));
}

/* Returns true if the signer's certificate is among the seal's authorised users, listed either
 * whole or as { algorithm, digest }. */
static bool is_signer_authorised_for_seal(const struct parsed_seal_signature *seal)
{
    const struct hash digest = hash_of(SUITE_GM, seal->document.certificate);
    struct bytes      rest = seal->certificates, one, kind, value;
    if (!seal->has_digests) {
        while (der_take_universal(&rest, V_ASN1_OCTET_STRING, &one))
            if (bytes_eq(one, seal->document.certificate)) return true;
        return false;
    }
    while (der_take_universal(&rest, V_ASN1_SEQUENCE, &one))
        if (der_take_universal(&one, V_ASN1_PRINTABLESTRING, &kind) &&
            der_take_universal(&one, V_ASN1_OCTET_STRING, &value) &&
            bytes_eq(value, BYTES_OF(digest.b)))
            return true;
    return false;
}

/* --- Deciding whether an electronic seal is valid and trusted --------------------------------- */

static bool set_seal_verdict(struct cms_answer *out, enum cms_state state, const char *why)
{
    out->state = state;
    out->why = why;
    return false;
}

/* Verifies an electronic seal signature. It checks the signature of the person who applied the seal
 * (holder), the document's digest, the signature of the seal's issuer (maker), and the holder's
 * right to use the seal. */
static bool verify_seal_signatures(const struct cms_question          *q,
                                   const struct parsed_seal_signature *seal, X509 *holder,
                                   X509 *maker, struct cms_answer *out)
{
    if (!is_signed_by_certificate(&seal->document, holder))
        return set_seal_verdict(out, CMS_INVALID, "电子签章与签章人证书中的公钥不符");
    if (!matches_document_digest(q, seal->digest, holder))
        return set_seal_verdict(out, CMS_INVALID, "加盖电子印章之后文件被改动过");
    if (!is_signed_by_certificate(&seal->seal_data, maker))
        return set_seal_verdict(out, CMS_INVALID, "电子印章本身不是其制作者签发的，或被改动过");
    if (!is_signer_authorised_for_seal(seal))
        return set_seal_verdict(out, CMS_INVALID, "签章人不是这枚电子印章的使用人");
    return true;
}

/* Finds the time by which the signature provably existed: the earliest valid timestamp, or else
 * now. */
static enum gz_err find_time_by_which_signature_existed(const struct cms_question          *q,
                                                        const struct parsed_seal_signature *seal,
                                                        struct time                        *latest)
{
    struct timestamp t;
    *latest = q->now;
    if (q->has_proof && time_cmp(q->proof, *latest) < 0) *latest = q->proof;
    if (seal->timestamp_token.n == 0) return GZ_OK;
    TRY(timestamp_check_parts(seal->timestamp_token, seal->document.signature, (struct bytes){0},
                              q->roots, q->now, &t));
    if (t.state == TIMESTAMP_VALID && time_cmp(t.time, *latest) < 0) *latest = t.time;
    return GZ_OK;
}

static struct certificate_answer check_certificate_trust(const struct cms_question *q,
                                                         X509 *certificate, struct time proven_time,
                                                         bool        has_stated_time,
                                                         struct time stated_time)
{
    const struct certificate_question about = {.x509 = certificate,
                                               .roots = q->roots,
                                               .use = CERTIFICATE_SIGNS_CONTRACTS,
                                               .latest = proven_time,
                                               .has_time = has_stated_time,
                                               .time = stated_time};
    return signer_certificate_check(&about);
}

static enum gz_err check_seal_certificates_are_trusted(const struct cms_question          *q,
                                                       const struct parsed_seal_signature *seal,
                                                       X509 *holder, X509 *maker,
                                                       struct cms_answer *out)
{
    struct time latest, begin, end;
    TRY(find_time_by_which_signature_existed(q, seal, &latest));
    TRY(signer_certificate_identify(holder, &out->identity));
    const struct certificate_answer by =
        check_certificate_trust(q, holder, latest, out->has_time, out->time);
    (void)set_seal_verdict(out, by.is_trusted ? CMS_VALID : CMS_UNTRUSTED, by.why);
    if (!by.is_trusted) return GZ_OK;
    if (!parse_asn1_time(seal->valid_from, &begin) || !parse_asn1_time(seal->valid_until, &end) ||
        (out->has_time && (time_cmp(out->time, begin) < 0 || time_cmp(out->time, end) > 0)))
        (void)set_seal_verdict(out, CMS_UNTRUSTED, "签章时间不在电子印章的有效期内");
    else if (!check_certificate_trust(q, maker, latest, true, begin).is_trusted)
        (void)set_seal_verdict(out, CMS_UNTRUSTED, "电子印章制作者的证书不能追溯到所信任的根证书");
    return GZ_OK;
}

/* Descends into `depth` nested sequences, each the first element of its parent. */
static bool enter_nested_der_sequences(struct bytes *at, unsigned depth)
{
    while (depth-- > 0)
        if (!der_take_universal(at, V_ASN1_SEQUENCE, at)) return false;
    return true;
}

/* Returns true if the DER data is an electronic seal signature, which has the marker "ES" in its
 * nested seal header. */
bool is_seal_signature(struct bytes der)
{
    struct bytes at = der, version, kind;
    return enter_nested_der_sequences(&at, 2) &&
           der_take_universal(&at, V_ASN1_INTEGER, &version) &&
           enter_nested_der_sequences(&at, 3) && der_take_universal(&at, V_ASN1_IA5STRING, &kind) &&
           bytes_eq(kind, BYTES_LIT("ES"));
}

enum gz_err seal_signature_check(const struct cms_question *q, struct cms_answer *out)
{
    DEFER(buf_fini) struct buf   joined = {0};
    struct parsed_seal_signature seal = {0};
    *out = (struct cms_answer){.state = CMS_UNSUPPORTED,
                               .why = "签名是电子印章（GB/T 38540），其格式或证书不能识别"};
    if (!parse_seal_signature(q->cms, &seal)) return GZ_OK;
    if (seal.gmt0031_maker.n > 0) TRY(rebuild_gmt0031_signed_data(&seal, &joined));
    DEFER(free_x509) X509 *holder = read_certificate(seal.document.certificate);
    DEFER(free_x509) X509 *maker = read_certificate(seal.seal_data.certificate);
    if (holder == NULL || maker == NULL) return GZ_OK;
    signer_certificate_name(holder, out->signer);
    strcpy(out->algorithm, "SM2-256 SM3");
    out->time = q->time;
    out->has_time = parse_asn1_time(seal.signing_time, &out->time) || q->has_time;
    if (!verify_seal_signatures(q, &seal, holder, maker, out)) return GZ_OK;
    return check_seal_certificates_are_trusted(q, &seal, holder, maker, out);
}
