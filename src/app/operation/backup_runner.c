#include "app/operation/backup_runner.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "app/operation/backup_file_plan.h"
#include "app/operation/backup_room.h"
#include "app/outage.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "host/metric_registry.h"
#include "host/turn.h"
#include "log/comeback.h"
#include "store/evidence/lag.h"

enum { DAY_S = 24 * 3600, HAND_OVER_WITHIN_S = 7 * DAY_S };

struct backup_runner {
    struct backup_runner_options options;
    char                         scratch[BACKUP_PATH_SIZE];
    char                         backup_folder_id[BACKUP_FOLDER_ID_SIZE];
    /* The hash of the configuration and its files at start-up or at the last backup. Guarded by
     * task_lock. */
    char                         config_hash[BACKUP_CONFIG_HASH_SIZE];
    _Atomic bool                 is_stopping;
    /* Lets only one backup or backup test run at a time, since they share the disk and the scratch
     * folder. */
    pthread_mutex_t              task_lock;
    /* The earliest times (monotonic clock) for the next attempts to make and to test a backup.
     * Guarded by task_lock. */
    int64_t                      next_backup_ms, next_test_ms;
    /* Guards `state`. A writer of `state` also holds task_lock. */
    pthread_mutex_t              lock;
    struct backup_state          state;
};

static void save_backup_state(struct backup_runner *d, const struct backup_state *s)
{
    pthread_mutex_lock(&d->lock);
    d->state = *s;
    pthread_mutex_unlock(&d->lock);
    if (backup_state_write(d->options.data_folder, s) != GZ_OK)
        log_line(LOG_WARNING, "backup",
                 "what is known of backups cannot be kept for the next start");
}

/* Resolves the backup folder's path on first use. That can block on a network disk, so it must not
 * happen during start-up. The caller holds task_lock. */
static enum gz_err init_backup_folder_id_if_unset(struct backup_runner *d)
{
    DEFER(backup_plan_fini) struct backup_plan plan = {0};
    struct backup_state                        s = d->state;
    if (d->options.backup_folder[0] == 0 || d->backup_folder_id[0] != 0) return GZ_OK;
    TRY(backup_plan_init(&plan, d->options.source.label.role, d->options.source.config));
    backup_folder_id_from_manifest(plan.manifest, d->backup_folder_id);
    if (s.folder_backup_s == 0 || s.backup_folder_id[0] != 0) return GZ_OK;
    /* Older releases did not store which backup folder they used, so the current one is assumed. */
    memcpy(s.backup_folder_id, d->backup_folder_id, sizeof s.backup_folder_id);
    save_backup_state(d, &s);
    return GZ_OK;
}

enum gz_err backup_runner_open(const struct backup_runner_options *o, struct backup_runner **out)
{
    DEFER(backup_runner_close) struct backup_runner *d = calloc(1, sizeof *d);
    struct backup_state                              s;
    if (d == NULL) return GZ_MEMORY;
    (void)pthread_mutex_init(&d->task_lock, NULL);
    (void)pthread_mutex_init(&d->lock, NULL);
    d->options = *o;
    d->options.source.is_stopping = &d->is_stopping;
    d->options.check_options.source = &d->options.source;
    TRY(path_join(o->data_folder, "backup-trial", d->scratch, sizeof d->scratch));
    /* A killed test of a backup may have left its scratch folder behind. */
    TRY(folder_remove(d->scratch));
    backup_config_hash_compute(o->source.config, d->config_hash);
    backup_state_read(o->data_folder, &s);
    d->state = s;
    if (s.first_start_s == 0 && backup_runner_is_watched(&o->source)) {
        s.first_start_s = clock_now().s;
        TRY(backup_read_master_key_generation(o->source.bank, &s.generation));
        save_backup_state(d, &s);
    }
    *out = d;
    d = NULL;
    return GZ_OK;
}

struct process_to_back_up backup_runner_get_backup_source(const struct backup_runner *d)
{
    return d->options.source;
}

