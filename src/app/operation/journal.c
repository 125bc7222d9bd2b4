#include "app/operation/journal.h"

#include <errno.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <unistd.h>

#include "app/operation/encrypt_backup_journal_position.h"
#include "app/operation/outdated_database_check.h"
#include "app/operation/backup_journal_sender.h"
#include "base/refusal.h"
#include "host/cond.h"
#include "host/file.h"
#include "host/host.h"
#include "host/turn.h"
#include "host/worker.h"
#include "store/db/db_follower.h"
#include "store/db/db_server.h"
#include "store/operation/pg_cluster_status.h"

static const char hanging[] = "journal_folder 的磁盘无响应：请检查其所在机器及网络";

/* The state of one database's backup journal (a continuous backup). A separate thread writes to the
 * backup disk, so that a waiting caller can give up if that disk hangs. */
struct backup_journal {
    /* The callbacks that the database calls. This must be the first member, because they cast a
     * pointer to it back to this struct. */
    struct db_follower           db_hooks;
    struct backup_journal_sender sender;
    struct worker               *worker;
    int64_t                      tick_ms, timeout_ms;
    /* True if evidence files are stored in an object store, which requires PostgreSQL. */
    bool                         has_object_store;
    _Atomic bool                 has_standby;
    _Atomic bool                 has_unsynced_markers;
    /* How many changed files have been queued for copying to the backup disk, and how many of them
     * have been copied. */
    _Atomic uint64_t             files_marked, files_sent;
    /* Keeps the result of an older check of PostgreSQL's WAL archive from replacing a newer one. */
    pthread_mutex_t              wal_check_lock;
    /* Keeps two threads from saving the continuous backup's progress in the database out of
     * order. */
    pthread_mutex_t              position_lock;

    pthread_mutex_t             lock; /* guards all members below */
    pthread_cond_t              write_ended;
    bool                        is_used;
    /* Writes to the backup disk are numbered from 1. These are the numbers of the latest write that
     * began, that ended and that succeeded. */
    uint64_t                    last_begun_write, last_ended_write, last_successful_write;
    /* The options (enum backup_journal_send_flag) for the next write to the backup disk. They are
     * cleared when a write succeeds. */
    unsigned                    pending_flags;
    const char                 *error_text;
    struct backup_journal_state state;
    struct wal_archive_status   wal_status;
    int64_t wal_checked_ms; /* when backup_journal_check_wal_archive last ran (monotonic clock) */
};

static struct backup_journal *backup_journal_of_db(const struct db *db)
{
    return (struct backup_journal *)db_follower(db);
}

/* --- the thread that copies changes to the backup disk ---------------------------------------- */

static void log_backup_journal_error_change(const char *old_error, const char *new_error)
{
    if (new_error != NULL && new_error != old_error)
        log_line(LOG_ERROR, "journal", "not written: %s", new_error);
    if (new_error == NULL && old_error != NULL) log_line(LOG_INFO, "journal", "written again");
}

static int64_t run_one_backup_journal_write_cycle(void *ctx)
{
    struct backup_journal *j = ctx;
    pthread_mutex_lock(&j->lock);
    const bool     is_used = j->is_used;
    const unsigned wishes = j->pending_flags;
    const char    *before = j->error_text;
    if (is_used) j->pending_flags = 0;
    j->last_begun_write += is_used;
    j->sender.progress_ms = clock_monotonic_ms();
    pthread_mutex_unlock(&j->lock);
    if (!is_used) return j->tick_ms;

    const uint64_t noted = j->files_marked;
    const bool     is_unproved = before != NULL || j->last_successful_write == 0;
    const bool     is_sent =
        backup_journal_send_changes(&j->sender,
                                    wishes | (is_unproved ? JOURNAL_SEND_FORCE_WRITE : 0)) == GZ_OK;
    if (is_sent) j->files_sent = noted;
    log_backup_journal_error_change(before, j->sender.error_text);

    pthread_mutex_lock(&j->lock);
    j->last_ended_write = j->last_begun_write;
    if (is_sent) j->last_successful_write = j->last_begun_write;
    else j->pending_flags |= wishes;
    j->error_text = j->sender.error_text;
    j->state = j->sender.state;
    pthread_cond_broadcast(&j->write_ended);
    pthread_mutex_unlock(&j->lock);
    return j->tick_ms;
}

