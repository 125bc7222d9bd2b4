/* Keeps the encrypted files in S3, under <prefix>/<id>/ (docs/dev/architecture.md). The id derives
 * from the first master key, so installations never collide. A restored copy of an installation has
 * the same id as the original.
 *
 * A local marker file `object-store` shows that the files are in S3. An object named `owner` proves
 * that this is the right store, and names the owning installation. Other installations may delete
 * only objects that they have just written.
 *
 * In every function, GZ_BUSY means that the store is unreachable, slow or refusing, and an alarm
 * says which. GZ_IO refers to the local disk. Thread-safe. */
#pragma once
#include "store/db/db_follower.h"
#include "vault/s3_client.h"

#define OBJECT_STORE_MARK "object-store"

struct object_store_options {
    struct s3_settings s3;      /* A NULL or empty url disables the object store. */
    const char        *subject; /* Names this store in alarms. Must be a string literal. */
};
struct object_store;

/* Returns a Chinese sentence that tells the user that the object store is unavailable, or NULL if
 * it is working. */
const char *object_store_trouble(void);

/* Opens the object store for reading, without sending a request. *out stays NULL if none is
 * configured. GZ_CONFLICT: none is configured, but a marker file in `folder` says that the files
 * are in one. GZ_MALFORMED: a setting is invalid. *why explains both. */
enum gz_err object_store_open(const struct object_store_options *o, const char *folder,
                              struct object_store **out, struct buf *why);
void        object_store_close(struct object_store **s); /* Use with DEFER. */
/* Tests the configuration and the store without changing anything. The folder need not exist.
 * GZ_MALFORMED or GZ_CONFLICT: the settings are invalid or missing. GZ_BUSY: the store is
 * unavailable. GZ_DENIED: it refuses access, or is the wrong one. *why explains each. */
enum gz_err object_store_check(const struct object_store_options *o, const char *folder,
                               struct buf *why);
bool        object_store_is_marked(const char *folder);
/* Tests the object store, enables writing and starts a monitor thread. On first use it records this
 * installation as the store's owner, and saves the store's address in a local file, which `f` backs
 * up. While the store is known to fail, later calls are refused at once. GZ_DENIED: access is
 * refused, or it is the wrong store. GZ_BUSY: the store is unavailable and has never worked at this
 * address. */
enum gz_err object_store_start(struct object_store *s, struct db_follower *f, struct buf *why);
/* Removes the local file that says that the encrypted files are in an object store. Call it once
 * the local folder holds all of them again. */
enum gz_err object_store_delete_local_marker_file(struct object_store *s);
/* Returns the URL under which the encrypted files are stored. */
const char *object_store_address(const struct object_store *s);

/* Checks that the server that answers is the configured object store, not a gateway or another
 * store. Call it before trusting a response that an object is missing. */
enum gz_err object_store_verify_server_identity(struct object_store *s);
/* Checks that this installation owns the stored objects, and so may delete them. GZ_DENIED: another
 * installation is the owner. */
enum gz_err object_store_check_owner(struct object_store *s);
/* Makes this installation the owner of the stored objects. Only the owner may delete them. */
enum gz_err object_store_take_ownership(struct object_store *s);

struct stored_object {
    const char    *name;
    struct s3_span content;
};
/* Returns GZ_BUSY if the store is known to be failing, so that an upload would be refused. It sends
 * no request. */
enum gz_err object_store_admit(const struct object_store *s);
/* Uploads the objects in parallel. After an error, any of them may exist. */
enum gz_err object_store_put(struct object_store *s, const struct stored_object *list, size_t n);
/* Downloads an object into the file that *into describes. into->n is the size limit on entry, and
 * the object's size on return. GZ_LIMIT: the object is larger. GZ_MISSING: the object does not
 * exist. */
enum gz_err object_store_get(struct object_store *s, const char *name, struct s3_span *into);
/* Deletes an object, which need not exist. The caller must first check that this installation owns
 * the stored objects. */
enum gz_err object_store_remove(struct object_store *s, const char *name);
/* Queues an object for deletion by the monitor thread, for callers that must not wait. If that
 * fails, a later clean-up removes the object. */
void        object_store_delete_later(struct object_store *s, const char *name);
/* Receives each object that object_store_list finds. age_s is the object's age by the store's
 * clock, or 0 if the store sends no date. */
typedef enum gz_err (*object_visitor)(void *ctx, const char *name, struct time written,
                                      int64_t age_s);
enum gz_err object_store_list(struct object_store *s, object_visitor visit, void *ctx);
/* For shutdown: makes current and future listings fail with GZ_BUSY, without raising an alarm. */
void        object_store_abort_listings(struct object_store *s);
