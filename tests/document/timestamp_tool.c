/* Time stamps, for the scripts:
 *   timestamp_tool request SUITE TEXT OUT               what an authority is asked, nonce 77
 *   timestamp_tool check SUITE TEXT ANSWER ROOTS NOW    state|authority|time|nonce of the token
 *   timestamp_tool flip SUITE TEXT ANSWER ROOTS NOW     turns each bit of what the authority
 * stated; fails where it is still found valid timestamp_tool stamp-sm2|stamp-gm CERT KEY REQUEST
 * OUT   an authority's answer, signed with SM2, as CMS or in the form of GM/T 0010 */
#include <openssl/cms.h>
#include <openssl/pem.h>
#include <openssl/ts.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "document/signature/timestamp_token.h"
#include "host/file.h"

enum { FILE_MAX = 1024 * 1024, NONCE = 77 };

static const char *const words[] = {[TIMESTAMP_VALID] = "valid",
                                    [TIMESTAMP_OF_ANOTHER] = "of another",
                                    [TIMESTAMP_UNTRUSTED] = "untrusted",
                                    [TIMESTAMP_BROKEN] = "broken"};

/* --- the bank's side -------------------------------------------------------------------------- */

struct question {
    enum suite              suite;
    struct hash             digest;
    struct buf              answer;
    struct signature_roots *roots;
    struct time             now;
};

static int read_question(char **a, struct question *q)
{
    DEFER(buf_fini) struct buf text = {0}, why = {0};
    if (suite_decode(bytes_str(a[2]), &q->suite) != GZ_OK) return 2;
    if (file_read(a[3], FILE_MAX, &text) != GZ_OK) return 2;
    if (file_read(a[4], FILE_MAX, &q->answer) != GZ_OK) return 2;
    q->digest = hash_of(q->suite, buf_bytes(&text));
    q->now = (struct time){atoll(a[6]), 0};
    return signature_roots_open(a[5], &q->roots, &why) == GZ_OK ? 0 : 2;
}

static int check(const struct question *q)
{
    struct bytes      token;
    struct timestamp  t;
    char              time[TIME_TEXT_SIZE] = "";
    const enum gz_err e = timestamp_response(buf_bytes(&q->answer), &token);
    if (e != GZ_OK) return printf("%s\n", err_name(e)) < 0;
    if (timestamp_check(token, q->suite, &q->digest, q->roots, q->now, &t) != GZ_OK) return 1;
    if (t.state != TIMESTAMP_BROKEN) (void)time_encode(t.time, 0, time);
    return printf("%s|%s|%s|%llu\n", words[t.state], t.authority, time,
                  (unsigned long long)t.nonce) < 0;
}

static int flip(const struct question *q)
{
    DEFER(buf_fini) struct buf content = {0};
    struct bytes               token;
    struct timestamp           t;
    if (timestamp_response(buf_bytes(&q->answer), &token) != GZ_OK) return 1;
    if (cms_token_content(token, &content) != GZ_OK) return 1;
    uint8_t *at = memmem(q->answer.p, q->answer.n, content.p, content.n);
    for (size_t i = 0; i < 8 * content.n; i++) {
        at[i / 8] ^= (uint8_t)(1 << i % 8);
        if (timestamp_check(token, q->suite, &q->digest, q->roots, q->now, &t) != GZ_OK) return 1;
        at[i / 8] ^= (uint8_t)(1 << i % 8);
        if (t.state != TIMESTAMP_BROKEN) return printf("bit %zu: %s\n", i, words[t.state]);
    }
    return 0;
}

static int request(char **a)
{
    DEFER(buf_fini) struct buf text = {0}, out = {0};
    enum suite                 suite;
    if (suite_decode(bytes_str(a[2]), &suite) != GZ_OK) return 2;
    if (file_read(a[3], FILE_MAX, &text) != GZ_OK) return 2;
    const struct hash digest = hash_of(suite, buf_bytes(&text));
    if (timestamp_request(suite, &digest, NONCE, &out) != GZ_OK) return 1;
    return file_create(a[4], buf_bytes(&out), 0644) == GZ_OK ? 0 : 1;
}

/* --- an authority with SM2, which the library has not ------------------------------------------
 */

static void *read_pem(const char *path, bool is_key)
{
    BIO  *b = BIO_new_file(path, "r");
    void *x = is_key ? (void *)PEM_read_bio_PrivateKey(b, NULL, NULL, NULL)
                     : (void *)PEM_read_bio_X509(b, NULL, NULL, NULL);
    BIO_free(b);
    return x;
}

