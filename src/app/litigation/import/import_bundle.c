#include "app/litigation/import/import_bundle.h"

#include <string.h>
#include <strings.h>
#include <zip.h>

#include "app/check_upload_can_be_opened.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/parallel_work.h"
#include "host/turn.h"
#include "intake/charset.h"
#include "intake/original.h"

#define TOO_LARGE "文件合计（压缩包按解压后计）超过 100 MB：请先导入表格，再分批上传扫描件"
#define TOO_MANY  "扫描件超过 2,000 份：请先导入表格，再分批上传扫描件"
#define BIG_SCAN  "超过 20 MB：请降低分辨率后重新扫描"
#define BAD_ZIP   "压缩包已损坏或有密码：请重新压缩为不带密码的 ZIP 文件"

void import_bundle_fini(struct import_bundle *b)
{
    pool_fini(&b->pool);
    *b = (struct import_bundle){0};
}

size_t import_bundle_count(const struct import_bundle *b, enum bundled_role role)
{
    size_t n = 0;
    POOL_EACH(file, b->files) n += file->role == role;
    return n;
}

/* A name is shown and stored, so it loses hidden characters, and its front if it is too long. */
static const char *copy_file_name(struct memory_pool *pool, struct bytes name)
{
    DEFER(wiped_buf_fini) struct buf shown = {0};
    name.n = text_utf8_front(name);
    for (size_t at = 0; at < name.n;) {
        const size_t   from = at;
        const uint32_t rune = text_next_rune(name, &at);
        if (text_is_hidden_rune(rune) || name.n - from > IMPORT_NAME_MAX) continue;
        pool->has_failed |=
            buf_add(&shown, rune == '\\' ? BYTES_LIT("/") : bytes_slice(name, from, at)) != GZ_OK;
    }
    return pool_copy_string(pool, buf_bytes(&shown));
}

static enum gz_err check_room_for_file(const struct import_bundle *b, enum bundled_role role,
                                       uint64_t size, struct buf *why)
{
    const size_t n = import_bundle_count(b, role);
    if (size > IMPORT_BUNDLE_MAX - b->size) return refuse(why, GZ_LIMIT, TOO_LARGE);
    if (role == BUNDLED_SCAN && n == IMPORT_SCANS_MAX) return refuse(why, GZ_LIMIT, TOO_MANY);
    if (role == BUNDLED_SHEET && n == IMPORT_SHEET_FILES_MAX)
        return refuse(why, GZ_LIMIT, "表格文件超过 20 份：请合并为一个工作簿，或分批导入");
    return GZ_OK;
}

enum gz_err import_bundle_add(struct import_bundle *b, struct bundled_file file, struct buf *why)
{
    TRY(check_room_for_file(b, file.role, file.content.n, why));
    file.name = copy_file_name(&b->pool, bytes_str(file.name));
    file.upload =
        file.upload == NULL ? file.name : copy_file_name(&b->pool, bytes_str(file.upload));
    file.fault = pool_copy_string(&b->pool, bytes_str(file.fault == NULL ? "" : file.fault));
    file.content.p = (const uint8_t *)pool_copy_string(&b->pool, file.content);
    POOL_APPEND(&b->pool, b->files, &file);
    b->size += file.content.n;
    return pool_check_for_failed_allocation(&b->pool);
}

bool import_bundle_has_upload(const struct import_bundle *b, const char *upload)
{
    POOL_EACH(file, b->files)
        if (strcmp(file->upload, upload) == 0) return true;
    return false;
}

/* --- ZIP files -------------------------------------------------------------------------------- */

static enum gz_err add_faulty_scan(struct import_bundle *b, const char *name, const char *fault,
                                   struct buf *why)
{
    return import_bundle_add(b, (struct bundled_file){BUNDLED_SCAN, name, .fault = fault}, why);
}

static void close_zip(zip_t **zip)
{
    if (*zip != NULL) zip_discard(*zip);
}

static void close_zip_member(zip_file_t **member)
{
    if (*member != NULL) zip_fclose(*member);
}

