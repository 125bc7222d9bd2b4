#include "app/operation/restore_backup.h"

#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/operation/backup_postgres_cluster.h"
#include "app/operation/backup_file_plan.h"
#include "app/operation/backup_status_file.h"
#include "app/operation/journal.h"
#include "app/operation/restore_postgres.h"
#include "app/record/restored_backup.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "host/json_type_conversions.h"
#include "log/comeback.h"
#include "log/sent_journal.h"
#include "vault/keeper_file_copy.h"

enum { FOLDER_MODE = 0700, FILE_MODE = 0600, SETTINGS_MAX = 256 * 1024 };

/* --- creating and locking the folder to restore into ------------------------------------------ */

struct restore_target_folder {
    const char *path;
    int         fd;
    /* clear_on_exit: the folder was empty before the restore, so it may be emptied again after a
     * failure. */
    bool        clear_on_exit, was_created;
};

/* Ignores lost+found, which a dedicated disk always has. */
static int is_not_dot_or_lost_and_found(const struct dirent *d)
{
    return backup_path_is_safe_relative(bytes_str(d->d_name)) &&
           strcmp(d->d_name, "lost+found") != 0;
}

static void restore_target_folder_fini(struct restore_target_folder *t)
{
    DEFER(folder_list_fini) struct folder_list left = {0};
    char                                       path[BACKUP_PATH_SIZE];
    if (t->clear_on_exit) (void)!folder_list_read(t->path, is_not_dot_or_lost_and_found, &left);
    for (int i = 0; i < left.n; i++)
        if (path_join(t->path, left.entries[i]->d_name, path, sizeof path) == GZ_OK)
            (void)!folder_remove(path);
    if (t->clear_on_exit && t->was_created) (void)rmdir(t->path);
    file_close(&t->fd);
}

static enum gz_err refuse_target_folder(const struct restore_target_folder *t, const char *reason,
                                        struct buf *why)
{
    return refusef(why, GZ_CONFLICT, "%s：%s", t->path, reason);
}

/* Creates and locks the empty target folder. The lock keeps a second restore out until the folder
 * has content. */
static enum gz_err create_and_lock_target_folder(struct restore_target_folder *t, struct buf *why)
{
    DEFER(folder_list_fini) struct folder_list inside = {0};
    struct stat                                st;
    t->was_created = access(t->path, F_OK) != 0;
    if (folder_make(t->path, FOLDER_MODE) != GZ_OK ||
        file_open(t->path, O_RDONLY | O_DIRECTORY, 0, &t->fd) != GZ_OK || fstat(t->fd, &st) != 0 ||
        folder_list_read(t->path, is_not_dot_or_lost_and_found, &inside) != GZ_OK)
        return refuse_target_folder(t, "无法建立或打开该目录", why);
    if (inside.n > 0 || flock(t->fd, LOCK_EX | LOCK_NB) != 0)
        return refuse_target_folder(t, "目录非空；恢复只写入空目录，主密钥请在恢复之后再放入", why);
    if (st.st_uid != geteuid())
        return refuse_target_folder(
            t, "目录属于另一用户：请以运行进程的用户恢复 (runuser -u guzheng --)", why);
    t->clear_on_exit = true;
    return fchmod(t->fd, FOLDER_MODE) == 0 ? GZ_OK : GZ_IO;
}

/* --- adapting the restored files to their new folder ------------------------------------------ */

/* Replaces the path `old_folder` with `folder` in a restored file. A chain node's CometBFT
 * configuration and systemd units contain that path. */
static enum gz_err rewrite_folder_path_in_file(const char *folder, const char *file_name,
                                               const char *old_folder)
{
    DEFER(buf_fini) struct buf text = {0}, moved = {0};
    char                       path[BACKUP_PATH_SIZE], home[PATH_MAX];
    const size_t               n = strlen(old_folder);
    TRY(path_join(folder, file_name, path, sizeof path));
    const enum gz_err e = file_read(path, SETTINGS_MAX, &text);
    if (e != GZ_OK || n == 0) return e == GZ_MISSING ? GZ_OK : e;
    if (realpath(folder, home) == NULL) return GZ_IO;
    TRY(buf_add_byte(&text, 0));
    for (const char *at = (const char *)text.p; *at != 0;) {
        const bool is_home = strncmp(at, old_folder, n) == 0 && (at[n] == '/' || at[n] == '\n');
        TRY(is_home ? buf_add_str(&moved, home) : buf_add_byte(&moved, (uint8_t)*at));
        at += is_home ? n : 1;
    }
    return file_replace(path, buf_bytes(&moved), FILE_MODE);
}

