#include "intake/original.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"
#include "core/crypto/hash.h"
#include "host/confined_file.h"
#include "host/file.h"
#include "host/path_text.h"
#include "host/settled_file.h"
#include "intake/field_value.h"
#include "intake/original_end.h"
#include "intake/pdf_end.h"

enum { BEGIN_WITHIN = 1024 }; /* in which readers look for the begin of a PDF */

static const struct bytes subfolder = {(const uint8_t *)"files/", 6};

/* By suffix, and by the bytes that such a file begins with. */
static const struct original_type {
    const char *suffix, *media_type, *begin;
    size_t      begin_n;
    enum cell_defect (*check_end)(struct original_reader *r);
} types[] = {
    {".pdf", "application/pdf", "%PDF-", 5, pdf_end_check},
    {".ofd", "application/ofd", "PK\x03\x04", 4, ofd_end_check}, /* GB/T 33190: a ZIP */
    {".jpg", "image/jpeg", "\xff\xd8\xff", 3, jpeg_end_check},
    {".jpeg", "image/jpeg", "\xff\xd8\xff", 3, jpeg_end_check},
    {".png", "image/png", "\x89PNG\r\n\x1a\n", 8, png_end_check},
    {".tif", "image/tiff", "II*\0", 4, tiff_end_check},
    {".tif", "image/tiff", "MM\0*", 4, tiff_end_check},
    {".tiff", "image/tiff", "II*\0", 4, tiff_end_check},
    {".tiff", "image/tiff", "MM\0*", 4, tiff_end_check},
};

static bool has_suffix(struct bytes name, const char *suffix)
{
    const size_t n = strlen(suffix);
    return name.n > n && strncasecmp((const char *)name.p + name.n - n, suffix, n) == 0;
}

const char *original_media_type(struct bytes name)
{
    for (size_t i = 0; i < COUNT_OF(types); i++)
        if (has_suffix(name, types[i].suffix)) return types[i].media_type;
    return NULL;
}

bool original_has_type(struct bytes name)
{
    return original_media_type(name) != NULL;
}

static struct bytes type_begin(const struct original_type *t)
{
    return (struct bytes){(const uint8_t *)t->begin, t->begin_n};
}

const char *original_suffix(struct bytes content)
{
    for (size_t i = 0; i < COUNT_OF(types); i++)
        if (bytes_starts(content, type_begin(&types[i]))) return types[i].suffix;
    return "";
}

/* NULL: the content is not what the suffix says. */
static const struct original_type *find_type(struct bytes name, struct bytes content)
{
    for (size_t i = 0; i < COUNT_OF(types); i++) {
        const struct original_type *t = &types[i];
        if (has_suffix(name, t->suffix) && bytes_starts(content, type_begin(t))) return t;
    }
    return NULL;
}

/* Programs that hand a file on put a line's end or a byte order mark before it. Readers of PDF look
 * past that, but what was signed does not lie where the signature says. */
static bool lies_behind(struct bytes name, struct bytes content)
{
    for (size_t i = 0; i < COUNT_OF(types); i++)
        if (bytes_starts(content, type_begin(&types[i]))) return false; /* another type */
    for (size_t i = 0; i < COUNT_OF(types); i++) {
        const struct bytes begin = type_begin(&types[i]);
        if (has_suffix(name, types[i].suffix) && content.n > 0 &&
            memmem(content.p, content.n, begin.p, begin.n) != NULL)
            return true;
    }
    return false;
}

static bool has_two_dots(struct bytes name)
{
    for (size_t i = 1; i < name.n; i++)
        if (name.p[i - 1] == '.' && name.p[i] == '.') return true;
    return false;
}

static enum cell_defect check_name(struct bytes cell, struct bytes name)
{
    const enum cell_defect typing = field_check_typing(FIELD_FILE, cell);
    if (typing == CELL_BLANKS) return typing;
    if (typing != CELL_NONE || name.n == 0 || name.n > ORIGINAL_NAME_MAX || name.p[0] == '.' ||
        has_two_dots(name))
        return CELL_FILE_NAME;
    for (size_t i = 0; i < name.n; i++)
        if (strchr("/\\\"", name.p[i]) != NULL) return CELL_FILE_NAME;
    return original_has_type(name) ? CELL_NONE : CELL_FILE_SUFFIX;
}

static enum gz_err open_name(const char *folder, const char *name, struct original_file *file)
{
    char path[sizeof "files/" + NAME_MAX];
    if (snprintf(path, sizeof path, "files/%s", name) >= (int)sizeof path) return GZ_MISSING;
    const enum gz_err e =
        confined_file_open(folder, path, INTAKE_ORIGINAL_MAX, &file->fd, &file->size);
    if (e != GZ_MISSING) return e;
    return confined_file_open(folder, path + subfolder.n, INTAKE_ORIGINAL_MAX, &file->fd,
                              &file->size);
}

