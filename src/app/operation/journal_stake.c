#include "app/operation/journal_stake.h"

#include "app/operation/create_backup.h"
#include "app/operation/backup_status_file.h"
#include "app/operation/journal.h"
#include "store/db/db_server.h"

/* Sets *made_s to the time of the newest backup that can be restored on its own, or to 0. A backup
 * that predates the destruction of a loan's data does not count, because the later changes must be
 * replayed on it. */
static enum gz_err find_usable_backup_time(const struct bank         *bank,
                                           const struct backup_state *backups, int64_t *made_s)
{
    uint64_t generation = 0;
    if (backups->made_s != 0) TRY(backup_read_master_key_generation(bank, &generation));
    *made_s = backups->generation == generation ? backups->made_s : 0;
    return GZ_OK;
}

static enum gz_err estimate_data_loss_if_disk_fails(const struct bank *bank, const struct db *db,
                                                    const struct backup_journal_health *h,
                                                    const char **loss_extent, int64_t *since_s)
{
    const bool          is_on_server = db_is_on_server(db);
    struct backup_state backups = {0};
    if (bank->folder != NULL) backup_state_read(bank->folder, &backups);
    *loss_extent = "unknown";
    if (backups.is_backup_folder_gone || db_server_health(db).state == DB_SERVER_UNREACHABLE)
        return GZ_OK;
    if (is_on_server && h->has_backup && h->wal_status.state == JOURNAL_WAL_UNKNOWN) return GZ_OK;
    if (h->has_backup && (!is_on_server || wal_archive_is_commit_replicated(h->wal_status))) {
        *loss_extent = "nothing";
        return GZ_OK;
    }
    const enum gz_err e = find_usable_backup_time(bank, &backups, since_s);
    if (e == GZ_OK) *loss_extent = *since_s != 0 ? "since" : "all";
    return is_on_server && e == GZ_BUSY ? GZ_OK : e;
}

/* Adds to `status` the time up to which a restore from backup would recover data. A standby server
 * is ignored here, because a restore does not use it. */
static enum gz_err add_restorable_until_time_to_status(const struct bank                  *bank,
                                                       const struct backup_journal_health *h,
                                                       json_t                             *status)
{
    struct backup_state backups = {0};
    int64_t             made_s = 0;
    const bool          is_whole = h->has_backup && h->wal_status.state >= JOURNAL_WAL_ASYNCHRONOUS;
    if (h->is_disk_bypassed) json_object_set_new(status, "is_skipped", json_true());
    else if (!h->wal_status.has_standby || is_whole) return GZ_OK;
    if (bank->folder != NULL) backup_state_read(bank->folder, &backups);
    const enum gz_err e =
        backups.is_backup_folder_gone ? GZ_OK : find_usable_backup_time(bank, &backups, &made_s);
    json_object_set_new(status, "restores_until", json_integer(made_s));
    return e == GZ_BUSY ? GZ_OK : e;
}

static json_t *encode_wal_status(struct wal_archive_status status)
{
    return json_pack("{s:s, s:b, s:s?}", "receiver", wal_archive_state_name(status), "has_standby",
                     (int)status.has_standby, "trouble", wal_archive_problem_text(status));
}

enum gz_err journal_stake_encode(const struct bank *bank, json_t **out)
{
    const char *loses = NULL;
    int64_t     since_s = 0;
    DB_SESSION(db, bank->pool);
    const struct backup_journal_health h = backup_journal_get_health(db);
    TRY(estimate_data_loss_if_disk_fails(bank, db, &h, &loses, &since_s));
    *out = json_pack("{s:b, s:b, s:s?, s:s, s:o, s:b, s:o*}", "is_kept", (int)h.is_enabled,
                     "is_backed", (int)h.has_backup, "trouble", h.error_text, "loses", loses,
                     "since", since_s != 0 ? json_integer(since_s) : json_null(), "has_keepers",
                     (int)keepers_are_named(bank->keepers), "rows",
                     h.is_enabled && db_is_on_server(db) ? encode_wal_status(h.wal_status) : NULL);
    if (vault_objects(bank->vault) != NULL)
        json_object_set_new(*out, "needs_object_store", json_true());
    struct backup_state backups = {0};
    if (bank->folder != NULL) backup_state_read(bank->folder, &backups);
    if (since_s != 0 && backups.is_on_data_disk)
        json_object_set_new(*out, "is_backup_on_data_disk", json_true());
    return *out == NULL ? GZ_MEMORY : add_restorable_until_time_to_status(bank, &h, *out);
}