static enum gz_err rewrite_paths_in_chain_node_config(const char *folder, const json_t *manifest)
{
    static const char *const names[] = {"engine/config/config.toml", "guzheng-node.service",
                                        "guzheng-engine.service"};
    const char              *before = json_string_value(json_object_get(manifest, "home"));
    if (before == NULL) return GZ_MISMATCH;
    for (size_t i = 0; i < COUNT_OF(names); i++)
        TRY(rewrite_folder_path_in_file(folder, names[i], before));
    return GZ_OK;
}

static enum gz_err mark_data_folder_as_restored(const char *folder, const json_t *manifest)
{
    char data[BACKUP_PATH_SIZE];
    TRY(backup_manifest_get_unpacked_path(manifest, folder, "folder", data));
    return comeback_record_backup_restore(data);
}

/* The platform sends no suit while this file exists (app/court/restore_hold.h). */
static enum gz_err mark_platform_as_restored(const char *folder, const json_t *manifest)
{
    char data[BACKUP_PATH_SIZE], parts[BACKUP_PATH_SIZE], marker[BACKUP_PATH_SIZE];
    TRY(backup_manifest_get_unpacked_path(manifest, folder, "folder", data));
    TRY(path_join(data, "parts", parts, sizeof parts));
    TRY(path_join(parts, RESTORED_MARKER, marker, sizeof marker));
    TRY(folder_make(data, FOLDER_MODE));
    TRY(folder_make(parts, FOLDER_MODE));
    return file_replace(marker, BYTES_LIT(""), S_IRUSR | S_IWUSR);
}

/* Saves the backup folder's ID in the restored data. If the backup disk is later not mounted, the
 * server then reports the folder as missing instead of creating an empty folder. */
static enum gz_err save_backup_folder_id_after_restore(const char *folder, const json_t *manifest)
{
    struct backup_state state = {0};
    char                data[BACKUP_PATH_SIZE];
    if (json_object_get(json_object_get(manifest, "stays"), "backup_folder") == NULL) return GZ_OK;
    backup_folder_id_from_manifest(manifest, state.backup_folder_id);
    TRY(backup_manifest_get_unpacked_path(manifest, folder, "folder", data));
    TRY(folder_make(data, FOLDER_MODE));
    return backup_state_write(data, &state);
}

/* Only a node's restore looks outside the folder: a pair keeps that file on its shared storage. */
static enum gz_err await_list_of_submissions(const char *folder, const struct backup_reader *b)
{
    const char *outside = json_member_str(json_object_get(b->manifest, "stays"), "submitted");
    char        path[BACKUP_PATH_SIZE];
    if (backup_manifest_get_unpacked_path(b->manifest, folder, "submitted", path) == GZ_OK)
        return sent_journal_await(path);
    if (b->label.role != BACKUP_NODE || outside[0] == 0) return GZ_OK;
    TRY(path_join(outside[0] == '/' ? "" : folder, outside, path, sizeof path));
    return sent_journal_await(path);
}

static enum gz_err rename_restored_config(const struct restore_target_folder *t,
                                          const json_t                       *manifest)
{
    char        from[BACKUP_PATH_SIZE], to[BACKUP_PATH_SIZE];
    const char *name = json_string_value(json_object_get(manifest, "config"));
    TRY(path_join(t->path, BACKUP_CONFIG_FILE, from, sizeof from));
    TRY(path_join(t->path, name, to, sizeof to));
    TRY(file_system_sync(t->fd));
    TRY(file_rename(from, to));
    return folder_sync(t->path);
}

static enum gz_err prepare_restored_folder_for_startup(const struct restore_target_folder *t,
                                                       const struct backup_reader         *b)
{
    /* Unlock the restored folder, because mark_data_folder_as_restored takes its own lock on it. */
    (void)flock(t->fd, LOCK_UN);
    if (b->label.role == BACKUP_BANK) TRY(mark_data_folder_as_restored(t->path, b->manifest));
    if (b->label.role == BACKUP_COURT) TRY(mark_platform_as_restored(t->path, b->manifest));
    if (b->label.role == BACKUP_NODE) TRY(rewrite_paths_in_chain_node_config(t->path, b->manifest));
    TRY(save_backup_folder_id_after_restore(t->path, b->manifest));
    return await_list_of_submissions(t->path, b);
}

/* --- choosing which backup to restore --------------------------------------------------------- */

static enum gz_err find_base_backup_for_journal(const struct backup_restore_options *o,
                                                const struct unwrap_key *key, const char *folder,
                                                char out[BACKUP_PATH_SIZE])
{
    struct backup_journal_writer_and_start_time origin;
    if (o->journal_folder == NULL) return GZ_MISSING;
    TRY(backup_journal_read_writer_and_start_time(o->journal_folder, key, &origin));
    return backup_find_closest_in_time(folder, origin.owner, origin.began_ms, out);
}

