#include "robot/download_unpacking.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zip.h>

#include "base/refusal.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/path_text.h"
#include "intake/original.h"

enum { FILE_MODE = 0600, FOLDER_MODE = 0700, PART = 64 * 1024, ENDING_MAX = 8, HEAD_SIZE = 1024 };

static void close_zip(zip_t **z)
{
    if (*z != NULL) zip_discard(*z);
}
static void close_zip_entry(zip_file_t **f)
{
    if (*f != NULL) (void)zip_fclose(*f);
}

/* Returns the name's extension, such as ".pdf", or "" unless it is short and alphanumeric. */
static const char *safe_file_extension(const char *name)
{
    const char *dot = strrchr(name, '.');
    if (dot == NULL || strlen(dot) > ENDING_MAX) return "";
    for (const char *c = dot + 1; *c != 0; c++)
        if (!isascii(*c) || !isalnum((unsigned char)*c)) return "";
    return dot;
}

/* Makes a unique path that keeps only the extension. The original name is arbitrary and may
 * identify a person. */
static enum gz_err make_unique_download_path(const char *folder, const char *name, char *out,
                                             size_t size)
{
    char id[37], file[64];
    uuid_v7(clock_now(), id);
    (void)snprintf(file, sizeof file, "%s%s", id, safe_file_extension(name));
    return path_join(folder, file, out, size);
}

static int add_file_to_json_list(json_t *files, const char *name, const char *path, uint64_t size)
{
    return json_array_append_new(
        files, json_pack("{s:s, s:s, s:I}", "名称", name, "路径", path, "大小", (json_int_t)size));
}

/* Copies a ZIP entry in chunks, ignoring its declared size. libzip verifies the checksum at the
 * end. If `to_fd` is -1, the data is discarded. *bytes_left is the number of bytes still allowed.
 */
static enum gz_err copy_zip_entry_data(zip_file_t *from, int to_fd, uint64_t *bytes_left,
                                       uint64_t *size)
{
    uint8_t part[PART];
    for (*size = 0;;) {
        const zip_int64_t got = zip_fread(from, part, sizeof part);
        if (got < 0) return GZ_MALFORMED;
        if (got == 0) return GZ_OK;
        if ((uint64_t)got > *bytes_left) return GZ_LIMIT;
        if (to_fd >= 0) TRY(file_write_all(to_fd, part, (size_t)got, *size));
        *size += (uint64_t)got;
        *bytes_left -= (uint64_t)got;
    }
}

static enum gz_err unpack_zip_entry(zip_t *z, zip_uint64_t index, const char *folder, json_t *files,
                                    uint64_t *bytes_left)
{
    char                  path[PATH_MAX], name[PATH_TEXT_NAME_SIZE];
    uint64_t              size;
    DEFER(file_close) int to = -1;
    const char           *raw = zip_get_name(z, index, ZIP_FL_ENC_RAW);
    if (raw == NULL) return GZ_MALFORMED;
    const char *text = path_text(raw, name, sizeof name);
    if (text[0] == 0 || text[strlen(text) - 1] == '/') return GZ_OK;
    DEFER(close_zip_entry) zip_file_t *from = zip_fopen_index(z, index, 0);
    if (from == NULL) return GZ_MALFORMED;
    TRY(make_unique_download_path(folder, text, path, sizeof path));
    TRY(file_open(path, O_WRONLY | O_CREAT | O_EXCL, FILE_MODE, &to));
    const enum gz_err e = copy_zip_entry_data(from, to, bytes_left, &size);
    if (e == GZ_OK && add_file_to_json_list(files, text, path, size) == 0) return GZ_OK;
    (void)unlink(path);
    return e == GZ_OK ? GZ_MEMORY : e;
}

/* Recognises office documents, which are ZIP files too but must not be unpacked. */
static bool is_office_document(zip_t *z)
{
    static const char *const signs[] = {"[Content_Types].xml", "OFD.xml", "mimetype",
                                        "META-INF/MANIFEST.MF"};
    for (size_t i = 0; i < COUNT_OF(signs); i++)
        if (zip_name_locate(z, signs[i], ZIP_FL_ENC_RAW | ZIP_FL_NOCASE) >= 0) return true;
    return false;
}

/* Verifies an office document's checksums. Otherwise damage would be noticed only by whoever opens
 * it, perhaps a judge. */
