/* Stores when a process last made and tested its backups, in the file `backup-state.json` of its
 * data folder. That file is not itself backed up, so these times are lost in a restore. */
#pragma once
#include "app/operation/detect_missing_backup_folder.h"
#include "app/operation/backup_config_hash.h"

/* When a process last made and tested a backup. Times in _s are Unix seconds; 0 means never. */
struct backup_state {
    int64_t  first_start_s; /* when the process first watched the age of its backups */
    int64_t  made_s;        /* when the newest backup, in any folder, was made */
    /* The version of the master keys when the newest backup was made, or else when the process
     * first started. */
    uint64_t generation;
    char     name[BACKUP_NAME_SIZE];      /* the newest backup's file name */
    char     checksum[2 * HASH_SIZE + 1]; /* the hash of the newest backup's checksum list */
    /* When the newest backup in the configured backup folder was made. */
    int64_t  folder_backup_s;
    uint64_t folder_backup_generation;
    int64_t  tested_s;              /* when a backup last passed a test */
    int64_t  tested_backup_made_ms; /* when the last backup to pass a test was made */
    /* The hash of the configuration (backup_config_hash.h) in the backup that a restore would use,
     * or "" if unknown. */
    char     config_hash[BACKUP_CONFIG_HASH_SIZE];
    char backup_folder_id[BACKUP_FOLDER_ID_SIZE]; /* ID of the backup_folder last used; "": none */
    bool is_backup_folder_gone;
    bool is_on_data_disk; /* backup_folder shares the data folder's file system */
    bool has_master_keys; /* the newest backup in backup_folder carries them */
    bool is_damaged;      /* that backup has failed a test */
};
/* Sets *out to all zeros if the file is missing or unreadable. */
void        backup_state_read(const char *folder, struct backup_state *out);
enum gz_err backup_state_write(const char *folder, const struct backup_state *s);

/* The backup that was last downloaded. It has a file of its own, `backup-copy.json`, because a
 * download must not wait for a running backup. */
struct backup_copy {
    int64_t  made_s; /* when that backup was made; 0: none was downloaded */
    uint64_t generation;
};
struct backup_copy backup_copy_read(const char *folder);
enum gz_err        backup_copy_write(const char *folder, const struct backup_copy *copy);
