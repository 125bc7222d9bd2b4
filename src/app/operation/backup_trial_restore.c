#include "app/operation/backup_trial_restore.h"

#include <libgen.h>
#include <stdio.h>
#include <sys/stat.h>

#include "app/evidence/check_store.h"
#include "app/operation/backup_reader.h"
#include "app/operation/backup_file_plan.h"
#include "app/operation/temporary_postgres.h"
#include "app/record/issue_certificate.h"
#include "base/refusal.h"
#include "host/disk_room.h"
#include "host/error_text.h"
#include "host/file.h"
#include "log/log_fsck.h"
#include "vault/keeper_file_copy.h"

enum { FOLDER_MODE = 0700 };

/* A backup that was restored for a test, with the parts of it that have been opened so far. */
struct trial_restore {
    const struct backup_test_options *options;
    const char                       *folder;
    struct backup_reader              backup;
    struct temporary_postgres         server; /* only for a PostgreSQL backup */
    struct db                        *db;
    struct catalog                   *catalog;
    struct bank                       bank;
    struct buf error_text; /* error messages from opening and checking the restored data */
};

static void trial_restore_fini(struct trial_restore *r)
{
    log_service_close(&r->bank.log);
    catalog_close(&r->catalog);
    vault_close(&r->bank.identity);
    vault_close(&r->bank.vault);
    db_close(&r->db);
    temporary_postgres_close(&r->server);
    buf_fini(&r->error_text);
    backup_reader_fini(&r->backup);
    (void)!folder_remove(r->folder);
}

static enum gz_err get_unpacked_path_of_setting(const struct trial_restore *r, const char *setting,
                                                char out[BACKUP_PATH_SIZE])
{
    return backup_manifest_get_unpacked_path(r->backup.manifest, r->folder, setting, out);
}

/* --- opening the restored backup -------------------------------------------------------------- */

static enum gz_err unlock_backup(struct trial_restore *r, struct buf *why)
{
    const struct process_to_back_up       *s = r->options->source;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(s->bank->gate);
    const char                            *reason = NULL;
    uint64_t                               generation = 0;
    TRY(backup_read_master_key_generation(s->bank, &generation));
    if (!backup_labels_are_of_same_process(&r->backup.label, &s->label))
        reason = "不是本机构在这个账本上的备份";
    else if (r->backup.label.generation < generation)
        reason = "此后更换过主密钥（如销毁贷款），该备份已作废 (backup_void)："
                 "请立即运行 guzheng backup";
    if (reason == NULL)
        return backup_reader_unlock(
            &r->backup, &(struct envelope_decryption_key){.vault = s->bank->vault}, why);
    return refusef(why, GZ_DENIED, "%s：%s", r->backup.path, reason);
}

/* Refuses a backup test that would fill the server's data disk, because the server would then stop
 * accepting records. */
static enum gz_err check_scratch_space(const struct trial_restore *r, struct buf *why)
{
    struct stat st;
    if (fstat(r->backup.fd, &st) != 0 || !disk_would_be_full(r->folder, (uint64_t)st.st_size))
        return GZ_OK;
    return refusef(why, GZ_LIMIT,
                   "%s 的磁盘如再存放该备份（%llu MiB）将导致停止受理，未作检验：请扩容", r->folder,
                   (unsigned long long)st.st_size >> 20);
}

static enum gz_err open_database_files(struct trial_restore *r)
{
    char path[BACKUP_PATH_SIZE];
    TRY(get_unpacked_path_of_setting(r, "database", path));
    TRY((r->backup.label.role == BACKUP_COURT ? db_open_court : db_open)(path, &r->db,
                                                                         &r->error_text));
    TRY(get_unpacked_path_of_setting(r, "identity_database", path));
    return db_join_identity(r->db, path, &r->error_text);
}

static enum gz_err open_restored_postgres(struct trial_restore *r)
{
    TRY(temporary_postgres_start(&r->server, &r->backup, r->folder, r->options->source->is_stopping,
                                 &r->error_text));
    return temporary_postgres_connect(&r->server, DB_MIGRATE, &r->db, &r->error_text);
}

static enum gz_err open_restored_databases(struct trial_restore *r)
{
    TRY(backup_manifest_postgres_info(r->backup.manifest) != NULL ? open_restored_postgres(r)
                                                                  : open_database_files(r));
    db_read_until(r->db, r->options->source->is_stopping);
    return db_check(r->db, &r->error_text);
}

/* Opens the restored store of encrypted files. It uses the master key files, as a restored process
 * would, and not the keys in memory. */
