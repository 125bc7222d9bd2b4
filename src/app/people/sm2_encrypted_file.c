#include "app/people/sm2_encrypted_file.h"

#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "document/signature/der.h"
#include "vault/cipher.h"

enum { COORDINATE_SIZE = 32 };

struct sm2_wrapped_key {
    uint8_t      der[KEY_WRAP_MAX];
    size_t       n;
    /* The coordinates of the elliptic curve point in the SM2 ciphertext. Both are slices of
     * `der`. */
    struct bytes x, y;
};

/* Reads one element and requires strict DER. der_take also accepts BER, so the element is encoded
 * again and compared. */
static bool read_strict_der_element(struct bytes *rest, int tag, struct bytes *content)
{
    DEFER(buf_fini) struct buf again = {0};
    const struct bytes         before = *rest;
    return der_take_universal(rest, tag, content) &&
           der_add(tag, V_ASN1_UNIVERSAL, *content, &again) == GZ_OK &&
           bytes_starts(before, buf_bytes(&again));
}

/* Reads a non-negative DER integer and strips its leading zero sign byte. */
static bool read_der_coordinate(struct bytes *rest, struct bytes *number)
{
    if (!read_strict_der_element(rest, V_ASN1_INTEGER, number) || number->n == 0) return false;
    if (number->n == 1 || number->p[0] != 0) return number->p[0] < 0x80;
    *number = bytes_slice(*number, 1, number->n);
    return number->p[0] >= 0x80;
}

static bool decode_sm2_wrapped_key(struct bytes base64, struct sm2_wrapped_key *wrapped_key)
{
    struct bytes inside, digest, cipher;
    if (base64_decode(BASE64_STD_PADDED, base64, wrapped_key->der, sizeof wrapped_key->der,
                      &wrapped_key->n) != GZ_OK)
        return false;
    struct bytes rest = {wrapped_key->der, wrapped_key->n};
    return read_strict_der_element(&rest, V_ASN1_SEQUENCE, &inside) && rest.n == 0 &&
           read_der_coordinate(&inside, &wrapped_key->x) &&
           read_der_coordinate(&inside, &wrapped_key->y) &&
           read_strict_der_element(&inside, V_ASN1_OCTET_STRING, &digest) &&
           digest.n == HASH_SIZE &&
           read_strict_der_element(&inside, V_ASN1_OCTET_STRING, &cipher) &&
           cipher.n == SM4_KEY_SIZE && inside.n == 0;
}

/* Validates the point with our own public key check, which rejects unreduced coordinates and points
 * off the curve. OpenSSL would reduce a coordinate modulo the prime, which would give one encrypted
 * key several encodings. */
static bool is_wrapped_key_point_on_curve(const struct sm2_wrapped_key *wrapped_key)
{
    uint8_t    point[KEY_PUBLIC_MAX] = {0x04};
    struct key unused;
    if (wrapped_key->x.n > COORDINATE_SIZE || wrapped_key->y.n > COORDINATE_SIZE) return false;
    memcpy(point + 1 + COORDINATE_SIZE - wrapped_key->x.n, wrapped_key->x.p, wrapped_key->x.n);
    memcpy(point + sizeof point - wrapped_key->y.n, wrapped_key->y.p, wrapped_key->y.n);
    return key_init(&unused, SUITE_GM, KEY_BACKUP, BYTES_LIT("box"), point) == GZ_OK;
}

static enum gz_err decrypt_content(const uint8_t key[SM4_KEY_SIZE], struct bytes header,
                                   struct bytes body, struct buf *plain)
{
    DEFER(sm4_gcm_close) struct gcry_cipher_handle *cipher = NULL;
    const uint8_t                                   nonce[SM4_GCM_NONCE_SIZE] = {0};
    const size_t                                    n = body.n - SM4_GCM_TAG_SIZE;
    TRY(cipher_init());
    TRY(sm4_gcm_open(key, &cipher));
    TRY(buf_reserve(plain, n));
    TRY(sm4_gcm_decrypt(cipher, nonce, header, bytes_slice(body, 0, n), body.p + n,
                        plain->p + plain->n));
    plain->n += n;
    return GZ_OK;
}

/* Parses and removes the three header lines from the front of *body. */
static enum gz_err parse_encrypted_file_header(struct bytes           *body,
                                               const uint8_t           key_id[KEY_ID_SIZE],
                                               struct sm2_wrapped_key *wrapped_key)
{
    struct bytes version, reader, base64;
    uint8_t      reader_id[KEY_ID_SIZE];
    if (!bytes_take_line(body, &version) || !bytes_eq(version, BYTES_LIT("guzheng/sealed/v1")) ||
        !bytes_take_line(body, &reader) || !bytes_take_line(body, &base64) ||
        !decode_sm2_wrapped_key(base64, wrapped_key) || body->n < SM4_GCM_TAG_SIZE)
        return GZ_MALFORMED;
    TRY(text_from_hex(reader, reader_id, sizeof reader_id));
    if (memcmp(reader_id, key_id, sizeof reader_id) != 0) return GZ_DENIED;
    return is_wrapped_key_point_on_curve(wrapped_key) ? GZ_OK : GZ_MISMATCH;
}

enum gz_err sm2_file_check_header(struct bytes file, const uint8_t key_id[KEY_ID_SIZE])
{
    struct sm2_wrapped_key box;
    return parse_encrypted_file_header(&file, key_id, &box);
}

enum gz_err sm2_file_decrypt(struct bytes file, const struct unwrap_key *key,
                             const uint8_t key_id[KEY_ID_SIZE], struct buf *plain)
{
    DEFER(wiped_buf_fini) struct buf secret = {0};
    struct bytes                     body = file;
    struct sm2_wrapped_key           box;
    TRY(parse_encrypted_file_header(&body, key_id, &box));
    TRY(buf_reserve(&secret, SM4_KEY_SIZE));
    TRY(key_unwrap(key, (struct bytes){box.der, box.n}, secret.p, SM4_KEY_SIZE));
    return decrypt_content(secret.p, bytes_slice(file, 0, file.n - body.n), body, plain);
}