enum recovery_state backup_runner_recovery_state(const struct backup_runner *d)
{
    const struct process_to_back_up *s = &d->options.source;
    struct recovery_keys             keys;
    recovery_keys_read(config_text(s->config, "folder"), &s->readers,
                       s->carries_master_keys ? s->bank->keepers : NULL, &keys);
    return recovery_keys_state(&keys);
}

void backup_runner_stop(struct backup_runner *d)
{
    d->is_stopping = true;
}

void backup_runner_close(struct backup_runner **d)
{
    if (*d == NULL) return;
    (void)pthread_mutex_destroy(&(*d)->task_lock);
    (void)pthread_mutex_destroy(&(*d)->lock);
    free(*d);
    *d = NULL;
}

/* --- functions that are called with task_lock held -------------------------------------------- */

static bool is_same_file(const char *path, const char *other)
{
    struct stat a, b;
    return stat(path, &a) == 0 && stat(other, &b) == 0 && a.st_dev == b.st_dev &&
           a.st_ino == b.st_ino;
}

static bool is_configured_backup_folder(const struct backup_runner *d, const char *folder)
{
    return is_same_file(folder, d->options.backup_folder);
}

/* Raises an alarm and returns true if a backup folder that was used before has disappeared. A
 * folder that was never used does not count, because the first backup creates it. */
static bool detect_backup_folder_gone(struct backup_runner *d)
{
    struct backup_state s = d->state;
    s.is_backup_folder_gone =
        d->options.backup_folder[0] != 0 && strcmp(s.backup_folder_id, d->backup_folder_id) == 0 &&
        !backup_folder_has_our_marker_or_backup(d->options.backup_folder, &d->options.source.label);
    if (s.is_backup_folder_gone != d->state.is_backup_folder_gone) save_backup_state(d, &s);
    alarm_set_level(ALARM_BACKUP_OLD, "folder_gone",
                    s.is_backup_folder_gone ? ALARM_ORANGE : ALARM_NONE);
    return s.is_backup_folder_gone;
}

static enum gz_err fail_if_backup_folder_gone(struct backup_runner *d, struct buf *why)
{
    if (!detect_backup_folder_gone(d)) return GZ_OK;
    return refusef(why, GZ_IO,
                   "备份目录 %s 已不存在，或不是此前使用的目录：请挂载其磁盘；"
                   "确已更换磁盘的，请运行一次 backup --to %s",
                   d->options.backup_folder, d->options.backup_folder);
}

static void alarm_if_config_not_backed_up(const struct backup_runner *d)
{
    const bool differ =
        d->state.config_hash[0] != 0 && strcmp(d->state.config_hash, d->config_hash) != 0;
    alarm_set_level(ALARM_BACKUP_OLD, "settings", differ ? ALARM_YELLOW : ALARM_NONE);
}

/* Whether the database may be an outdated copy, because it has lost commits or its restore is
 * unconfirmed. It must not be backed up then, since a new backup deletes older ones that may hold
 * the missing data. */
static bool may_database_be_outdated(const struct bank *bank)
{
    struct comeback c = {0};
    if (outage_database_health().state == DB_SERVER_LOST_COMMITS) return true;
    return bank->folder != NULL && (comeback_read(bank->folder, &c) != GZ_OK || c.noticed_s != 0);
}

static enum gz_err read_published_size(const struct bank *bank, uint64_t *out)
{
    DB_SESSION(db, bank->pool);
    return lag_published_size(db, out);
}

/* Whether the copy of the log lacks records that the database knows to be published. That is so
 * after a restore, since the journal holds no log. Such a backup would fail its test. */
static bool may_mirror_be_outdated(const struct bank *bank)
{
    struct log_status log;
    uint64_t          size = 0;
    if (!log_service_is_mirror(bank->log)) return false;
    if (read_published_size(bank, &size) != GZ_OK) return true;
    log_service_status(bank->log, &log);
    return log.published_size < size;
}

static bool may_data_be_outdated(const struct bank *bank)
{
    return may_database_be_outdated(bank) || may_mirror_be_outdated(bank);
}

