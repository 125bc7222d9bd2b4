#include "vault/vault.h"

#include <fcntl.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "base/text.h"
#include "host/file.h"
#include "host/host.h"
#include "vault/cipher.h"
#include "vault/hmac.h"
#include "vault/master_device.h"
#include "vault/vault_peek.h"
#include "vault/vault_look.h"

static_assert((int)VAULT_KEY_SIZE == (int)SM4_KEY_SIZE, "the sealed form is the cipher's");
static_assert((int)VAULT_NONCE_SIZE == (int)SM4_GCM_NONCE_SIZE, "the sealed form is the cipher's");
static_assert((int)VAULT_TAG_SIZE == (int)SM4_GCM_TAG_SIZE, "the sealed form is the cipher's");

enum { CHECK_MODE = 0600, FOLDER_MODE = 0700, SEAL_VERSION = 1, PARTS = 256 };
#define LOCK_FILE   "lock"
#define STATE_ABOUT "guzheng/vault/state"

/* What stays the same through all generations of the master key, derived from the first one. */
struct constants {
    uint8_t check[HASH_SIZE]; /* in VAULT_CHECK_FILE */
    uint8_t root[HASH_SIZE];  /* of the keyed hashes */
};
static_assert(sizeof(struct constants) + VAULT_OVERHEAD <= VAULT_STATE_SEALED_MAX, "has room");

/* Of vault_keyed_hash. */
static const char *const purposes[] = {"matter", "event",           "file",   "batch",
                                       "suit",   "idempotency-key", "person", "loan",
                                       "sought", "case_event",      "totp",   "journal"};

struct vault {
    char                 folder[VAULT_PATH_MAX];
    char                 master_path[MASTER_PATH_MAX];
    struct master_source master; /* its token borrowed; for a change */
    uint8_t              wrap_key[VAULT_KEY_SIZE];
    bool                 has_next; /* between vault_rotate_begin and _end */
    uint8_t              next_wrap_key[VAULT_KEY_SIZE];
    struct constants     constants;
    struct hmac          hashes[COUNT_OF(purposes)]; /* by constants.root */
    _Atomic bool         has_part[PARTS]; /* made, and synced in its parent, by this process */
    int                  lock;            /* LOCK_FILE: shared by all who have the vault open */
    struct db_follower  *follower;
    struct object_store *objects;
};

static enum gz_err say(struct buf *why, enum gz_err e, const char *path, const char *what)
{
    TRY(buf_addf(why, "%s: %s\n", path, what));
    return e;
}

/* --- keys from keys --------------------------------------------------------------------------- */

/* HMAC-SM3(key, "guzheng/vault/v1/<use>/<purpose>"): one key for one purpose. */
static void derive(struct bytes key, const char *use, const char *purpose, uint8_t out[HASH_SIZE])
{
    DEFER(hmac_fini) struct hmac of;
    char                         label[MASTER_PURPOSE_MAX + 32];
    assert(strlen(purpose) <= MASTER_PURPOSE_MAX);
    (void)snprintf(label, sizeof label, "guzheng/vault/v1/%s/%s", use, purpose);
    hmac_init(&of, key);
    const struct hash h = hmac_of(&of, bytes_str(label));
    memcpy(out, h.b, HASH_SIZE);
}

static void init_purpose(struct bytes key, const char *purpose, struct hmac *out)
{
    uint8_t own[HASH_SIZE];
    derive(key, "hash", purpose, own);
    hmac_init(out, BYTES_OF(own));
    explicit_bzero(own, sizeof own);
}

void vault_keyed_hash(const struct vault *v, const char *purpose, struct bytes data,
                      uint8_t out[HASH_SIZE])
{
    size_t i = 0;
    while (i < COUNT_OF(purposes) && strcmp(purposes[i], purpose) != 0) i++;
    assert(i < COUNT_OF(purposes));
    const struct hash h = hmac_of(&v->hashes[i], data);
    memcpy(out, h.b, HASH_SIZE);
}

void vault_key_purpose(const struct vault_key *k, const char *purpose, struct hmac *out)
{
    init_purpose(BYTES_OF(k->secret), purpose, out);
}

static void derive_wrap_key(const uint8_t master[MASTER_SIZE], uint8_t out[VAULT_KEY_SIZE])
{
    uint8_t wrap[HASH_SIZE];
    derive((struct bytes){master, MASTER_SIZE}, "wrap", "", wrap);
    memcpy(out, wrap, VAULT_KEY_SIZE);
    explicit_bzero(wrap, sizeof wrap);
}

