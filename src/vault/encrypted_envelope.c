#include "vault/encrypted_envelope.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/file.h"
#include "host/host.h"
#include "vault/cipher.h"

#define FORMAT "guzheng/envelope/v1"
constexpr uint32_t LAST_BIT = 0x80000000;

struct envelope {
    struct gcry_cipher_handle *cipher;
    struct hash                header_hash;
    uint64_t   piece_index, offset; /* The index and file offset of the next encrypted chunk. */
    bool       has_ended;
    int        fd; /* The file being read, or -1 when writing. */
    struct buf sealed, plain;
};

enum gz_err envelope_recipients_add(struct envelope_recipients *r, struct bytes vkey)
{
    struct key k;
    if (key_decode(vkey, &k) != GZ_OK || k.purpose != KEY_BACKUP) return GZ_MALFORMED;
    for (size_t i = 0; i < r->keys_n; i++)
        if (memcmp(r->keys[i].public_key, k.public_key, k.public_n) == 0) return GZ_CONFLICT;
    if (r->keys_n == ENVELOPE_KEYS_MAX) return GZ_LIMIT;
    r->keys[r->keys_n++] = k;
    return GZ_OK;
}

void envelope_free(struct envelope **e)
{
    if (*e == NULL) return;
    sm4_gcm_close(&(*e)->cipher);
    buf_fini(&(*e)->sealed);
    wiped_buf_fini(&(*e)->plain);
    free(*e);
    *e = NULL;
}

bool envelope_has_reached_last_piece(const struct envelope *e)
{
    return e->has_ended;
}

uint64_t envelope_bytes_processed(const struct envelope *e)
{
    return e->offset;
}

static enum gz_err allocate_envelope_with_data_key(const struct vault_key *data_key,
                                                   struct bytes header, int fd,
                                                   struct envelope **out)
{
    DEFER(envelope_free) struct envelope *e = calloc(1, sizeof *e);
    if (e == NULL) return GZ_MEMORY;
    *e = (struct envelope){.header_hash = hash_of(SUITE_GM, header), .offset = header.n, .fd = fd};
    TRY(cipher_init());
    TRY(sm4_gcm_open(data_key->secret, &e->cipher));
    *out = e;
    e = NULL;
    return GZ_OK;
}

static void make_nonce(const struct envelope *e, uint32_t length_prefix,
                       uint8_t out[SM4_GCM_NONCE_SIZE])
{
    write_be64(out, e->piece_index);
    write_be32(out + 8, length_prefix);
}

/* --- creating and encrypting an envelope ------------------------------------------------------ */

static enum gz_err add_recipient_key_line(const struct key       *recipient,
                                          const struct vault_key *data_key, struct buf *header)
{
    DEFER(buf_fini) struct buf wrapped = {0};
    TRY(key_wrap(recipient, BYTES_OF(data_key->secret), &wrapped));
    TRY(buf_add_str(header, "key "));
    TRY(key_encode(recipient, header));
    TRY(buf_add_byte(header, ' '));
    TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&wrapped), header));
    return buf_add_byte(header, '\n');
}

static enum gz_err add_master_key_recipient_line(struct bytes wrapped, struct buf *head)
{
    TRY(buf_add_str(head, "master "));
    TRY(base64_add(BASE64_STD_PADDED, wrapped, head));
    return buf_add_byte(head, '\n');
}

enum gz_err envelope_begin_encryption(const struct envelope_recipients *recipients,
                                      const char *kind, const char *label, struct envelope **out,
                                      struct buf *header_out)
{
    DEFER(vault_key_fini) struct vault_key k = {0};
    uint8_t                                wrapped[VAULT_WRAPPED_SIZE];
    const size_t                           from = header_out->n;
    if (recipients->keys_n == 0 && recipients->vault == NULL) return GZ_MISSING;
    if (strlen(label) > ENVELOPE_LABEL_MAX || strchr(label, '\n') != NULL) return GZ_MALFORMED;
    if (recipients->vault != NULL)
        TRY(vault_key_make(recipients->vault, BYTES_LIT(FORMAT), &k, wrapped));
    else random_bytes(k.secret, sizeof k.secret);
    TRY(buf_addf(header_out, FORMAT " %s\nlabel %s\n", kind, label));
    for (size_t i = 0; i < recipients->keys_n; i++)
        TRY(add_recipient_key_line(&recipients->keys[i], &k, header_out));
    if (recipients->vault != NULL)
        TRY(add_master_key_recipient_line(BYTES_OF(wrapped), header_out));
    TRY(buf_add_byte(header_out, '\n'));
    assert(header_out->n - from <= ENVELOPE_HEAD_MAX);
    return allocate_envelope_with_data_key(
        &k, bytes_slice(buf_bytes(header_out), from, header_out->n), -1, out);
}

