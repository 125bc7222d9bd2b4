/* A vault's blobs go from its folder into its object store, or back. They stay sealed, and each is
 * read again and compared byte by byte. Nothing that stands on either side is written over, and
 * after an error or a kill the same call goes on. Errors as in object_store.h. */
#pragma once
#include "vault/blob.h"

struct blob_moved {
    uint64_t blobs, bytes; /* compared, and the same */
    uint64_t differing;    /* left as they are on both sides; the log names each */
};

/* Each file is removed once the store has given it back. Other processes may use the vault. */
enum gz_err blob_move_to_store(struct vault *v, struct blob_moved *out);
/* The objects stay, since earlier backups rely on them. The vault is locked (vault_lock). */
enum gz_err blob_move_to_files(struct vault *v, struct blob_moved *out);