static void postpone_backup(struct backup_runner *d)
{
    d->next_backup_ms = clock_monotonic_ms() + (int64_t)BACKUP_AGAIN_S * 1000;
}

/* Removes the continuous backup's files that predate the new full backup. Not called for a backup
 * made outside the configured folder, because that folder's older backups still need the files. */
static enum gz_err prune_backup_journal_after_backup(const struct backup_runner  *d,
                                                     const struct created_backup *made)
{
    DEFER(buf_fini) struct buf unheard = {0};
    DB_SESSION(db, d->options.source.bank->pool);
    return backup_journal_prune_after_backup(db, &made->journal_bounds, &unheard);
}

/* The escrow file beside the backups exposes those that predate a destruction, and opens those of
 * older releases. Whoever may copy the backups may copy it too. */
static enum gz_err seal_master_keys_beside_backups(const struct backup_runner *d, struct buf *why)
{
    const struct bank *bank = d->options.source.bank;
    char               path[BACKUP_PATH_SIZE];
    if (!d->options.source.carries_master_keys) return GZ_OK;
    struct vault *const                    vaults[SIDES] = {[SIDE_BUSINESS] = bank->vault,
                                                            [SIDE_IDENTITY] = bank->identity};
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    DB_SESSION(db, bank->pool);
    TRY(keeper_file_seal(bank->keepers, vaults, db, why));
    TRY(path_join(bank->keepers->folder, KEEPER_FILE, path, sizeof path));
    (void)chmod(path, S_IRUSR | S_IWUSR | S_IRGRP);
    return GZ_OK;
}

static bool is_on_data_disk(const struct backup_runner *d, const char *folder)
{
    struct stat a, b;
    return stat(folder, &a) == 0 && stat(d->options.data_folder, &b) == 0 && a.st_dev == b.st_dev;
}

static struct backup_shelf configured_shelf(const struct backup_runner *d,
                                            const struct backup_label  *own)
{
    return (struct backup_shelf){.folder = d->options.backup_folder,
                                 .own = own,
                                 .tested_made_ms = d->state.tested_backup_made_ms,
                                 .is_exclusive = d->options.source.carries_master_keys,
                                 .is_newest_damaged = d->state.is_damaged};
}

static enum gz_err create_backup_making_room(const struct backup_runner *d, const char *folder,
                                             struct created_backup *out, struct buf *why)
{
    const struct process_to_back_up *source = &d->options.source;
    const struct backup_shelf        shelf = configured_shelf(d, &source->label);
    const size_t                     said = why->n;
    if (!is_configured_backup_folder(d, folder) || may_data_be_outdated(source->bank))
        return backup_create(source, folder, out, why);
    const bool shares_disk = is_on_data_disk(d, folder);
    if (shares_disk) backup_room_keep_for_data(&shelf);
    for (;;) {
        const enum gz_err e = backup_create(source, folder, out, why);
        const bool        lacks_room = out->lacks_room || (e == GZ_LIMIT && shares_disk);
        if (!lacks_room || !backup_room_remove_oldest(&shelf)) return e;
        why->n = said;
    }
}

static void remove_old_backups(const struct backup_runner *d, const struct backup_label *made)
{
    const struct backup_shelf shelf = configured_shelf(d, made);
    if (backup_prune(&shelf, d->options.keep_count) != GZ_OK)
        log_line(LOG_WARNING, "backup", "older backups cannot be removed");
    if (is_on_data_disk(d, shelf.folder)) backup_room_keep_for_data(&shelf);
}

