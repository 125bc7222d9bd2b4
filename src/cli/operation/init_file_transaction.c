#include "cli/operation/init_file_transaction.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "host/error_text.h"
#include "host/file.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "process/commands.h"
#include "process/device_keys.h"
#include "process/process.h"

enum { FILE_MODE = 0644, SECRET_MODE = 0600 };

/* A set-up command puts this marker file into an empty folder that it fills, and removes the marker
 * once it has succeeded. */
static const char unfinished[] = ".init-unfinished";

/* --- Beginning and ending a run of a set-up command ------------------------------------------- */

struct init_transaction init_transaction_begin(const char *command)
{
    sigset_t ending;
    sigemptyset(&ending);
    sigaddset(&ending, SIGINT);
    sigaddset(&ending, SIGTERM);
    sigaddset(&ending, SIGHUP);
    pthread_sigmask(SIG_BLOCK, &ending, NULL);
    return (struct init_transaction){.command = command, .created_paths = json_array()};
}

enum gz_err init_print_error(struct init_transaction *r, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    fprintf(stderr, "guzheng %s: ", r->command);
    vfprintf(stderr, format, values);
    fputc('\n', stderr);
    va_end(values);
    r->has_refused = true;
    return GZ_MALFORMED;
}

static enum gz_err mark_folder_setup_complete(const struct init_transaction *r)
{
    for (size_t i = r->locked_folders_n; i-- > 0;) {
        /* The folder now holds keys, so restrict its permissions in case it existed with wider
         * ones. */
        if (r->locked_folders[i].mode == INIT_PRIVATE)
            (void)fchmod(r->locked_folders[i].lock, INIT_PRIVATE);
        if (unlinkat(r->locked_folders[i].lock, unfinished, 0) != 0) return GZ_IO;
        TRY(folder_sync(r->locked_folders[i].folder));
    }
    return GZ_OK;
}

int init_transaction_commit_or_undo(struct init_transaction *r, enum gz_err e)
{
    if (e == GZ_OK) e = mark_folder_setup_complete(r);
    for (size_t i = json_array_size(r->created_paths); e != GZ_OK && i-- > 0;)
        (void)remove(json_string_value(json_array_get(r->created_paths, i)));
    if (e != GZ_OK)
        fprintf(stderr, "guzheng %s: %s%s未完成，未作改动 (nothing was changed)\n", r->command,
                r->has_refused ? "" : error_text(e), r->has_refused ? "" : "；");
    for (size_t i = 0; i < r->locked_folders_n; i++) file_close(&r->locked_folders[i].lock);
    json_decref(r->created_paths);
    return e == GZ_OK ? STATUS_OK : PROCESS_FAILED;
}

enum gz_err init_track_path_for_rollback(struct init_transaction *r, const char *path)
{
    return json_append(r->created_paths, json_string_nocheck(path));
}

/* --- Creating and locking the set-up's folders ------------------------------------------------ */

bool init_path_exists(const char *folder, const char *name)
{
    char        path[INIT_PATH_SIZE];
    struct stat st;
    return path_join(folder, name, path, sizeof path) == GZ_OK && lstat(path, &st) == 0;
}

bool init_is_folder_setup_complete(const char *folder)
{
    return !init_path_exists(folder, unfinished);
}

enum gz_err init_make_folder(struct init_transaction *r, const char *folder, unsigned mode)
{
    char         part[INIT_PATH_SIZE];
    const size_t n = strlen(folder);
    if (n >= sizeof part) return GZ_LIMIT;
    for (size_t end = 1; end <= n; end++) {
        if (end < n && folder[end] != '/') continue;
        (void)snprintf(part, sizeof part, "%.*s", (int)end, folder);
        if (access(part, F_OK) == 0) continue;
        TRY(init_track_path_for_rollback(r, part));
        if (folder_make(part, end < n ? INIT_PUBLIC : mode) != GZ_OK)
            return init_print_error(r, "无法建立目录 %s：请检查上级目录的属主与权限", part);
    }
    return GZ_OK;
}

/* Removes the files that a killed set-up command left in the folder, except the marker
 * .init-unfinished. Refuses any other folder that is not empty. */
static enum gz_err clear_folder_of_interrupted_setup(struct init_transaction *r, const char *folder)
{
    const bool  is_left = !init_is_folder_setup_complete(folder);
    char        path[INIT_PATH_SIZE];
    DIR        *list = opendir(folder);
    enum gz_err e = list == NULL ? GZ_IO : GZ_OK;
    if (is_left) fprintf(stderr, "guzheng %s: 清除上次未完成的 %s\n", r->command, folder);
    for (const struct dirent *d; e == GZ_OK && (d = readdir(list)) != NULL;) {
        if (strcmp(d->d_name, ".") == 0 || strcmp(d->d_name, "..") == 0 ||
            strcmp(d->d_name, "lost+found") == 0 || strcmp(d->d_name, unfinished) == 0)
            continue;
        e = is_left ? path_join(folder, d->d_name, path, sizeof path)
                    : init_print_error(r, "%s 已存在，且不是空目录；已有的不会覆盖 (it exists)",
                                       folder);
        if (e == GZ_OK) e = folder_remove(path);
    }
    if (list != NULL) closedir(list);
    return e;
}

