#include "vault/blob_object.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "host/file.h"

#define SEGMENTS_ENDING ".segments"
#define SEGMENTS_MAX    (BLOB_STREAM_MAX + (BLOB_STREAM_MAX / BLOB_SEGMENT_SIZE) * VAULT_TAG_SIZE)
enum { SEGMENTS_NAME_SIZE = BLOB_NAME_SIZE + sizeof SEGMENTS_ENDING, SPOOL_MODE = 0600 };

static const char *format_blob_body_object_name(const char *blob_name, char out[SEGMENTS_NAME_SIZE])
{
    (void)snprintf(out, SEGMENTS_NAME_SIZE, "%s" SEGMENTS_ENDING, blob_name);
    return out;
}

bool blob_object_name(const char *object, char name[BLOB_NAME_SIZE + 1])
{
    if (strspn(object, "0123456789abcdef") != BLOB_NAME_SIZE) return false;
    memcpy(name, object, BLOB_NAME_SIZE);
    name[BLOB_NAME_SIZE] = 0;
    return object[BLOB_NAME_SIZE] == 0 || strcmp(object + BLOB_NAME_SIZE, SEGMENTS_ENDING) == 0;
}

/* --- uploading and deleting a blob's objects -------------------------------------------------- */

static enum gz_err upload_file_range(struct vault *v, const char *object_name, int fd,
                                     uint64_t start_offset, uint64_t end_offset)
{
    const struct stored_object o = {object_name,
                                    {.fd = fd, .at = start_offset, .n = end_offset - start_offset}};
    return object_store_put(vault_objects(v), &o, 1);
}

enum gz_err blob_object_put_segments(struct vault *v, const char *name, int fd, uint64_t size)
{
    char segments[SEGMENTS_NAME_SIZE];
    if (size <= BLOB_OBJECT_WHOLE_MAX) return GZ_OK;
    return upload_file_range(v, format_blob_body_object_name(name, segments), fd, BLOB_HEAD_SIZE,
                             size);
}

enum gz_err blob_object_put_head(struct vault *v, const char *name, int fd, uint64_t size)
{
    return upload_file_range(v, name, fd, 0, size <= BLOB_OBJECT_WHOLE_MAX ? size : BLOB_HEAD_SIZE);
}

enum gz_err blob_upload_to_object_store(struct vault *v, const char *name, int fd)
{
    struct stat st;
    uint8_t     version = 0;
    if (fstat(fd, &st) != 0) return GZ_IO;
    const uint64_t size = (uint64_t)st.st_size;
    if (size > 0) TRY(file_read_all(fd, &version, 1, 0));
    if (version != BLOB_STREAM_VERSION) return upload_file_range(v, name, fd, 0, size);
    TRY(blob_object_put_segments(v, name, fd, size));
    return blob_object_put_head(v, name, fd, size);
}

enum gz_err blob_object_remove(struct vault *v, const char *name)
{
    char segments[SEGMENTS_NAME_SIZE];
    TRY(object_store_remove(vault_objects(v), name));
    return object_store_remove(vault_objects(v), format_blob_body_object_name(name, segments));
}

void blob_object_discard(struct vault *v, const char *name)
{
    char segments[SEGMENTS_NAME_SIZE];
    object_store_delete_later(vault_objects(v), name);
    object_store_delete_later(vault_objects(v), format_blob_body_object_name(name, segments));
}

/* --- downloading a blob's objects ------------------------------------------------------------- */

static enum gz_err fetch_object(struct vault *v, const char *name, struct s3_span destination)
{
    const enum gz_err e = object_store_get(vault_objects(v), name, &destination);
    if (e != GZ_OK) return e == GZ_LIMIT ? GZ_MISMATCH : e;
    /* Truncate the file, to remove any bytes that a failed earlier download left after the end. */
    return file_truncate(destination.fd, destination.at + destination.n);
}

enum gz_err blob_object_fetch_head(struct vault *v, const char *name, int *fd)
{
    DEFER(file_close) int held = memfd_create("blob", MFD_CLOEXEC);
    uint8_t               version = 0;
    if (held < 0) return GZ_MEMORY;
    TRY(fetch_object(v, name, (struct s3_span){.fd = held, .n = VAULT_PLAIN_MAX + VAULT_OVERHEAD}));
    /* A download without a valid format version may be a gateway's error page rather than a damaged
     * blob, so check that the right store is answering. */
    if (pread(held, &version, 1, 0) != 1 || version > BLOB_STREAM_VERSION)
        TRY(object_store_verify_server_identity(vault_objects(v)));
    *fd = held;
    held = -1;
    return GZ_OK;
}

static enum gz_err open_unlinked_temp_file(const struct vault *v, const char *name, int *fd)
{
    char path[VAULT_PATH_MAX], beside[VAULT_PATH_MAX];
    TRY(path_join(vault_folder(v), name, path, sizeof path));
    TRY(file_beside(path, beside, sizeof beside));
    if (file_open(beside, O_RDWR | O_CREAT | O_EXCL, SPOOL_MODE, fd) != GZ_OK) return GZ_IO;
    return unlink(beside) == 0 ? GZ_OK : GZ_IO;
}

enum gz_err blob_object_fetch(struct vault *v, const char *name, int *fd)
{
    DEFER(file_close) int held = -1;
    uint8_t               head[BLOB_HEAD_SIZE + 1];
    char                  segments[SEGMENTS_NAME_SIZE];
    TRY(blob_object_fetch_head(v, name, &held));
    if (pread(held, head, sizeof head, 0) == BLOB_HEAD_SIZE && head[0] == BLOB_STREAM_VERSION) {
        file_close(&held);
        TRY(open_unlinked_temp_file(v, name, &held));
        TRY(file_write_all(held, head, BLOB_HEAD_SIZE, 0));
        TRY(fetch_object(v, format_blob_body_object_name(name, segments),
                         (struct s3_span){.fd = held, .at = BLOB_HEAD_SIZE, .n = SEGMENTS_MAX}));
    }
    *fd = held;
    held = -1;
    return GZ_OK;
}
