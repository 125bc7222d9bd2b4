#include "api/content_disposition.h"

#include <string.h>

#include "base/text.h"
#include "document/file_name.h"

static const char *file_extension_of(struct bytes title, const char *media_type)
{
    static const char *const own[] = {".gzcert", ".html", ".json", ".sealed", ".txt", ".docx"};
    if (strcmp(media_type, "application/pdf") == 0) return ".pdf";
    if (strcmp(media_type, "image/jpeg") == 0) return ".jpg";
    if (strcmp(media_type, "image/png") == 0) return ".png";
    for (size_t i = 0; i < COUNT_OF(own); i++)
        if (bytes_ends(title, bytes_str(own[i]))) return own[i];
    return ".bin";
}

enum gz_err download_make_safe_file_name(struct bytes title, const char *media_type,
                                         struct buf *name)
{
    const struct bytes ending = bytes_str(file_extension_of(title, media_type));
    const size_t       before = name->n;
    if (!text_is_utf8(title)) return GZ_MALFORMED;
    if (bytes_ends(title, ending)) title.n -= ending.n;
    /* A leading dot would hide the saved file, and some downloaders decode '%' once more. */
    while (title.n > 0 && (title.p[0] == '.' || title.p[0] == ' '))
        title = bytes_slice(title, 1, title.n);
    TRY(file_name_append(title, ATTACHMENT_STEM_MAX, name));
    for (size_t i = before; i < name->n; i++)
        if (name->p[i] == '%') name->p[i] = '_';
    if (name->n == before) TRY(buf_add_str(name, "文件"));
    return buf_add(name, ending);
}

static enum gz_err add_encoded_filename_parameter(struct bytes name, struct buf *headers)
{
    static const struct bytes plain =
        BYTES_LIT("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~");
    TRY(buf_add_str(headers, "filename*=UTF-8''"));
    for (size_t i = 0; i < name.n; i++) {
        if (bytes_find(plain, name.p[i]) < plain.n) TRY(buf_add_byte(headers, name.p[i]));
        else TRY(buf_addf(headers, "%%%02X", (unsigned)name.p[i]));
    }
    return buf_add_str(headers, "\r\n");
}

enum gz_err content_disposition_add_header(struct bytes name, struct buf *headers)
{
    TRY(buf_add_str(headers, "Content-Disposition: attachment; "));
    return add_encoded_filename_parameter(name, headers);
}

enum gz_err content_disposition_add_with_ascii_name(struct bytes name, struct buf *headers)
{
    const uint8_t *dot = memrchr(name.p, '.', name.n);
    assert(dot != NULL);
    TRY(buf_addf(headers, "Content-Disposition: attachment; filename=\"guzheng%.*s\"; ",
                 (int)(name.p + name.n - dot), (const char *)dot));
    return add_encoded_filename_parameter(name, headers);
}