static enum gz_err choose_backup_to_restore(const struct backup_restore_options *o,
                                            const struct unwrap_key             *key,
                                            char out[BACKUP_PATH_SIZE], struct buf *why)
{
    struct stat st;
    if (stat(o->backup_path, &st) != 0 || !S_ISDIR(st.st_mode))
        return path_join("", o->backup_path, out, BACKUP_PATH_SIZE);
    if (find_base_backup_for_journal(o, key, o->backup_path, out) == GZ_OK) return GZ_OK;
    const enum gz_err e = backup_find_newest_of_sole_process(o->backup_path, out);
    if (e != GZ_OK)
        TRY(buf_addf(why, "%s：%s", o->backup_path,
                     e == GZ_CONFLICT ? "其中有多个进程的备份，请给出备份文件"
                                      : "其中没有可读取的备份，请核对路径、挂载与权限"));
    return e;
}

/* Refuses the chosen backup if the journal of later changes continues a different backup in the
 * same folder. Restoring the wrong backup would leave a gap and lose data. */
static enum gz_err refuse_backup_not_matching_journal(const struct backup_restore_options *o,
                                                      const struct unwrap_key             *key,
                                                      const char *file, struct buf *why)
{
    char folder[BACKUP_PATH_SIZE], right[BACKUP_PATH_SIZE];
    (void)snprintf(folder, sizeof folder, "%s", file);
    if (find_base_backup_for_journal(o, key, dirname(folder), right) != GZ_OK) return GZ_OK;
    const char *slash = strrchr(file, '/');
    if (strcmp(strrchr(right, '/') + 1, slash == NULL ? file : slash + 1) == 0) return GZ_OK;
    why->n = 0;
    return refusef(why, GZ_MISMATCH, "%s：备份流水与该备份不衔接 (journal_gap)，请改用 %s", file,
                   right);
}

/* --- replaying the changes that were logged after the backup ---------------------------------- */

/* Reads the restored file backup.mark, which says from where the journal of later changes must be
 * replayed. The file is then deleted, because its secret IDs would let anybody forge journal
 * entries. */
static enum gz_err read_and_delete_journal_range_file(
    const char *folder, struct journal_files_at_backup_start_and_end *out)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[BACKUP_PATH_SIZE];
    *out = (struct journal_files_at_backup_start_and_end){0};
    TRY(path_join(folder, BACKUP_MARK_FILE, path, sizeof path));
    const enum gz_err e = file_read(path, JOURNAL_BACKUP_LINK_TEXT_SIZE, &text);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(backup_journal_file_range_decode(buf_bytes(&text), out));
    return unlink(path) == 0 ? GZ_OK : GZ_IO;
}

static enum gz_err find_restored_db_and_folder_paths(const char *folder, const json_t *manifest,
                                                     struct backup_journal_source_paths *out)
{
    char data[BACKUP_PATH_SIZE];
    static_assert(BACKUP_PATH_SIZE == PATH_MAX, "one has room for the other");
    TRY(backup_manifest_get_unpacked_path(manifest, folder, "database",
                                          out->databases[SIDE_BUSINESS]));
    TRY(backup_manifest_get_unpacked_path(manifest, folder, "identity_database",
                                          out->databases[SIDE_IDENTITY]));
    TRY(backup_manifest_get_unpacked_path(manifest, folder, "vault_folder",
                                          out->data_folders[JOURNAL_VAULT]));
    TRY(backup_manifest_get_unpacked_path(manifest, folder, "identity_folder",
                                          out->data_folders[JOURNAL_IDENTITY_VAULT]));
    TRY(backup_manifest_get_unpacked_path(manifest, folder, "folder", data));
    return path_join(data, "handed-in", out->data_folders[JOURNAL_UPLOADS], PATH_MAX);
}

/* Reads the version of the master keys from the restored database. Replaying changes made after the
 * backup may have raised that version, because destroying a loan replaces the master keys. */
static enum gz_err read_master_key_generation(const char *database, struct restored_backup *r,
                                              struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    struct vault_state         state;
    TRY((r->backup.label.role == BACKUP_COURT ? db_open_court : db_open)(database, &db, why));
    TRY(vault_state_get(db, SIDE_BUSINESS, &state));
    r->key_generation = state.generation;
    return GZ_OK;
}

