#include "app/operation/create_backup.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/operation/backup_postgres_cluster.h"
#include "app/operation/backup_file_plan.h"
#include "base/refusal.h"
#include "host/close_directory.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "store/db/db_snapshot.h"
#include "vault/keeper_file_copy.h"

/* A backup is encrypted, so the process's group may read it in order to copy it elsewhere. */
enum { FILE_MODE = 0640, FOLDER_MODE = 0750, DEPTH_MAX = 12, EXCLUDED_FILES_MAX = 24 };

struct backup_in_progress {
    const struct process_to_back_up *source;
    const char                      *folder;
    struct buf                      *why;
    struct backup_plan               plan;
    char                             partial_path[BACKUP_PATH_SIZE];
    /* The locked temporary backup file; -1 after its final rename. */
    int                              fd;
    struct backup_writer            *writer;
    struct buf  escrow_file; /* Empty unless the backup carries the master keys. */
    size_t      excluded_files_n;
    /* The inodes of the files that the backup must not open, even through a link. */
    struct stat excluded_files[EXCLUDED_FILES_MAX];
};

static void backup_in_progress_fini(struct backup_in_progress *m)
{
    backup_writer_close(&m->writer);
    if (m->fd >= 0) (void)unlink(m->partial_path);
    file_close(&m->fd);
    backup_plan_fini(&m->plan);
    buf_fini(&m->escrow_file);
}

