/* What leaves the machine sealed: backups, journals, master keys for their keepers. A head of text,
 * then pieces under a key that is made for this envelope alone:
 *
 *   guzheng/envelope/v1 <kind>
 *   label <text>
 *   key <vkey> <Base64: the key, by SM2 for it>      for each reader
 *   master <Base64: the key, wrapped by the vault>   where a vault reads too
 *   <an empty line>
 *   pieces, each of: 32 bits, big-endian ‖ SM4-GCM(plain) ‖ tag of 16 bytes
 *
 * The 32 bits are the length of plain, and the highest says that the piece is the last. The nonce
 * is the number of the piece (64 bits, from 0) and these 32 bits; about: SM3 of the head. So the
 * head cannot be altered, nor pieces exchanged, left out, repeated or cut off. Whoever has a public
 * key can make an envelope: it does not say who wrote it. One thread uses one at a time. */
#pragma once
#include "host/key_wrap.h"
#include "vault/vault.h"

enum {
    ENVELOPE_KEYS_MAX = 8,
    ENVELOPE_LABEL_MAX = 400,
    ENVELOPE_HEAD_MAX = 8 * 1024,
    ENVELOPE_PIECE_MAX = 1024 * 1024, /* plain bytes */
    ENVELOPE_PIECE_OVERHEAD = 4 + VAULT_TAG_SIZE,
};

/* Who can open it. */
struct envelope_readers {
    size_t        keys_n;
    struct key    keys[ENVELOPE_KEYS_MAX]; /* of purpose KEY_BACKUP */
    struct vault *vault;                   /* by its present master key; or NULL */
};
/* GZ_MALFORMED: no vkey of purpose KEY_BACKUP; GZ_CONFLICT: it is there already; GZ_LIMIT. */
enum gz_err envelope_readers_add(struct envelope_readers *r, struct bytes vkey);

struct envelope;
void envelope_free(struct envelope **e); /* for DEFER; wipes the key */

/* Appends the head to *head. kind: a word, "backup". label: a line that anybody may read. With a
 * vault the caller is inside of the key gate. GZ_MISSING: there is no reader; GZ_MALFORMED: the
 * label is over ENVELOPE_LABEL_MAX, or more than a line. */
enum gz_err envelope_new(const struct envelope_readers *to, const char *kind, const char *label,
                         struct envelope **out, struct buf *head);
enum envelope_place { ENVELOPE_MORE, ENVELOPE_LAST };
/* Appends the next piece, of 0 to ENVELOPE_PIECE_MAX bytes. Each call uses up a number: where
 * writing it fails, write the same bytes again or begin another envelope. */
enum gz_err envelope_seal(struct envelope *e, struct bytes plain, enum envelope_place place,
                          struct buf *sealed);

/* What a head says; nothing of it is proved until a piece has been opened. */
struct envelope_head {
    char       label[ENVELOPE_LABEL_MAX + 1];
    size_t     keys_n;
    struct key keys[ENVELOPE_KEYS_MAX];
};
/* Of a file, from its first byte. GZ_MALFORMED: no envelope of this kind; GZ_IO. */
enum gz_err envelope_look(int fd, const char *kind, struct envelope_head *out);

/* One of the two. */
struct envelope_opener {
    const struct unwrap_key *key;
    struct vault            *vault;
};
/* Borrows fd. As envelope_look; GZ_DENIED: it is not for this key, or for this master key;
 * GZ_MISMATCH: it names this key, and is altered. */
enum gz_err envelope_open(int fd, const char *kind, const struct envelope_opener *by,
                          struct envelope **out);
/* The next piece, verified; it lives until the next call. GZ_MISSING: the file ends before or
 * inside of it, which is a cut unless envelope_has_ended; GZ_MISMATCH: altered, or something stands
 * behind the last one; GZ_IO. */
enum gz_err envelope_next(struct envelope *e, struct bytes *piece);
bool        envelope_has_ended(const struct envelope *e); /* the last piece was sealed, or read */
/* Bytes of head and pieces that were made, or read and verified. */
uint64_t    envelope_offset(const struct envelope *e);
