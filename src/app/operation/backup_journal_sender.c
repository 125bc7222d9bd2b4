#include "app/operation/backup_journal_sender.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/operation/encrypt_backup_journal_position.h"
#include "app/operation/outdated_database_check.h"
#include "host/file.h"
#include "host/host.h"
#include "store/db/db_server.h"

/* A file may be up to this many seconds older than the database row that refers to it, because
 * uploads can wait for hours. */
enum { FILE_EARLIER_S = 24 * 3600 };

static const char own_disk[] =
    "本机的数据库或其 " JOURNAL_STATE_SUFFIX " 目录无法读写：请检查本机的磁盘与权限";
static const char shared_disk[] = "共享目录 (shared_folder) 无法读写：请检查其挂载、权限与剩余空间";
static const char refused[] =
    "备份流水无法写入 journal_folder：请检查其所在机器、挂载、权限与剩余空间";
static const char not_there[] = "journal_folder 中缺少此前写入的流水：请重新挂载；磁盘确已丢失的，"
                                "请运行 guzheng journal renew";
static const char anothers[] = "journal_folder 中是另一机构或进程的流水：请分别使用不同的目录";
const char        journal_ahead_text[] =
    "journal_folder 中有本数据库没有的写入 (journal_ahead)：数据库是较旧的副本，或恢复时未加 "
    "--journal。请用 guzheng restore --journal 恢复到空目录；确要放弃这些已确认的写入的，"
    "请改用 guzheng restore --without-journal 重新恢复，或运行 guzheng journal renew";

static const char unplaced[] =
    "共享目录 (shared_folder) 和数据库中都没有备份流水的进度 (journal_ahead)：请检查共享目录的挂载；"
    "共享目录确已丢失而数据库是最新的，请运行 guzheng journal renew 后立即备份，不会丢失记录";
static const char keyless[] =
    "共享目录 (shared_folder) 中没有备份流水的进度，主密钥也无法读取：请检查挂载；"
    "确已丢失的，用 guzheng keepers recover 取回主密钥";

enum backup_journal_fault backup_journal_classify_send_error(const char *error_text)
{
    if (error_text == NULL) return JOURNAL_FAULT_NONE;
    if (error_text == refused || error_text == not_there) return JOURNAL_FAULT_DISK;
    return error_text == shared_disk ? JOURNAL_FAULT_SHARED_FOLDER : JOURNAL_FAULT_OTHER;
}

enum gz_err backup_journal_sender_open(struct db *db, const struct backup_journal_options *o,
                                       struct backup_journal_sender *s)
{
    int64_t written_s = 0;
    s->state_dir.fd = s->file.fd = s->progress_fd = -1;
    s->paths = o->paths;
    s->readers = o->readers;
    s->is_in_standby_pair = o->is_in_standby_pair;
    if ((size_t)snprintf(s->folder, sizeof s->folder, "%s", o->folder) >= sizeof s->folder ||
        (size_t)snprintf(s->owner, sizeof s->owner, "%s", o->owner) >= sizeof s->owner)
        return GZ_LIMIT;
    TRY(backup_journal_state_dir_open(o->paths.databases[0], &s->state_dir));
    TRY(backup_journal_state_read(&s->state_dir, &s->state, &written_s));
    if (s->is_in_standby_pair) TRY(incremental_backup_position_get(db, &s->stored_position));
    s->has_stored_id = s->stored_position.file.number > s->state.last_file.number &&
                       backup_journal_position_decrypt(db, &o->vault, &s->stored_position) == GZ_OK;
    return db_is_on_server(db) ? GZ_OK : wal_reader_open(db, &s->tail);
}

void backup_journal_sender_close(struct backup_journal_sender *s)
{
    backup_journal_file_close(&s->file);
    file_close(&s->progress_fd);
    wal_reader_close(&s->tail);
    backup_journal_state_dir_close(&s->state_dir);
}