static enum gz_err open_restored_vault(struct trial_restore *r, enum vault_side side,
                                       struct vault **out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(r->options->source->bank->gate);
    char                                   folder[BACKUP_PATH_SIZE];
    struct vault_state                     state;
    TRY(get_unpacked_path_of_setting(r, side == SIDE_IDENTITY ? "identity_folder" : "vault_folder",
                                     folder));
    TRY(vault_state_get(r->db, side, &state));
    struct vault_options o = {
        .folder = folder, .master = r->options->master_key_sources[side], .only_looks = true};
    /* Use the object store only if the backup says that it was in use. Otherwise the backup itself
     * must contain all evidence files. */
    if (object_store_is_marked(folder)) o.objects = r->options->objects;
    TRY(object_store_check(&o.objects, folder, &r->error_text));
    return vault_open(&o, &state, out, &r->error_text);
}

static enum gz_err open_catalog_of_record_types(struct trial_restore *r)
{
    char kinds[BACKUP_PATH_SIZE], mappings[BACKUP_PATH_SIZE];
    if (r->backup.label.role == BACKUP_COURT)
        return catalog_open_built_in(&r->catalog, &r->error_text);
    TRY(get_unpacked_path_of_setting(r, "kinds", kinds));
    TRY(get_unpacked_path_of_setting(r, "mappings", mappings));
    return catalog_open(kinds, mappings, &r->catalog, &r->error_text);
}

/* Opens and checks the restored evidence log. The first opening rebuilds the log's derived files
 * from its stored submissions, as a normal start would. */
static enum gz_err open_restored_evidence_log(struct trial_restore      *r,
                                              struct backup_test_result *out)
{
    char            data[BACKUP_PATH_SIZE], folder[BACKUP_PATH_SIZE];
    struct log_fsck found;
    const bool      is_mirror = log_service_is_mirror(r->options->source->bank->log);
    TRY(get_unpacked_path_of_setting(r, "folder", data));
    TRY(path_join(data, r->backup.label.role == BACKUP_COURT ? "mirror" : "log", folder,
                  sizeof folder));
    const struct log_options o = {.folder = folder,
                                  .genesis = r->options->genesis,
                                  .earlier = r->options->earlier_policies,
                                  .node_url = is_mirror ? "none" : NULL,
                                  .only_reads = true};
    TRY(log_service_open(&o, &r->bank.log, &r->error_text));
    log_service_close(&r->bank.log);
    TRY(log_fsck(folder, o.genesis, LOG_FSCK_LOG, &found, &r->error_text));
    out->log_entries = found.size;
    return log_service_open(&o, &r->bank.log, &r->error_text);
}

/* --- checking the restored data --------------------------------------------------------------- */

static void describe_first_damage_found(void *ctx, const struct found_in_store *f)
{
    struct buf *detail = ctx;
    if (detail->n > 0 || !store_finding_is_damage(f->what)) return;
    (void)!buf_addf(detail, "%s %s", f->head == NULL ? "" : f->head->uuid,
                    store_finding_what(f->what));
}

static enum gz_err check_restored_records(struct trial_restore *r, struct backup_test_result *out)
{
    const struct store_listener listener = {.ctx = &r->error_text,
                                            .found = describe_first_damage_found};
    struct store_check          counts = {0};
    TRY(check_store(&r->bank, r->db, &listener, &counts));
    out->records = counts.records;
    out->originals = counts.originals;
    if (counts.damaged == 0) return GZ_OK;
    return refusef(&r->error_text, GZ_CORRUPT, "；共 %llu 条损坏",
                   (unsigned long long)counts.damaged);
}

/* Issues and verifies a record's certificate. *is_valid stays false, without an error, for a record
 * that is not yet on the chain or was destroyed. */
static enum gz_err verify_restored_record_certificate(struct trial_restore *r, int64_t id,
                                                      bool *is_valid)
{
    DEFER(record_fini) struct record                         head = {0};
    DEFER(issued_certificate_fini) struct issued_certificate issued = {0};
    const char                                              *unheard = "";
    enum gz_err                                              e = record_get_head(r->db, id, &head);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    e = issue_certificate(&r->bank, r->db, bytes_str(head.uuid),
                          &(struct certificate_choice){.all = true}, &issued, &unheard);
    *is_valid = e == GZ_OK;
    if (e == GZ_OK || e == GZ_ERASED || (e == GZ_BUSY && head.published_ms == 0)) return GZ_OK;
    return refusef(&r->error_text, GZ_CORRUPT, "%s 的证书无法出具，或核验不通过", head.uuid);
}

