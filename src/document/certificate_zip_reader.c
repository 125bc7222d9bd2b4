#include "document/certificate_zip_reader.h"

#include <strings.h>
#include <zip.h>

#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/certificate.h"
#include "document/package_read.h"
#include "host/path_text.h"

/* A ZIP may have several members per certificate: macOS adds a second member for each file, and a
 * ZIP tool may add one for each folder. */
enum { MEMBERS_PER_FILE = 4, SHOWN_NAME_SIZE = 200, MIB = 1024 * 1024 };

static const char damaged[] = "ZIP 已损坏，或不是 ZIP 文件：请重新打包上传";

static void discard_zip(zip_t **zip)
{
    if (*zip != NULL) zip_discard(*zip);
}

static void close_zip_member(zip_file_t **file)
{
    if (*file != NULL) (void)zip_fclose(*file);
}

/* Opens the ZIP without libzip's consistency check (ZIP_CHECKCONS). That check would refuse
 * archives that Info-ZIP wrote to a pipe, whose local headers are incomplete. */
static enum gz_err open_zip(struct bytes content, zip_t **out, struct buf *why)
{
    zip_source_t *source = zip_source_buffer_create(content.p, content.n, 0, NULL);
    if (source == NULL) return GZ_MEMORY;
    *out = zip_open_from_source(source, ZIP_RDONLY, NULL);
    if (*out != NULL) return GZ_OK;
    zip_source_free(source);
    return refuse(why, GZ_MALFORMED, damaged);
}

struct zip_member {
    /* The member's path, with '/' in place of the backslashes that some Windows ZIP tools write. */
    char     name[PACKAGE_NAME_SIZE];
    uint64_t size;
    bool     is_skipped, is_encrypted;
};

static bool read_zip_member_info(zip_t *zip, zip_uint64_t index, struct zip_member *out)
{
    zip_stat_t st;
    if (zip_stat_index(zip, index, ZIP_FL_ENC_RAW, &st) != 0) return false;
    (void)path_text(st.name, out->name, sizeof out->name);
    for (char *at = strchr(out->name, '\\'); at != NULL; at = strchr(at, '\\')) *at = '/';
    out->size = st.size;
    out->is_encrypted = st.encryption_method != ZIP_EM_NONE;
    out->is_skipped =
        bytes_ends(bytes_str(out->name), BYTES_LIT("/")) || package_is_clutter(out->name);
    return true;
}

/* Checks the ZIP's file count and declared sizes against the limits. Declared sizes may be false,
 * so each is checked again when the file is read. */
static enum gz_err check_zip_limits(zip_t *zip, uint64_t members_n, size_t files_max,
                                    struct buf *why)
{
    uint64_t files_n = 0, room = CERTIFICATE_ZIP_UNPACKED_MAX;
    for (uint64_t i = 0; i < members_n; i++) {
        struct zip_member m;
        if (!read_zip_member_info(zip, i, &m)) return refuse(why, GZ_MALFORMED, damaged);
        files_n += !m.is_skipped;
        if (files_n > files_max || i == MEMBERS_PER_FILE * files_max)
            return refusef(why, GZ_MALFORMED, "一个 ZIP 至多 %zu 份证书：请分成几个提交",
                           files_max);
        if (m.size > room)
            return refusef(why, GZ_MALFORMED, "ZIP 解压后超过 %d MB：请分成几个提交",
                           CERTIFICATE_ZIP_UNPACKED_MAX / MIB);
        room -= m.size;
    }
    return files_n > 0 ? GZ_OK : refuse(why, GZ_MALFORMED, "ZIP 中没有证书");
}

/* Whether unpacking the file would write outside the chosen folder. */
static bool path_escapes_folder(const char *name)
{
    return name[0] == '/' || (name[0] != 0 && name[1] == ':') || strncmp(name, "../", 3) == 0 ||
           strstr(name, "/../") != NULL;
}

static const char *zip_member_error_text(const struct zip_member *m)
{
    static const char ending[] = ".gzcert";
    const size_t      n = strlen(m->name);
    if (path_escapes_folder(m->name)) return "文件名不能是绝对路径，也不能含有“..”";
    if (m->is_skipped) return NULL;
    if (n < strlen(ending) || strcasecmp(m->name + n - strlen(ending), ending) != 0)
        return "不是 .gzcert 文件，ZIP 中只能有证书";
    if (m->is_encrypted) return "设有密码，请不加密码重新打包";
    return m->size > CERTIFICATE_SIZE_MAX ? "超过一份证书的大小上限 4 MB" : NULL;
}

/* Unpacks one file, asking for one byte more than its declared size. That makes libzip check the
 * CRC, and reveals a file that is larger than declared. Returns GZ_MALFORMED for a damaged file. */
static enum gz_err read_zip_member(zip_t *zip, zip_uint64_t index, size_t size, struct buf *out)
{
    DEFER(close_zip_member) zip_file_t *file = zip_fopen_index(zip, index, 0);
    zip_int64_t                         n = 0;
    if (file == NULL) return GZ_MALFORMED;
    TRY(buf_reserve(out, size + 1));
    while (out->n <= size && (n = zip_fread(file, out->p + out->n, size + 1 - out->n)) > 0)
        out->n += (size_t)n;
    return n == 0 && out->n == size ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err visit_zip_member(zip_t *zip, zip_uint64_t index,
                                    const struct certificate_zip_reader *reader)
{
    DEFER(wiped_buf_fini) struct buf content = {0};
    struct zip_member                m;
    if (!read_zip_member_info(zip, index, &m)) return GZ_CORRUPT;
    struct zipped_certificate file = {.name = m.name, .fault = zip_member_error_text(&m)};
    if (file.fault == NULL && m.is_skipped) return GZ_OK;
    const enum gz_err e =
        file.fault == NULL ? read_zip_member(zip, index, m.size, &content) : GZ_OK;
    if (e == GZ_MALFORMED) file.fault = "已损坏，或压缩方式不受支持，请重新打包";
    else TRY(e);
    file.content = buf_bytes(&content);
    m.name[SHOWN_NAME_SIZE] = 0;
    m.name[text_utf8_front(bytes_str(m.name))] = 0;
    return reader->visit(reader->ctx, &file);
}

enum gz_err certificate_zip_read(struct bytes content, const struct certificate_zip_reader *reader,
                                 struct buf *why)
{
    DEFER(discard_zip) zip_t *zip = NULL;
    TRY(open_zip(content, &zip, why));
    const uint64_t members_n = (uint64_t)zip_get_num_entries(zip, 0);
    TRY(check_zip_limits(zip, members_n, reader->files_max, why));
    for (uint64_t i = 0; i < members_n; i++) TRY(visit_zip_member(zip, i, reader));
    return GZ_OK;
}