static BIO *state(const char *path)
{
    BIO                  *in = BIO_new_file(path, "rb"), *out = BIO_new(BIO_s_mem());
    TS_REQ               *asked = d2i_TS_REQ_bio(in, NULL);
    TS_TST_INFO          *info = TS_TST_INFO_new();
    ASN1_INTEGER         *serial = ASN1_INTEGER_new();
    ASN1_GENERALIZEDTIME *now = ASN1_GENERALIZEDTIME_set(NULL, time(NULL));
    ASN1_INTEGER_set(serial, 1);
    TS_TST_INFO_set_version(info, 1);
    TS_TST_INFO_set_policy_id(info, OBJ_txt2obj("1.2.3.4", 1));
    TS_TST_INFO_set_msg_imprint(info, TS_REQ_get_msg_imprint(asked));
    TS_TST_INFO_set_serial(info, serial);
    TS_TST_INFO_set_time(info, now);
    TS_TST_INFO_set_nonce(info, TS_REQ_get_nonce(asked));
    i2d_TS_TST_INFO_bio(out, info);
    BIO_free(in);
    return out;
}

/* SEQUENCE { SEQUENCE { INTEGER 0 }, token }; in GM/T 0010 the token's first identifier is another
 * one, one byte longer. */
static int write_answer(CMS_ContentInfo *cms, bool is_gm, const char *path)
{
    static const uint8_t       granted[] = {0x30, 0x03, 0x02, 0x01, 0x00};
    static const uint8_t       gm[] = {0x06, 0x0a, 0x2a, 0x81, 0x1c, 0xcf,
                                       0x55, 0x06, 0x01, 0x04, 0x02, 0x02};
    DEFER(buf_fini) struct buf out = {0};
    uint8_t                   *der = NULL;
    const size_t               n = (size_t)i2d_CMS_ContentInfo(cms, &der);
    const size_t               token = is_gm ? n + 1 : n, all = sizeof granted + token;
    const uint8_t              head[] = {0x30, 0x82, (uint8_t)(all >> 8), (uint8_t)all};
    const uint8_t inner[] = {0x30, 0x82, (uint8_t)((token - 4) >> 8), (uint8_t)(token - 4)};
    if (der[1] != 0x82) return 1;
    (void)!buf_add(&out, (struct bytes){head, sizeof head});
    (void)!buf_add(&out, (struct bytes){granted, sizeof granted});
    (void)!buf_add(&out, (struct bytes){inner, sizeof inner});
    if (is_gm) (void)!buf_add(&out, (struct bytes){gm, sizeof gm});
    const size_t skip = is_gm ? 15 : 4;
    (void)!buf_add(&out, (struct bytes){der + skip, n - skip});
    return file_create(path, buf_bytes(&out), 0644) == GZ_OK ? 0 : 1;
}

static int stamp(char **a)
{
    static const char id[] = "1234567812345678";
    const unsigned    flags = CMS_BINARY | CMS_PARTIAL;
    BIO              *data = state(a[4]);
    CMS_ContentInfo  *cms = CMS_sign(NULL, NULL, NULL, NULL, flags);
    X509_ALGOR       *algorithm = NULL;
    CMS_set1_eContentType(cms, OBJ_nid2obj(NID_id_smime_ct_TSTInfo));
    CMS_SignerInfo *signer =
        CMS_add1_signer(cms, read_pem(a[2], false), read_pem(a[3], true), EVP_sm3(),
                        flags | CMS_KEY_PARAM | CMS_NOSMIMECAP | CMS_CADES);
    if (signer == NULL) return 1;
    if (EVP_PKEY_CTX_set1_id(CMS_SignerInfo_get0_pkey_ctx(signer), id, (int)sizeof id - 1) <= 0)
        return 1;
    CMS_SignerInfo_get0_algs(signer, NULL, NULL, NULL, &algorithm);
    X509_ALGOR_set0(algorithm, OBJ_nid2obj(NID_SM2_with_SM3), V_ASN1_UNDEF, NULL);
    if (CMS_final(cms, data, NULL, flags) != 1) return 1;
    return write_answer(cms, strcmp(a[1], "stamp-gm") == 0, a[5]);
}

int main(int argc, char **argv)
{
    struct question q = {0};
    if (argc == 6 && strncmp(argv[1], "stamp-", 6) == 0) _exit(stamp(argv)); /* frees nothing */
    if (argc == 5 && strcmp(argv[1], "request") == 0) return request(argv);
    if (argc != 7 || read_question(argv, &q) != 0) return 2;
    const int status = strcmp(argv[1], "flip") == 0 ? flip(&q) : check(&q);
    signature_roots_close(&q.roots);
    buf_fini(&q.answer);
    return status;
}