struct journal_write_in_progress {
    struct backup_journal_sender *sender;
    struct backup_journal_state   state_before, state_after;
    int64_t                    state_saved_s; /* when `state_before` was saved, in Unix seconds */
    enum wal_change_since_poll wal_changes[WAL_TAIL_FILES];
    /* The database's highest row IDs; 0 on PostgreSQL. */
    struct db_highest_row_ids  highest_row_ids;
    struct folder_list         pending_files;
    /* Some changes were made while the backup journal was not attached, so all data folders must be
     * scanned for changed files. */
    bool                       has_bypassed_changes;
    bool                       has_new_file;
    bool                       must_be_newest;
    /* The index of the database file or data folder whose changes are being copied right now. */
    unsigned                   source_index;
};
static void journal_write_in_progress_fini(struct journal_write_in_progress *d)
{
    if (d->sender->tail != NULL) wal_reader_end_poll(&d->sender->tail);
    folder_list_fini(&d->pending_files);
}

static enum gz_err set_message_on_error(const struct journal_write_in_progress *d, enum gz_err e,
                                        const char *error_text)
{
    if (e != GZ_OK) d->sender->error_text = error_text;
    return e;
}

static enum gz_err append_journal_entry(const struct journal_write_in_progress *d,
                                        struct backup_journal_entry             e)
{
    e.source_index = d->source_index;
    d->sender->progress_ms = clock_monotonic_ms();
    progress_note();
    return set_message_on_error(d, backup_journal_file_append_entry(&d->sender->file, &e), refused);
}

/* --- checking and creating files in the backup journal's folder ------------------------------- */

/* Checks that the last journal file is still there and complete. Checking the folder is not enough:
 * if the backup disk is not mounted, its empty mount point may still exist. */
static enum gz_err check_last_journal_file_is_complete(const struct journal_write_in_progress *d,
                                                       const struct backup_journal_state *state)
{
    const struct backup_journal_sender *s = d->sender;
    char                                path[PATH_MAX];
    struct stat                         named, held;
    if (state->last_file.number == 0) return GZ_OK;
    TRY(backup_journal_file_path(s->folder, state->last_file.number, path));
    if (stat(path, &named) != 0)
        return set_message_on_error(d, GZ_IO, errno == ENOENT ? not_there : refused);
    if ((uint64_t)named.st_size < state->length) return set_message_on_error(d, GZ_IO, not_there);
    if (s->file.fd < 0) return GZ_OK;
    const bool is_held =
        fstat(s->file.fd, &held) == 0 && held.st_dev == named.st_dev && held.st_ino == named.st_ino;
    return set_message_on_error(d, is_held ? GZ_OK : GZ_IO, refused);
}

static enum gz_err check_journal_file_is_ours(const struct journal_write_in_progress *d,
                                              uint64_t                                file_number)
{
    DEFER(file_close) int  fd = -1;
    char                   path[PATH_MAX];
    struct envelope_header head;
    TRY(backup_journal_file_path(d->sender->folder, file_number, path));
    if (file_open(path, O_RDONLY | O_NONBLOCK, 0, &fd) != GZ_OK ||
        envelope_read_header(fd, JOURNAL_KIND, &head) != GZ_OK)
        return GZ_OK; /* The header is unreadable, as after a crash, so the file's owner cannot be
                         checked. */
    return set_message_on_error(d, strcmp(head.label, d->sender->owner) == 0 ? GZ_OK : GZ_DENIED,
                                anothers);
}

/* Whether the database lacks rows that its backup journal already has, judging by the highest row
 * IDs. This happens after a machine snapshot or old database files are put back. */
static bool is_database_behind_journal(const struct journal_write_in_progress *d)
{
    const struct backup_journal_sender *s = d->sender;
    return s->tail != NULL && d->state_before.last_file.number > 0 &&
           !outdated_db_check_is_suspended(&s->state_dir) &&
           database_is_older_than_backup_journal(s->folder, d->highest_row_ids);
}

/* Writes the database's highest row IDs to the file `.progress` on the backup disk. A lost write
 * matters only if the IDs have decreased, as after a restore. That always starts a new journal
 * file, so only then is the write synced. */
