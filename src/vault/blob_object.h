/* A blob in an object store. The object <name> holds what its file would hold. But a large blob in
 * segments is sent before a transaction gives it its head, and an object cannot be changed: so its
 * segments are the object <name>.segments, and <name> is the head alone.
 *
 * The vault has a store. Errors as in object_store.h. */
#pragma once
#include "vault/blob_stream.h"

enum { BLOB_OBJECT_WHOLE_MAX = 1024 * 1024 }; /* sealed bytes; above, the segments stand apart */

/* The two steps of sending the file fd of this size, whose head the first does not read. */
enum gz_err blob_object_put_segments(struct vault *v, const char *name, int fd, uint64_t size);
enum gz_err blob_object_put_head(struct vault *v, const char *name, int fd, uint64_t size);
/* Both, for a finished file of either version. */
enum gz_err blob_object_put(struct vault *v, const char *name, int fd);

/* *fd: a file without a name, as the blob's own would be; a large one takes its room on the vault's
 * disk. So whoever hands a blob out knows before the first byte that the store has given it all.
 * GZ_MISSING; GZ_MISMATCH: larger than any blob. */
enum gz_err blob_object_fetch(struct vault *v, const char *name, int *fd);
/* The same without segments that stand apart. */
enum gz_err blob_object_fetch_head(struct vault *v, const char *name, int *fd);
enum gz_err blob_object_remove(struct vault *v, const char *name);
/* Of a draft that has got no place; as object_store_discard. */
void        blob_object_discard(struct vault *v, const char *name);
/* The blob that an object belongs to. False: to none. */
bool        blob_object_name(const char *object, char name[BLOB_NAME_SIZE + 1]);