/* Splits the records into BACKUP_CERTIFICATES equal ranges, and verifies the first available
 * certificate from the start of each. */
static enum gz_err verify_sample_of_certificates(struct trial_restore      *r,
                                                 struct backup_test_result *out)
{
    int64_t last = 0;
    TRY(record_last_id(r->db, &last));
    for (int64_t id = 1; id <= last && out->certificates < BACKUP_CERTIFICATES; id++) {
        bool is_valid = false;
        TRY(verify_restored_record_certificate(r, id, &is_valid));
        out->certificates += is_valid;
        const int64_t step = (int64_t)out->certificates * last / BACKUP_CERTIFICATES;
        if (step > id) id = step;
    }
    return GZ_OK;
}

static bool does_each_recovery_key_restore(const struct trial_restore *r)
{
    const struct keepers  *keepers = r->options->source->bank->keepers;
    struct envelope_header head;
    return envelope_read_header(r->backup.fd, BACKUP_KIND, &head) == GZ_OK &&
           keepers_are_among(keepers, head.keys, head.keys_n) &&
           keepers_open_file(keepers, r->folder);
}

/* The test opens the data with this machine's master keys, which are lost with its disk. */
static enum gz_err check_master_keys_survive(struct trial_restore          *r,
                                             struct backup_content_summary *out)
{
    char path[BACKUP_PATH_SIZE];
    out->has_master_keys = keeper_file_fits(r->folder, r->db);
    if (!r->options->source->carries_master_keys) return GZ_OK;
    out->needs_escrow_file = !out->has_master_keys;
    out->needs_other_key = out->has_master_keys && !does_each_recovery_key_restore(r);
    (void)snprintf(path, sizeof path, "%s", r->backup.path);
    if (!out->needs_escrow_file || keeper_file_fits(dirname(path), r->db)) return GZ_OK;
    return refuse(&r->error_text, GZ_MISSING,
                  "它不含主密钥，同一目录中也没有可用的 " KEEPER_FILE
                  "，磁盘损坏后无法恢复：请重新备份");
}

static enum gz_err check_restored_backup(struct trial_restore *r, struct backup_test_result *out)
{
    const struct bank *live = r->options->source->bank;
    TRY(open_restored_databases(r));
    TRY(check_master_keys_survive(r, &out->content));
    TRY(r->options->check_files_of_start(r->options->source, r->backup.manifest, r->folder,
                                         &r->error_text));
    TRY(open_catalog_of_record_types(r));
    r->bank = (struct bank){.suite = live->suite,
                            .organisation = live->organisation,
                            .origin = live->origin,
                            .policy = live->policy,
                            .catalog = r->catalog};
    TRY(open_restored_vault(r, SIDE_BUSINESS, &r->bank.vault));
    TRY(open_restored_vault(r, SIDE_IDENTITY, &r->bank.identity));
    TRY(open_restored_evidence_log(r, out));
    TRY(check_restored_records(r, out));
    return verify_sample_of_certificates(r, out);
}

enum gz_err backup_test_by_trial_restore(const struct backup_test_options *t, const char *path,
                                         const char *scratch, struct backup_test_result *out,
                                         struct buf *why)
{
    DEFER(trial_restore_fini) struct trial_restore r = {.options = t,
                                                        .folder = scratch,
                                                        .backup = BACKUP_READER_NONE,
                                                        .server = TEMPORARY_POSTGRES_NONE};
    TRY(backup_reader_read_label(&r.backup, path, why));
    TRY(unlock_backup(&r, why));
    if (folder_remove(scratch) != GZ_OK || folder_make(scratch, FOLDER_MODE) != GZ_OK)
        return refusef(why, GZ_IO, "无法建立临时目录 %s", scratch);
    TRY(check_scratch_space(&r, why));
    TRY(backup_reader_unpack(&r.backup, scratch, t->source->is_stopping, why));
    struct backup_test_result found = {.label = r.backup.label, .content = r.backup.content};
    const enum gz_err         e = check_restored_backup(&r, &found);
    if (e == GZ_OK) *out = found;
    if (e == GZ_OK) return GZ_OK;
    if (r.error_text.n == 0) TRY(buf_add_str(&r.error_text, error_text(e)));
    TRY(buf_addf(why, "%s：可解密，但恢复出的内容未通过核查：%.*s", path,
                 (int)bytes_find(buf_bytes(&r.error_text), '\n'), (const char *)r.error_text.p));
    return e == GZ_BUSY || e == GZ_IO || e == GZ_MEMORY ? e : GZ_CORRUPT;
}