static enum gz_err write_highest_row_ids_file(const struct journal_write_in_progress *d)
{
    struct backup_journal_sender *s = d->sender;
    if (s->tail == NULL) return GZ_OK;
    if (!d->has_new_file)
        return write_highest_db_row_ids_to_file(s->progress_fd, d->highest_row_ids);
    file_close(&s->progress_fd);
    TRY(open_file_of_highest_db_row_ids(s->folder, &s->progress_fd));
    TRY(write_highest_db_row_ids_to_file(s->progress_fd, d->highest_row_ids));
    return file_sync(s->progress_fd);
}

/* Resumes the backup journal on a primary/standby pair. The write position is stored both in the
 * pair's shared folder and in the database. If the folder's position is missing or older, writing
 * resumes from the database's position. All data files are then copied again, because a restore
 * ignores anything written beyond that position. */
static enum gz_err resume_journal_from_position_saved_in_db(struct journal_write_in_progress *d)
{
    const struct backup_journal_sender *s = d->sender;
    if (read_committed_journal_file_number(s->folder) > s->stored_position.file.number)
        return set_message_on_error(d, GZ_CONFLICT, journal_ahead_text);
    if (s->stored_position.file.number == 0)
        return set_message_on_error(
            d, GZ_CONFLICT, d->state_before.last_file.number == 0 ? unplaced : journal_ahead_text);
    struct incremental_backup_position from = {d->state_before.last_file, d->state_before.length};
    if (s->stored_position.file.number > from.file.number) {
        if (!s->has_stored_id) return set_message_on_error(d, GZ_CONFLICT, keyless);
        from = s->stored_position;
    }
    d->state_before = d->state_after =
        (struct backup_journal_state){.last_file = from.file, .length = from.synced_bytes};
    d->state_saved_s = 0;
    d->has_bypassed_changes = true;
    return GZ_OK;
}

/* Checks that no other copy of the database has written to the journal, whose highest file number
 * is `newest_file_number`. */
static enum gz_err check_no_other_db_wrote_journal(struct journal_write_in_progress *d,
                                                   uint64_t newest_file_number)
{
    const struct backup_journal_sender *s = d->sender;
    const uint64_t                      own = d->state_before.last_file.number;
    const bool                          has_later_file =
        newest_file_number > own &&
        newest_file_number > backup_journal_read_max_file_number(&s->state_dir);
    if (s->is_in_standby_pair &&
        (has_later_file || (own == 0 && s->stored_position.file.number > 0)))
        return resume_journal_from_position_saved_in_db(d);
    return set_message_on_error(
        d, has_later_file || is_database_behind_journal(d) ? GZ_CONFLICT : GZ_OK,
        journal_ahead_text);
}

/* Checks that this database may append to the backup journal, and finds the number of the journal's
 * newest file. */
static enum gz_err check_db_may_append_to_journal(struct journal_write_in_progress *d,
                                                  uint64_t *newest_file_number)
{
    DEFER(folder_list_fini) struct folder_list files = {0};
    /* With a standby server this check is made later, once it is known which journal file is really
     * the last. */
    if (!d->sender->is_in_standby_pair)
        TRY(check_last_journal_file_is_complete(d, &d->state_before));
    const enum gz_err e = backup_journal_list_files(d->sender->folder, &files);
    TRY(set_message_on_error(
        d, e, e == GZ_MISSING && d->state_before.last_file.number > 0 ? not_there : refused));
    *newest_file_number =
        files.n > 0 ? backup_journal_file_parse_number(files.entries[files.n - 1]) : 0;
    if (files.n > 0 && d->state_before.last_file.number == 0)
        TRY(check_journal_file_is_ours(d, *newest_file_number));
    if (d->must_be_newest) TRY(check_no_other_db_wrote_journal(d, *newest_file_number));
    return d->sender->is_in_standby_pair ? check_last_journal_file_is_complete(d, &d->state_before)
                                         : GZ_OK;
}

static enum gz_err begin_journal_file(struct journal_write_in_progress *d)
{
    struct backup_journal_sender *s = d->sender;
    uint64_t                      newest = 0;
    TRY(check_db_may_append_to_journal(d, &newest));
    struct backup_journal_file_header head = {.identity.number = newest + 1,
                                              .previous = d->state_before.last_file,
                                              .previous_length = d->state_before.length};
    TRY(backup_journal_write_max_file_number(&s->state_dir, head.identity.number));
    random_bytes(head.identity.secret_id, sizeof head.identity.secret_id);
    s->file.head = head;
    const enum gz_err e = backup_journal_file_create(&s->file, s->folder, s->owner, &s->readers);
    d->has_new_file = s->file.fd >= 0;
    return set_message_on_error(d, e, refused);
}