static void derive_check(const uint8_t master[MASTER_SIZE], uint8_t out[HASH_SIZE])
{
    derive((struct bytes){master, MASTER_SIZE}, "check", "", out);
}

/* --- generations ------------------------------------------------------------------------------ */

static enum gz_err seal(const uint8_t key[VAULT_KEY_SIZE], struct bytes about, struct bytes plain,
                        uint8_t *out);
static enum gz_err unseal(const uint8_t key[VAULT_KEY_SIZE], struct bytes about,
                          struct bytes sealed, uint8_t *plain);

static enum gz_err seal_constants(const struct vault *v, const uint8_t wrap_key[VAULT_KEY_SIZE],
                                  struct vault_state *state)
{
    state->sealed_n = sizeof v->constants + VAULT_OVERHEAD;
    return seal(wrap_key, BYTES_LIT(STATE_ABOUT),
                (struct bytes){(const uint8_t *)&v->constants, sizeof v->constants}, state->sealed);
}

static enum gz_err begin_state(struct vault *v, const uint8_t master[MASTER_SIZE],
                               const struct vault *hashes_as, struct vault_state *state)
{
    struct vault_state made = {.generation = 1};
    derive_check(master, v->constants.check);
    derive((struct bytes){master, MASTER_SIZE}, "hash", "", v->constants.root);
    if (hashes_as != NULL) memcpy(v->constants.root, hashes_as->constants.root, HASH_SIZE);
    memcpy(made.check, v->constants.check, HASH_SIZE);
    TRY(seal_constants(v, v->wrap_key, &made));
    *state = made;
    return GZ_OK;
}

static enum gz_err open_state(struct vault *v, const uint8_t master[MASTER_SIZE], const char *path,
                              const struct vault_state *state, struct buf *why)
{
    uint8_t check[HASH_SIZE];
    derive_check(master, check);
    if (memcmp(check, state->check, HASH_SIZE) != 0 ||
        state->sealed_n != sizeof v->constants + VAULT_OVERHEAD)
        return say(why, GZ_MISMATCH, path, "the database's keys are wrapped by another master key");
    const enum gz_err e =
        unseal(v->wrap_key, BYTES_LIT(STATE_ABOUT), (struct bytes){state->sealed, state->sealed_n},
               (uint8_t *)&v->constants);
    return e == GZ_OK ? GZ_OK : say(why, e, path, "what it opens of the database is altered");
}

/* --- opening ---------------------------------------------------------------------------------- */

/* An exchanged master key would not fail by itself: every matter and event would merely look new.
 * So the folder remembers which vault it belongs to. */
enum folder_use { FOLDER_TAKEN, FOLDER_LOOKED_AT };
static enum gz_err check_folder(struct vault *v, enum folder_use use, struct buf *why)
{
    DEFER(buf_fini) struct buf kept = {0};
    char                       path[VAULT_PATH_MAX], text[2 * HASH_SIZE + 2];
    text_to_hex(BYTES_OF(v->constants.check), text);
    memcpy(text + 2 * HASH_SIZE, "\n", 2);
    TRY(path_join(v->folder, VAULT_CHECK_FILE, path, sizeof path));
    if (use == FOLDER_LOOKED_AT && access(path, F_OK) != 0) return GZ_OK;
    enum gz_err e =
        use == FOLDER_TAKEN ? file_create(path, bytes_str(text), CHECK_MODE) : GZ_CONFLICT;
    if (e == GZ_OK) return GZ_OK;
    if (e == GZ_CONFLICT) e = file_read(path, sizeof text - 1, &kept);
    if (e == GZ_LIMIT) e = GZ_MISMATCH;
    if (e == GZ_OK && !bytes_eq(buf_bytes(&kept), bytes_str(text))) e = GZ_MISMATCH;
    if (e == GZ_MISMATCH)
        return say(why, e, path, "this vault was made with another master key: give back that one");
    return e == GZ_OK ? GZ_OK : say(why, GZ_IO, path, "cannot be written or read");
}