static enum gz_err reset_journal_state_in_restored_folder(const struct backup_restore_options *o,
                                                          const struct restored_backup        *r)
{
    char database[BACKUP_PATH_SIZE];
    TRY(backup_manifest_get_unpacked_path(r->backup.manifest, o->target_folder, "database",
                                          database));
    return backup_journal_force_fresh_start(database);
}

static enum gz_err replay_backup_journal_after_unpack(const struct backup_restore_options *o,
                                                      const struct unwrap_key             *key,
                                                      struct restored_backup *r, struct buf *why)
{
    struct backup_journal_source_paths   paths;
    struct backup_journal_replay_result  laid = {0};
    struct backup_journal_replay_options l = {
        .folder = o->journal_folder, .key = key, .paths = &paths, .gap_policy = o->gap_rule};
    l.is_postgres = backup_manifest_postgres_info(r->backup.manifest) != NULL;
    TRY(read_and_delete_journal_range_file(o->target_folder, &l.backup_bounds));
    r->has_journal = l.backup_bounds.first.number != 0;
    r->key_generation = r->backup.label.generation;
    if (o->journal_folder == NULL)
        return r->has_journal && o->abandons_journal ? reset_journal_state_in_restored_folder(o, r)
                                                     : GZ_OK;
    if (!r->has_journal) {
        TRY(refuse_backup_not_matching_journal(o, key, r->file, why));
        return refusef(why, GZ_MISSING, "%s：备份时未配置备份流水，请去掉 --journal", r->file);
    }
    TRY(find_restored_db_and_folder_paths(o->target_folder, r->backup.manifest, &paths));
    const enum gz_err e = backup_journal_replay(&l, &laid, why);
    if (laid.is_unrelated_to_backup) TRY(refuse_backup_not_matching_journal(o, key, r->file, why));
    TRY(e);
    if (laid.is_unrelated_to_backup) TRY(reset_journal_state_in_restored_folder(o, r));
    TRY(buf_add(&r->journal_report, buf_bytes(why)));
    why->n = 0;
    TRY(backup_journal_describe_replay(&laid, &r->journal_report));
    if (!l.is_postgres) return read_master_key_generation(paths.databases[SIDE_BUSINESS], r, why);
    if (!laid.has_gap) return GZ_OK;
    return buf_add_str(&r->journal_report,
                       "数据库中缺口之后的记录可能缺少原件：guzheng fsck --config 逐条列出\n");
}

static enum gz_err remove_unpacked_postgres_data(const struct backup_restore_options *o,
                                                 const json_t *manifest, struct buf *why)
{
    char path[BACKUP_PATH_SIZE];
    TRY(path_join(o->target_folder, BACKUP_CLUSTER_FOLDER, path, sizeof path));
    if (backup_manifest_postgres_info(manifest) != NULL) return folder_remove(path);
    return refusef(why, GZ_MALFORMED, "%s：不是 PostgreSQL 上的备份，请去掉 --files-only",
                   o->backup_path);
}

/* Refuses a backup made before a loan's data was destroyed, since restoring it would bring that
 * data back. Every destruction raises the master keys' version, so the backup's version is compared
 * with the version in the key escrow file. That file is checked wherever it may be, including the
 * configured journal folder even if the operator did not name it. */
static enum gz_err check_no_loan_destroyed_since(const struct backup_restore_options *o,
                                                 const struct restored_backup *r, struct buf *why)
{
    const json_t *stays = json_object_get(r->backup.manifest, "stays");
    const char   *configured = json_string_value(json_object_get(stays, "journal_folder"));
    char          path[BACKUP_PATH_SIZE];
    if (r->key_generation == 0) return GZ_OK;
    if (o->journal_folder != NULL)
        TRY(escrow_file_check_key_generation(o->journal_folder, r->key_generation, why));
    if (o->custodian_folder != NULL && !keeper_file_is_in(o->custodian_folder))
        return refusef(why, GZ_MISSING, "%s：其中缺少 " KEEPER_FILE "，请核对 --keys-from 与挂载",
                       o->custodian_folder);
    if (o->custodian_folder != NULL)
        TRY(escrow_file_check_key_generation(o->custodian_folder, r->key_generation, why));
    if (configured == NULL) return GZ_OK;
    TRY(path_join(configured[0] == '/' ? "" : o->target_folder, configured, path, sizeof path));
    return escrow_file_check_key_generation(path, r->key_generation, why);
}

/* --- the escrow file of a bank alone ---------------------------------------------------------- */

struct escrow_beside_backup {
    struct buf file; /* Empty if there is none that the restore's key opens. */
    uint64_t   generation;
};

static void escrow_beside_backup_fini(struct escrow_beside_backup *e)
{
    buf_fini(&e->file);
}