static enum gz_err make_backup_and_save_state(struct backup_runner *d, const char *folder,
                                              struct created_backup *out, struct buf *why)
{
    struct backup_state s = d->state;
    backup_config_hash_compute(d->options.source.config, d->config_hash);
    TRY(create_backup_making_room(d, folder, out, why));
    if (is_configured_backup_folder(d, folder)) TRY(seal_master_keys_beside_backups(d, why));
    s.made_s = backup_made_at(&out->label).s;
    s.generation = out->label.generation;
    backup_file_name(&out->label, s.name);
    text_to_hex(BYTES_OF(out->content.checksum_list_hash.b), s.checksum);
    log_line(LOG_INFO, "backup", "made file=%s files=%llu bytes=%llu sum=%s", s.name,
             (unsigned long long)out->content.files, (unsigned long long)out->content.bytes,
             s.checksum);
    const bool is_shelved = is_configured_backup_folder(d, folder),
               may_remove = !may_data_be_outdated(d->options.source.bank);
    if (is_shelved) d->next_backup_ms = 0;
    if (may_remove && (is_shelved || d->options.backup_folder[0] == 0) &&
        prune_backup_journal_after_backup(d, out) != GZ_OK) {
        log_line(LOG_WARNING, "backup", "the older journal cannot be removed");
        /* Delay the next backup, which this failure could otherwise trigger at once */
        postpone_backup(d);
    }
    if (is_shelved || d->options.backup_folder[0] == 0)
        memcpy(s.config_hash, d->config_hash, sizeof s.config_hash);
    if (is_shelved) {
        if (backup_folder_write_marker_file(folder, &out->label) != GZ_OK)
            log_line(LOG_WARNING, "backup", "the backup folder cannot be marked");
        memcpy(s.backup_folder_id, d->backup_folder_id, sizeof s.backup_folder_id);
        s.folder_backup_s = s.made_s;
        s.is_on_data_disk = is_on_data_disk(d, folder);
        s.folder_backup_generation = s.generation;
        s.has_master_keys = out->content.has_master_keys;
        s.is_damaged = false;
        d->next_test_ms = 0;
        alarm_set_level(ALARM_BACKUP_OLD, "not_made", ALARM_NONE);
        if (may_remove) remove_old_backups(d, &out->label);
    }
    save_backup_state(d, &s);
    (void)detect_backup_folder_gone(d);
    alarm_if_config_not_backed_up(d);
    return GZ_OK;
}

static enum gz_err find_backup_to_test(const struct backup_runner *d, const char *location,
                                       char file[BACKUP_PATH_SIZE], struct buf *why)
{
    struct stat st;
    if (stat(location, &st) != 0 || !S_ISDIR(st.st_mode))
        return path_join("", location, file, BACKUP_PATH_SIZE);
    if (backup_find_newest(location, &d->options.source.label, file) == GZ_OK) return GZ_OK;
    return refusef(why, GZ_MISSING, "%s 中没有本进程的备份：请先运行 guzheng backup", location);
}

/* A test that could not be carried out says nothing about the backup. */
static void note_whether_newest_is_damaged(struct backup_runner *d, const char *file,
                                           enum gz_err tested)
{
    struct backup_state s = d->state;
    char                newest[BACKUP_PATH_SIZE];
    s.is_damaged = tested == GZ_MISSING || tested == GZ_MALFORMED || tested == GZ_MISMATCH ||
                   tested == GZ_CORRUPT;
    if (s.is_damaged == d->state.is_damaged || (tested != GZ_OK && !s.is_damaged)) return;
    if (backup_find_newest(d->options.backup_folder, &d->options.source.label, newest) == GZ_OK &&
        is_same_file(file, newest))
        save_backup_state(d, &s);
}

/* Tests a backup by a trial restore. A passed test is saved only for the newest backup, which is
 * the backup that a restore would use. */
static enum gz_err test_backup_and_save_state(struct backup_runner *d, const char *location,
                                              char                       file[BACKUP_PATH_SIZE],
                                              struct backup_test_result *out, struct buf *why)
{
    TRY(find_backup_to_test(d, location, file, why));
    const enum gz_err e =
        backup_test_by_trial_restore(&d->options.check_options, file, d->scratch, out, why);
    note_whether_newest_is_damaged(d, file, e);
    TRY(e);
    struct backup_state s = d->state;
    log_line(LOG_INFO, "backup", "checked records=%llu certificates=%llu",
             (unsigned long long)out->records, (unsigned long long)out->certificates);
    const int64_t made_s = backup_made_at(&out->label).s;
    const bool    is_misdated = s.made_s != 0 && made_s > s.made_s && made_s != s.folder_backup_s;
    if (is_misdated || made_s < (d->options.backup_folder[0] != 0 ? s.folder_backup_s : s.made_s))
        return GZ_OK;
    s.tested_s = clock_now().s;
    s.tested_backup_made_ms = out->label.made_ms;
    alarm_set_level(ALARM_BACKUP_OLD, "not_checked", ALARM_NONE);
    save_backup_state(d, &s);
    return GZ_OK;
}

