#include "app/operation/checked_backup.h"

#include <stdio.h>
#include <unistd.h>

#include "app/operation/backup_labels_and_file_names.h"
#include "app/operation/backup_status_file.h"
#include "host/file.h"
#include "host/host.h"

int64_t checked_backup_begun_ms(const struct bank *bank, const char *state_folder,
                                const char *backup_folder)
{
    struct backup_state state;
    char                name[BACKUP_NAME_SIZE], path[BACKUP_PATH_SIZE];
    backup_state_read(state_folder, &state);
    struct backup_label label = {BACKUP_BANK, .made_ms = state.tested_backup_made_ms};
    /* A backup that a wrong clock has dated ahead lacks the records that came after it. */
    if (state.is_damaged || label.made_ms > time_to_ms(clock_now())) return 0;
    if (backup_folder[0] == 0) return label.made_ms;
    (void)snprintf(label.organisation, sizeof label.organisation, "%.*s", (int)bank->organisation.n,
                   (const char *)bank->organisation.p);
    backup_file_name(&label, name);
    const bool is_there =
        path_join(backup_folder, name, path, sizeof path) == GZ_OK && access(path, F_OK) == 0;
    return is_there ? label.made_ms : 0;
}
