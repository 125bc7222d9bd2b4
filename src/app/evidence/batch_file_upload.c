#include "app/evidence/batch_file_upload.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/evidence/cut_deliveries.h"
#include "app/evidence/look_batch.h"
#include "base/text.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "host/host.h"
#include "intake/control_total.h"
#include "intake/original.h"

enum { FOLDER_MODE = 0700, FILE_MODE = 0600, FOLDER_RANDOM = 16 };

/* The name of a marker file in each submitted upload folder. It keeps the folder from being deleted
 * if the database has no row for that folder. */
static const char given_mark[] = "handed-in";

/* --- creating and finding an upload folder ---------------------------------------------------- */

struct bytes batch_upload_folder_prefix(int64_t account, char out[UPLOAD_PREFIX_SIZE])
{
    (void)snprintf(out, UPLOAD_PREFIX_SIZE, "%lld-", (long long)account);
    return bytes_str(out);
}

int64_t batch_upload_folder_owner_id(const char *folder)
{
    const struct bytes name = bytes_str(folder);
    uint64_t           account = 0;
    const enum gz_err  e =
        text_to_u64(bytes_slice(name, 0, bytes_find(name, '-')), INT64_MAX, &account);
    return e == GZ_OK ? (int64_t)account : 0;
}

enum gz_err batch_upload_create_folder(const char *root, int64_t account,
                                       char folder[DELIVERY_FOLDER_MAX + 1])
{
    uint8_t random[FOLDER_RANDOM];
    char    hex[2 * FOLDER_RANDOM + 1], path[PATH_MAX];
    random_bytes(random, sizeof random);
    text_to_hex(BYTES_OF(random), hex);
    (void)snprintf(folder, DELIVERY_FOLDER_MAX + 1, "%lld-%s", (long long)account, hex);
    if (snprintf(path, sizeof path, "%s/%s/files", root, folder) >= PATH_MAX) return GZ_LIMIT;
    return folder_make(path, FOLDER_MODE);
}

/* Returns the path of an upload folder. GZ_MISSING: the folder does not exist, or does not belong
 * to this account. */
static enum gz_err find_upload_folder_path(const char *root, int64_t account, const char *folder,
                                           char path[PATH_MAX])
{
    struct stat        s;
    uint8_t            random[FOLDER_RANDOM];
    char               text[UPLOAD_PREFIX_SIZE];
    const struct bytes own = batch_upload_folder_prefix(account, text);
    if (!bytes_starts(bytes_str(folder), own) ||
        text_from_hex(bytes_str(folder + own.n), random, sizeof random) != GZ_OK)
        return GZ_MISSING;
    TRY(path_join(root, folder, path, PATH_MAX));
    return stat(path, &s) == 0 && S_ISDIR(s.st_mode) ? GZ_OK : GZ_MISSING;
}

/* --- uploading one file ----------------------------------------------------------------------- */

static enum gz_err build_upload_file_path(const char *folder, enum batch_upload_file_type part,
                                          uint64_t number, struct bytes name, char path[PATH_MAX])
{
    char sent[ORIGINAL_SENT_SIZE];
    int  n;
    if (part == UPLOAD_ORIGINAL_FILE) {
        original_sent_name(name, sent);
        n = snprintf(path, PATH_MAX, "%s/files/%s", folder, sent);
    } else {
        if (number == 0 || number > UPLOAD_BATCHES_MAX) return GZ_MALFORMED;
        n = snprintf(path, PATH_MAX, "%s/%llu%s", folder, (unsigned long long)number,
                     part == UPLOAD_CONTROL_FILE ? ".ctl" : "");
    }
    return n < PATH_MAX ? GZ_OK : GZ_LIMIT;
}

enum gz_err batch_upload_file_open(const char *root, int64_t account, const char *folder,
                                   enum batch_upload_file_type part, uint64_t number,
                                   struct bytes name, struct batch_upload_file *out)
{
    static const uint64_t limits[] = {[UPLOAD_BATCH_FILE] = BATCH_FILE_MAX,
                                      [UPLOAD_CONTROL_FILE] = CONTROL_FILE_MAX,
                                      [UPLOAD_ORIGINAL_FILE] = INTAKE_ORIGINAL_MAX};
    char                  path[PATH_MAX];
    *out = (struct batch_upload_file){.fd = -1, .max_size = limits[part]};
    TRY(find_upload_folder_path(root, account, folder, path));
    TRY(build_upload_file_path(path, part, number, name, out->path));
    TRY(file_beside(out->path, out->temp_path, sizeof out->temp_path));
    return file_open(out->temp_path, O_WRONLY | O_CREAT | O_EXCL, FILE_MODE, &out->fd);
}