enum gz_err init_lock_empty_folder(struct init_transaction *r, const char *folder, unsigned mode)
{
    char mark[INIT_PATH_SIZE];
    assert(r->locked_folders_n < INIT_FOLDERS_MAX);
    TRY(init_make_folder(r, folder, mode));
    const int lock = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock < 0) return init_print_error(r, "目录 %s 不可用：%s", folder, strerror(errno));
    r->locked_folders[r->locked_folders_n++] = (struct init_locked_folder){folder, lock, mode};
    if (flock(lock, LOCK_EX | LOCK_NB) != 0)
        return init_print_error(r, "另一个命令正在写 %s", folder);
    TRY(clear_folder_of_interrupted_setup(r, folder));
    TRY(path_join(folder, unfinished, mark, sizeof mark));
    if (!init_is_folder_setup_complete(folder)) return init_track_path_for_rollback(r, mark);
    return init_write_file(r, folder, unfinished, BYTES_LIT(""));
}

/* --- Writing the set-up's files --------------------------------------------------------------- */

static enum gz_err write_new_file(struct init_transaction *r, const char *folder, const char *name,
                                  struct bytes content, unsigned mode)
{
    DEFER(buf_fini) struct buf there = {0};
    char                       path[INIT_PATH_SIZE];
    TRY(path_join(folder, name, path, sizeof path));
    if (init_path_exists(folder, name)) {
        if (file_read(path, content.n, &there) == GZ_OK && bytes_eq(buf_bytes(&there), content))
            return GZ_OK;
        return init_print_error(r, "%s 已存在，内容不同；不会覆盖，不再需要的请先移走 (it exists)",
                                path);
    }
    char *slash = strrchr(path, '/');
    *slash = 0;
    TRY(init_make_folder(r, path, INIT_PRIVATE));
    *slash = '/';
    const enum gz_err e = file_create(path, content, mode);
    if (e != GZ_CONFLICT) TRY(init_track_path_for_rollback(r, path));
    return e == GZ_OK ? e : init_print_error(r, "无法写入 %s：%s", path, error_text(e));
}

enum gz_err init_write_file(struct init_transaction *r, const char *folder, const char *name,
                            struct bytes content)
{
    return write_new_file(r, folder, name, content, FILE_MODE);
}

enum gz_err init_write_secret(struct init_transaction *r, const char *folder, const char *name,
                              struct bytes content)
{
    return write_new_file(r, folder, name, content, SECRET_MODE);
}

enum gz_err init_serialise_json(const json_t *json, struct buf *out)
{
    if (json_dump_callback(json, json_dump_to_buf_callback, out, JSON_INDENT(1)) != 0)
        return GZ_MEMORY;
    return buf_add_byte(out, '\n');
}

enum gz_err init_write_json(struct init_transaction *r, const char *folder, const char *name,
                            const json_t *j)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(init_serialise_json(j, &text));
    return init_write_file(r, folder, name, buf_bytes(&text));
}

enum gz_err init_create_signing_key_file(struct init_transaction *r, const char *folder,
                                         enum key_purpose purpose, json_t *description)
{
    DEFER(buf_fini) struct buf vkey = {0};
    const char                *word = process_purpose_word(purpose);
    const char                *named_by = purpose == KEY_LOG ? "origin" : "organisation";
    char                       path[INIT_PATH_SIZE];
    const char                *device = purpose == KEY_SEAL ? NULL : r->device;
    enum suite                 suite;
    struct key                 key;
    TRY(suite_decode(json_member_bytes(description, "suite"), &suite));
    if (snprintf(path, sizeof path, "%s/%s.pem", folder, word) >= (int)sizeof path) return GZ_LIMIT;
    const enum gz_err e = device_keys_create(
        (struct wanted_key){device, suite, purpose, json_member_bytes(description, named_by)}, path,
        &key);
    if (e != GZ_CONFLICT) TRY(init_track_path_for_rollback(r, path));
    TRY(e);
    TRY(key_encode(&key, &vkey));
    return json_put(description, word, json_stringn((const char *)vkey.p, vkey.n));
}

/* --- Reading the set-up's files --------------------------------------------------------------- */

enum gz_err init_read_file(struct init_transaction *r, const char *folder, const char *name,
                           struct buf *out)
{
    char path[INIT_PATH_SIZE], error_buffer[ERROR_TEXT_SIZE];
    if (folder != NULL) TRY(path_join(folder, name, path, sizeof path));
    const char *at = folder == NULL ? name : path;
    if (access(at, R_OK) != 0 && errno == EACCES)
        return init_print_error(r, "本用户无法读取 %s：请将其移至本用户可读的目录", at);
    const enum gz_err e = file_read(at, INIT_FILE_MAX, out);
    if (e == GZ_OK) return e;
    return init_print_error(r, "%s：%s", at, error_text_of_file(e, INIT_FILE_MAX, error_buffer));
}

enum gz_err init_read_json(struct init_transaction *r, const char *folder, const char *name,
                           json_t **out)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(init_read_file(r, folder, name, &text));
    *out = json_loadb((const char *)text.p, text.n, JSON_REJECT_DUPLICATES, NULL);
    return *out != NULL ? GZ_OK : init_print_error(r, "%s 不是完整的 JSON：请重新取得", name);
}