/* Removes the journal file that a failed write created. Otherwise each attempt would leave another
 * file on a full disk. */
static void remove_journal_file_of_failed_write(const struct journal_write_in_progress *d)
{
    char path[PATH_MAX];
    if (d->has_new_file &&
        backup_journal_file_path(d->sender->folder, d->sender->file.head.identity.number, path) ==
            GZ_OK)
        (void)unlink(path);
}

/* --- sending database pages ------------------------------------------------------------------- */

static enum gz_err send_database_page(void *ctx, uint32_t number, struct bytes page)
{
    const uint64_t at = (uint64_t)(number - 1) * page.n;
    return append_journal_entry(ctx, (struct backup_journal_entry){.type = JOURNAL_PAGE,
                                                                   .offset_size_or_time = at,
                                                                   .content = page});
}

static enum gz_err send_database_size(void *ctx, uint64_t bytes)
{
    return append_journal_entry(
        ctx, (struct backup_journal_entry){.type = JOURNAL_SIZE, .offset_size_or_time = bytes});
}

static enum gz_err send_database_changes(struct journal_write_in_progress *d, unsigned file_index)
{
    const struct wal_visitor visitor = {d, send_database_page, send_database_size};
    const bool               is_parted = d->wal_changes[file_index] == WAL_HAS_GAP;
    if (d->wal_changes[file_index] == WAL_UNCHANGED) return GZ_OK;
    if (is_parted)
        log_line(LOG_WARNING, "journal", "changed past the journal: copied whole database=%s",
                 d->sender->paths.databases[file_index]);
    d->source_index = file_index;
    return wal_reader_visit_changed_pages(
        d->sender->tail, file_index, is_parted ? NULL : &d->state_before.wal_positions[file_index],
        &visitor);
}

/* --- sending files and folders ---------------------------------------------------------------- */

static enum gz_err send_file_content(const struct journal_write_in_progress *d, const char *name,
                                     int fd, const struct stat *s)
{
    struct backup_journal_entry e = {.type = JOURNAL_FILE, .mode = s->st_mode & 0700, .name = name};
    do {
        const uint64_t left = (uint64_t)s->st_size - e.offset_size_or_time;
        e.content = (struct bytes){d->sender->read_buffer,
                                   left < JOURNAL_CONTENT_MAX ? (size_t)left : JOURNAL_CONTENT_MAX};
        TRY(file_read_all(fd, d->sender->read_buffer, e.content.n, e.offset_size_or_time));
        TRY(append_journal_entry(d, e));
        e.offset_size_or_time += e.content.n;
    } while (e.offset_size_or_time < (uint64_t)s->st_size);
    return GZ_OK;
}

/* A directory filter that skips hidden files, and temporary files that are still being written. */
static int is_visible_non_temporary_file(const struct dirent *e)
{
    return e->d_name[0] != '.' && strstr(e->d_name, ".new-") == NULL;
}

static enum gz_err send_file_or_folder_to_journal(const struct journal_write_in_progress *d,
                                                  const char *name, int64_t since_s);

static enum gz_err send_folder_to_journal(const struct journal_write_in_progress *d,
                                          const char *path, const char *name, int64_t since_s)
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    char                                       below[PATH_MAX];
    const enum gz_err e = folder_list_read(path, is_visible_non_temporary_file, &list);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (name[0] != 0)
        TRY(append_journal_entry(
            d, (struct backup_journal_entry){.type = JOURNAL_FOLDER, .name = name}));
    for (int i = 0; i < list.n; i++) {
        TRY(path_join(name, list.entries[i]->d_name, below, sizeof below));
        TRY(send_file_or_folder_to_journal(d, below, since_s));
    }
    return GZ_OK;
}

