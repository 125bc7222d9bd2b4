#include "process/pair_heartbeat.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "host/worker.h"
#include "process/pair_config.h"

enum { FILE_MODE = 0600 };

struct heartbeat heartbeat_read(const char *path)
{
    DEFER(file_close) int fd = -1;
    struct heartbeat      beat;
    const bool            is_read = file_open(path, O_RDONLY, 0, &fd) == GZ_OK &&
                                    file_read_all(fd, &beat, sizeof beat, 0) == GZ_OK;
    return is_read ? beat : (struct heartbeat){0};
}

enum gz_err heartbeat_write(const char *path, int64_t epoch)
{
    DEFER(file_close) int fd = -1;
    struct heartbeat      beat;
    write_be64(beat.epoch, (uint64_t)epoch);
    random_bytes(beat.random, sizeof beat.random);
    TRY(file_open(path, O_WRONLY | O_CREAT, FILE_MODE, &fd));
    return file_write_all(fd, &beat, sizeof beat, 0);
}

int heartbeat_count_missed(struct missed_heartbeat_counter *w, const char *path)
{
    const struct heartbeat beat = heartbeat_read(path);
    w->missed = memcmp(&beat, &w->last_seen, sizeof beat) == 0 ? w->missed + 1 : 0;
    w->last_seen = beat;
    return w->missed;
}

/* --- Writing a heartbeat file to prove that both machines see the same master key file -------- */

enum gz_err master_key_mount_heartbeat_init(struct master_key_mount_heartbeat *h,
                                            const struct config               *c)
{
    *h = (struct master_key_mount_heartbeat){.master_key_path =
                                                 config_text(c, "identity_master_key"),
                                             .grace_ms = config_integer(c, "lease_time")};
    if (!is_identity_key_outside_shared_folder(c)) return GZ_OK;
    const int n = snprintf(h->path, sizeof h->path, "%s.heartbeat", h->master_key_path);
    return n < (int)sizeof h->path ? GZ_OK : GZ_LIMIT;
}

/* Writes a heartbeat file beside the master key for personal data. Nothing is written while the key
 * file is missing, because that usually means that its volume is not mounted. */
static int64_t write_heartbeat_file_beside_master_key(void *ctx)
{
    struct master_key_mount_heartbeat *h = ctx;
    const bool                         was_well = h->failing_since_ms == 0;
    if (was_well) h->failing_since_ms = clock_monotonic_ms();
    if (access(h->master_key_path, F_OK) == 0 && heartbeat_write(h->path, h->epoch) == GZ_OK)
        h->failing_since_ms = 0;
    else if (was_well)
        log_line(LOG_WARNING, "pair", "identity_master_key is missing or its folder is unwritable");
    return h->interval_ms;
}

void alarm_if_master_key_mount_is_unwritable(const struct master_key_mount_heartbeat *h)
{
    const int64_t now_ms = clock_monotonic_ms(), since_ms = h->failing_since_ms;
    alarm_set_if(ALARM_IDENTITY_KEY_AWAY, "", since_ms != 0 && now_ms - since_ms >= h->grace_ms);
}

enum gz_err master_key_mount_heartbeat_start(struct master_key_mount_heartbeat *h, int64_t epoch,
                                             int64_t interval_ms)
{
    h->epoch = epoch;
    h->interval_ms = interval_ms;
    return h->path[0] == 0 ? GZ_OK
                           : worker_start(write_heartbeat_file_beside_master_key, h, &h->writer);
}

void master_key_mount_heartbeat_stop(struct master_key_mount_heartbeat *h)
{
    worker_stop(&h->writer);
}
