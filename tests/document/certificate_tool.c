/* Signatures and their certificates, for the script:
 *   certificate_tool value CMS OUT           the signature itself, which a time stamp is of
 *   certificate_tool attach CMS TOKEN OUT    with a time stamp upon the signature
 *   certificate_tool loop N FIRST OTHERS     N certificates that issue one another, the first
 *                                          with its key
 *   certificate_tool flip CMS DATA ROOTS     turns each bit of the signer's certificate, of what is
 *                                            signed and of the signature; fails where it is still
 *                                            found valid */
#include <openssl/cms.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "document/signature/cms_signature.h"
#include "host/file.h"

enum { FILE_MAX = 4 * 1024 * 1024 };

static CMS_ContentInfo *read_cms(const char *path)
{
    BIO             *in = BIO_new_file(path, "rb");
    CMS_ContentInfo *cms = d2i_CMS_bio(in, NULL);
    BIO_free(in);
    return cms;
}

static CMS_SignerInfo *signer_of(CMS_ContentInfo *cms)
{
    return sk_CMS_SignerInfo_value(CMS_get0_SignerInfos(cms), 0);
}

static int write_value(char **a)
{
    const ASN1_OCTET_STRING *value = CMS_SignerInfo_get0_signature(signer_of(read_cms(a[2])));
    const struct bytes bytes = {ASN1_STRING_get0_data(value), (size_t)ASN1_STRING_length(value)};
    return file_create(a[3], bytes, 0644) == GZ_OK ? 0 : 1;
}

static int attach_timestamp(char **a)
{
    struct buf       token = {0};
    CMS_ContentInfo *cms = read_cms(a[2]);
    BIO             *out = BIO_new_file(a[4], "wb");
    if (file_read(a[3], FILE_MAX, &token) != GZ_OK) return 1;
    if (CMS_unsigned_add1_attr_by_NID(signer_of(cms), NID_id_smime_aa_timeStampToken,
                                      V_ASN1_SEQUENCE, token.p, (int)token.n) != 1)
        return 1;
    return i2d_CMS_bio(out, cms) == 1 && BIO_flush(out) == 1 ? 0 : 1;
}

/* All have one name, as subject and as issuer, and one of two keys; none issued itself. */
static int write_loop(char **a)
{
    EVP_PKEY *keys[] = {EVP_EC_gen("P-256"), EVP_EC_gen("P-256")};
    BIO      *first = BIO_new_file(a[3], "wb"), *others = BIO_new_file(a[4], "wb");
    for (long i = 0; i < atol(a[2]); i++) {
        X509 *x = X509_new();
        X509_set_version(x, X509_VERSION_3);
        ASN1_INTEGER_set(X509_get_serialNumber(x), i + 1);
        X509_NAME_add_entry_by_txt(X509_get_subject_name(x), "CN", MBSTRING_ASC,
                                   (const uint8_t *)"loop", -1, -1, 0);
        X509_set_issuer_name(x, X509_get_subject_name(x));
        X509_gmtime_adj(X509_getm_notBefore(x), -3600);
        X509_gmtime_adj(X509_getm_notAfter(x), 3600);
        X509_set_pubkey(x, keys[i % 2]);
        if (X509_sign(x, keys[(i + 1) % 2], EVP_sha256()) == 0 ||
            PEM_write_bio_X509(i == 0 ? first : others, x) != 1)
            return 1;
        X509_free(x);
    }
    if (PEM_write_bio_PrivateKey(first, keys[0], NULL, NULL, 0, NULL, NULL) != 1) return 1;
    return BIO_flush(first) == 1 && BIO_flush(others) == 1 ? 0 : 1;
}

/* --- turned bits ------------------------------------------------------------------------------ */

static int flip_part(const struct cms_question *q, struct bytes part, const char *what)
{
    struct cms_answer answer;
    uint8_t          *at = memmem(q->cms.p, q->cms.n, part.p, part.n);
    if (at == NULL) return printf("%s is not found\n", what);
    for (size_t i = 0; i < 8 * part.n; i++) {
        at[i / 8] ^= (uint8_t)(1 << i % 8);
        if (cms_signature_check(q, &answer) != GZ_OK) return 1;
        at[i / 8] ^= (uint8_t)(1 << i % 8);
        if (answer.state == CMS_VALID) return printf("%s: bit %zu\n", what, i);
    }
    return 0;
}

static int flip_bits(char **a)
{
    struct buf              cms = {0}, data = {0}, why = {0};
    struct signature_roots *roots = NULL;
    struct cms_answer       answer;
    X509                   *signer = NULL;
    uint8_t                *certificate = NULL;
    if (file_read(a[2], FILE_MAX, &cms) != GZ_OK || file_read(a[3], FILE_MAX, &data) != GZ_OK ||
        signature_roots_open(a[4], &roots, &why) != GZ_OK)
        return 2;
    const struct cms_question q = {.cms = buf_bytes(&cms),
                                   .head = buf_bytes(&data),
                                   .roots = roots,
                                   .now = {time(NULL) + 60, 0}};
    if (cms_signature_check(&q, &answer) != GZ_OK || answer.state != CMS_VALID)
        return printf("it is not valid as it is\n");
    CMS_ContentInfo *read = read_cms(a[2]);
    CMS_set1_signers_certs(read, NULL, 0);
    CMS_SignerInfo_get0_algs(signer_of(read), NULL, &signer, NULL, NULL);
    const ASN1_OCTET_STRING *value = CMS_SignerInfo_get0_signature(signer_of(read));
    const int                size = i2d_X509(signer, &certificate);
    int status = flip_part(&q, (struct bytes){certificate, (size_t)size}, "certificate");
    for (int i = 0; i < CMS_signed_get_attr_count(signer_of(read)) && status == 0; i++) {
        uint8_t  *attribute = NULL;
        const int n = i2d_X509_ATTRIBUTE(CMS_signed_get_attr(signer_of(read), i), &attribute);
        status = flip_part(&q, (struct bytes){attribute, (size_t)n}, "attribute");
    }
    if (status != 0) return status;
    return flip_part(
        &q, (struct bytes){ASN1_STRING_get0_data(value), (size_t)ASN1_STRING_length(value)},
        "signature");
}

/* Frees nothing. */
int main(int argc, char **argv)
{
    if (argc == 4 && strcmp(argv[1], "value") == 0) _exit(write_value(argv));
    if (argc == 5 && strcmp(argv[1], "attach") == 0) _exit(attach_timestamp(argv));
    if (argc == 5 && strcmp(argv[1], "loop") == 0) _exit(write_loop(argv));
    if (argc != 5 || strcmp(argv[1], "flip") != 0) return 2;
    const int status = flip_bits(argv);
    (void)fflush(stdout);
    _exit(status != 0);
}
