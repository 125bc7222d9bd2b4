#include "app/operation/first_steps.h"

#include <stdlib.h>

#include "app/litigation/settings/lacking_settings.h"
#include "app/settings_rows.h"
#include "compliance/metric_alarm_thresholds.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "store/operation/first_loan.h"

enum { COPY_EVERY_S = 7 * 24 * 3600 };

void first_steps_fini(struct first_steps *s)
{
    buf_fini(&s->lacking_settings);
}

static bool has_backup_alarm(const struct alarm_list *list, const char *subject)
{
    for (const struct alarm *a = list->alarms; a < list->alarms + list->n; a++)
        if (a->code == ALARM_BACKUP_OLD && a->cause != ALARM_NONE &&
            strcmp(a->subject, subject) == 0)
            return true;
    return false;
}

static bool is_backup_overdue(const struct backup_state *s)
{
    const int64_t since_s = s->folder_backup_s != 0 ? s->folder_backup_s : s->first_start_s;
    return since_s != 0 &&
           metric_alarm_level_of(METRIC_BACKUP_AGE, clock_now().s - since_s) != ALARM_NONE;
}

static enum gz_err find_backup_trouble(const struct backup_state *s, enum backup_trouble *out)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    TRY(alarm_list_init(&list));
    if (s->is_backup_folder_gone) *out = BACKUP_TROUBLE_FOLDER_GONE;
    else if (has_backup_alarm(&list, "not_made")) *out = BACKUP_TROUBLE_NOT_MADE;
    else if (s->is_damaged || has_backup_alarm(&list, "not_checked"))
        *out = BACKUP_TROUBLE_NOT_CHECKED;
    else *out = is_backup_overdue(s) ? BACKUP_TROUBLE_OVERDUE : BACKUP_TROUBLE_NONE;
    return GZ_OK;
}

enum gz_err first_steps_read(const struct backup_runner *runner, const json_t *settings,
                             const char *backup_folder, struct first_steps *out)
{
    const struct bank  *bank = backup_runner_get_backup_source(runner).bank;
    struct backup_state backups;
    backup_state_read(bank->folder, &backups);
    /* A backup that was made elsewhere is neither tested nor offered for download. */
    out->backup_s = backup_folder[0] == 0 ? backups.made_s : backups.folder_backup_s;
    if (backups.is_backup_folder_gone) out->backup_s = 0;
    out->is_backup_on_data_disk = backups.is_on_data_disk;
    out->backup_generation = backups.folder_backup_generation;
    out->copy = backup_copy_read(bank->folder);
    if (backup_folder[0] != 0) TRY(find_backup_trouble(&backups, &out->backup_trouble));
    else if (backups.made_s == 0 && is_backup_overdue(&backups))
        out->backup_trouble = BACKUP_TROUBLE_NOT_CONFIGURED;
    if (!backups.is_on_data_disk || realpath(backup_folder, out->backup_folder) == NULL)
        TRY(path_join("", backup_folder, out->backup_folder, sizeof out->backup_folder));
    out->recovery = backup_runner_recovery_state(runner);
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
    case FIRST_STEP_RECOVERY_KEYS: return s->recovery != RECOVERY_KEPT;
    case FIRST_STEPS: break;
    }
    return false;
}

bool first_steps_has_void_copy(const struct first_steps *s)
{
    return s->copy.made_s != 0 && s->copy.generation < s->backup_generation;
}

bool first_steps_needs_copy(const struct first_steps *s, struct time now)
{
    if (!s->is_backup_on_data_disk || !has_backup_with_loans(s)) return false;
    const bool copy_has_loans = s->copy.made_s * 1000 > s->first_loan_ms;
    return !copy_has_loans || now.s - s->copy.made_s >= COPY_EVERY_S;
}