/* Before the keys are read: whoever changes them has it alone. */
static enum gz_err take_lock(struct vault *v, struct buf *why)
{
    char path[VAULT_PATH_MAX];
    TRY(path_join(v->folder, LOCK_FILE, path, sizeof path));
    if (file_open(path, O_RDONLY | O_CREAT, CHECK_MODE, &v->lock) != GZ_OK)
        return say(why, GZ_IO, path, "cannot be opened");
    if (flock(v->lock, LOCK_SH | LOCK_NB) == 0) return GZ_OK;
    return say(why, GZ_BUSY, v->folder, "another process sweeps the vault: try again");
}

/* Its parent is synced also where the folder was there: perhaps its maker died before that. */
static enum gz_err make_folder(const struct vault *v)
{
    char parent[VAULT_PATH_MAX];
    TRY(folder_make(v->folder, FOLDER_MODE));
    TRY(path_join(v->folder, "..", parent, sizeof parent));
    return folder_sync(parent);
}

bool vault_is_master_of(const uint8_t master[MASTER_SIZE], const struct vault_state *state)
{
    uint8_t check[HASH_SIZE];
    derive_check(master, check);
    return memcmp(check, state->check, HASH_SIZE) == 0;
}

/* After a crash in a change of the master key there are two: the state says which one counts. */
static enum gz_err choose_master(const struct vault_options *o, const struct vault_state *state,
                                 uint8_t master[MASTER_SIZE], struct buf *why)
{
    DEFER(buf_fini) struct buf unheard = {0};
    uint8_t                    next[MASTER_SIZE];
    const size_t               before = why->n;
    const enum gz_err          e = master_read(&o->master, master, why);
    if (state->generation == 0) return e;
    if (e == GZ_OK && vault_is_master_of(master, state))
        return o->only_looks ? GZ_OK : master_drop_next(&o->master, why);
    const bool is_next =
        master_read_next(&o->master, next, &unheard) == GZ_OK && vault_is_master_of(next, state);
    if (is_next) memcpy(master, next, sizeof next);
    explicit_bzero(next, sizeof next);
    if (!is_next) return e; /* of a wrong one open_state says so */
    why->n = before;
    return o->only_looks ? GZ_OK : master_promote(&o->master, why);
}

static enum gz_err open_keys(struct vault *v, const struct vault_options *o,
                             struct vault_state *state, struct buf *why)
{
    uint8_t     master[MASTER_SIZE];
    enum gz_err e = choose_master(o, state, master, why);
    if (e != GZ_OK) {
        explicit_bzero(master, sizeof master);
        return e;
    }
    derive_wrap_key(master, v->wrap_key);
    if (state->generation == 0) e = begin_state(v, master, o->hashes_as, state);
    else e = open_state(v, master, o->master.path, state, why);
    explicit_bzero(master, sizeof master);
    for (size_t i = 0; e == GZ_OK && i < COUNT_OF(purposes); i++)
        init_purpose(BYTES_OF(v->constants.root), purposes[i], &v->hashes[i]);
    return e;
}

static enum gz_err open_at(struct vault *v, const struct vault_options *o,
                           struct vault_state *state, struct buf *why)
{
    if ((size_t)snprintf(v->folder, sizeof v->folder, "%s", o->folder) >= sizeof v->folder)
        return say(why, GZ_LIMIT, o->folder, "the path is too long");
    if (cipher_init() != GZ_OK) return say(why, GZ_IO, "libgcrypt", "too old, or without SM4");
    if ((size_t)snprintf(v->master_path, sizeof v->master_path, "%s", o->master.path) >=
        sizeof v->master_path)
        return say(why, GZ_LIMIT, o->master.path, "the path is too long");
    v->master = o->master;
    v->master.path = v->master_path;
    const bool is_there = access(o->folder, F_OK) == 0;
    if (is_there) TRY(take_lock(v, why));
    TRY(open_keys(v, o, state, why));
    if (make_folder(v) != GZ_OK)
        return say(why, GZ_IO, o->folder, "the vault's folder cannot be made");
    if (!is_there) TRY(take_lock(v, why));
    TRY(check_folder(v, FOLDER_TAKEN, why));
    return object_store_open(&o->objects, v->folder, &v->objects, why);
}

enum gz_err vault_open(const struct vault_options *o, struct vault_state *state, struct vault **out,
                       struct buf *why)
{
    DEFER(vault_close) struct vault *v = calloc(1, sizeof *v);
    struct vault_state               filled = *state;
    if (v == NULL) return GZ_MEMORY;
    v->lock = -1;
    TRY(open_at(v, o, &filled, why));
    *state = filled;
    *out = v;
    v = NULL;
    return GZ_OK;
}