enum gz_err batch_upload_file_append(struct batch_upload_file *f, struct bytes chunk)
{
    if (chunk.n > f->max_size - f->size) return GZ_LIMIT;
    TRY(file_write_all(f->fd, chunk.p, chunk.n, f->size));
    f->size += chunk.n;
    return GZ_OK;
}

enum gz_err batch_upload_file_finish(struct batch_upload_file *f)
{
    TRY(file_sync(f->fd));
    TRY(file_rename(f->temp_path, f->path));
    f->temp_path[0] = 0;
    return GZ_OK;
}

void batch_upload_file_close(struct batch_upload_file *f)
{
    if (f->fd < 0) return;
    if (f->temp_path[0] != 0) (void)unlink(f->temp_path);
    file_close(&f->fd);
}

/* --- previewing an uploaded batch file -------------------------------------------------------- */

enum gz_err batch_upload_preview(const struct bank *bank, const char *root, int64_t account,
                                 const char *folder, uint64_t number, const char *name,
                                 json_t **out)
{
    const struct mapping *m = catalog_mapping(bank->catalog, name);
    char                  place[PATH_MAX], path[PATH_MAX];
    TRY(find_upload_folder_path(root, account, folder, place));
    TRY(build_upload_file_path(place, UPLOAD_BATCH_FILE, number, (struct bytes){0}, path));
    *out = json_null();
    return m == NULL ? GZ_OK : look_at_batch(m, path, place, out);
}

/* --- submitting an uploaded folder for import ------------------------------------------------- */

static enum gz_err check_batch_file_was_uploaded(struct db *db, const char *folder,
                                                 const struct delivery *d)
{
    struct stat     s;
    struct delivery corrected_delivery;
    char            path[PATH_MAX];
    TRY(build_upload_file_path(folder, UPLOAD_BATCH_FILE, d->file, (struct bytes){0}, path));
    if (stat(path, &s) != 0) return GZ_MISSING;
    return d->mends == 0 ? GZ_OK : batch_file_delivery_get(db, d->mends, &corrected_delivery);
}

enum gz_err batch_upload_queue_for_import(struct db *db, const char *root, int64_t account,
                                          const char *folder, struct delivery *files, size_t n)
{
    const struct time now = clock_now();
    char              path[PATH_MAX], originals[PATH_MAX], mark[PATH_MAX];
    TRY(find_upload_folder_path(root, account, folder, path));
    TRY(path_join(path, "files", originals, sizeof originals));
    for (size_t i = 0; i < n; i++) TRY(check_batch_file_was_uploaded(db, path, &files[i]));
    TRY(folder_sync(originals));
    TRY(path_join(path, given_mark, mark, sizeof mark));
    TRY(file_replace(mark, (struct bytes){0}, FILE_MODE));
    TRY(db_follower_note(db_follower(db), path));
    DB_BEGIN(db);
    for (size_t i = 0; i < n; i++) {
        files[i].door = DOOR_PAGE;
        files[i].state = DELIVERY_WAITING;
        files[i].given_ms = now.s * 1000 + now.ns / 1000000;
        (void)snprintf(files[i].folder, sizeof files[i].folder, "%s", folder);
        TRY(delivery_add(db, &files[i]));
    }
    return db_commit(db);
}

/* --- importing the queued batch files --------------------------------------------------------- */

static enum gz_err store_batch_import_state(struct db *db, struct delivery *d,
                                            enum delivery_state state)
{
    d->state = state;
    DB_BEGIN(db);
    TRY(delivery_set(db, d));
    return db_commit(db);
}

static enum gz_err remove_folder_unless_needed(struct db *db, const char *root, const char *folder)
{
    char path[PATH_MAX];
    bool is_needed = false;
    TRY(upload_folder_has_unfinished_batch_file(db, bytes_str(folder), &is_needed));
    TRY(path_join(root, folder, path, sizeof path));
    if (is_needed) return GZ_OK;
    TRY(folder_remove(path));
    return db_follower_note(db_follower(db), path);
}

/* The state of the worker that imports queued batch files. */
struct batch_queue_importer {
    const struct bank *bank;
    struct db         *db;
    const char        *root;
    /* Importing a small file ahead of its turn has failed, so no further file may jump the
     * queue. */
    bool               early_import_failed;
};

static enum gz_err find_batch_file_path(const char *root, const struct delivery *d,
                                        char path[PATH_MAX])
{
    char folder[PATH_MAX];
    TRY(path_join(root, d->folder, folder, sizeof folder));
    return build_upload_file_path(folder, UPLOAD_BATCH_FILE, d->file, (struct bytes){0}, path);
}