static void read_escrow_beside_backup(const struct backup_restore_options *o, const char *backup,
                                      const struct unwrap_key     *key,
                                      struct escrow_beside_backup *out)
{
    char path[BACKUP_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s", backup);
    const char *folder = o->custodian_folder != NULL ? o->custodian_folder : dirname(path);
    if (!keeper_file_read(folder, key, &out->file, &out->generation)) out->file.n = 0;
}

/* An older release's backup has no escrow file of its own. A newer file beside the backup has the
 * keys that a replayed journal needs, or else shows that a loan was destroyed since. */
static enum gz_err lay_escrow_file(const char *folder, const struct escrow_beside_backup *beside,
                                   const struct restored_backup *r, struct buf *why)
{
    char path[BACKUP_PATH_SIZE];
    if (beside->file.n == 0) return GZ_OK;
    if (keeper_file_is_in(folder) && beside->generation <= r->backup.label.generation) return GZ_OK;
    TRY(path_join(folder, KEEPER_FILE, path, sizeof path));
    TRY(file_replace(path, buf_bytes(&beside->file), FILE_MODE));
    return escrow_file_check_key_generation(folder, r->key_generation, why);
}

/* --- running the whole restore ---------------------------------------------------------------- */

static enum gz_err open_backup_private_key(const char *path, struct unwrap_key **out,
                                           struct buf *why)
{
    const enum gz_err e = unwrap_key_open(path, out);
    if (e == GZ_OK) return GZ_OK;
    return refusef(why, e, "%s：%s", path,
                   e == GZ_MALFORMED ? "不是 guzheng keygen --purpose backup 写出的私钥"
                                     : "私钥文件不存在，或无权读取");
}

static enum gz_err check_expected_checksum(const struct backup_restore_options *o,
                                           const struct backup_content_summary *sums,
                                           struct buf                          *why)
{
    char sum[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(sums->checksum_list_hash.b), sum);
    if (o->expected_checksum == NULL || strcasecmp(o->expected_checksum, sum) == 0) return GZ_OK;
    return refusef(why, GZ_MISMATCH, "%s：清单摘要是 %s，与 --sum 不同：不是待恢复的备份",
                   o->backup_path, sum);
}

void restored_backup_fini(struct restored_backup *r)
{
    backup_reader_fini(&r->backup);
    buf_fini(&r->journal_report);
}

enum gz_err restore_backup(const struct backup_restore_options *o, struct restored_backup *out,
                           struct buf *why)
{
    DEFER(unwrap_key_close) struct unwrap_key                     *key = NULL;
    DEFER(restore_target_folder_fini) struct restore_target_folder t = {.path = o->target_folder,
                                                                        .fd = -1};
    DEFER(escrow_beside_backup_fini) struct escrow_beside_backup   beside = {0};
    const _Atomic bool                                             never = false;
    TRY(open_backup_private_key(o->private_key_path, &key, why));
    TRY(choose_backup_to_restore(o, key, out->file, why));
    TRY(backup_reader_read_label(&out->backup, out->file, why));
    TRY(backup_reader_unlock(&out->backup, &(struct envelope_decryption_key){.key = key}, why));
    if (out->backup.label.role == BACKUP_BANK)
        read_escrow_beside_backup(o, out->file, key, &beside);
    if (o->before_writing != NULL) TRY(o->before_writing());
    TRY(create_and_lock_target_folder(&t, why));
    TRY(backup_reader_unpack(&out->backup, o->target_folder, &never, why));
    TRY(check_expected_checksum(o, &out->backup.content, why));
    if (o->is_files_only) TRY(remove_unpacked_postgres_data(o, out->backup.manifest, why));
    TRY(replay_backup_journal_after_unpack(o, key, out, why));
    if (!o->is_files_only) {
        /* Check for loans destroyed since the backup only when the database is restored, because
         * only the database holds the loans' encryption keys. */
        if (backup_manifest_postgres_info(out->backup.manifest) != NULL)
            TRY(restore_postgres_data(o, out, why));
        TRY(check_no_loan_destroyed_since(o, out, why));
        TRY(lay_escrow_file(t.path, &beside, out, why));
    }
    enum gz_err e = prepare_restored_folder_for_startup(&t, &out->backup);
    if (e == GZ_OK && o->finish != NULL) TRY(o->finish(o->ctx, out, key, why));
    if (e == GZ_OK) e = rename_restored_config(&t, out->backup.manifest);
    if (e != GZ_OK) TRY(buf_addf(why, "写入 %s 时出错：请检查磁盘", o->target_folder));
    t.clear_on_exit = e != GZ_OK;
    return e;
}