/* Whether the running write to the backup journal's disk has made no progress for `ms`
 * milliseconds. The caller holds j->lock. */
static bool is_disk_write_stalled_for(const struct backup_journal *j, int64_t ms)
{
    return j->last_begun_write > j->last_ended_write &&
           clock_monotonic_ms() - j->sender.progress_ms >= ms;
}

/* Whether a standby database and an object store protect committed data even without the backup
 * disk. Always false until that disk has been written once, because the master keys cannot be
 * recovered before then. The caller holds j->lock. */
static bool is_data_safe_without_backup_disk(const struct backup_journal *j)
{
    return j->has_standby &&
           (j->state.last_file.number > 0 || j->sender.stored_position.file.number > 0);
}

static enum backup_journal_fault classify_backup_journal_error(const char *error_text)
{
    return error_text == hanging ? JOURNAL_FAULT_HANG
                                 : backup_journal_classify_send_error(error_text);
}

/* Whether database writes may continue despite this error of the continuous backup. The caller
 * holds j->lock. */
static bool may_write_db_despite_backup_error(const struct backup_journal *j,
                                              const char                  *error_text)
{
    const enum backup_journal_fault fault = classify_backup_journal_error(error_text);
    return is_data_safe_without_backup_disk(j) &&
           (fault == JOURNAL_FAULT_DISK || fault == JOURNAL_FAULT_HANG);
}

/* Returns how many milliseconds to wait for the backup journal's disk: only briefly if the data is
 * safe without that disk. The caller holds j->lock. */
static int64_t backup_disk_wait_limit_ms(const struct backup_journal *j)
{
    return is_data_safe_without_backup_disk(j) ? JOURNAL_BRIEF_MS : j->timeout_ms;
}

/* Waits for the next write to the backup journal that begins after this call. Returns NULL if that
 * write succeeded, else the error message. The caller holds j->lock. */
static const char *await_next_journal_write_holding_lock(struct backup_journal *j, unsigned flags,
                                                         int64_t timeout_ms)
{
    const uint64_t number = j->last_begun_write + 1;
    j->is_used = true;
    j->pending_flags |= flags;
    worker_wake(j->worker);
    while (j->last_ended_write < number && !is_disk_write_stalled_for(j, timeout_ms))
        (void)cond_wait_until(&j->write_ended, &j->lock, clock_monotonic_ms() + j->tick_ms);
    if (j->last_successful_write >= number) return NULL;
    return j->last_ended_write < number ? hanging : j->error_text;
}

static const char *await_backup_journal_write(struct backup_journal *j, unsigned flags,
                                              struct incremental_backup_file_identity *newest_file)
{
    TURN_TAKE(j->lock);
    const char *trouble = await_next_journal_write_holding_lock(j, flags, j->timeout_ms);
    if (newest_file != NULL) *newest_file = j->state.last_file;
    return trouble;
}

/* --- callbacks that the database calls -------------------------------------------------------- */

static enum gz_err await_commit_in_backup_journal(struct db_follower *db_hooks)
{
    return await_backup_journal_write((struct backup_journal *)db_hooks, 0, NULL) == NULL ? GZ_OK
                                                                                          : GZ_IO;
}

/* Waits until all changed files are in the continuous backup. On PostgreSQL this must precede a
 * commit, or the loss of this machine could leave committed rows whose files are gone. */
static enum gz_err await_files_in_backup_journal(struct db_follower *db_hooks)
{
    struct backup_journal *j = (struct backup_journal *)db_hooks;
    const uint64_t         noted = j->files_marked;
    if (j->files_sent >= noted) return GZ_OK;
    TURN_TAKE(j->lock);
    return is_data_safe_without_backup_disk(j) ||
                   await_next_journal_write_holding_lock(j, 0, j->timeout_ms) == NULL
               ? GZ_OK
               : GZ_IO;
}

