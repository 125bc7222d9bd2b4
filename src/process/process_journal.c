#include "process/process_journal.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/refusal.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "host/worker.h"
#include "process/pair_config.h"
#include "process/move_restored_data_to_shared_folder.h"
#include "process/process.h"
#include "process/process_store.h"
#include "store/db/db_server.h"

/* --- Reading the settings for continuous backup and for master key escrow --------------------- */

static enum gz_err copy_path_setting(const struct config *c, const char *setting,
                                     char out[PATH_MAX])
{
    return path_join("", config_text(c, setting), out, PATH_MAX);
}

/* Collects the paths of the databases and folders that the backup journal copies. */
static enum gz_err read_backup_journal_source_paths(const struct config                *c,
                                                    struct backup_journal_source_paths *out)
{
    TRY(copy_path_setting(c, "database", out->databases[SIDE_BUSINESS]));
    TRY(copy_path_setting(c, "identity_database", out->databases[SIDE_IDENTITY]));
    TRY(copy_path_setting(c, "vault_folder", out->data_folders[JOURNAL_VAULT]));
    TRY(copy_path_setting(c, "identity_folder", out->data_folders[JOURNAL_IDENTITY_VAULT]));
    return path_join(pair_state_folder(c), "handed-in", out->data_folders[JOURNAL_UPLOADS],
                     PATH_MAX);
}

enum gz_err process_attach_journal(const struct config *c, const char *process_name, struct db *db,
                                   struct buf *why)
{
    char                          owner[ENVELOPE_LABEL_MAX + 1];
    struct backup_journal_options o = {.folder = config_text(c, "journal_folder"),
                                       .owner = owner,
                                       .tick_ms = JOURNAL_TICK_MS,
                                       .timeout_ms = JOURNAL_PATIENCE_MS,
                                       .has_object_store =
                                           config_text(c, "object_store_url")[0] != 0,
                                       .is_in_standby_pair = pair_is_configured(c)};
    struct vault_options          vaults[SIDES];
    process_vault_options(c, vaults);
    o.vault = vaults[SIDE_BUSINESS];
    TRY(pair_move_restored_data_to_shared_folder(c, why));
    if (o.folder[0] == 0)
        return backup_journal_request_data_folder_scan(config_text(c, "database"));
    (void)snprintf(owner, sizeof owner, "%s %s", process_name, config_text(c, "organisation"));
    TRY(read_backup_journal_source_paths(c, &o.paths));
    TRY(backup_read_public_keys(c, "backup_keys", &o.readers, why));
    if (o.readers.keys_n == 0)
        return refuse(why, GZ_MALFORMED,
                      "配置 journal_folder 时须同时配置 backup_keys：备份流水以这些公钥加密\n");
    TRY(backup_journal_attach_to_db(db, &o, why));
    backup_journal_refuse_outdated_db_copy(db);
    return GZ_OK;
}

static bool is_escrow_with_backups(const struct config *c)
{
    static const char choice[] = "keeper_file_with_backups";
    return config_row_named(c, choice) != NULL && process_is_set(c, choice);
}

enum gz_err process_read_keepers(const struct config *c, struct keepers *out, struct buf *why)
{
    TRY(backup_read_public_keys(c, "keeper_keys", &out->readers, why));
    TRY(copy_path_setting(c, is_escrow_with_backups(c) ? "backup_folder" : "journal_folder",
                          out->folder));
    if (out->readers.keys_n == 0 || out->readers.keys_n == KEEPERS) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "keeper_keys 须是两名保管人的两把公钥\n");
}

/* --- Monitoring the continuous backup to a second disk ---------------------------------------- */