/* Sends the current state of a file or folder, or its removal. Files are sent only if modified at
 * or after since_s. */
static enum gz_err send_file_or_folder_to_journal(const struct journal_write_in_progress *d,
                                                  const char *name, int64_t since_s)
{
    DEFER(file_close) int fd = -1;
    char                  path[PATH_MAX];
    struct stat           s;
    d->sender->progress_ms = clock_monotonic_ms();
    TRY(path_join(d->sender->paths.data_folders[d->source_index], name, path, sizeof path));
    const enum gz_err e = file_open(path, O_RDONLY | O_NONBLOCK, 0, &fd);
    if (e == GZ_MISSING && name[0] == 0) return GZ_OK;
    if (e == GZ_MISSING)
        return append_journal_entry(
            d, (struct backup_journal_entry){.type = JOURNAL_REMOVED, .name = name});
    if (e != GZ_OK || fstat(fd, &s) != 0) return GZ_IO;
    if (S_ISDIR(s.st_mode)) return send_folder_to_journal(d, path, name, since_s);
    return S_ISREG(s.st_mode) && s.st_mtime >= since_s ? send_file_content(d, name, fd, &s) : GZ_OK;
}

static enum gz_err send_pending_files(struct journal_write_in_progress *d)
{
    for (int i = 0; i < d->pending_files.n; i++) {
        enum backup_journal_data_folder root;
        char                            name[NAME_MAX + 1];
        backup_journal_decode_queued_file_name(d->pending_files.entries[i], &root, name);
        d->source_index = root;
        if (name[0] == 0) d->has_bypassed_changes = true;
        else TRY(send_file_or_folder_to_journal(d, name, INT64_MIN));
    }
    for (d->source_index = 0; d->has_bypassed_changes && d->source_index < JOURNAL_ROOTS;
         d->source_index++)
        TRY(send_file_or_folder_to_journal(d, "", d->state_saved_s - FILE_EARLIER_S));
    return GZ_OK;
}

/* --- collecting all changes and writing them to the journal atomically ------------------------ */

/* Finds the database pages and files that have not yet been copied to the backup disk. A file is
 * queued before its row is committed, so reading the database before the queue includes every file
 * that a committed row refers to. A new journal copies no earlier data, since no backup depends on
 * it yet. */
static enum gz_err collect_changes_not_yet_in_journal(struct journal_write_in_progress *d,
                                                      unsigned                          flags)
{
    struct backup_journal_sender *s = d->sender;
    TRY(backup_journal_state_read(&s->state_dir, &d->state_before, &d->state_saved_s));
    if (flags & JOURNAL_SEND_RENEW) d->state_before = (struct backup_journal_state){0};
    d->must_be_newest = (flags & JOURNAL_SEND_REQUIRE_NEWEST) && !(flags & JOURNAL_SEND_RENEW);
    d->state_after = d->state_before;
    if (flags & JOURNAL_SEND_BACKUP_DONE)
        d->state_after.has_backup = d->state_before.last_file.number > 0;
    if (s->tail == NULL) return backup_journal_list_queued_files(&s->state_dir, &d->pending_files);
    TRY(wal_reader_poll_end_positions(s->tail, d->state_after.wal_positions));
    TRY(wal_reader_get_highest_row_ids(s->tail, &d->highest_row_ids));
    for (size_t i = 0; i < WAL_TAIL_FILES && d->state_before.last_file.number > 0; i++) {
        TRY(wal_reader_check_for_missed_changes(s->tail, i, &d->state_before.wal_positions[i],
                                                &d->wal_changes[i]));
        d->has_bypassed_changes |= d->wal_changes[i] == WAL_HAS_GAP;
    }
    return backup_journal_list_queued_files(&s->state_dir, &d->pending_files);
}