/* Reads the keys into `v`, which is all zeros, or NULL if its allocation failed. */
static enum gz_err look_at_vault(struct vault *v, const struct vault_options *o,
                                 const struct vault_state *state, struct buf *why)
{
    struct vault_options looking = *o;
    struct vault_state   filled = *state;
    if (v == NULL) return GZ_MEMORY;
    v->lock = -1;
    looking.only_looks = true;
    (void)snprintf(v->folder, sizeof v->folder, "%s", o->folder);
    if (cipher_init() != GZ_OK) return say(why, GZ_IO, "libgcrypt", "too old, or without SM4");
    TRY(open_keys(v, &looking, &filled, why));
    return check_folder(v, FOLDER_LOOKED_AT, why);
}

enum gz_err vault_look(const struct vault_options *o, const struct vault_state *state,
                       struct vault **out, struct buf *why)
{
    DEFER(vault_close) struct vault *v = calloc(1, sizeof *v);
    TRY(look_at_vault(v, o, state, why));
    *out = v;
    v = NULL;
    return GZ_OK;
}

enum gz_err vault_check(const struct vault_options *o, const struct vault_state *state,
                        struct buf *why)
{
    DEFER(vault_close) struct vault *v = calloc(1, sizeof *v);
    return look_at_vault(v, o, state, why);
}

enum gz_err vault_peek_keyed_hash(const struct vault_options *o, const struct vault_state *state,
                                  const char *purpose, struct bytes data, uint8_t out[HASH_SIZE],
                                  struct buf *why)
{
    DEFER(vault_close) struct vault *v = calloc(1, sizeof *v);
    TRY(look_at_vault(v, o, state, why));
    vault_keyed_hash(v, purpose, data, out);
    return GZ_OK;
}

void vault_close(struct vault **v)
{
    if (*v == NULL) return;
    object_store_close(&(*v)->objects);
    file_close(&(*v)->lock);
    explicit_bzero(*v, sizeof **v);
    free(*v);
    *v = NULL;
}

/* --- sealing ----------------------------------------------------------------------------------
 * version ‖ nonce ‖ ciphertext ‖ tag. Nonces are random: under one key the chance that two of 2^32
 * are the same is 2^-33; a matter has some thousands, the wrapping key one for each matter. */

static enum gz_err seal_by(struct gcry_cipher_handle *h, struct bytes about, struct bytes plain,
                           uint8_t *out)
{
    uint8_t *nonce = out + 1, *cipher = nonce + VAULT_NONCE_SIZE;
    out[0] = SEAL_VERSION;
    random_nonce(nonce, VAULT_NONCE_SIZE);
    return sm4_gcm_encrypt(h, nonce, about, plain, cipher, cipher + plain.n);
}

static enum gz_err unseal_by(struct gcry_cipher_handle *h, struct bytes about, struct bytes sealed,
                             uint8_t *plain)
{
    assert(sealed.n >= VAULT_OVERHEAD);
    if (sealed.p[0] != SEAL_VERSION) return GZ_MISMATCH;
    const struct bytes cipher =
        bytes_slice(sealed, 1 + VAULT_NONCE_SIZE, sealed.n - VAULT_TAG_SIZE);
    return sm4_gcm_decrypt(h, sealed.p + 1, about, cipher, cipher.p + cipher.n, plain);
}

static enum gz_err seal(const uint8_t key[VAULT_KEY_SIZE], struct bytes about, struct bytes plain,
                        uint8_t *out)
{
    DEFER(sm4_gcm_close) struct gcry_cipher_handle *h = NULL;
    TRY(sm4_gcm_open(key, &h));
    return seal_by(h, about, plain, out);
}

static enum gz_err unseal(const uint8_t key[VAULT_KEY_SIZE], struct bytes about,
                          struct bytes sealed, uint8_t *plain)
{
    DEFER(sm4_gcm_close) struct gcry_cipher_handle *h = NULL;
    TRY(sm4_gcm_open(key, &h));
    return unseal_by(h, about, sealed, plain);
}

void vault_ready_fini(struct vault_ready *r)
{
    sm4_gcm_close(&r->cipher);
    vault_key_fini(&r->key);
}