static bool is_same_file(const struct stat *a, const struct stat *b)
{
    return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

/* --- the temporary file into which a backup is written ---------------------------------------- */

/* Opens and locks the partial file, reusing one that a killed process left. The inode is checked
 * afterwards, because another process may have renamed the file between our open and our lock. */
static enum gz_err lock_partial_backup_file(struct backup_in_progress *m)
{
    DEFER(file_close) int fd = -1;
    char                  name[BACKUP_NAME_SIZE];
    struct stat           held, named;
    backup_partial_file_name(&m->source->label, name);
    TRY(path_join(m->folder, name, m->partial_path, sizeof m->partial_path));
    if (folder_make(m->folder, FOLDER_MODE) != GZ_OK ||
        file_open(m->partial_path, O_WRONLY | O_CREAT | O_NOFOLLOW, FILE_MODE, &fd) != GZ_OK)
        return refusef(m->why, GZ_DENIED,
                       "无法写入目录 %s：该目录须可由进程的用户写入；由 systemd 启动的，"
                       "还须在单元的 ReadWritePaths 之中",
                       m->folder);
    if ((flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) || fstat(fd, &held) != 0 ||
        stat(m->partial_path, &named) != 0 || !is_same_file(&held, &named))
        return refusef(m->why, GZ_BUSY, "另一进程正将同一机构的备份写入 %s：请稍后重试", m->folder);
    m->fd = fd;
    fd = -1;
    /* The mode is set again to override the umask. Failure is ignored, as some shares have no
     * modes. */
    (void)fchmod(m->fd, FILE_MODE);
    TRY(file_truncate(m->fd, 0));
    return backup_check_free_space(m->fd, 0);
}

static enum gz_err rename_backup_to_final_name(struct backup_in_progress *m,
                                               struct created_backup     *made)
{
    char name[BACKUP_NAME_SIZE];
    backup_file_name(&made->label, name);
    TRY(path_join(m->folder, name, made->path, sizeof made->path));
    TRY(file_rename(m->partial_path, made->path));
    file_close(&m->fd);
    if (backup_rename_future_dated_files(m->folder, &made->label) != GZ_OK)
        log_line(LOG_WARNING, "backup", "a backup with a later date cannot be renamed");
    if (folder_sync(m->folder) == GZ_OK) return GZ_OK;
    (void)unlink(made->path);
    return GZ_IO;
}

/* --- copying files and folders into the backup ------------------------------------------------ */

static void exclude_file(struct backup_in_progress *m, const char *path, const char *suffix)
{
    char whole[BACKUP_PATH_SIZE + 8];
    (void)snprintf(whole, sizeof whole, "%s%s", path, suffix);
    assert(m->excluded_files_n < EXCLUDED_FILES_MAX);
    m->excluded_files_n += stat(whole, &m->excluded_files[m->excluded_files_n]) == 0;
}

/* Lists the files that the backup must not open: itself, the secrets, and SQLite's files. Closing
 * one of SQLite's files would drop this process's locks on it. */
static void collect_files_to_exclude_from_backup(struct backup_in_progress *m)
{
    char real[PATH_MAX];
    exclude_file(m, m->partial_path, "");
    for (size_t i = 0; i < m->plan.parts_n; i++) {
        const struct backup_plan_entry *part = &m->plan.parts[i];
        if (part->method != BACKUP_SECRET && part->method != BACKUP_DATABASE) continue;
        exclude_file(m, part->source, "");
        if (part->method == BACKUP_SECRET) exclude_file(m, part->source, MASTER_NEXT);
        else if (realpath(part->source, real) != NULL) {
            exclude_file(m, real, "-wal");
            exclude_file(m, real, "-shm");
        }
    }
}

static bool is_excluded_file(const struct backup_in_progress *m, const struct stat *st)
{
    for (size_t i = 0; i < m->excluded_files_n; i++)
        if (is_same_file(st, &m->excluded_files[i])) return true;
    return false;
}

static bool backup_plan_has_entry_for_path(const struct backup_in_progress *m,
                                           const char                      *archive_path)
{
    for (size_t i = 0; i < m->plan.parts_n; i++)
        if (strcmp(m->plan.parts[i].archive_path, archive_path) == 0) return true;
    return false;
}

static enum gz_err report_unreadable_source(const struct backup_in_progress *m, const char *source,
                                            const char *reason)
{
    return refusef(m->why, GZ_MISSING, "无法读取 %s：%s", source, reason);
}

static enum gz_err copy_file_into_backup(const struct backup_in_progress *m, const char *source,
                                         const char *archive_path)
{
    DEFER(file_close) int fd = open(source, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0)
        return errno == ENOENT ? GZ_OK : report_unreadable_source(m, source, strerror(errno));
    const enum gz_err e = backup_add_file(m->writer, archive_path, fd);
    return e == GZ_CORRUPT ? report_unreadable_source(m, source, "磁盘读取出错") : e;
}

static enum gz_err copy_path_into_backup(const struct backup_in_progress *m, const char *source,
                                         const char *archive_path, unsigned depth);

static enum gz_err copy_folder_into_backup(const struct backup_in_progress *m, const char *source,
                                           const char *archive_path, unsigned depth)
{
    DEFER(close_directory) DIR *d = opendir(source);
    char                        from[BACKUP_PATH_SIZE], to[BACKUP_PLACE_MAX];
    if (d == NULL)
        return errno == ENOENT ? GZ_OK : report_unreadable_source(m, source, strerror(errno));
    if (archive_path[0] == 0)
        return report_unreadable_source(m, source,
                                        "配置将整个目录用作其中一项，请为该项指定单独的目录");
    TRY(backup_add_folder(m->writer, archive_path));
    for (const struct dirent *e; errno = 0, (e = readdir(d)) != NULL;) {
        if (!backup_path_is_safe_relative(bytes_str(e->d_name)) || file_is_beside(e->d_name))
            continue;
        if (depth == DEPTH_MAX || path_join(source, e->d_name, from, sizeof from) != GZ_OK ||
            path_join(archive_path, e->d_name, to, sizeof to) != GZ_OK)
            return report_unreadable_source(m, source, "目录层级过深，或有指向上级的链接");
        if (!backup_plan_has_entry_for_path(m, to))
            TRY(copy_path_into_backup(m, from, to, depth + 1));
    }
    return errno == 0 ? GZ_OK : report_unreadable_source(m, source, strerror(errno));
}

/* Copies a file or folder. Symbolic links are followed, as the process itself does. An entry that
 * has vanished since it was listed is no error. */
static enum gz_err copy_path_into_backup(const struct backup_in_progress *m, const char *source,
                                         const char *archive_path, unsigned depth)
{
    struct stat st;
    if (stat(source, &st) != 0)
        return errno == ENOENT ? GZ_OK : report_unreadable_source(m, source, strerror(errno));
    if (is_excluded_file(m, &st)) return GZ_OK;
    if (S_ISDIR(st.st_mode)) return copy_folder_into_backup(m, source, archive_path, depth);
    return S_ISREG(st.st_mode) ? copy_file_into_backup(m, source, archive_path) : GZ_OK;
}

/* Adds an empty folder to the backup for a path that is not copied, such as a socket, a master key
 * or an inbox. The folder that the path needs then exists after a restore. */
static enum gz_err add_empty_folder(const struct backup_in_progress *m,
                                    const struct backup_plan_entry  *part)
{
    char        folder[BACKUP_PATH_SIZE];
    struct stat st;
    (void)snprintf(folder, sizeof folder, "%s", part->archive_path);
    if (stat(part->source, &st) != 0 || !S_ISDIR(st.st_mode)) {
        char *slash = strrchr(folder, '/');
        *(slash == NULL ? folder : slash) = 0;
    }
    return backup_path_is_safe_relative(bytes_str(folder)) ? backup_add_folder(m->writer, folder)
                                                           : GZ_OK;
}

static enum gz_err copy_planned_files(const struct backup_in_progress *m)
{
    for (size_t i = 0; i < m->plan.parts_n; i++) {
        const struct backup_plan_entry *part = &m->plan.parts[i];
        if (part->method == BACKUP_REQUIRED && access(part->source, F_OK) != 0)
            return report_unreadable_source(m, part->source,
                                            "该文件已不存在，而进程启动必须使用它");
        const bool is_copied = part->method == BACKUP_REQUIRED || part->method == BACKUP_OPTIONAL;
        TRY(is_copied ? copy_path_into_backup(m, part->source, part->archive_path, 0)
                      : add_empty_folder(m, part));
    }
    return GZ_OK;
}

static enum gz_err add_manifest_and_config(const struct backup_in_progress *m)
{
    char  name[BACKUP_NAME_SIZE + 8];
    char *text = json_dumps(m->plan.manifest, JSON_INDENT(1));
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = backup_add_bytes(m->writer, BACKUP_MANIFEST_FILE, bytes_str(text));
    free(text);
    TRY(e);
    if (m->escrow_file.n > 0)
        TRY(backup_add_bytes(m->writer, KEEPER_FILE, buf_bytes(&m->escrow_file)));
    TRY(backup_add_bytes(m->writer, BACKUP_CONFIG_FILE, buf_bytes(&m->plan.config)));
    if (m->plan.original_config.n == 0) return GZ_OK;
    (void)snprintf(name, sizeof name, "%s.before",
                   json_string_value(json_object_get(m->plan.manifest, "config")));
    return backup_add_bytes(m->writer, name, m->plan.original_config);
}

/* --- copying the databases -------------------------------------------------------------------- */

struct database_snapshot_files {
    int main_fd, identity_fd;
};
static void database_snapshot_files_fini(struct database_snapshot_files *c)
{
    file_close(&c->main_fd);
    file_close(&c->identity_fd);
}

static enum gz_err check_disk_space_for_snapshot(const struct backup_in_progress *m,
                                                 struct db *snapshot, const char *work_folder)
{
    DEFER(file_close) int fd = -1;
    uint64_t              own = 0, identity = 0;
    TRY(db_snapshot_size_in_bytes(snapshot, DB_MAIN_FILE, &own));
    TRY(db_snapshot_size_in_bytes(snapshot, DB_IDENTITY_FILE, &identity));
    TRY(file_open(work_folder, O_RDONLY | O_DIRECTORY, 0, &fd));
    if (backup_check_free_space(fd, own + identity) == GZ_OK) return GZ_OK;
    return refusef(m->why, GZ_LIMIT,
                   "数据目录 %s 的磁盘无法容纳数据库的临时副本（%llu MiB）：请释放空间",
                   work_folder, (unsigned long long)((own + identity + BACKUP_RESERVE) >> 20));
}

/* Copies a snapshot of both databases to the process's own disk first, so that a slow backup disk
 * does not keep the snapshot open. */
static enum gz_err take_db_snapshot(const struct backup_in_progress *m, struct db *db,
                                    struct database_snapshot_files *out)
{
    DEFER(db_close) struct db *moment = NULL;
    const char                *work = config_text(m->source->config, "folder");
    TRY(db_snapshot_open(db, &moment));
    TRY(check_disk_space_for_snapshot(m, moment, work));
    TRY(db_snapshot_copy(moment, DB_MAIN_FILE, work, m->source->is_stopping, &out->main_fd));
    return db_snapshot_copy(moment, DB_IDENTITY_FILE, work, m->source->is_stopping,
                            &out->identity_fd);
}

static enum gz_err copy_postgres_cluster(const struct backup_in_progress              *m,
                                         struct journal_files_at_backup_start_and_end *link)
{
    const struct postgres_backup_options b = {
        .server = {.url = config_text(m->source->config, "database_url"),
                   .password_file = config_text(m->source->config, "database_password_file")},
        .role = m->source->label.role,
        .writer = m->writer,
        .manifest = m->plan.manifest,
        .is_stopping = m->source->is_stopping};
    return backup_add_postgres_cluster(&b, link->segment, m->why);
}

static enum gz_err copy_databases(const struct backup_in_progress              *m,
                                  struct journal_files_at_backup_start_and_end *link)
{
    DB_SESSION(db, m->source->bank->pool);
    DEFER(database_snapshot_files_fini) struct database_snapshot_files c = {-1, -1};
    char                                                               place[BACKUP_PATH_SIZE];
    char mark_text[JOURNAL_BACKUP_LINK_TEXT_SIZE];
    TRY(backup_journal_mark_backup_start(db, link, m->why));
    TRY(db_is_on_server(db) ? copy_postgres_cluster(m, link) : take_db_snapshot(m, db, &c));
    TRY(backup_journal_mark_backup_end(db, link, m->why));
    /* The continuous backup's write position is saved only now, after the database has been copied.
     * So a database that is restored without its later WAL lacks this position. */
    backup_journal_save_write_position_in_db(db, m->source->bank->vault);
    backup_journal_file_range_encode(link, mark_text);
    if (link->first.number != 0)
        TRY(backup_add_bytes(m->writer, BACKUP_MARK_FILE, bytes_str(mark_text)));
    if (db_is_on_server(db)) return GZ_OK;
    TRY(backup_manifest_get_unpacked_path(m->plan.manifest, "", "database", place));
    TRY(backup_add_file(m->writer, place, c.main_fd));
    TRY(backup_manifest_get_unpacked_path(m->plan.manifest, "", "identity_database", place));
    return backup_add_file(m->writer, place, c.identity_fd);
}

/* --- making the whole backup ------------------------------------------------------------------ */

enum gz_err backup_read_master_key_generation(const struct bank *bank, uint64_t *out)
{
    struct vault_state state;
    DB_SESSION(db, bank->pool);
    TRY(vault_state_get(db, SIDE_BUSINESS, &state));
    *out = state.generation;
    return GZ_OK;
}

static enum gz_err seal_master_keys_for_backup(struct backup_in_progress *m,
                                               const struct bank         *bank)
{
    struct vault *const vaults[SIDES] = {[SIDE_BUSINESS] = bank->vault,
                                         [SIDE_IDENTITY] = bank->identity};
    DB_SESSION(db, bank->pool);
    return keeper_file_encode(bank->keepers, vaults, db, &m->escrow_file, m->why);
}

static enum gz_err begin_backup(struct backup_in_progress *m, struct backup_label *label)
{
    const struct bank                     *bank = m->source->bank;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank == NULL ? NULL : bank->gate);
    *label = m->source->label;
    label->made_ms = time_to_ms(clock_now());
    if (bank != NULL) TRY(backup_read_master_key_generation(bank, &label->generation));
    if (bank != NULL && m->source->carries_master_keys) TRY(seal_master_keys_for_backup(m, bank));
    collect_files_to_exclude_from_backup(m);
    return backup_writer_open(m->fd, &m->source->readers, label, m->source->is_stopping,
                              &m->writer);
}