/* Windows writes names in GBK, and macOS in UTF-8 without saying so. */
static enum gz_err decode_member_name(struct bytes raw, struct buf *out)
{
    DEFER(charset_close) struct charset_decoder *decoder = NULL;
    DEFER(wiped_buf_fini) struct buf             memory = {0};
    struct bytes                                 name = raw;
    TRY(buf_reserve(&memory, 2 * raw.n + sizeof(uint64_t)));
    if (!text_is_utf8(raw)) {
        TRY(charset_open(CHARSET_GB18030, &decoder));
        if (charset_decode(decoder, raw, &(struct arena){memory.p, 0, memory.cap}, &name) != GZ_OK)
            name = BYTES_LIT("（无法识别的文件名）");
    }
    TRY(buf_add(out, name));
    return buf_add_byte(out, 0);
}

/* A ZIP's own name begins the paths of its files, as a folder's does. */
static enum gz_err add_name_of_zip(struct bytes path, struct buf *out)
{
    const char  *dot = path.n == 0 ? NULL : memrchr(path.p, '.', path.n);
    const size_t n = dot == NULL ? path.n : (size_t)(dot - (const char *)path.p);
    for (size_t i = 0; i < n; i++) TRY(buf_add_byte(out, path.p[i] == '/' ? ' ' : path.p[i]));
    return n == 0 ? GZ_OK : buf_add_str(out, ".zip/");
}

/* Nobody means to upload a folder's entry, or what an operating system has left in the folder. */
static bool is_folder_or_litter(const char *path)
{
    const char *name = path;
    for (const char *p = path; *p != 0; p++)
        if (*p == '/' || *p == '\\') name = p + 1;
    return name[0] == 0 || name[0] == '.' || strstr(path, "__MACOSX") != NULL ||
           strcasecmp(name, "thumbs.db") == 0 || strcasecmp(name, "desktop.ini") == 0;
}

/* libzip verifies the checksum only on a read past the end. */
static bool read_zip_member(zip_t *zip, const zip_stat_t *stat, uint8_t *out)
{
    DEFER(close_zip_member) zip_file_t *member = zip_fopen_index(zip, stat->index, 0);
    uint8_t                             more;
    return member != NULL && zip_fread(member, out, stat->size) == (zip_int64_t)stat->size &&
           zip_fread(member, &more, 1) == 0;
}

static enum gz_err add_zip_member(zip_t *zip, const char *zip_name, zip_uint64_t index,
                                  struct import_bundle *out, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf text = {0}, content = {0};
    zip_stat_t                       stat;
    if (zip_stat_index(zip, index, ZIP_FL_ENC_RAW, &stat) != 0)
        return refuse(why, GZ_MALFORMED, BAD_ZIP);
    TRY(add_name_of_zip(bytes_str(zip_name), &text));
    TRY(decode_member_name(bytes_str(stat.name), &text));
    const char *name = (const char *)text.p;
    if (is_folder_or_litter(name)) return GZ_OK;
    if (stat.size > ORIGINAL_COURT_MAX) return add_faulty_scan(out, name, BIG_SCAN, why);
    TRY(check_room_for_file(out, BUNDLED_SCAN, stat.size, why));
    TRY(buf_reserve(&content, stat.size));
    if (!read_zip_member(zip, &stat, content.p)) {
        out->size += stat.size; /* Unpacking it has cost as much as unpacking a sound one. */
        return add_faulty_scan(out, name, BAD_ZIP, why);
    }
    return import_bundle_add(
        out, (struct bundled_file){BUNDLED_SCAN, name, .content = {content.p, stat.size}}, why);
}

/* Word and OFD files are ZIP files too, but their pictures are no scans. A program may upload a ZIP
 * without naming it. */
static bool is_zip_of_scans(const struct bundled_file *file)
{
    const char *dot = strrchr(file->name, '.');
    return file->role == BUNDLED_SCAN && bytes_starts(file->content, BYTES_LIT("PK")) &&
           (dot == NULL || strcasecmp(dot, ".zip") == 0);
}