void original_sent_name(struct bytes name, char out[ORIGINAL_SENT_SIZE])
{
    const struct hash h = hash_of(SUITE_GM, name);
    text_to_hex(BYTES_OF(h.b), out);
}

/* A ZIP or a share from Windows leaves names in GBK. */
static enum gz_err open_named(const char *folder, struct bytes name, struct original_file *file)
{
    char text[ORIGINAL_NAME_MAX + 1], gbk[NAME_MAX + 1], sent[ORIGINAL_SENT_SIZE];
    (void)snprintf(text, sizeof text, "%.*s", (int)name.n, (const char *)name.p);
    enum gz_err e = open_name(folder, text, file);
    if (e == GZ_MISSING && path_text_to_gbk(text, gbk, sizeof gbk))
        e = open_name(folder, gbk, file);
    if (e != GZ_MISSING) return e;
    original_sent_name(name, sent);
    return open_name(folder, sent, file);
}

/* Errors that the person who delivers the batch can mend. */
static enum cell_defect defect_of(enum gz_err e)
{
    if (e == GZ_MISSING) return CELL_FILE_MISSING;
    if (e == GZ_DENIED) return CELL_FILE_OUTSIDE;
    if (e == GZ_MALFORMED) return CELL_FILE_KIND;
    return e == GZ_LIMIT ? CELL_FILE_LIMIT : CELL_NONE;
}

static enum gz_err judge_content(const struct original_source *content, struct original *out)
{
    struct original_reader r;
    original_reader_init(&r, content);
    const struct original_type *type = find_type(out->name, original_bytes(&r, 0, ORIGINAL_BEGIN));
    if (content->size == 0) out->defect = CELL_FILE_EMPTY;
    else if (content->size > INTAKE_ORIGINAL_MAX) out->defect = CELL_FILE_LIMIT;
    else if (type == NULL)
        out->defect = lies_behind(out->name, original_bytes(&r, 0, BEGIN_WITHIN))
                          ? CELL_FILE_BEHIND
                          : CELL_FILE_CONTENT;
    else out->defect = type->check_end(&r);
    out->media_type = type == NULL ? NULL : type->media_type;
    out->size = content->size;
    return r.error;
}

enum gz_err original_check(struct bytes name, const struct original_source *content,
                           struct original *out)
{
    *out = (struct original){.name = name};
    out->defect = name.n == 0 ? CELL_FILE_NAME : check_name(name, name);
    return out->defect == CELL_NONE ? judge_content(content, out) : GZ_OK;
}

static enum gz_err read_at(void *ctx, uint64_t at, uint8_t *p, size_t n)
{
    const struct original_file *file = ctx;
    return file_read_all(file->fd, p, n, at);
}

/* Up to INTAKE_IN_MEMORY_MAX bytes all of it. */
static enum gz_err read_content(struct original_file *file, struct buf *content,
                                struct original *out)
{
    struct original_source source = {.size = file->size, .ctx = file, .read = read_at};
    if (file->size > INTAKE_IN_MEMORY_MAX) return judge_content(&source, out);
    TRY(buf_reserve(content, (size_t)file->size));
    source.whole = (struct bytes){content->p + content->n, (size_t)file->size};
    TRY(file_read_all(file->fd, content->p + content->n, source.whole.n, 0));
    TRY(judge_content(&source, out));
    content->n += source.whole.n;
    file_close(&file->fd);
    return GZ_OK;
}

enum gz_err original_read(const char *folder, struct bytes cell, struct buf *content,
                          struct original_file *file, struct original *out)
{
    const size_t at = bytes_starts(cell, subfolder) ? subfolder.n : 0;
    *file = (struct original_file){.fd = -1};
    *out = (struct original){.name = bytes_slice(cell, at, cell.n)};
    out->defect = check_name(cell, out->name);
    if (out->defect != CELL_NONE) return GZ_OK;
    enum gz_err e = open_named(folder, out->name, file);
    out->defect = defect_of(e);
    if (out->defect != CELL_NONE) return GZ_OK;
    TRY(e);
    e = file_is_settled(file->fd) ? read_content(file, content, out) : GZ_MISSING;
    if (e == GZ_MISSING) out->defect = CELL_FILE_CHANGED; /* shorter by now, or not yet whole */
    if (out->defect != CELL_NONE) file_close(&file->fd);
    return e == GZ_MISSING ? GZ_OK : e;
}
