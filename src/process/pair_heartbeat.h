/* A file on shared storage that the active process keeps rewriting. It proves to the standby that
 * both see the same folder. It is written in place, because NFS clients cache renames. */
#pragma once
#include <limits.h>

#include "host/config.h"

struct heartbeat {
    uint8_t epoch[sizeof(uint64_t)], random[sizeof(uint64_t)];
};
/* Reads the heartbeat file at `path`. Returns zeros if the file cannot be read. */
struct heartbeat heartbeat_read(const char *path);
enum gz_err      heartbeat_write(const char *path, int64_t epoch);

/* The last heartbeat that the standby read from one file, and how often in a row it was unchanged.
 * Initialise the struct with zeros. */
struct missed_heartbeat_counter {
    struct heartbeat last_seen;
    int              missed;
};
/* Call this each time the active machine renews its lease. Returns how many renewals in a row have
 * left the heartbeat file unchanged. */
int heartbeat_count_missed(struct missed_heartbeat_counter *w, const char *path);

/* Proves with a heartbeat file that the active and standby machines share one master key file for
 * personal data. The standby cannot use a copy, because the key is rotated whenever a loan's data
 * is destroyed. */
struct master_key_mount_heartbeat {
    /* The path of the master key that encrypts identifying data; borrowed. */
    const char     *master_key_path;
    /* The file that the active machine keeps rewriting beside the master key, to prove that the
     * standby sees the same storage. Empty if the key is in the machines' shared folder, which is
     * checked separately. */
    char            path[PATH_MAX];
    int64_t         epoch, interval_ms, grace_ms;
    /* When the writes of the heartbeat file began to fail or hang; 0 after a successful write. */
    _Atomic int64_t failing_since_ms;
    struct worker  *writer;
};
enum gz_err master_key_mount_heartbeat_init(struct master_key_mount_heartbeat *h,
                                            const struct config               *c);
/* Starts a thread that keeps rewriting the heartbeat file. It is a separate thread so that a
 * hanging network mount cannot delay the renewal of the pair's lease. */
enum gz_err master_key_mount_heartbeat_start(struct master_key_mount_heartbeat *h, int64_t epoch,
                                             int64_t interval_ms);
/* Raises an alarm while writes of the heartbeat file fail or hang. Never blocks. */
void        alarm_if_master_key_mount_is_unwritable(const struct master_key_mount_heartbeat *h);
void        master_key_mount_heartbeat_stop(struct master_key_mount_heartbeat *h);
