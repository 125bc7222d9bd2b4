#include "document/package_write.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zip.h>

#include "base/buf.h"
#include "document/package_read.h"
#include "host/file.h"

enum {
    NOON = 12 << 11,        /* as MS-DOS writes a time: no time zone turns it into another day */
    FIRST_DAY = 1 << 5 | 1, /* 1980-01-01 */
    REGULAR_FILE = 0100644,
};

static void discard(zip_t **zip)
{
    if (*zip != NULL) zip_discard(*zip);
}

static enum gz_err add(zip_t *zip, const char *name, zip_source_t *source)
{
    if (source == NULL) return GZ_IO;
    const zip_int64_t at = zip_file_add(zip, name, source, ZIP_FL_ENC_UTF_8);
    if (at < 0) {
        zip_source_free(source);
        return zip_error_code_zip(zip_get_error(zip)) == ZIP_ER_EXISTS ? GZ_MALFORMED : GZ_MEMORY;
    }
    const zip_uint64_t i = (zip_uint64_t)at;
    if (zip_set_file_compression(zip, i, ZIP_CM_STORE, 0) != 0 ||
        zip_file_set_dostime(zip, i, NOON, FIRST_DAY, 0) != 0 ||
        zip_file_set_external_attributes(zip, i, 0, ZIP_OPSYS_UNIX,
                                         (zip_uint32_t)REGULAR_FILE << 16) != 0)
        return GZ_MEMORY;
    return GZ_OK;
}

static enum gz_err add_bytes(zip_t *zip, const char *name, struct bytes content)
{
    return add(zip, name, zip_source_buffer(zip, content.p, content.n, 0));
}

static enum gz_err add_original(zip_t *zip, const struct package_original *o)
{
    DEFER(buf_fini) struct buf name = {0};
    if (o->name[0] == 0 || strchr(o->name, '/') != NULL || strchr(o->name, '\\') != NULL ||
        strchr(o->name, ':') != NULL || strcmp(o->name, ".") == 0 || strcmp(o->name, "..") == 0)
        return GZ_MALFORMED;
    TRY(buf_addf(&name, "files/%s%c", o->name, 0));
    if (o->path == NULL) return add_bytes(zip, (const char *)name.p, o->content);
    return add(zip, (const char *)name.p, zip_source_file(zip, o->path, 0, -1));
}

static enum gz_err add_all(zip_t *zip, const struct package_content *content)
{
    TRY(add_bytes(zip, "certificate.gzcert", content->gzcert));
    TRY(add_bytes(zip, "certificate.pdf", content->pdf));
    for (size_t i = 0; i < content->originals_n; i++)
        TRY(add_original(zip, &content->originals[i]));
    return GZ_OK;
}

static enum gz_err check_size(const struct package_content *content)
{
    uint64_t size = content->gzcert.n + content->pdf.n;
    for (size_t i = 0; i < content->originals_n; i++) {
        struct stat st;
        if (stat(content->originals[i].path, &st) != 0) return GZ_IO;
        size += (uint64_t)st.st_size;
    }
    return size <= PACKAGE_UNPACKED_MAX ? GZ_OK : GZ_LIMIT;
}

static enum gz_err write_to(const char *path, const struct package_content *content)
{
    DEFER(discard) zip_t *zip = zip_open(path, ZIP_CREATE | ZIP_TRUNCATE, NULL);
    if (zip == NULL) return GZ_IO;
    TRY(add_all(zip, content));
    if (zip_close(zip) != 0) return GZ_IO;
    zip = NULL;
    return GZ_OK;
}

static enum gz_err sync_path(const char *path)
{
    DEFER(file_close) int fd = -1;
    TRY(file_open(path, O_RDONLY, 0, &fd));
    return file_sync(fd);
}

/* libzip gives its file the mode of the one that is there: what names people is for nobody else. */
static enum gz_err make_private(const char *part)
{
    DEFER(file_close) int fd = -1;
    return file_open(part, O_WRONLY | O_CREAT | O_TRUNC, 0600, &fd);
}

static enum gz_err write_and_sync(const char *part, const struct package_content *content)
{
    TRY(make_private(part));
    TRY(write_to(part, content));
    return sync_path(part);
}

enum gz_err package_write(const char *path, const struct package_content *content)
{
    DEFER(buf_fini) struct buf part = {0};
    TRY(check_size(content));
    TRY(buf_addf(&part, "%s.part%c", path, 0));
    enum gz_err e = write_and_sync((const char *)part.p, content);
    if (e == GZ_OK) e = file_rename((const char *)part.p, path);
    if (e != GZ_OK) unlink((const char *)part.p);
    return e;
}

/* --- in memory -------------------------------------------------------------------------------- */

struct memory_zip {
    zip_source_t *memory;
    zip_t        *zip;
};

static void memory_zip_fini(struct memory_zip *m)
{
    discard(&m->zip);
    zip_source_free(m->memory);
}

static enum gz_err open_in_memory(struct memory_zip *m)
{
    m->memory = zip_source_buffer_create(NULL, 0, 0, NULL);
    m->zip = m->memory == NULL ? NULL : zip_open_from_source(m->memory, ZIP_TRUNCATE, NULL);
    if (m->zip == NULL) return GZ_MEMORY;
    zip_source_keep(m->memory); /* the archive lets go of it when it is closed */
    return GZ_OK;
}

static enum gz_err close_into(struct memory_zip *m, struct buf *out)
{
    enum { PIECE = 1024 * 1024 };
    zip_int64_t n = 0;
    if (zip_close(m->zip) != 0) return GZ_MEMORY;
    m->zip = NULL;
    if (zip_source_open(m->memory) != 0) return GZ_MEMORY;
    do {
        out->n += (size_t)n;
        TRY(buf_reserve(out, PIECE));
    } while ((n = zip_source_read(m->memory, out->p + out->n, PIECE)) > 0);
    return n == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err package_encode(const struct package_content *content, struct buf *out)
{
    DEFER(memory_zip_fini) struct memory_zip m = {0};
    TRY(open_in_memory(&m));
    TRY(add_all(m.zip, content));
    return close_into(&m, out);
}

enum gz_err package_bundle(const struct package_original *packages, size_t n, struct buf *out)
{
    DEFER(memory_zip_fini) struct memory_zip m = {0};
    TRY(open_in_memory(&m));
    for (size_t i = 0; i < n; i++) TRY(add_bytes(m.zip, packages[i].name, packages[i].content));
    return close_into(&m, out);
}
