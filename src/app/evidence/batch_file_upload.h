/* Batch files that staff upload in the web UI, with the originals that they name. Files are written
 * to an upload folder as they arrive, and nothing is imported until the client submits the complete
 * folder. No client-supplied name becomes a path: a batch file is stored under a number, and an
 * original under the hash of its name. */
#pragma once
#include <limits.h>

#include "app/evidence/submit_batch.h"

enum {
    UPLOAD_BATCHES_MAX = 1000, /* Batch files per folder. */
    UPLOAD_FOLDER_IDLE_S =
        6 * 60 * 60, /* Idle time after which an unsubmitted folder is removed. */
    /* Days to keep an upload folder that was submitted for import but has no row in the database.
     * The server may have been started with the wrong database. */
    UPLOAD_RETAIN_DAYS = 30,
};

/* The buffer size for the prefix, such as "12-", with which an account's upload folders are
 * named. */
enum { UPLOAD_PREFIX_SIZE = 24 };
struct bytes batch_upload_folder_prefix(int64_t account, char out[UPLOAD_PREFIX_SIZE]);
/* Returns the account that owns an upload folder, or 0 if the file was not uploaded in the web
 * UI. */
int64_t      batch_upload_folder_owner_id(const char *folder);
/* Creates an upload folder for the account. Later calls pass the name returned in `folder`. */
enum gz_err  batch_upload_create_folder(const char *root, int64_t account,
                                        char folder[DELIVERY_FOLDER_MAX + 1]);

enum batch_upload_file_type { UPLOAD_BATCH_FILE, UPLOAD_CONTROL_FILE, UPLOAD_ORIGINAL_FILE };
/* A file that is being uploaded. */
struct batch_upload_file {
    int      fd;
    uint64_t size, max_size;
    /* The file is written under `temp_path` until the upload is complete. */
    char     path[PATH_MAX], temp_path[PATH_MAX];
};
/* Starts uploading a batch file, its control file, or an original document that it refers to.
 * `number` identifies the batch file, and `name` the original. GZ_MISSING: the folder does not
 * exist or belongs to another account. GZ_MALFORMED: the number is out of range. */
enum gz_err batch_upload_file_open(const char *root, int64_t account, const char *folder,
                                   enum batch_upload_file_type part, uint64_t number,
                                   struct bytes name, struct batch_upload_file *out);
/* Appends a piece of data to the file being uploaded. GZ_LIMIT: the file exceeds the size limit for
 * its type (enum batch_upload_file_type). GZ_IO: the disk is full. */
enum gz_err batch_upload_file_append(struct batch_upload_file *f, struct bytes chunk);
enum gz_err batch_upload_file_finish(struct batch_upload_file *f);
/* Closes the file, and removes it if the upload is incomplete. Use with DEFER. */
void        batch_upload_file_close(struct batch_upload_file *f);

/* Previews how one uploaded batch file would be imported. `number` identifies it within the folder.
 * *out is JSON null if no column mapping matches the file's `name`, or no preview is possible.
 * GZ_MISSING: the account has no such folder. GZ_MALFORMED: the number is out of range. */
enum gz_err batch_upload_preview(const struct bank *bank, const char *root, int64_t account,
                                 const char *folder, uint64_t number, const char *name,
                                 json_t **out);

/* Queues the batch files of a completely uploaded folder for import. The queue survives a restart.
 * For each of the n `files`, the caller sets `name`, `person`, `file` and, if it corrects an
 * earlier file, that file's ID in `mends`. Each file's new ID is filled in. GZ_MISSING: the folder
 * or a file does not exist. */
enum gz_err batch_upload_queue_for_import(struct db *db, const char *root, int64_t account,
                                          const char *folder, struct delivery *files, size_t n);

/* Imports the first queued file, and then removes its folder unless another queued file needs it.
 * Small files from other uploads may be imported in between, so that they need not wait, unless
 * they depend on earlier rows. GZ_MISSING: the queue is empty. If the import fails, the file stays
 * queued. */
enum gz_err batch_upload_import_next_file(const struct bank *bank, struct db *db, const char *root);
/* Removes idle upload folders that no queued file needs. */
enum gz_err batch_upload_remove_idle_folders(struct db *db, const char *root, struct time now);