static int64_t update_backup_journal_disk_alarms(void *ctx)
{
    const struct journal_watch        *w = ctx;
    const struct backup_journal_health h = backup_journal_get_health(w->db);
    const bool                         is_shared = h.fault == JOURNAL_FAULT_SHARED_FOLDER;
    alarm_set_if(ALARM_JOURNAL_AWAY, "", h.is_disk_bypassed);
    alarm_set_if(ALARM_DISK_REFUSED, "shared_folder", is_shared);
    alarm_set_if(ALARM_DISK_REFUSED, "journal",
                 h.error_text != NULL && !h.is_disk_bypassed && !is_shared);
    if (h.is_disk_bypassed && h.fault == JOURNAL_FAULT_HANG && w->stopping_since_ms != 0 &&
        clock_monotonic_ms() - w->stopping_since_ms >= JOURNAL_BRIEF_MS) {
        log_line(LOG_WARNING, "journal", "journal_folder hangs; exiting without waiting for it");
        _exit(EXIT_SUCCESS);
    }
    return JOURNAL_TICK_MS;
}

static int64_t check_db_has_synchronous_standby(void *ctx)
{
    const struct journal_watch *w = ctx;
    DEFER(db_close) struct db  *db = NULL;
    if (db_session_open(w->pool, &db) == GZ_OK) backup_journal_check_db_has_sync_standby(db);
    return JOURNAL_TICK_MS;
}

static enum gz_err write_master_key_escrow(const struct journal_watch *w, struct buf *why)
{
    if (!keepers_are_named(&w->keepers)) return GZ_OK;
    /* The first backup makes its folder and the file, and a lost folder has its own alarm. */
    if (w->is_escrow_with_backups && access(w->keepers.folder, F_OK) != 0) return GZ_OK;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(w->gate);
    DB_SESSION(db, w->pool);
    return keeper_file_seal(&w->keepers, w->vaults, db, why);
}

static enum gz_err check_master_key_is_not_outdated(const struct journal_watch *w, struct buf *why)
{
    struct vault_state state;
    const enum gz_err  e = vault_state_get(w->db, SIDE_BUSINESS, &state);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return escrow_file_check_key_generation(w->keepers.folder, state.generation, why);
}

/* Runs the start-up checks that were skipped while the backup disk was unavailable, and exits the
 * process on a fatal result. Returns false while the disk is still unwritable. */
static bool run_deferred_startup_checks(const struct journal_watch *w)
{
    DEFER(buf_fini) struct buf      why = {0};
    const enum gz_err               tried = journal_try(w->db, &why);
    const enum backup_journal_fault fault = backup_journal_get_health(w->db).fault;
    if (fault == JOURNAL_FAULT_DISK || fault == JOURNAL_FAULT_HANG) return false;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(w->gate);
    if (tried != GZ_CONFLICT && check_master_key_is_not_outdated(w, &why) != GZ_ERASED)
        return tried == GZ_OK;
    log_line(LOG_ERROR, "journal", "%.*s", (int)why.n - 1, (const char *)why.p);
    _exit(EXIT_FAILURE);
}

/* Returns true if the escrow file, the emergency copy of the master keys, holds outdated keys. This
 * happens if the file's disk was unavailable during a key rotation, or was restored from an older
 * copy. */
static bool is_master_key_escrow_outdated(const struct journal_watch *w)
{
    DEFER(buf_fini) struct buf unheard = {0};
    struct vault_state         state;
    return keepers_are_named(&w->keepers) && backup_journal_get_health(w->db).error_text == NULL &&
           vault_state_get(w->db, SIDE_BUSINESS, &state) == GZ_OK && state.generation > 1 &&
           keeper_file_is_in(w->keepers.folder) &&
           escrow_file_check_key_generation(w->keepers.folder, state.generation - 1, &unheard) ==
               GZ_OK;
}

/* Does the work that was postponed while the backup disk was unavailable: saves the backup's
 * position in the database, and writes the emergency copy of the master keys to the disk. */
static void run_deferred_backup_journal_work(struct journal_watch *w)
{
    DEFER(buf_fini) struct buf why = {0};
    if (w->is_position_due && w->started_without_disk && !run_deferred_startup_checks(w)) return;
    if (w->is_position_due)
        backup_journal_save_write_position_in_db(w->db, w->vaults[SIDE_BUSINESS]);
    w->is_position_due = false;
    w->is_seal_due = w->is_seal_due || is_master_key_escrow_outdated(w);
    if (!w->is_seal_due || backup_journal_get_health(w->db).error_text != NULL) return;
    w->is_seal_due = write_master_key_escrow(w, &why) != GZ_OK;
    if (w->is_seal_due && why.n > 0 && !w->has_seal_failed) {
        log_line(LOG_ERROR, "journal", "%.*s", (int)why.n - 1, (const char *)why.p);
        w->has_seal_failed = true;
    }
    alarm_set_if(ALARM_JOURNAL_AWAY, "keeper_keys", w->is_seal_due);
}

