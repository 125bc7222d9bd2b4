/* The encrypted container for data that leaves the machine: backups, journals, and the master keys
 * for their custodians. It has a text header, and then pieces under a fresh data key:
 *
 *   guzheng/envelope/v1 <kind>
 *   label <text>
 *   key <vkey> <Base64 of the data key, SM2-encrypted for vkey> (one line per recipient)
 *   master <Base64 of the data key, wrapped by the vault> (if a vault may open it too)
 *   <an empty line>
 *   pieces, each: a big-endian 32-bit word ‖ SM4-GCM(plain) ‖ a 16-byte tag
 *
 * The word is the length of plain, with the top bit set on the last piece. The nonce is the piece's
 * 64-bit index, from 0, followed by that word. The associated data is the header's SM3. Changing
 * the header, or reordering, dropping, repeating or truncating pieces, is thus detected. Anyone
 * with a public key can make an envelope, so it does not prove its author. Not thread-safe. */
#pragma once
#include "host/key_wrap.h"
#include "vault/vault.h"

enum {
    ENVELOPE_KEYS_MAX = 8,
    ENVELOPE_LABEL_MAX = 400,
    ENVELOPE_HEAD_MAX = 8 * 1024,
    ENVELOPE_PIECE_MAX = 1024 * 1024, /* The largest plaintext chunk, in bytes. */
    ENVELOPE_PIECE_OVERHEAD = 4 + VAULT_TAG_SIZE,
};

/* The recipients who can open an envelope. */
struct envelope_recipients {
    size_t        keys_n;
    struct key    keys[ENVELOPE_KEYS_MAX]; /* The recipients' public keys, of purpose KEY_BACKUP. */
    /* If not NULL, the current master key of this key store can also decrypt the data. */
    struct vault *vault;
};
/* Adds a recipient's public key. GZ_MALFORMED: it is not a KEY_BACKUP key. GZ_CONFLICT: it is
 * already listed. GZ_LIMIT: the list is full. */
enum gz_err envelope_recipients_add(struct envelope_recipients *r, struct bytes vkey);

struct envelope;
void envelope_free(struct envelope **e); /* Wipes the key. Use with DEFER. */

/* Starts an encrypted container and appends its header to *header_out. `kind` is one word, such as
 * "backup"; `label` is one line, stored unencrypted. If the master key is a recipient, the caller
 * must hold the lock that prevents key rotation. GZ_MISSING: no recipient. GZ_MALFORMED: the label
 * is too long or has a line break. */
enum gz_err envelope_begin_encryption(const struct envelope_recipients *recipients,
                                      const char *kind, const char *label, struct envelope **out,
                                      struct buf *header_out);
enum envelope_piece_position { ENVELOPE_NOT_LAST, ENVELOPE_LAST };
/* Encrypts and appends the next chunk, of 0 to ENVELOPE_PIECE_MAX bytes. Chunks are numbered, so if
 * writing the output fails, write the same encrypted bytes again or start a new envelope. */
enum gz_err envelope_encrypt_piece(struct envelope *e, struct bytes plain,
                                   enum envelope_piece_position position, struct buf *sealed);

/* The envelope's parsed header. It is not authenticated until a chunk of content has been
 * decrypted. */
struct envelope_header {
    char       label[ENVELOPE_LABEL_MAX + 1];
    size_t     keys_n;
    struct key keys[ENVELOPE_KEYS_MAX];
};
/* Reads the header at the start of a file. GZ_MALFORMED: the file is not an envelope of this kind.
 * GZ_IO: it cannot be read. */
enum gz_err envelope_read_header(int fd, const char *kind, struct envelope_header *out);

/* The key with which to decrypt an encrypted container: either a recipient's private key, or the
 * master key held by `vault`. Set exactly one member. */
struct envelope_decryption_key {
    const struct unwrap_key *key;
    struct vault            *vault;
};
/* Opens the encrypted file (envelope) fd for reading; the caller still owns fd. GZ_MALFORMED: its
 * header is invalid or names another `kind`. GZ_IO: reading failed. GZ_DENIED: it was not encrypted
 * for this key. GZ_MISMATCH: it was, but has been altered. */
enum gz_err envelope_open_for_decryption(int fd, const char *kind,
                                         const struct envelope_decryption_key *key,
                                         struct envelope                     **out);
/* Returns the next decrypted and verified chunk, valid until the next call. GZ_MISSING: the file
 * has ended; it is truncated unless envelope_has_reached_last_piece is true. GZ_MISMATCH: the chunk
 * was altered, or data follows the last chunk. GZ_IO: reading failed. */
enum gz_err envelope_read_next_piece(struct envelope *e, struct bytes *piece);
/* Returns whether the envelope's last encrypted chunk has been written or read. */
bool        envelope_has_reached_last_piece(const struct envelope *e);
/* Returns how many bytes of the encrypted envelope have been produced, or read and verified. */
uint64_t    envelope_bytes_processed(const struct envelope *e);
