/* Sealed originals as files, <folder>/<first two characters>/<name>, never changed once written.
 * Where the vault has an object store, new ones go there (blob_object.h), and what is no file is
 * looked for there. "Synced" then means that the store has answered, and any call may give GZ_BUSY:
 * the store fails now, which says nothing of the blob. */
#pragma once
#include "base/time.h"
#include "vault/vault.h"

enum {
    BLOB_NAME_SIZE = 32,    /* lower-case hex of 16 random bytes */
    BLOB_SWEEP_UNHELD = 64, /* with more than these, none of them held, nothing is removed */
    BLOB_ORPHAN_DAYS = 30,  /* since it was written: until then the right database may come back */
};

/* Seal and write; file and folder are synced before it returns. GZ_IO: nothing is there, or an
 * orphan that the sweep removes. GZ_LIMIT: over VAULT_PLAIN_MAX. */
enum gz_err blob_put(struct vault *v, const struct vault_key *k, struct bytes plain,
                     char name[BLOB_NAME_SIZE + 1]);
/* Blobs of one transaction, synced together before it is committed: the journal that the first sync
 * waits for holds the others too. Each is open until then. For an object store they wait in memory,
 * where blob_get does not find them, and are sent side by side. */
enum { BLOB_GROUP_MAX = 64, BLOB_GROUP_BYTES = 8 * 1024 * 1024 };
struct blob_group {
    size_t      n, bytes;
    enum gz_err error; /* of a sync that failed */
    struct {
        struct vault *vault;
        char          name[BLOB_NAME_SIZE + 1];
        int           fd;
        struct buf    sealed; /* in place of fd */
    } list[BLOB_GROUP_MAX];
};
/* blob_put, but for the sync; a group that is full is synced first. */
enum gz_err blob_group_put(struct blob_group *g, struct vault *v, const struct vault_key *k,
                           struct bytes plain, char name[BLOB_NAME_SIZE + 1]);
/* All of it, and their folders; the group is then empty. GZ_IO: any of them may be lost, so the
 * transaction must not be committed; the same again until blob_group_drop. */
enum gz_err blob_group_sync(struct blob_group *g);
/* Empties it without a sync, for a transaction that is rolled back. */
void        blob_group_drop(struct blob_group *g);
/* Appends to *plain; blob_stream.h reads it piece by piece. GZ_LIMIT: over VAULT_PLAIN_MAX;
 * GZ_MISSING, also where name has not the form of one; GZ_MISMATCH: altered or another key. */
enum gz_err blob_get(struct vault *v, const struct vault_key *k, const char *name,
                     struct buf *plain);
/* The names of those that are files, up to the visitor's first error. */
typedef enum gz_err (*blob_visitor)(void *ctx, const char *name);
enum gz_err blob_list_files(struct vault *v, blob_visitor visit, void *ctx);
/* Where its file is. GZ_MISSING: name has not the form of one. */
enum gz_err blob_path(const struct vault *v, const char *name, char path[VAULT_PATH_MAX]);
/* GZ_BUSY: the object store fails, or another copy of the vault owns it. */
enum gz_err blob_check_removal(struct vault *v);
/* Remove one for good; one that is not there is fine. The folder is synced. Errors as above. */
enum gz_err blob_remove(struct vault *v, const char *name);
/* Remove blobs that nobody holds (a crash between file and transaction) and that were written over
 * BLOB_ORPHAN_DAYS before now, by the times of their files; and files half written. An older
 * database that stands here by mistake thus takes nothing with it. Only while no thread writes;
 * GZ_BUSY: another process has the vault open, and what it has not yet committed must not go. Where
 * over BLOB_SWEEP_UNHELD blobs are there and not one is held, the database is empty or foreign, or
 * the crash was in the first batch: nothing is removed, and the log has an alarm. Objects are
 * left for the next sweep where blob_check_removal says no. */
typedef enum gz_err (*blob_holder)(void *ctx, const char *name, bool *holds);
enum gz_err blob_sweep(struct vault *v, struct time now, blob_holder holds, void *ctx,
                       uint64_t *removed);
/* Its two steps, for who cannot wait for holds to be asked of every blob. Files half written: only
 * while no thread writes; GZ_BUSY as above. */
enum gz_err blob_sweep_halves(struct vault *v);
/* Blobs that nobody holds, also while others write: each must be that old by the disk's clock too.
 */
enum gz_err blob_sweep_orphans(struct vault *v, struct time now, blob_holder holds, void *ctx,
                               uint64_t *removed);
/* As blob_remove, for one of which this database alone says that it is over: where it was written
 * later than that, or is an object, it stays for the sweep. */
enum gz_err blob_remove_old(struct vault *v, const char *name, struct time now);
