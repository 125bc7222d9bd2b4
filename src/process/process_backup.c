#include "process/process_backup.h"

#include <stdio.h>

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
                          .earlier_policies = buf_bytes(&g->earlier)},
        .data_folder = pair_state_folder(c),
        .backup_folder = config_text(c, "backup_folder"),
        .keep_count = (unsigned)config_integer(c, "backup_keep"),
        .daily_minute = settings.start_minute_of_day};
    TRY(process_say(backed_up_process_type_name(role), "数据目录 (folder)",
                    backup_runner_open(&o, &p->desk), &why));
    if (settings.decryption_public_keys.keys_n == 0) return GZ_OK;
    TRY(JOB_OPEN(backup_job, bank, &p->job, p->desk));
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
