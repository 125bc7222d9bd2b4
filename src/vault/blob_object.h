/* Stores an encrypted file (blob) in an object store. The object <name> normally holds the whole
 * blob. A large blob is split, because its body is uploaded before its header is known and objects
 * cannot be modified: <name>.segments holds the body, and <name> only the header.
 *
 * The vault must have an object store. The errors are those of object_store.h. */
#pragma once
#include "vault/blob_stream.h"

/* An encrypted file above this size is stored as two objects: its header and its body. */
enum { BLOB_OBJECT_WHOLE_MAX = 1024 * 1024 };

/* Uploads the body of a large encrypted file, without reading its header. blob_object_put_head then
 * uploads the header, or the whole file if it is small. */
enum gz_err blob_object_put_segments(struct vault *v, const char *name, int fd, uint64_t size);
enum gz_err blob_object_put_head(struct vault *v, const char *name, int fd, uint64_t size);
/* Uploads a complete encrypted file (blob) to the object store. Both blob formats are supported. */
enum gz_err blob_upload_to_object_store(struct vault *v, const char *name, int fd);

/* Downloads a whole encrypted file (blob) into *fd, an anonymous temporary file, so that the caller
 * has all of it before sending the first byte. A large blob takes up local disk space. GZ_MISSING:
 * there is no such object. GZ_MISMATCH: the object is larger than any valid blob. */
enum gz_err blob_object_fetch(struct vault *v, const char *name, int *fd);
/* Downloads the first object of an encrypted file (blob) into *fd: all of a small blob, or the
 * header of a large one. */
enum gz_err blob_object_fetch_head(struct vault *v, const char *name, int *fd);
enum gz_err blob_object_remove(struct vault *v, const char *name);
/* Queues an abandoned upload's objects for deletion in the background. */
void        blob_object_discard(struct vault *v, const char *name);
/* Extracts the blob's name from an object's name. Returns false if the object belongs to no
 * blob. */
bool        blob_object_name(const char *object, char name[BLOB_NAME_SIZE + 1]);
