/* Moves the encrypted files (blobs) from the local folder to the object store, or back. Each copy
 * is read back and compared byte by byte. Nothing is overwritten on either side, so the same call
 * resumes after an error or a kill. GZ_BUSY: the store is unavailable. GZ_IO: the local disk
 * failed. */
#pragma once
#include "vault/blob.h"

struct blob_move_totals {
    uint64_t blobs, bytes; /* How many blobs were moved and verified, and their total size. */
    /* The number of blobs whose local file and stored object differ. Both copies are kept, and the
     * blob is logged. */
    uint64_t differing;
};

/* Uploads all local encrypted files to the object store, and deletes each file once its copy has
 * been read back. Other processes may use the files meanwhile. */
enum gz_err blob_move_to_object_store(struct vault *v, struct blob_move_totals *out);
/* Downloads all encrypted files from the object store into the local folder. The objects are kept,
 * because earlier backups need them. The caller holds vault_lock. */
enum gz_err blob_move_to_local_files(struct vault *v, struct blob_move_totals *out);
