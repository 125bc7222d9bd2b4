/* The vault's keys: a master key wraps a data key for each matter; SM4-GCM by libgcrypt (GB/T
 * 32907, GB/T 36624), a fresh 96-bit nonce each time. A bank has two, one for what says who
 * somebody is. Thread-safe. */
#pragma once
#include "store/db/db_follower.h"
#include "store/evidence/vault_state.h"
#include "vault/hmac.h"
#include "vault/master.h"
#include "vault/object_store.h"

enum {
    VAULT_KEY_SIZE = 16,
    VAULT_NONCE_SIZE = 12,
    VAULT_TAG_SIZE = 16,
    VAULT_OVERHEAD = 1 + VAULT_NONCE_SIZE + VAULT_TAG_SIZE, /* version, nonce, tag */
    VAULT_WRAPPED_SIZE = VAULT_KEY_SIZE + VAULT_OVERHEAD,
    VAULT_PLAIN_MAX = 64 * 1024 * 1024,
};
#define VAULT_CHECK_FILE "master-check"

struct vault;
struct vault_options {
    const char          *folder;     /* made where missing */
    struct master_source master;     /* the token's texts live as long as the vault */
    bool                 only_looks; /* an interrupted change of the master key stays as it is */
    const struct vault  *hashes_as;  /* where the state begins: with its keyed hashes; or NULL */

    struct object_store_options objects; /* read only, until vault_start_objects */
};

/* state: as the database has it, generation 0 where it has none; then it is filled, and the caller
 * stores it before the vault is used. Where a change of generations was interrupted, it is finished
 * or undone as state says. The folder holds in "master-check" a keyed hash that only its own master
 * gives. GZ_MISSING, GZ_DENIED, GZ_MALFORMED: of the master key, as master.h says; GZ_MISMATCH:
 * folder or state were made with another one; GZ_BUSY: another process sweeps it; GZ_IO. Each with
 * a line in *why for humans. Also as object_store_open. */
enum gz_err vault_open(const struct vault_options *o, struct vault_state *state, struct vault **out,
                       struct buf *why);
/* Would it open, as far as the master key goes? Makes, locks and changes nothing. */
enum gz_err vault_check(const struct vault_options *o, const struct vault_state *state,
                        struct buf *why);
void        vault_close(struct vault **v); /* for DEFER; wipes the master key */

/* The unwrapped data key of a matter: a secret, never printed. */
struct vault_key {
    uint8_t secret[VAULT_KEY_SIZE];
};
void        vault_key_fini(struct vault_key *k); /* for DEFER: wipes */
/* A new data key, and its wrapped form, bound to the matter's handle. */
enum gz_err vault_key_make(struct vault *v, struct bytes handle, struct vault_key *out,
                           uint8_t wrapped[VAULT_WRAPPED_SIZE]);
/* GZ_MISMATCH: another master key, another handle, or altered. */
enum gz_err vault_key_unwrap(struct vault *v, struct bytes handle, struct bytes wrapped,
                             struct vault_key *out);

/* A new master key: begin makes it beside the present one, rewrap wraps each data key anew (bound
 * to the same), the caller stores them with the state in one transaction, end destroys the old
 * master. After a crash vault_open does what the stored state says. The vault is locked
 * (vault_lock). */
enum gz_err vault_rotate_begin(struct vault *v, const struct vault_state *now,
                               struct vault_state *next, struct buf *why);
/* In place. GZ_MISMATCH: wrapped by another master key, or altered. */
enum gz_err vault_rewrap(const struct vault *v, struct bytes about,
                         uint8_t wrapped[VAULT_WRAPPED_SIZE]);
enum gz_err vault_rotate_end(struct vault *v, struct buf *why);
void        vault_rotate_abort(struct vault *v); /* instead, where nothing was committed */
/* After an error of begin to end: it was cut off, and only vault_open knows which master counts. */
bool        vault_is_rotating(const struct vault *v);
/* For its keepers: the master key, read anew; while it is rotating, the next. As master_read. */
enum gz_err vault_read_master(const struct vault *v, uint8_t out[MASTER_SIZE], struct buf *why);
enum gz_err vault_check_device(const struct vault *v, struct buf *why); /* master_device_check */
bool        vault_is_master_of(const uint8_t master[MASTER_SIZE], const struct vault_state *state);

/* Sealed bytes, bound to what they are about (the record's uuid; for a blob its name): appended to
 * *sealed; version ‖ nonce ‖ ciphertext ‖ tag. GZ_LIMIT: over VAULT_PLAIN_MAX. */
enum gz_err vault_seal(const struct vault_key *k, struct bytes about, struct bytes plain,
                       struct buf *sealed);
/* GZ_MISMATCH: altered, another key or about; plain is then unchanged. */
enum gz_err vault_unseal(const struct vault_key *k, struct bytes about, struct bytes sealed,
                         struct buf *plain);

/* The same with the last key made ready, for texts of one matter behind one another: a third less
 * work. Of one thread. {0}: none yet. */
struct vault_ready {
    struct vault_key           key;
    struct gcry_cipher_handle *cipher;
};
void        vault_ready_fini(struct vault_ready *r); /* for DEFER: wipes */
enum gz_err vault_seal_ready(struct vault_ready *r, const struct vault_key *k, struct bytes about,
                             struct bytes plain, struct buf *sealed);
enum gz_err vault_unseal_ready(struct vault_ready *r, const struct vault_key *k, struct bytes about,
                               struct bytes sealed, struct buf *plain);

/* HMAC-SM3 under a key for this purpose, the same through all generations: recognises personal data
 * without keeping a digest that a dictionary would open. purpose: one of a list in vault.c. */
void vault_keyed_hash(const struct vault *v, const char *purpose, struct bytes data,
                      uint8_t out[HASH_SIZE]);
/* The same under a matter's data key, made ready for many texts: says nothing any more once that is
 * destroyed. */
void vault_key_purpose(const struct vault_key *k, const char *purpose, struct hmac *out);

/* For blob.c. The part is the sub-folder of the blobs whose names begin with these two hexadecimal
 * digits: made where missing, and synced in its parent once by each process. */
enum { VAULT_PATH_MAX = 4096 };
const char          *vault_folder(const struct vault *v);
enum gz_err          vault_make_part(struct vault *v, const char *name, char path[VAULT_PATH_MAX]);
/* Before other threads use it: f, which may be NULL, hears of each blob that comes or is removed.
 */
void                 vault_set_follower(struct vault *v, struct db_follower *f);
enum gz_err          vault_note_blob(const struct vault *v, const char *path);
/* As object_store_start, where it has a store. The first time also GZ_BUSY as of vault_lock. */
enum gz_err          vault_start_objects(struct vault *v, struct buf *why);
struct object_store *vault_objects(const struct vault *v); /* NULL: all its blobs are files */
/* No other process has it open, nor can open it until vault_share. GZ_BUSY: one has. */
enum gz_err          vault_lock(struct vault *v);
void                 vault_share(struct vault **v); /* for DEFER; as vault_open leaves it */