/* Raises an alarm if PostgreSQL's write-ahead log is not being archived to the backup disk. Other
 * alarms cover an unreachable server or disk and a missing first backup. */
static int64_t check_db_writes_reach_backup_disk(void *ctx)
{
    struct journal_watch *w = ctx;
    run_deferred_backup_journal_work(w);
    const bool                      is_backed = backup_journal_get_health(w->db).has_backup;
    const struct wal_archive_status rows = backup_journal_check_wal_archive(w->db);
    const char                     *trouble = wal_archive_problem_text(rows);
    if (rows.state == JOURNAL_WAL_UNKNOWN || (rows.state == JOURNAL_WAL_NO_BACKUP && !is_backed))
        return JOURNAL_TICK_MS;
    if (trouble != NULL && trouble != w->rows_trouble)
        log_line(LOG_WARNING, "journal", "%s", trouble);
    w->rows_trouble = trouble;
    alarm_set_if(ALARM_JOURNAL_LACKS_ROWS, "", trouble != NULL);
    return JOURNAL_TICK_MS;
}

enum gz_err journal_watch_open(struct journal_watch *w, const char *process_name,
                               const struct config *c, struct db_pool *pool)
{
    DEFER(buf_fini) struct buf why = {0};
    TRY(process_say(process_name, "主密钥保管人 (keeper_keys)",
                    process_read_keepers(c, &w->keepers, &why), &why));
    w->is_escrow_with_backups = is_escrow_with_backups(c);
    w->pool = pool;
    TRY(db_session_open(pool, &w->db));
    if (!backup_journal_get_health(w->db).is_enabled) return GZ_OK;
    /* If the process may run without its backup disk, test the disk first: reading the backup copy
     * of the master keys from a dead disk could hang. */
    const bool may_skip = db_is_on_server(w->db) && config_text(c, "object_store_url")[0] != 0;
    const enum gz_err tried =
        may_skip ? backup_journal_test_write_to_disk(w->db, &w->started_without_disk, &why) : GZ_OK;
    TRY(process_say(process_name, "备份流水 (journal_folder)", tried, &why));
    if (!w->started_without_disk)
        TRY(process_say(process_name, "数据库不可用 (database)",
                        check_master_key_is_not_outdated(w, &why), &why));
    if (may_skip) TRY(worker_start(check_db_has_synchronous_standby, w, &w->standby_probe));
    else
        TRY(process_say(process_name, "备份流水 (journal_folder)", journal_try(w->db, &why), &why));
    return worker_start(update_backup_journal_disk_alarms, w, &w->probe);
}

enum gz_err journal_watch_start(struct journal_watch *w, const char *process_name,
                                struct vault *const vaults[SIDES], struct key_gate *gate)
{
    DEFER(buf_fini) struct buf why = {0};
    if (!backup_journal_get_health(w->db).is_enabled) return GZ_OK;
    w->vaults = vaults;
    w->gate = gate;
    w->is_position_due = true;
    w->is_seal_due = w->started_without_disk;
    if (!w->is_seal_due)
        TRY(process_say(process_name, "主密钥未能封存给保管人 (keeper_keys)",
                        write_master_key_escrow(w, &why), &why));
    return db_is_on_server(w->db)
               ? worker_start(check_db_writes_reach_backup_disk, w, &w->rows_probe)
               : GZ_OK;
}

void journal_watch_stop(struct journal_watch *w)
{
    w->stopping_since_ms = clock_monotonic_ms();
}

void journal_watch_close(struct journal_watch *w)
{
    worker_stop(&w->rows_probe);
    worker_stop(&w->standby_probe);
    /* This monitoring thread is stopped last, because it exits the process if stopping the two
     * threads above hangs. */
    worker_stop(&w->probe);
    db_close(&w->db);
}