/* Finishes the backup and gives it its final name. GZ_CONFLICT: a loan was destroyed meanwhile and
 * the master keys changed, so no current key could decrypt this backup. */
static enum gz_err finish_backup(struct backup_in_progress *m, struct created_backup *made)
{
    const struct bank *bank = m->source->bank;
    uint64_t           generation = 0;
    TRY(backup_writer_end(m->writer, m->source->signer, &made->content));
    made->content.has_master_keys = m->escrow_file.n > 0;
    made->content.needs_other_key =
        bank != NULL && made->content.has_master_keys &&
        !keepers_are_among(bank->keepers, m->source->readers.keys, m->source->readers.keys_n);
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank == NULL ? NULL : bank->gate);
    if (bank != NULL) TRY(backup_read_master_key_generation(bank, &generation));
    return generation == made->label.generation ? rename_backup_to_final_name(m, made)
                                                : GZ_CONFLICT;
}

static enum gz_err attempt_backup(const struct process_to_back_up *s, const char *folder,
                                  struct created_backup *out, struct buf *why)
{
    DEFER(backup_in_progress_fini) struct backup_in_progress m = {
        .source = s, .folder = folder, .why = why, .fd = -1};
    TRY(backup_plan_init(&m.plan, s->label.role, s->config));
    TRY(lock_partial_backup_file(&m));
    TRY(begin_backup(&m, &out->label));
    if (s->bank != NULL) TRY(copy_databases(&m, &out->journal_bounds));
    TRY(add_manifest_and_config(&m));
    TRY(copy_planned_files(&m));
    return finish_backup(&m, out);
}