static enum gz_err import_queued_batch_file(const struct batch_queue_importer *r,
                                            struct delivery                   *d,
                                            const struct submit_door          *entry_point)
{
    char path[PATH_MAX];
    TRY(find_batch_file_path(r->root, d, path));
    const enum gz_err e = submit_delivery(r->bank, r->db, d, path, entry_point);
    if (e == GZ_MISSING) { /* The file was deleted, so a retry is pointless. */
        (void)snprintf(d->reason, sizeof d->reason, "文件已不存在，未读取：请重新上传");
        TRY(store_batch_import_state(r->db, d, DELIVERY_UNREADABLE));
    } else if (e != GZ_OK) {
        if (store_batch_import_state(r->db, d, DELIVERY_WAITING) != GZ_OK) cut_deliveries_add(d);
        return e;
    }
    return remove_folder_unless_needed(r->db, r->root, d->folder);
}

/* Finds the next queued batch file, from another upload folder, that may be imported ahead of its
 * turn. GZ_MISSING: there is none. */
static enum gz_err find_small_file_that_may_skip_queue(const struct batch_queue_importer *r,
                                                       struct delivery                   *out)
{
    struct delivery first;
    char            path[PATH_MAX];
    for (int64_t after = 0;; after = out->id) {
        TRY(batch_file_next_ready_to_import(r->db, after, out));
        TRY(delivery_origin(r->db, out, &first));
        TRY(find_batch_file_path(r->root, out, path));
        if (file_may_pass(catalog_mapping(r->bank->catalog, first.name), path)) return GZ_OK;
    }
}

static void import_small_file_ahead_of_queue(void *ctx)
{
    struct batch_queue_importer *r = ctx;
    struct delivery              d;
    if (r->early_import_failed || find_small_file_that_may_skip_queue(r, &d) != GZ_OK) return;
    r->early_import_failed =
        import_queued_batch_file(r, &d, &(struct submit_door){.kind = DOOR_PAGE}) != GZ_OK;
}

enum gz_err batch_upload_import_next_file(const struct bank *bank, struct db *db, const char *root)
{
    struct batch_queue_importer r = {.bank = bank, .db = db, .root = root};
    const struct submit_door    entry_point = {
        .kind = DOOR_PAGE, .between = import_small_file_ahead_of_queue, .ctx = &r};
    struct delivery d;
    /* Interrupted imports are queued again first, so that files keep their order. */
    TRY(interrupted_batch_imports_reset(db));
    TRY(batch_file_delivery_oldest_waiting(db, &d));
    return import_queued_batch_file(&r, &d, &entry_point);
}

/* --- removing unused folders ------------------------------------------------------------------ */

static int is_folder(const struct dirent *e)
{
    return e->d_name[0] != '.';
}

/* Starting or finishing an upload updates the modification time of the file's folder. */
static bool is_upload_folder_idle(const char *path, struct time now)
{
    struct stat s, files;
    char        originals[PATH_MAX];
    if (path_join(path, "files", originals, sizeof originals) != GZ_OK) return false;
    if (stat(path, &s) != 0 || stat(originals, &files) != 0) return true;
    return s.st_mtime + UPLOAD_FOLDER_IDLE_S < now.s &&
           files.st_mtime + UPLOAD_FOLDER_IDLE_S < now.s;
}

/* Checks whether the upload folder was recently submitted for import but is unknown to the
 * database. Such a folder must not be deleted, because the server may have been started with an
 * older database by mistake. */
static enum gz_err is_recent_upload_missing_from_database(struct db *db, const char *path,
                                                          const char *name, struct time now,
                                                          bool *out)
{
    char mark[PATH_MAX];
    bool is_known = false;
    TRY(path_join(path, given_mark, mark, sizeof mark));
    TRY(upload_folder_has_any_batch_file(db, bytes_str(name), &is_known));
    *out = !is_known && access(mark, F_OK) == 0 &&
           !file_is_older(AT_FDCWD, mark, UPLOAD_RETAIN_DAYS, now);
    return GZ_OK;
}

enum gz_err batch_upload_remove_idle_folders(struct db *db, const char *root, struct time now)
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    char                                       path[PATH_MAX];
    bool                                       is_kept = false;
    TRY(folder_list_read(root, is_folder, &list));
    for (int i = 0; i < list.n; i++) {
        const char *name = list.entries[i]->d_name;
        TRY(path_join(root, name, path, sizeof path));
        if (!is_upload_folder_idle(path, now)) continue;
        TRY(is_recent_upload_missing_from_database(db, path, name, now, &is_kept));
        if (!is_kept) TRY(remove_folder_unless_needed(db, root, name));
    }
    return GZ_OK;
}