/* --- making and testing backups on request ---------------------------------------------------- */

static enum gz_err report_no_backup_folder(const char *remedy, struct buf *why)
{
    return refuse_all(why, GZ_MALFORMED, "配置中缺少 backup_folder：", remedy);
}

static void report_backup_failure(const struct backup_runner *d, const char *subject,
                                  enum alarm_level level, const struct buf *why)
{
    if (d->is_stopping) return;
    log_line(LOG_ERROR, "backup", "%s: %.*s", subject, (int)why->n,
             why->n == 0 ? "" : (const char *)why->p);
    alarm_set_level(ALARM_BACKUP_OLD, subject, level);
}

enum gz_err backup_runner_make_backup(struct backup_runner *d, const char *folder,
                                      struct created_backup *out, struct buf *why)
{
    if (folder == NULL && d->options.backup_folder[0] == 0)
        return report_no_backup_folder("请用 --to 给出目录", why);
    TURN_TAKE(d->task_lock);
    TRY(init_backup_folder_id_if_unset(d));
    if (folder != NULL) return make_backup_and_save_state(d, folder, out, why);
    TRY(fail_if_backup_folder_gone(d, why));
    const enum gz_err e = make_backup_and_save_state(d, d->options.backup_folder, out, why);
    if (e != GZ_OK) report_backup_failure(d, "not_made", ALARM_YELLOW, why);
    return e;
}

enum gz_err backup_runner_test_backup(struct backup_runner *d, const char *location,
                                      char file[BACKUP_PATH_SIZE], struct backup_test_result *out,
                                      struct buf *why)
{
    if (location == NULL && d->options.backup_folder[0] == 0)
        return report_no_backup_folder("请给出备份或其所在目录", why);
    TURN_TAKE(d->task_lock);
    TRY(init_backup_folder_id_if_unset(d));
    if (location == NULL) TRY(fail_if_backup_folder_gone(d, why));
    return test_backup_and_save_state(d, location == NULL ? d->options.backup_folder : location,
                                      file, out, why);
}

/* --- making and testing backups on schedule --------------------------------------------------- */

/* Decides whether making or testing a backup is due. A stored time more than a day ahead came from
 * a wrong clock, and counts as overdue. */
enum due_backup_task backup_task_due_now(const struct backup_state *s, uint64_t generation,
                                         int daily_minute, int64_t now_s)
{
    int64_t due_s =
        beijing_midnight(date_in_beijing((struct time){now_s, 0})).s + daily_minute * 60;
    if (due_s > now_s) due_s -= DAY_S;
    if (s->folder_backup_generation != generation || s->folder_backup_s < due_s ||
        s->folder_backup_s > now_s + DAY_S)
        return BACKUP_MAKE_DUE;
    const bool is_tested =
        s->tested_s > now_s - BACKUP_CHECK_EVERY_S && s->tested_s <= now_s + DAY_S;
    return is_tested ? BACKUP_NOTHING_DUE : BACKUP_CHECK_DUE;
}

/* Finds out whether making or testing a backup is due. A backup is also due when the continuous log
 * of changes (the backup journal) has been restarted, because that log can only be replayed on top
 * of a backup. */