static enum gz_err make_ready(struct vault_ready *r, const struct vault_key *k)
{
    if (r->cipher != NULL && memcmp(&r->key, k, sizeof *k) == 0) return GZ_OK;
    vault_ready_fini(r);
    TRY(sm4_gcm_open(k->secret, &r->cipher));
    r->key = *k;
    return GZ_OK;
}

enum gz_err vault_seal_ready(struct vault_ready *r, const struct vault_key *k, struct bytes about,
                             struct bytes plain, struct buf *sealed)
{
    if (plain.n > VAULT_PLAIN_MAX) return GZ_LIMIT;
    TRY(make_ready(r, k));
    TRY(buf_reserve(sealed, plain.n + VAULT_OVERHEAD));
    TRY(seal_by(r->cipher, about, plain, sealed->p + sealed->n));
    sealed->n += plain.n + VAULT_OVERHEAD;
    return GZ_OK;
}

enum gz_err vault_unseal_ready(struct vault_ready *r, const struct vault_key *k, struct bytes about,
                               struct bytes sealed, struct buf *plain)
{
    if (sealed.n < VAULT_OVERHEAD || sealed.n > (size_t)VAULT_PLAIN_MAX + VAULT_OVERHEAD)
        return GZ_MISMATCH;
    TRY(make_ready(r, k));
    TRY(buf_reserve(plain, sealed.n - VAULT_OVERHEAD));
    TRY(unseal_by(r->cipher, about, sealed, plain->p + plain->n));
    plain->n += sealed.n - VAULT_OVERHEAD;
    return GZ_OK;
}

enum gz_err vault_seal(const struct vault_key *k, struct bytes about, struct bytes plain,
                       struct buf *sealed)
{
    DEFER(vault_ready_fini) struct vault_ready r = {0};
    return vault_seal_ready(&r, k, about, plain, sealed);
}

enum gz_err vault_unseal(const struct vault_key *k, struct bytes about, struct bytes sealed,
                         struct buf *plain)
{
    DEFER(vault_ready_fini) struct vault_ready r = {0};
    return vault_unseal_ready(&r, k, about, sealed, plain);
}

void vault_key_fini(struct vault_key *k)
{
    explicit_bzero(k, sizeof *k);
}

enum gz_err vault_key_make(struct vault *v, struct bytes handle, struct vault_key *out,
                           uint8_t wrapped[VAULT_WRAPPED_SIZE])
{
    DEFER(vault_key_fini) struct vault_key k;
    uint8_t                                sealed[VAULT_WRAPPED_SIZE];
    random_bytes(k.secret, sizeof k.secret);
    TRY(seal(v->wrap_key, handle, BYTES_OF(k.secret), sealed));
    memcpy(wrapped, sealed, sizeof sealed);
    *out = k;
    return GZ_OK;
}

enum gz_err vault_key_unwrap(struct vault *v, struct bytes handle, struct bytes wrapped,
                             struct vault_key *out)
{
    DEFER(vault_key_fini) struct vault_key k = {0};
    if (wrapped.n != VAULT_WRAPPED_SIZE) return GZ_MISMATCH;
    TRY(unseal(v->wrap_key, handle, wrapped, k.secret));
    *out = k;
    return GZ_OK;
}

/* --- a new master key ------------------------------------------------------------------------- */

enum gz_err vault_rotate_begin(struct vault *v, const struct vault_state *now,
                               struct vault_state *next, struct buf *why)
{
    uint8_t            master[MASTER_SIZE];
    struct vault_state made = {.generation = now->generation + 1};
    /* Without its mount, the key's folder may be an empty local one. The next mount would then hide
     * the new key and bring back the old one. */
    TRY(vault_read_master(v, master, why));
    explicit_bzero(master, sizeof master);
    TRY(master_make_next(&v->master, master, why));
    derive_wrap_key(master, v->next_wrap_key);
    derive_check(master, made.check);
    const enum gz_err e = seal_constants(v, v->next_wrap_key, &made);
    explicit_bzero(master, sizeof master);
    v->has_next = true;
    if (e == GZ_OK) *next = made;
    else vault_rotate_abort(v);
    return e;
}