static enum gz_err add_zip_members(const struct bundled_file *file, struct import_bundle *out,
                                   struct buf *why)
{
    enum { ENTRIES_PER_SCAN = 4 }; /* macOS adds a second file, and each has its folder. */
    zip_source_t *source = zip_source_buffer_create(file->content.p, file->content.n, 0, NULL);
    if (source == NULL) return GZ_MEMORY;
    DEFER(close_zip) zip_t *zip = zip_open_from_source(source, ZIP_RDONLY, NULL);
    if (zip == NULL) {
        zip_source_free(source);
        return add_faulty_scan(out, file->name, BAD_ZIP, why);
    }
    const zip_int64_t n = zip_get_num_entries(zip, 0);
    if (n > (zip_int64_t)ENTRIES_PER_SCAN * IMPORT_SCANS_MAX)
        return refuse(why, GZ_LIMIT, TOO_MANY);
    const size_t first = out->files.n;
    for (zip_int64_t i = 0; i < n; i++)
        TRY(add_zip_member(zip, file->name, (zip_uint64_t)i, out, why));
    const char *upload = pool_copy_string(&out->pool, bytes_str(file->upload));
    for (size_t i = first; i < out->files.n; i++) out->files.all[i].upload = upload;
    return pool_check_for_failed_allocation(&out->pool);
}

/* --- scans ------------------------------------------------------------------------------------ */

static enum gz_err check_scan_opens(struct bytes content, struct buf *why)
{
    if (content_type_of(content)[0] == 0)
        return refuse(why, GZ_MALFORMED,
                      "不是 PDF、JPEG 或 PNG 文件：Word、OFD 等文件请另存为 PDF。"
                      "压缩包须为 ZIP，其中不能再有表格或压缩包");
    if (content.n > ORIGINAL_COURT_MAX) return refuse(why, GZ_MALFORMED, BIG_SCAN);
    return uploaded_file_check_can_be_opened(content, why);
}

/* Each PDF takes a process of its own, so the scans are checked on several cores. */
struct scan_checks {
    struct import_bundle   *bundle;
    struct import_progress *progress;
    pthread_mutex_t         lock;  /* for the bundle's pool, and for changing the members below */
    _Atomic enum gz_err     error; /* the first that is no fault of a scan */
    struct buf             *why;
};

static void check_bundled_file(void *ctx, size_t, size_t i)
{
    DEFER(buf_fini) struct buf said = {0};
    struct scan_checks        *c = ctx;
    struct bundled_file       *file = &c->bundle->files.all[i];
    if (file->role != BUNDLED_SCAN || c->progress->is_cancelled || c->error != GZ_OK) return;
    const enum gz_err e = file->fault[0] == 0 ? check_scan_opens(file->content, &said) : GZ_OK;
    c->progress->done++;
    if (e == GZ_OK) return;
    TURN_TAKE(c->lock);
    const char *sentence = pool_copy_string(&c->bundle->pool, buf_bytes(&said));
    if (e == GZ_MALFORMED) {
        file->fault = sentence;
        file->content.n = 0;
    } else if (c->error == GZ_OK) {
        c->error = refuse(c->why, e, sentence);
    }
}

static enum gz_err check_scans(struct import_bundle *b, struct import_progress *progress,
                               struct buf *why)
{
    struct scan_checks         checks = {b, progress, PTHREAD_MUTEX_INITIALIZER, .why = why};
    const struct parallel_work work = {b->files.n, &checks, .parallel_step = check_bundled_file};
    progress->total = import_bundle_count(b, BUNDLED_SCAN);
    parallel_work_run(&work, parallel_work_choose_thread_count(progress->total));
    TRY(checks.error);
    return progress->is_cancelled ? GZ_BUSY : pool_check_for_failed_allocation(&b->pool);
}

enum gz_err import_bundle_unpack(const struct import_bundle *b, struct import_progress *progress,
                                 struct import_bundle *out, struct buf *why)
{
    POOL_EACH(file, b->files) {
        if (is_zip_of_scans(file)) TRY(add_zip_members(file, out, why));
        else if (file->role != BUNDLED_SCAN || !is_folder_or_litter(file->name))
            TRY(import_bundle_add(out, *file, why));
    }
    return check_scans(out, progress, why);
}