/* Refuses a transaction while the continuous backup is failing. The first transaction tests the
 * backup disk, so that a command fails before it has changed anything. */
static enum gz_err refuse_transaction_if_backup_fails(struct db_follower *db_hooks)
{
    struct backup_journal *j = (struct backup_journal *)db_hooks;
    TURN_TAKE(j->lock);
    const char *trouble = j->error_text;
    if (j->last_ended_write == 0)
        trouble = await_next_journal_write_holding_lock(j, 0, backup_disk_wait_limit_ms(j));
    else if (trouble == NULL && is_disk_write_stalled_for(j, j->timeout_ms)) trouble = hanging;
    return trouble == NULL || may_write_db_despite_backup_error(j, trouble) ? GZ_OK : GZ_BUSY;
}

static enum gz_err sync_queue_of_files_to_back_up(struct db_follower *db_hooks)
{
    struct backup_journal *j = (struct backup_journal *)db_hooks;
    if (!atomic_exchange(&j->has_unsynced_markers, false)) return GZ_OK;
    const enum gz_err e = folder_sync(j->sender.state_dir.folder);
    if (e != GZ_OK) j->has_unsynced_markers = true;
    return e;
}

/* Waits until an uploaded batch file has been copied to the backup disk. An object store does not
 * hold such a file before it is processed, so this copy is needed unless a standby machine shares
 * the upload. */
static enum gz_err await_backup_of_uploaded_batch_file(struct backup_journal *j, const char *path)
{
    if (!j->has_object_store || j->sender.is_in_standby_pair || access(path, F_OK) != 0)
        return GZ_OK;
    return await_commit_in_backup_journal(&j->db_hooks) == GZ_OK ? GZ_OK : GZ_BUSY;
}

static enum gz_err queue_file_for_backup_journal(struct db_follower *db_hooks, const char *path)
{
    struct backup_journal *j = (struct backup_journal *)db_hooks;
    char                   folder_prefix[PATH_MAX];
    for (size_t i = 0; i < JOURNAL_ROOTS; i++) {
        TRY(path_join(j->sender.paths.data_folders[i], "", folder_prefix, sizeof folder_prefix));
        if (!bytes_starts(bytes_str(path), bytes_str(folder_prefix))) continue;
        TRY(backup_journal_queue_file_for_copying(&j->sender.state_dir,
                                                  (enum backup_journal_data_folder)i,
                                                  path + strlen(folder_prefix)));
        j->has_unsynced_markers = true;
        j->files_marked++;
        return i == JOURNAL_UPLOADS ? await_backup_of_uploaded_batch_file(j, path) : GZ_OK;
    }
    log_line(LOG_ERROR, "journal", "a file in no folder that is copied: %s", path);
    return GZ_IO;
}

static bool is_backup_journal_in_use(struct db_follower *db_hooks)
{
    struct backup_journal *j = (struct backup_journal *)db_hooks;
    pthread_mutex_lock(&j->lock);
    const bool is_used = j->is_used;
    pthread_mutex_unlock(&j->lock);
    return is_used;
}

/* Stops the continuous backup. If its thread hangs on the backup disk, the memory that the thread
 * uses is deliberately not freed. */
static void close_backup_journal(struct db_follower *db_hooks)
{
    struct backup_journal *j = (struct backup_journal *)db_hooks;
    pthread_mutex_lock(&j->lock);
    j->is_used = false;
    while (j->last_begun_write > j->last_ended_write &&
           !is_disk_write_stalled_for(j, backup_disk_wait_limit_ms(j)))
        (void)cond_wait_until(&j->write_ended, &j->lock, clock_monotonic_ms() + j->tick_ms);
    const bool hangs = j->last_begun_write > j->last_ended_write;
    pthread_mutex_unlock(&j->lock);
    if (hangs) return;
    worker_stop(&j->worker);
    backup_journal_sender_close(&j->sender);
    (void)pthread_cond_destroy(&j->write_ended);
    (void)pthread_mutex_destroy(&j->lock);
    (void)pthread_mutex_destroy(&j->wal_check_lock);
    (void)pthread_mutex_destroy(&j->position_lock);
    free(j);
}

