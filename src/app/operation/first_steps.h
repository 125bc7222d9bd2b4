/* What a new bank still has to do. Nothing is stored: each step follows from facts, and is gone
 * once they have changed. */
#pragma once
#include <jansson.h>

#include "app/operation/backup_runner.h"

enum first_step {
    FIRST_STEP_SETTINGS,
    FIRST_STEP_HOTLINE,
    FIRST_STEP_IMPORT,
    FIRST_STEP_BACKUP,
    FIRST_STEP_RECOVERY_KEYS,
    FIRST_STEPS
};

enum backup_trouble {
    BACKUP_TROUBLE_NONE,
    BACKUP_TROUBLE_NOT_CONFIGURED,
    BACKUP_TROUBLE_FOLDER_GONE,
    BACKUP_TROUBLE_NOT_MADE,
    BACKUP_TROUBLE_NOT_CHECKED,
    BACKUP_TROUBLE_OVERDUE,
    BACKUP_TROUBLES
};

struct first_steps {
    struct buf lacking_settings; /* Their names; empty once a complaint can be drafted. */
    bool       has_hotline;
    int64_t    first_loan_ms; /* When the first loan came in; 0: none has. */
    int64_t    backup_s;      /* When the newest backup was begun; 0: none is known. */
    char       backup_folder[BACKUP_PATH_SIZE]; /* Absolute if it exists; "": not configured. */
    bool       is_backup_on_data_disk;
    enum backup_trouble backup_trouble;
    struct backup_copy  copy;
    uint64_t            backup_generation; /* Of the newest backup's master keys. */
    enum recovery_state recovery;
};
void first_steps_fini(struct first_steps *s); /* Use with DEFER. */

enum gz_err first_steps_read(const struct backup_runner *runner, const json_t *settings,
                             const char *backup_folder, struct first_steps *out);
bool        first_steps_is_open(const struct first_steps *s, enum first_step step);
/* Whether the last download still has loans that have been destroyed since. */
bool        first_steps_has_void_copy(const struct first_steps *s);
/* Whether a backup should be downloaded, because none on another disk is younger than a week. */
bool        first_steps_needs_copy(const struct first_steps *s, struct time now);
