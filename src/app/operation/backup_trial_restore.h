/* Tests a backup by restoring it into a scratch folder, checking the integrity of all data, and
 * issuing and verifying sample evidence certificates. The test starts no bank server and sends
 * nothing. */
#pragma once
#include <jansson.h>

#include "app/operation/create_backup.h"

/* A backup's test verifies this many certificates, spread evenly over the records. */
enum { BACKUP_CERTIFICATES = 100 };

/* The inputs for testing a backup. All pointers are borrowed. */
struct backup_test_options {
    /* the running process, whose master keys decrypt the backup */
    const struct process_to_back_up *source;
    struct master_source             master_key_sources[SIDES];
    /* Where evidence files are kept that are not in the backup */
    struct object_store_options      objects;
    /* The chain's genesis.json, and the earlier lists of trusted signing keys (may be empty). */
    struct bytes                     genesis, earlier_policies;
    /* Checks the keys and settings that a start reads, in a backup that is unpacked in `folder`. */
    enum gz_err (*check_files_of_start)(const struct process_to_back_up *source,
                                        const json_t *manifest, const char *folder,
                                        struct buf *why);
};
struct backup_test_result {
    struct backup_label           label;
    struct backup_content_summary content;
    uint64_t                      records, originals, log_entries, certificates;
};
/* Tests the backup at `path` by restoring it into the folder `scratch`, which is created and
 * removed again. Each error adds a sentence to *why. GZ_DENIED: the backup is another process's, or
 * predates the current master keys. GZ_CORRUPT: its content is damaged. An unreadable, truncated or
 * altered file gives the errors of backup_reader.h. */
enum gz_err backup_test_by_trial_restore(const struct backup_test_options *t, const char *path,
                                         const char *scratch, struct backup_test_result *out,
                                         struct buf *why);