enum gz_err backup_journal_attach_to_db(struct db *db, const struct backup_journal_options *o,
                                        struct buf *why)
{
    /* Another connection of this process may have set up the continuous backup already. */
    if (db_follower(db) != NULL) return GZ_OK;
    struct backup_journal *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->db_hooks =
        (struct db_follower){refuse_transaction_if_backup_fails, sync_queue_of_files_to_back_up,
                             await_commit_in_backup_journal,     queue_file_for_backup_journal,
                             is_backup_journal_in_use,           close_backup_journal};
    if (db_is_on_server(db))
        j->db_hooks.prepare = j->db_hooks.await = await_files_in_backup_journal;
    j->has_object_store = o->has_object_store && db_is_on_server(db);
    j->tick_ms = o->tick_ms;
    j->timeout_ms = o->timeout_ms;
    (void)pthread_mutex_init(&j->lock, NULL);
    (void)pthread_mutex_init(&j->wal_check_lock, NULL);
    (void)pthread_mutex_init(&j->position_lock, NULL);
    cond_init(&j->write_ended);
    enum gz_err e = backup_journal_sender_open(db, o, &j->sender);
    j->state = j->sender.state;
    if (e == GZ_OK) e = worker_start(run_one_backup_journal_write_cycle, j, &j->worker);
    if (e == GZ_OK) {
        db_set_backup_copier(db, &j->db_hooks);
        backup_journal_check_db_has_sync_standby(db);
        return GZ_OK;
    }
    close_backup_journal(&j->db_hooks);
    TRY(buf_addf(why, "%s" JOURNAL_STATE_SUFFIX ": 无法建立或读写：请检查磁盘与权限\n",
                 o->paths.databases[0]));
    return e;
}

enum gz_err backup_journal_request_data_folder_scan(const char *database_path)
{
    DEFER(backup_journal_state_dir_close) struct backup_journal_state_dir home = {.fd = -1};
    if (!backup_journal_state_dir_exists(database_path)) return GZ_OK;
    TRY(backup_journal_state_dir_open(database_path, &home));
    TRY(backup_journal_queue_file_for_copying(&home, JOURNAL_VAULT, ""));
    return folder_sync(home.folder);
}

enum gz_err backup_journal_force_fresh_start(const char *database_path)
{
    DEFER(backup_journal_state_dir_close) struct backup_journal_state_dir home = {.fd = -1};
    TRY(backup_journal_state_dir_open(database_path, &home));
    TRY(backup_journal_write_max_file_number(&home, UINT64_MAX));
    TRY(backup_journal_state_write(&home, &(struct backup_journal_state){0}));
    return file_sync(home.fd);
}

/* --- checking and controlling the continuous backup ------------------------------------------- */

void backup_journal_refuse_outdated_db_copy(struct db *db)
{
    struct backup_journal *j = backup_journal_of_db(db);
    if (j == NULL) return;
    pthread_mutex_lock(&j->lock);
    if (!j->is_used) j->pending_flags |= JOURNAL_SEND_REQUIRE_NEWEST;
    pthread_mutex_unlock(&j->lock);
}

struct backup_journal_health backup_journal_get_health(const struct db *db)
{
    struct backup_journal *j = backup_journal_of_db(db);
    if (j == NULL) return (struct backup_journal_health){0};
    const int64_t hang_ms = j->timeout_ms < JOURNAL_HANG_MS ? j->timeout_ms : JOURNAL_HANG_MS;
    pthread_mutex_lock(&j->lock);
    struct backup_journal_health h = {
        .is_enabled = true,
        .has_backup = j->state.has_backup != 0,
        .error_text = is_disk_write_stalled_for(j, hang_ms) ? hanging : j->error_text};
    h.fault = classify_backup_journal_error(h.error_text);
    h.is_disk_bypassed =
        may_write_db_despite_backup_error(j, j->error_text != NULL ? j->error_text : h.error_text);
    if (clock_monotonic_ms() - j->wal_checked_ms < JOURNAL_PATIENCE_MS)
        h.wal_status = j->wal_status;
    pthread_mutex_unlock(&j->lock);
    return h;
}