enum gz_err envelope_encrypt_piece(struct envelope *e, struct bytes plain,
                                   enum envelope_piece_position position, struct buf *sealed)
{
    uint8_t nonce[SM4_GCM_NONCE_SIZE];
    assert(e->fd < 0 && !e->has_ended && plain.n <= ENVELOPE_PIECE_MAX);
    const uint32_t word = (uint32_t)plain.n | (position == ENVELOPE_LAST ? LAST_BIT : 0);
    const size_t   size = plain.n + ENVELOPE_PIECE_OVERHEAD;
    TRY(buf_reserve(sealed, size));
    uint8_t *cipher = sealed->p + sealed->n + 4;
    write_be32(cipher - 4, word);
    make_nonce(e, word, nonce);
    e->piece_index++;
    TRY(sm4_gcm_encrypt(e->cipher, nonce, BYTES_OF(e->header_hash.b), plain, cipher,
                        cipher + plain.n));
    sealed->n += size;
    e->offset += size;
    e->has_ended = position == ENVELOPE_LAST;
    return GZ_OK;
}

/* --- opening and decrypting an envelope ------------------------------------------------------- */

struct raw_envelope_header {
    uint8_t                text[ENVELOPE_HEAD_MAX];
    size_t                 n;
    struct envelope_header parsed;
    /* The data key, encrypted for each recipient and with the master key, as Base64 strings that
     * point into the header's text. */
    struct bytes           recipient_keys[ENVELOPE_KEYS_MAX], vault_wrapped_key;
};

static bool skip_leading_word(struct bytes *line, const char *word)
{
    const size_t n = strlen(word);
    if (!bytes_starts(*line, bytes_str(word)) || line->n == n || line->p[n] != ' ') return false;
    *line = bytes_slice(*line, n + 1, line->n);
    return true;
}

static enum gz_err decode_recipient_line(struct bytes line, struct raw_envelope_header *h)
{
    if (skip_leading_word(&line, "master")) {
        h->vault_wrapped_key = line;
        return GZ_OK;
    }
    if (!skip_leading_word(&line, "key") || h->parsed.keys_n == ENVELOPE_KEYS_MAX)
        return GZ_MALFORMED;
    const size_t blank = bytes_find(line, ' ');
    if (blank == line.n) return GZ_MALFORMED;
    TRY(key_decode(bytes_slice(line, 0, blank), &h->parsed.keys[h->parsed.keys_n]));
    h->recipient_keys[h->parsed.keys_n++] = bytes_slice(line, blank + 1, line.n);
    return GZ_OK;
}

static enum gz_err read_and_parse_header(int fd, const char *kind, struct raw_envelope_header *h)
{
    struct stat  st;
    struct bytes line;
    if (fstat(fd, &st) != 0) return GZ_IO;
    if (!S_ISREG(st.st_mode)) return GZ_MALFORMED;
    const size_t read_size =
        st.st_size < ENVELOPE_HEAD_MAX ? (size_t)st.st_size : ENVELOPE_HEAD_MAX;
    struct bytes rest = {h->text, read_size};
    TRY(file_read_all(fd, h->text, read_size, 0));
    if (!bytes_take_line(&rest, &line) || !skip_leading_word(&line, FORMAT) ||
        !bytes_eq(line, bytes_str(kind)))
        return GZ_MALFORMED;
    if (!bytes_take_line(&rest, &line) || !skip_leading_word(&line, "label") ||
        line.n > ENVELOPE_LABEL_MAX)
        return GZ_MALFORMED;
    memcpy(h->parsed.label, line.p, line.n);
    while (bytes_take_line(&rest, &line)) {
        h->n = read_size - rest.n;
        if (line.n == 0) return GZ_OK;
        TRY(decode_recipient_line(line, h));
    }
    return GZ_MALFORMED;
}

