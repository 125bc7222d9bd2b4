/* One all-or-nothing run of a set-up command: if it fails, everything that it wrote is removed. It
 * never overwrites a file. Failures are explained on standard error, so the error code only decides
 * the exit status. */
#pragma once
#include <jansson.h>

#include "core/key.h"

enum { INIT_PATH_SIZE = 1024, INIT_FOLDERS_MAX = 2, INIT_FILE_MAX = 1024 * 1024 };
enum { INIT_PRIVATE = 0700, INIT_PUBLIC = 0755 }; /* File modes for private and public folders. */

struct init_transaction {
    const char *command;       /* The set-up command's name, such as "init-bank". */
    const char *device;        /* The device file that has the signing keys, or NULL. */
    json_t     *created_paths; /* The paths created so far, in order. */
    struct init_locked_folder {
        const char *folder;
        int         lock;
        unsigned    mode;
    } locked_folders[INIT_FOLDERS_MAX];
    size_t locked_folders_n;
    bool   has_refused;
};

/* Starts an all-or-nothing set-up, and blocks SIGINT, SIGTERM and SIGHUP until the process
 * exits. */
struct init_transaction init_transaction_begin(const char *command);
/* Keeps the written files if `e` is GZ_OK, and removes them otherwise. Returns the exit status. */
int                     init_transaction_commit_or_undo(struct init_transaction *r, enum gz_err e);
/* Prints the error message on standard error and returns GZ_MALFORMED. */
__attribute__((format(printf, 2, 3))) enum gz_err init_print_error(struct init_transaction *r,
                                                                   const char *format, ...);

/* Locks a folder until the set-up ends. The folder must be new or empty; leftovers of a killed
 * set-up are cleared. The string `folder` must stay valid until init_transaction_commit_or_undo. */
enum gz_err init_lock_empty_folder(struct init_transaction *r, const char *folder, unsigned mode);
/* Returns false while a set-up command is filling the folder, and after such a command was
 * killed. */
bool        init_is_folder_setup_complete(const char *folder);
/* Creates the folder and its parents if they are missing. */
enum gz_err init_make_folder(struct init_transaction *r, const char *folder, unsigned mode);
/* Creates a file. An existing file with identical content counts as written, so that a killed run
 * can be repeated. `name` may begin with one sub-folder, which is created. */
enum gz_err init_write_file(struct init_transaction *r, const char *folder, const char *name,
                            struct bytes content);
enum gz_err init_write_secret(struct init_transaction *r, const char *folder, const char *name,
                              struct bytes content);
enum gz_err init_write_json(struct init_transaction *r, const char *folder, const char *name,
                            const json_t *j);
/* Creates a signing key in a file named after its purpose, such as log.pem, and adds the public key
 * to the organisation's JSON `description`. The description also supplies the key's algorithm and
 * name. */
enum gz_err init_create_signing_key_file(struct init_transaction *r, const char *folder,
                                         enum key_purpose purpose, json_t *description);
/* Notes a created path, so that it is removed if the set-up fails. Call it even if the file's final
 * fsync failed, because the file then still exists. */
enum gz_err init_track_path_for_rollback(struct init_transaction *r, const char *path);

bool        init_path_exists(const char *folder, const char *name);
/* Reads a file. If `folder` is NULL, `name` is the whole path. */
enum gz_err init_read_file(struct init_transaction *r, const char *folder, const char *name,
                           struct buf *out);
enum gz_err init_read_json(struct init_transaction *r, const char *folder, const char *name,
                           json_t **out);
/* Serialises `json` to `out`, formatted exactly like the JSON files that the set-up commands write.
 */
enum gz_err init_serialise_json(const json_t *json, struct buf *out);