struct wal_archive_status backup_journal_check_wal_archive(struct db *db)
{
    struct backup_journal    *j = backup_journal_of_db(db);
    struct wal_archive_status rows = {0};
    if (j == NULL || !db_is_on_server(db)) return rows;
    TURN_TAKE(j->wal_check_lock);
    if (backup_journal_get_health(db).error_text == NULL)
        rows = wal_archive_check(db, j->sender.folder);
    pthread_mutex_lock(&j->lock);
    j->wal_status = rows;
    j->wal_checked_ms = clock_monotonic_ms();
    pthread_mutex_unlock(&j->lock);
    return rows;
}

void backup_journal_check_db_has_sync_standby(struct db *db)
{
    struct backup_journal       *j = backup_journal_of_db(db);
    struct pg_replication_status copies;
    if (j != NULL && j->has_object_store && pg_cluster_get_replication(db, &copies) == GZ_OK)
        j->has_standby = copies.can_read_statistics && copies.waits_for_standby;
}

/* Saves how far the continuous backup has been written, first in the database and then on the
 * backup disk. This order ensures that the position on the disk is never ahead of the position in
 * the database. */
static enum gz_err save_journal_write_position_in_db(struct backup_journal *j, struct db *db,
                                                     const struct vault *v)
{
    TURN_TAKE(j->position_lock);
    pthread_mutex_lock(&j->lock);
    struct incremental_backup_position position = {j->state.last_file, j->state.length};
    pthread_mutex_unlock(&j->lock);
    backup_journal_position_encrypt(v, &position);
    DB_BEGIN(db);
    TRY(incremental_backup_position_put(db, &position));
    TRY(db_commit(db));
    return write_committed_journal_file_number(j->sender.folder, position.file.number);
}

void backup_journal_save_write_position_in_db(struct db *db, const struct vault *v)
{
    struct backup_journal *j = backup_journal_of_db(db);
    if (j != NULL && db_is_on_server(db) && save_journal_write_position_in_db(j, db, v) != GZ_OK)
        log_line(LOG_WARNING, "journal", "the position cannot be stored");
}

static enum gz_err write_backup_journal_and_wait(
    struct db *db, unsigned flags, struct incremental_backup_file_identity *newest_file,
    struct buf *why)
{
    struct backup_journal *j = backup_journal_of_db(db);
    const char *trouble = j == NULL ? NULL : await_backup_journal_write(j, flags, newest_file);
    if (trouble == NULL) return GZ_OK;
    return refusef(why, GZ_IO, "%s: %s\n", j->sender.folder, trouble);
}

/* Detects that the database of a primary/standby pair was replaced by an older copy: it then holds
 * a lower journal file number than the backup disk. The disk's number is read first, because
 * writers update it last. */
static enum gz_err check_database_not_outdated(const struct backup_journal *j, struct db *db,
                                               struct buf *why)
{
    struct incremental_backup_position stored;
    if (j == NULL || !j->sender.is_in_standby_pair) return GZ_OK;
    const uint64_t noted = read_committed_journal_file_number(j->sender.folder);
    TRY(incremental_backup_position_get(db, &stored));
    if (noted <= stored.file.number) return GZ_OK;
    return refusef(why, GZ_CONFLICT, "%s: %s\n", j->sender.folder, journal_ahead_text);
}

enum gz_err journal_try(struct db *db, struct buf *why)
{
    TRY(write_backup_journal_and_wait(db, JOURNAL_SEND_FORCE_WRITE, NULL, why));
    return check_database_not_outdated(backup_journal_of_db(db), db, why);
}