enum gz_err envelope_read_header(int fd, const char *kind, struct envelope_header *out)
{
    struct raw_envelope_header h = {0};
    TRY(read_and_parse_header(fd, kind, &h));
    *out = h.parsed;
    return GZ_OK;
}

static enum gz_err unwrap_data_key_with_private_key(const struct raw_envelope_header *h,
                                                    const struct unwrap_key          *private_key,
                                                    struct vault_key                 *out)
{
    uint8_t wrapped[KEY_WRAP_MAX];
    size_t  i = 0, n = 0;
    while (i < h->parsed.keys_n && !unwrap_key_matches_public(private_key, &h->parsed.keys[i])) i++;
    if (i == h->parsed.keys_n) return GZ_DENIED;
    if (base64_decode(BASE64_STD_PADDED, h->recipient_keys[i], wrapped, sizeof wrapped, &n) !=
        GZ_OK)
        return GZ_MISMATCH;
    return key_unwrap(private_key, (struct bytes){wrapped, n}, out->secret, sizeof out->secret);
}

static enum gz_err unwrap_data_key_with_master_key(const struct raw_envelope_header *h,
                                                   struct vault     *unwrapping_vault,
                                                   struct vault_key *out)
{
    uint8_t wrapped[VAULT_WRAPPED_SIZE];
    if (base64_decode_exact(BASE64_STD_PADDED, h->vault_wrapped_key, wrapped, sizeof wrapped) !=
        GZ_OK)
        return GZ_DENIED;
    const enum gz_err e =
        vault_key_unwrap(unwrapping_vault, BYTES_LIT(FORMAT), BYTES_OF(wrapped), out);
    return e == GZ_MISMATCH ? GZ_DENIED : e;
}

enum gz_err envelope_open_for_decryption(int fd, const char *kind,
                                         const struct envelope_decryption_key *key,
                                         struct envelope                     **out)
{
    DEFER(vault_key_fini) struct vault_key k = {0};
    struct raw_envelope_header             h = {0};
    assert((key->key == NULL) != (key->vault == NULL));
    TRY(read_and_parse_header(fd, kind, &h));
    TRY(key->key != NULL ? unwrap_data_key_with_private_key(&h, key->key, &k)
                         : unwrap_data_key_with_master_key(&h, key->vault, &k));
    return allocate_envelope_with_data_key(&k, (struct bytes){h.text, h.n}, fd, out);
}

enum gz_err envelope_read_next_piece(struct envelope *e, struct bytes *piece)
{
    uint8_t length_prefix[4], nonce[SM4_GCM_NONCE_SIZE];
    assert(e->fd >= 0);
    TRY(file_read_all(e->fd, length_prefix, e->has_ended ? 1 : sizeof length_prefix, e->offset));
    if (e->has_ended) return GZ_MISMATCH;
    const uint32_t word = read_be32(length_prefix);
    const size_t   n = word & ~LAST_BIT;
    if (n > ENVELOPE_PIECE_MAX) return GZ_MISMATCH;
    TRY(buf_reserve(&e->sealed, n + VAULT_TAG_SIZE));
    /* Wipe and free a buffer that is too small, because growing it would leave plaintext in freed
     * memory. */
    if (e->plain.cap < n) wiped_buf_fini(&e->plain);
    TRY(buf_reserve(&e->plain, n));
    TRY(file_read_all(e->fd, e->sealed.p, n + VAULT_TAG_SIZE, e->offset + sizeof length_prefix));
    make_nonce(e, word, nonce);
    TRY(sm4_gcm_decrypt(e->cipher, nonce, BYTES_OF(e->header_hash.b),
                        (struct bytes){e->sealed.p, n}, e->sealed.p + n, e->plain.p));
    e->piece_index++;
    e->offset += n + ENVELOPE_PIECE_OVERHEAD;
    e->has_ended = (word & LAST_BIT) != 0;
    *piece = (struct bytes){e->plain.p, n};
    return GZ_OK;
}