static enum gz_err verify_office_document_checksums(zip_t *z)
{
    uint64_t          left = DOWNLOAD_UNPACKED_MAX, size;
    const zip_int64_t n = zip_get_num_entries(z, 0);
    for (zip_int64_t i = 0; i < n; i++) {
        DEFER(close_zip_entry) zip_file_t *from = zip_fopen_index(z, (zip_uint64_t)i, 0);
        if (from == NULL) return GZ_MALFORMED;
        TRY(copy_zip_entry_data(from, -1, &left, &size));
    }
    return GZ_OK;
}

static enum gz_err unpack_zip(zip_t *z, const char *folder, json_t *files)
{
    uint64_t          left = DOWNLOAD_UNPACKED_MAX;
    const zip_int64_t n = zip_get_num_entries(z, 0);
    if (n > DOWNLOAD_FILES_MAX) return GZ_LIMIT;
    for (zip_int64_t i = 0; i < n; i++)
        TRY(unpack_zip_entry(z, (zip_uint64_t)i, folder, files, &left));
    return GZ_OK;
}

static struct bytes read_file_head(const char *path, uint8_t out[HEAD_SIZE])
{
    DEFER(file_close) int fd = -1;
    const ssize_t n = file_open(path, O_RDONLY, 0, &fd) == GZ_OK ? read(fd, out, HEAD_SIZE) : 0;
    return (struct bytes){out, n < 0 ? 0 : (size_t)n};
}

/* Old systems export a table as HTML under the name of a workbook, so that name promises nothing.
 */
static bool is_named_as_scan_or_archive(const char *name)
{
    return original_has_type(bytes_str(name)) || strcasecmp(safe_file_extension(name), ".zip") == 0;
}

/* A page's script saves whatever its server answers under the name of the file that it asked for.
 * A picture with a wrong extension is no such message, because it has control characters. */
static bool is_message_in_place_of_file(const char *name, struct bytes head)
{
    for (size_t i = 0; i < head.n; i++)
        if (head.p[i] < ' ' && !isspace(head.p[i])) return false;
    return is_named_as_scan_or_archive(name) && memmem(head.p, head.n, "%PDF-", 5) == NULL;
}

static enum gz_err move_download(const char *path, const char *name, const char *folder,
                                 json_t *files)
{
    char        to[PATH_MAX];
    struct stat s;
    TRY(make_unique_download_path(folder, name, to, sizeof to));
    TRY(file_rename(path, to));
    if (stat(to, &s) != 0) return GZ_IO;
    return add_file_to_json_list(files, name, to, (uint64_t)s.st_size) == 0 ? GZ_OK : GZ_MEMORY;
}

void download_delete_files(const json_t *files)
{
    JSON_EACH(file, files) (void)unlink(json_string_value(json_object_get(file, "路径")));
}

enum gz_err download_move_or_unzip(const char *path, const char *name, const char *folder,
                                   json_t **files, struct buf *why)
{
    DEFER(json_unref) json_t *all = json_array();
    DEFER(close_zip) zip_t   *z = NULL;
    enum gz_err               e = GZ_OK;
    uint8_t                   begin[HEAD_SIZE];
    const struct bytes        head = read_file_head(path, begin);
    if (is_message_in_place_of_file(name, head))
        return refuse(why, GZ_MALFORMED, "下载到的是系统的提示，不是文件：请在原系统中打开核实");
    TRY(folder_make(folder, FOLDER_MODE));
    if (bytes_starts(head, BYTES_LIT("PK\3\4"))) {
        z = zip_open(path, ZIP_RDONLY, NULL);
        if (z == NULL) e = GZ_MALFORMED;
    }
    const bool is_whole = z == NULL || is_office_document(z);
    if (z != NULL) e = is_whole ? verify_office_document_checksums(z) : unpack_zip(z, folder, all);
    const bool is_damaged = z != NULL && is_whole && e == GZ_MALFORMED;
    if (e == GZ_OK && is_whole) e = move_download(path, name, folder, all);
    if (e == GZ_OK) {
        *files = json_incref(all);
        return GZ_OK;
    }
    download_delete_files(all);
    (void)buf_add_str(why, is_damaged          ? "下载的文件已损坏，与它自带的校验和不符"
                           : e == GZ_MALFORMED ? "下载的压缩包无法打开"
                           : e == GZ_LIMIT     ? "下载的压缩包过大"
                                               : "下载的文件无法保存，请检查磁盘是否已满");
    return e;
}