enum gz_err backup_journal_test_write_to_disk(struct db *db, bool *is_skipped, struct buf *why)
{
    struct backup_journal *j = backup_journal_of_db(db);
    *is_skipped = false;
    if (j == NULL) return GZ_OK;
    pthread_mutex_lock(&j->lock);
    const char *trouble = await_next_journal_write_holding_lock(j, JOURNAL_SEND_FORCE_WRITE,
                                                                backup_disk_wait_limit_ms(j));
    *is_skipped = may_write_db_despite_backup_error(j, trouble);
    pthread_mutex_unlock(&j->lock);
    if (trouble == NULL) return check_database_not_outdated(j, db, why);
    return *is_skipped ? GZ_OK : refusef(why, GZ_IO, "%s: %s\n", j->sender.folder, trouble);
}

enum gz_err backup_journal_start_over(struct db *db, struct buf *why)
{
    return write_backup_journal_and_wait(db, JOURNAL_SEND_RENEW | JOURNAL_SEND_NEW_FILE, NULL, why);
}

enum gz_err backup_journal_mark_backup_start(
    struct db *db, struct journal_files_at_backup_start_and_end *backup_bounds, struct buf *why)
{
    *backup_bounds = (struct journal_files_at_backup_start_and_end){0};
    return write_backup_journal_and_wait(db, JOURNAL_SEND_NEW_FILE, &backup_bounds->first, why);
}

enum gz_err backup_journal_mark_backup_end(
    struct db *db, struct journal_files_at_backup_start_and_end *backup_bounds, struct buf *why)
{
    return write_backup_journal_and_wait(db, JOURNAL_SEND_NEW_FILE, &backup_bounds->last, why);
}

static enum gz_err remove_older_backup_journal_files(const char *folder, uint64_t first_kept_number)
{
    DEFER(folder_list_fini) struct folder_list files = {0};
    char                                       path[PATH_MAX];
    TRY(backup_journal_list_files(folder, &files));
    for (int i = 0;
         i < files.n && backup_journal_file_parse_number(files.entries[i]) < first_kept_number;
         i++) {
        TRY(path_join(folder, files.entries[i]->d_name, path, sizeof path));
        if (unlink(path) != 0 && errno != ENOENT) return GZ_IO;
    }
    return folder_sync(folder);
}

/* Checks that the backup journal (the continuous log of changes) was not restarted during a backup,
 * so that it can still be replayed on that backup. A restarted journal numbers its files from 1
 * again. */
static enum gz_err check_journal_not_restarted_during_backup(
    struct db *db, const struct journal_files_at_backup_start_and_end *backup_bounds,
    struct buf *why)
{
    const char                             *folder = backup_journal_of_db(db)->sender.folder;
    struct incremental_backup_file_identity last = {0};
    char                                    path[PATH_MAX];
    TRY(write_backup_journal_and_wait(db, 0, &last, why));
    TRY(backup_journal_file_path(folder, backup_bounds->first.number, path));
    if (last.number >= backup_bounds->last.number && access(path, F_OK) == 0) return GZ_OK;
    return refusef(why, GZ_IO, "%s: 备份期间流水已重新开始，该备份无法与之衔接：请重新备份\n",
                   folder);
}

enum gz_err backup_journal_prune_after_backup(
    struct db *db, const struct journal_files_at_backup_start_and_end *backup_bounds,
    struct buf *why)
{
    const struct backup_journal *j = backup_journal_of_db(db);
    if (j == NULL) return GZ_OK;
    TRY(check_journal_not_restarted_during_backup(db, backup_bounds, why));
    TRY(write_backup_journal_and_wait(db, JOURNAL_SEND_BACKUP_DONE, NULL, why));
    enum gz_err e =
        remove_older_backup_journal_files(j->sender.folder, backup_bounds->first.number);
    if (e == GZ_OK && db_is_on_server(db))
        e = wal_archive_drop_older_segments(j->sender.folder, backup_bounds->segment);
    (void)backup_journal_check_wal_archive(db);
    if (e == GZ_OK) return GZ_OK;
    return refusef(why, GZ_IO, "%s: 旧流水无法删除：请检查权限\n", j->sender.folder);
}