static enum gz_err find_due_backup_task(const struct backup_runner *d, enum due_backup_task *out)
{
    uint64_t generation = 0;
    DB_SESSION(db, d->options.source.bank->pool);
    const struct backup_journal_health journal = backup_journal_get_health(db);
    TRY(backup_read_master_key_generation(d->options.source.bank, &generation));
    *out = backup_task_due_now(&d->state, generation, d->options.daily_minute, clock_now().s);
    if (journal.is_enabled && !journal.has_backup && journal.error_text == NULL)
        *out = BACKUP_MAKE_DUE;
    if (journal.wal_status.state == JOURNAL_WAL_NO_BACKUP) *out = BACKUP_MAKE_DUE;
    if (d->options.source.carries_master_keys && !d->state.has_master_keys) *out = BACKUP_MAKE_DUE;
    if (strcmp(d->state.config_hash, d->config_hash) != 0) *out = BACKUP_MAKE_DUE;
    /* Skip the backup while the continuous backup's disk is unreachable. A failed attempt would
     * only delay the next backup after the disk returns. */
    if (journal.is_disk_bypassed) *out = BACKUP_NOTHING_DUE;
    return GZ_OK;
}

void backup_runner_run_due_task(struct backup_runner *d)
{
    DEFER(buf_fini) struct buf why = {0};
    struct created_backup      made;
    struct backup_test_result  checked;
    enum due_backup_task       task = BACKUP_NOTHING_DUE;
    TURN_TAKE(d->task_lock);
    if (init_backup_folder_id_if_unset(d) != GZ_OK) return;
    if (d->options.backup_folder[0] == 0) alarm_if_config_not_backed_up(d);
    if (detect_backup_folder_gone(d) || d->options.backup_folder[0] == 0 ||
        find_due_backup_task(d, &task) != GZ_OK)
        return;
    if (task == BACKUP_NOTHING_DUE || may_data_be_outdated(d->options.source.bank)) return;
    if (task == BACKUP_MAKE_DUE && clock_monotonic_ms() >= d->next_backup_ms) {
        const enum gz_err e = make_backup_and_save_state(d, d->options.backup_folder, &made, &why);
        if (e != GZ_OK) report_backup_failure(d, "not_made", ALARM_YELLOW, &why);
        if (e != GZ_OK) postpone_backup(d);
    }
    if (task == BACKUP_CHECK_DUE && clock_monotonic_ms() >= d->next_test_ms) {
        d->next_test_ms = clock_monotonic_ms() + BACKUP_CHECK_AGAIN_S * 1000;
        if (test_backup_and_save_state(d, d->options.backup_folder, made.path, &checked, &why) !=
            GZ_OK)
            report_backup_failure(d, "not_checked", ALARM_ORANGE, &why);
    }
}

static int64_t seconds_since(int64_t at_s, int64_t fallback_s)
{
    const int64_t age_s = clock_now().s - (at_s != 0 ? at_s : fallback_s);
    return age_s > 0 ? age_s : 0;
}

void backup_runner_update_metrics(struct backup_runner *d)
{
    uint64_t generation = 0;
    pthread_mutex_lock(&d->lock);
    const struct backup_state s = d->state;
    pthread_mutex_unlock(&d->lock);
    metric_set(METRIC_BACKUP_AGE, "", seconds_since(s.made_s, s.first_start_s));
    if (d->options.source.readers.keys_n == 0) return;
    const bool lacks_holder = seconds_since(s.first_start_s, 0) > HAND_OVER_WITHIN_S &&
                              backup_runner_recovery_state(d) != RECOVERY_KEPT;
    alarm_set_level(ALARM_BACKUP_OLD, "recovery_keys", lacks_holder ? ALARM_YELLOW : ALARM_NONE);
    metric_set(METRIC_BACKUP_TESTED, "", seconds_since(s.tested_s, s.first_start_s));
    /* A backup dated in the future raises an alarm, because the backup age metric would stay at 0
     * until that date. */
    const bool is_ahead = s.made_s > clock_now().s + DAY_S;
    alarm_set_level(ALARM_BACKUP_OLD, "future", is_ahead ? ALARM_YELLOW : ALARM_NONE);
    if (backup_read_master_key_generation(d->options.source.bank, &generation) != GZ_OK) return;
    alarm_set_level(ALARM_BACKUP_OLD, "destroyed",
                    generation > s.generation ? ALARM_RED : ALARM_NONE);
}