static enum gz_err write_changes_to_journal(struct journal_write_in_progress *d)
{
    struct backup_journal_file *f = &d->sender->file;
    const uint64_t              now_ms = (uint64_t)time_to_ms(clock_now());
    if (f->fd < 0) TRY(begin_journal_file(d));
    if (d->state_before.last_file.number > 0) TRY(send_pending_files(d));
    for (unsigned i = 0; i < WAL_TAIL_FILES; i++) TRY(send_database_changes(d, i));
    d->source_index = 0;
    TRY(append_journal_entry(
        d, (struct backup_journal_entry){.type = JOURNAL_END, .offset_size_or_time = now_ms}));
    TRY(set_message_on_error(d, write_highest_row_ids_file(d), refused));
    TRY(set_message_on_error(d, backup_journal_file_sync(f), refused));
    d->state_after.last_file = f->head.identity;
    d->state_after.length = f->synced;
    return GZ_OK;
}

/* Whether a database file has changed since the last write to the backup journal. If so, SQLite may
 * soon overwrite its -wal file, so the caller must sync its current read position in that file to
 * disk. */
static bool has_db_file_changed_since_journal_write(const struct journal_write_in_progress *d)
{
    for (size_t i = 0; i < WAL_TAIL_FILES; i++) {
        const struct db_file_stat *stamp = &d->state_after.wal_positions[i].stamp;
        if (stamp->size > 0 &&
            memcmp(stamp, &d->state_before.wal_positions[i].stamp, sizeof *stamp) != 0)
            return true;
    }
    return false;
}

/* Saves how far the backup journal has been written, and then removes the copied files from the
 * queue. The state is synced first, so that a crash cannot leave a file neither queued nor recorded
 * as copied. */
static enum gz_err save_journal_state(const struct journal_write_in_progress *d, unsigned flags)
{
    const struct backup_journal_state_dir *home = &d->sender->state_dir;
    if (memcmp(&d->state_before, &d->state_after, sizeof d->state_after) == 0) return GZ_OK;
    TRY(backup_journal_state_write(home, &d->state_after));
    if (flags != 0 || d->pending_files.n > 0 || d->has_new_file ||
        has_db_file_changed_since_journal_write(d))
        TRY(file_sync(home->fd));
    if (d->has_new_file) TRY(outdated_db_check_resume(home));
    return backup_journal_remove_files_from_queue(home, &d->pending_files);
}

static bool can_append_to_open_file(const struct journal_write_in_progress *d, unsigned flags)
{
    const struct backup_journal_file *f = &d->sender->file;
    return !(flags & JOURNAL_SEND_NEW_FILE) && f->synced == d->state_before.length &&
           memcmp(&f->head.identity, &d->state_before.last_file,
                  sizeof d->state_before.last_file) == 0;
}

static enum gz_err send_changes_to_journal_holding_lock(struct backup_journal_sender *s,
                                                        unsigned                      flags)
{
    DEFER(journal_write_in_progress_fini) struct journal_write_in_progress d = {.sender = s};
    TRY(collect_changes_not_yet_in_journal(&d, flags));
    if (!can_append_to_open_file(&d, flags)) backup_journal_file_close(&s->file);
    const bool  has_changes = flags != 0 || d.state_before.last_file.number == 0 ||
                              d.pending_files.n > 0 || d.wal_changes[0] != WAL_UNCHANGED ||
                              d.wal_changes[1] != WAL_UNCHANGED;
    enum gz_err e = has_changes ? write_changes_to_journal(&d) : GZ_OK;
    if (e == GZ_OK) e = check_last_journal_file_is_complete(&d, &d.state_after);
    if (e != GZ_OK) remove_journal_file_of_failed_write(&d);
    TRY(e);
    TRY(save_journal_state(&d, flags));
    s->state = d.state_after;
    return GZ_OK;
}

enum gz_err backup_journal_send_changes(struct backup_journal_sender *s, unsigned flags)
{
    s->error_text = s->is_in_standby_pair ? shared_disk : own_disk;
    TRY(backup_journal_state_dir_lock(&s->state_dir));
    DEFER(backup_journal_state_dir_unlock) struct backup_journal_state_dir *locked = &s->state_dir;
    assert(locked != NULL);
    const enum gz_err e = send_changes_to_journal_holding_lock(s, flags);
    if (e == GZ_OK) s->error_text = NULL;
    /* Close the file after an error, so that the next write starts a new file. A repeated fsync
     * could report success although data was lost. */
    else backup_journal_file_close(&s->file);
    return e;
}
