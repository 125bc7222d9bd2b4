/* Blobs of any size in constant memory: sealed and read piece by piece. Version 2 of a blob:
 *
 *   02 ‖ its key, as vault_seal(data key, its name) gives it ‖ segments, each of
 *   SM4-GCM(plain of 64 KiB, the last of 0 to 64 KiB) ‖ tag of 16 bytes
 *
 * The key is random and of this blob alone. The nonce is seven zero bytes, the number of the
 * segment (big-endian, four bytes), and 1 for the last one, else 0: segments cannot be exchanged,
 * left out, repeated or cut off. About: the name. */
#pragma once
#include "vault/blob.h"

enum {
    BLOB_SEGMENT_SIZE = 64 * 1024, /* plain bytes */
    BLOB_STREAM_VERSION = 2,
    BLOB_HEAD_SIZE = 1 + VAULT_WRAPPED_SIZE,
};
#define BLOB_STREAM_MAX (UINT64_C(16) << 30) /* plain bytes */

struct blob_sums {
    uint64_t    size;
    struct hash sm3, sha256;
};

/* What is on its way in: sealed as it comes, before anybody knows whose it is, under a key that
 * this process's memory alone has. After a crash it is noise, which the sweep removes. */
struct blob_draft;
enum gz_err             blob_draft_open(struct vault *v, struct blob_draft **out);
/* GZ_LIMIT: over BLOB_STREAM_MAX. After any error only close. */
enum gz_err             blob_draft_add(struct blob_draft *d, struct bytes piece);
/* Nothing more comes. Synced, then read back: GZ_CORRUPT where that is something else. A large
 * one goes to the object store here, so that a transaction has only its head to send. */
enum gz_err             blob_draft_end(struct blob_draft *d);
/* After the end, as all below. */
const struct blob_sums *blob_draft_sums(const struct blob_draft *d);
/* n of its bytes, which there are. GZ_MISMATCH: altered meanwhile. */
enum gz_err             blob_draft_read(const struct blob_draft *d, uint64_t at, void *p, size_t n);
/* Makes it a blob of v under k, as of blob_put: the first time in its own vault by its head and
 * name alone, else (a transaction that was rolled back, a second record) by a copy. */
enum gz_err blob_draft_place(struct blob_draft *d, struct vault *v, const struct vault_key *k,
                             char name[BLOB_NAME_SIZE + 1]);
void        blob_draft_close(struct blob_draft **d); /* for DEFER; removes what has no place */

/* Makes it a blob under k ahead of its transaction. The first blob_draft_place under that key then
 * only names it, and closing removes it unless blob_draft_keep has followed that call. */
enum gz_err blob_draft_stage(struct blob_draft *d, const struct vault_key *k);
void        blob_draft_keep(struct blob_draft *d);
/* Is name this draft's staged blob? blob_draft_place has then checked that the key opens it. */
bool        blob_draft_is_staged_as(const struct blob_draft *d, const char *name);

/* Of a draft that has got its place: do k and name open it? Reads only its beginning. */
enum gz_err blob_check_placed(struct vault *v, const struct vault_key *k, const char *name);

/* Of either version; a blob of version 1 is one piece, held whole. */
struct blob_reader;
/* As blob_get. */
enum gz_err blob_reader_open(struct vault *v, const struct vault_key *k, const char *name,
                             struct blob_reader **out);
enum gz_err blob_reader_open_draft(const struct blob_draft *d, struct blob_reader **out);
/* The next piece, verified; it lives until the next call. GZ_MISSING: the blob has ended, and is
 * whole. GZ_MISMATCH: altered, cut, or of another key: what came before is not to be used. */
enum gz_err blob_reader_next(struct blob_reader *r, struct bytes *piece);
void        blob_reader_close(struct blob_reader **r); /* for DEFER; wipes */