enum gz_err vault_rewrap(const struct vault *v, struct bytes about,
                         uint8_t wrapped[VAULT_WRAPPED_SIZE])
{
    DEFER(vault_key_fini) struct vault_key k = {0};
    uint8_t                                next[VAULT_WRAPPED_SIZE];
    assert(v->has_next);
    TRY(unseal(v->wrap_key, about, (struct bytes){wrapped, VAULT_WRAPPED_SIZE}, k.secret));
    TRY(seal(v->next_wrap_key, about, BYTES_OF(k.secret), next));
    memcpy(wrapped, next, sizeof next);
    return GZ_OK;
}

enum gz_err vault_rotate_end(struct vault *v, struct buf *why)
{
    assert(v->has_next);
    memcpy(v->wrap_key, v->next_wrap_key, VAULT_KEY_SIZE);
    TRY(master_promote(&v->master, why));
    explicit_bzero(v->next_wrap_key, VAULT_KEY_SIZE);
    v->has_next = false;
    return GZ_OK;
}

enum gz_err vault_read_master(const struct vault *v, uint8_t out[MASTER_SIZE], struct buf *why)
{
    uint8_t wrap_key[VAULT_KEY_SIZE];
    TRY((v->has_next ? master_read_next : master_read)(&v->master, out, why));
    derive_wrap_key(out, wrap_key);
    const bool is_same =
        memcmp(wrap_key, v->has_next ? v->next_wrap_key : v->wrap_key, sizeof wrap_key) == 0;
    explicit_bzero(wrap_key, sizeof wrap_key);
    return is_same ? GZ_OK : say(why, GZ_IO, v->master.path, "is no longer the key that is in use");
}

enum gz_err vault_check_device(const struct vault *v, struct buf *why)
{
    return master_device_check(&v->master, why);
}

bool vault_is_rotating(const struct vault *v)
{
    return v->has_next;
}

void vault_rotate_abort(struct vault *v)
{
    DEFER(buf_fini) struct buf why = {0};
    if (!v->has_next) return;
    explicit_bzero(v->next_wrap_key, VAULT_KEY_SIZE);
    v->has_next = false;
    if (master_drop_next(&v->master, &why) != GZ_OK)
        log_line(LOG_ERROR, "vault", "a master key that nobody uses is left: %s" MASTER_NEXT,
                 v->master.path);
}

/* --- folders and the lock --------------------------------------------------------------------- */

const char *vault_folder(const struct vault *v)
{
    return v->folder;
}

/* A folder that exists was perhaps made by a process that died before the parent was synced, or
 * whose sync failed. So each process syncs once before it relies on it. */
enum gz_err vault_make_part(struct vault *v, const char *name, char path[VAULT_PATH_MAX])
{
    const int  high = text_hex_digit((uint8_t)name[0]), low = text_hex_digit((uint8_t)name[1]);
    const char part[3] = {name[0], name[1], 0};
    assert(high >= 0 && low >= 0);
    TRY(path_join(v->folder, part, path, VAULT_PATH_MAX));
    _Atomic bool *has = &v->has_part[high * 16 + low];
    if (atomic_load(has)) return GZ_OK;
    TRY(folder_make(path, FOLDER_MODE));
    TRY(folder_sync(v->folder));
    atomic_store(has, true);
    return GZ_OK;
}

void vault_set_follower(struct vault *v, struct db_follower *f)
{
    v->follower = f;
}

enum gz_err vault_note_blob(const struct vault *v, const char *path)
{
    return db_follower_note(v->follower, path);
}

/* A process that has opened the vault without the store would miss what is put there. */
enum gz_err vault_start_objects(struct vault *v, struct buf *why)
{
    if (v->objects == NULL) return GZ_OK;
    if (object_store_is_marked(v->folder)) return object_store_start(v->objects, v->follower, why);
    if (vault_lock(v) != GZ_OK)
        return say(why, GZ_BUSY, v->folder,
                   "运行中的进程尚未启用 object_store_url：请先重启该进程");
    DEFER(vault_share) struct vault *locked = v;
    return object_store_start(locked->objects, locked->follower, why);
}

struct object_store *vault_objects(const struct vault *v)
{
    return v->objects;
}

enum gz_err vault_lock(struct vault *v)
{
    if (flock(v->lock, LOCK_EX | LOCK_NB) == 0) return GZ_OK;
    (void)flock(v->lock, LOCK_SH); /* a refused change of the lock may have lost it */
    return GZ_BUSY;
}

void vault_share(struct vault **v)
{
    (void)flock((*v)->lock, LOCK_SH);
}
