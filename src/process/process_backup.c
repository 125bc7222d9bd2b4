#include "process/process_backup.h"

#include <stdio.h>

#include "app/litigation/settings/suit_settings.h"
#include "app/operation/backup_file_plan.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/sdf_key.h"
#include "process/backup_config.h"
#include "process/pair_config.h"
#include "process/process_store.h"
#include "vault/keeper_file.h"

struct backup_label process_build_backup_label(enum backed_up_process_type   role,
                                               const struct config          *c,
                                               const struct process_genesis *g)
{
    struct backup_label l = {.role = role};
    (void)snprintf(l.organisation, sizeof l.organisation, "%s", config_text(c, "organisation"));
    memcpy(l.genesis, g->hash, sizeof l.genesis);
    return l;
}

/* --- what a restored process reads when it starts --------------------------------------------- */

struct unpacked_backup {
    const json_t          *manifest;
    const char            *folder, *organisation;
    struct process_genesis genesis;
    struct buf            *why;
};

static enum gz_err refuse_unpacked_file(const struct unpacked_backup *b, const char *path)
{
    return refusef(
        b->why, GZ_CORRUPT,
        "其中的 %s 不可用，恢复后无法启动：请修复本机的该文件（可取自较早的备份），再重新备份",
        strrchr(path, '/') + 1);
}

/* A key in a device needs files that no backup has. */
static enum gz_err check_unpacked_key(const struct unpacked_backup *b, const char *setting,
                                      enum key_purpose purpose, bool must_be_registered)
{
    enum { KEY_FILE_MAX = 16 * 1024 };
    DEFER(wiped_buf_fini) struct buf  text = {0};
    DEFER(signer_free) struct signer *signer = NULL;
    const struct genesis             *g = &b->genesis.genesis;
    char                              path[BACKUP_PATH_SIZE];
    TRY(backup_manifest_get_unpacked_path(b->manifest, b->folder, setting, path));
    TRY(buf_reserve(&text, KEY_FILE_MAX));
    if (file_read(path, KEY_FILE_MAX, &text) == GZ_OK && sdf_key_is_text(buf_bytes(&text)))
        return GZ_OK;
    const struct bytes name = purpose == KEY_LOG ? g->origin : bytes_str(b->organisation);
    if (signer_open(path, g->suite, purpose, name, &signer) != GZ_OK ||
        (must_be_registered && !process_is_registered(g, signer_key(signer))))
        return refuse_unpacked_file(b, path);
    return GZ_OK;
}

static enum gz_err check_unpacked_suit_settings(const struct unpacked_backup *b)
{
    DEFER(json_unref) json_t  *settings = NULL;
    DEFER(buf_fini) struct buf unheard = {0};
    char                       path[BACKUP_PATH_SIZE];
    if (backup_manifest_get_unpacked_path(b->manifest, b->folder, "suits", path) != GZ_OK)
        return GZ_OK;
    return suit_settings_read(path, &settings, &unheard) == GZ_OK ? GZ_OK
                                                                  : refuse_unpacked_file(b, path);
}

static void unpacked_backup_fini(struct unpacked_backup *b)
{
    process_genesis_fini(&b->genesis);
}

/* The running process read these files when it started. They may have been damaged since. */
static enum gz_err check_files_of_start(const struct process_to_back_up *s, const json_t *manifest,
                                        const char *folder, struct buf *why)
{
    DEFER(unpacked_backup_fini) struct unpacked_backup b = {manifest, folder, s->label.organisation,
                                                            .why = why};
    const bool                                         is_bank = s->label.role == BACKUP_BANK;
    const bool  is_on_chain = config_text(s->config, "node_url")[0] != 0;
    const char *unheard;
    char        path[BACKUP_PATH_SIZE];
    TRY(backup_manifest_get_unpacked_path(manifest, folder, "genesis", path));
    if (process_load_genesis(path, &b.genesis, &unheard) != GZ_OK)
        return refuse_unpacked_file(&b, path);
    TRY(check_unpacked_key(&b, "submission_key", KEY_SUBMISSION, !is_on_chain));
    TRY(check_unpacked_key(&b, "receipt_key", KEY_RECEIPT, is_bank));
    if (!is_bank) return check_unpacked_key(&b, "http_key", KEY_HTTP, false);
    if (!is_on_chain) TRY(check_unpacked_key(&b, "log_key", KEY_LOG, true));
    return check_unpacked_suit_settings(&b);
}

/* --- the jobs --------------------------------------------------------------------------------- */

enum gz_err process_backup_open(struct process_backup *p, enum backed_up_process_type role,
                                const struct config *c, const struct process_genesis *g,
                                const struct bank *bank)
{
    DEFER(buf_fini) struct buf why = {0};
    struct vault_options       vaults[SIDES];
    struct backup_settings     settings;
    TRY(process_say(backed_up_process_type_name(role),
                    "备份的设置 (backup_keys, backup_folder, backup_at)",
                    backup_read_settings(c, &settings, &why), &why));
    process_vault_options(c, vaults);
    settings.decryption_public_keys.vault = bank->vault;
    const struct backup_runner_options o = {
        .source = {.label = process_build_backup_label(role, c, g),
                   .config = c,
                   .readers = settings.decryption_public_keys,
                   .signer = bank->receipt_signer,
                   .bank = bank,
                   .carries_master_keys = role == BACKUP_BANK && keepers_are_named(bank->keepers) &&
                                          process_is_set(c, "keeper_file_with_backups")},
        .check_options = {.master_key_sources = {vaults[SIDE_BUSINESS].master,
                                                 vaults[SIDE_IDENTITY].master},
                          .objects = vaults[SIDE_BUSINESS].objects,
                          .genesis = buf_bytes(&g->wire),
                          .earlier_policies = buf_bytes(&g->earlier),
                          .check_files_of_start = check_files_of_start},
        .data_folder = pair_state_folder(c),
        .backup_folder = config_text(c, "backup_folder"),
        .keep_count = (unsigned)config_integer(c, "backup_keep"),
        .daily_minute = settings.start_minute_of_day};
    TRY(process_say(backed_up_process_type_name(role), "数据目录 (folder)",
                    backup_runner_open(&o, &p->desk), &why));
    if (o.source.readers.keys_n > 0) TRY(JOB_OPEN(backup_job, bank, &p->job, p->desk));
    if (!backup_runner_is_watched(&o.source)) return GZ_OK;
    return JOB_OPEN(backup_probe_job, bank, &p->probe, p->desk);
}

void process_backup_stop(struct process_backup *p)
{
    if (p->desk != NULL) backup_runner_stop(p->desk);
}

void process_backup_close(struct process_backup *p)
{
    process_backup_stop(p);
    job_close(&p->probe);
    job_close(&p->job);
    backup_runner_close(&p->desk);
}