static enum gz_err explain_backup_failure(const struct process_to_back_up *s, const char *folder,
                                          enum gz_err e, struct buf *why)
{
    if (*s->is_stopping) return buf_add_str(why, "进程正在结束，备份未完成");
    if (signer_is_down(s->signer))
        return buf_add_str(why, "密码设备不可用，无法为备份签名：请在其恢复后重试");
    if (e == GZ_CONFLICT) return buf_add_str(why, "主密钥反复更换：请待销毁全部完成后再备份");
    if (e == GZ_LIMIT) return buf_addf(why, "%s 的磁盘已满：请扩容或移走旧备份", folder);
    if (e == GZ_IO)
        return buf_addf(why, "写入 %s 或数据目录时出错：请检查磁盘与进程的日志", folder);
    return buf_add_str(why, error_text(e));
}

enum gz_err backup_create(const struct process_to_back_up *s, const char *folder,
                          struct created_backup *out, struct buf *why)
{
    const size_t before = why->n;
    enum gz_err  e = GZ_CONFLICT;
    out->lacks_room = false;
    if (s->readers.keys_n == 0)
        return refuse(why, GZ_MISSING,
                      "配置中缺少 backup_keys，备份将无法解密："
                      "请用 guzheng keygen --purpose backup 生成密钥，将公钥列入 backup_keys，"
                      "重启进程");
    for (unsigned i = 0; i < BACKUP_TRIES_MAX && e == GZ_CONFLICT; i++) {
        if (i > 0) log_line(LOG_INFO, "backup", "the master keys have changed: begun anew");
        e = attempt_backup(s, folder, out, why);
    }
    out->lacks_room = e == GZ_LIMIT && why->n == before;
    if (e != GZ_OK && why->n == before) TRY(explain_backup_failure(s, folder, e, why));
    return e == GZ_CONFLICT ? GZ_BUSY : e;
}
