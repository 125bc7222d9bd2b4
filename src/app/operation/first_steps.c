#include "app/operation/first_steps.h"

#include <stdlib.h>

#include "app/litigation/settings/lacking_settings.h"
#include "app/operation/backup_status_file.h"
#include "app/settings_rows.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "store/operation/first_loan.h"

void first_steps_fini(struct first_steps *s)
{
    buf_fini(&s->lacking_settings);
}

static int is_private_key_file(const struct dirent *d)
{
    return bytes_ends(bytes_str(d->d_name), BYTES_LIT(".pem"));
}

static enum gz_err find_recovery_keys(const char *data_folder, char out[BACKUP_PATH_SIZE])
{
    DEFER(folder_list_fini) struct folder_list keys = {0};
    TRY(path_join(data_folder, RECOVERY_KEYS_FOLDER, out, BACKUP_PATH_SIZE));
    const enum gz_err e = folder_list_read(out, is_private_key_file, &keys);
    if (e != GZ_MISSING) TRY(e);
    if (keys.n <= 0) out[0] = 0;
    return GZ_OK;
}

enum gz_err first_steps_read(const struct bank *bank, const json_t *settings,
                             const char *backup_folder, struct first_steps *out)
{
    struct backup_state backups;
    backup_state_read(bank->folder, &backups);
    /* A backup that was made elsewhere has no escrow file beside it, and nobody copies it away. */
    out->backup_s = backup_folder[0] == 0 ? backups.made_s : backups.folder_backup_s;
    if (backups.is_backup_folder_gone) out->backup_s = 0;
    out->is_backup_on_data_disk = backups.is_on_data_disk;
    if (!backups.is_on_data_disk || realpath(backup_folder, out->backup_folder) == NULL)
        TRY(path_join("", backup_folder, out->backup_folder, sizeof out->backup_folder));
    TRY(find_recovery_keys(bank->folder, out->recovery_keys));
    TRY(lacking_settings_describe(settings, &out->lacking_settings));
    out->has_hotline = settings_bank_hotline(settings).n > 0;
    DB_SESSION(db, bank->pool);
    return first_loan_received_ms(db, &out->first_loan_ms);
}

/* A process makes a backup as soon as it starts. That one is empty, and so does not count. */
static bool has_backup_with_loans(const struct first_steps *s)
{
    return s->first_loan_ms != 0 && s->backup_s * 1000 > s->first_loan_ms;
}

bool first_steps_is_open(const struct first_steps *s, enum first_step step)
{
    switch (step) {
    case FIRST_STEP_SETTINGS: return s->lacking_settings.n > 0;
    case FIRST_STEP_HOTLINE: return !s->has_hotline;
    case FIRST_STEP_IMPORT: return s->first_loan_ms == 0;
    case FIRST_STEP_BACKUP: return !has_backup_with_loans(s);
    case FIRST_STEP_RECOVERY_KEYS: return s->recovery_keys[0] != 0;
    case FIRST_STEPS: break;
    }
    return false;
}
