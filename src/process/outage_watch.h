/* Polls the database server of a bank or court platform, so that even an idle process notices an
 * outage and its end. Reports both in alarms, the log and metrics. */
#pragma once
#include "app/outage.h"
#include "host/config.h"

/* The threads and state that watch the database server. The struct must start zeroed. */
struct outage_watch {
    struct worker          *probing, *telling;
    /* The database server's last reported state. Only the reporting thread uses this field and
     * waits_ms. */
    struct db_server_health reported;
    int64_t                 waits_ms;
};
/* Starts watching the database server. Call this before opening any listener or job. Does nothing
 * on SQLite. May return GZ_MEMORY. */
enum gz_err outage_watch_open(struct outage_watch *w, struct db_pool *pool);
void        outage_watch_close(struct outage_watch *w);

/* Decides whether to retry after the database failed to open at start-up with the error `e`. If so,
 * it waits a second, empties *why and returns true. Only a systemd service keeps waiting for the
 * primary database server; a process started by hand fails at once. */
bool outage_watch_awaits(struct outage_watch *w, const struct config *config, enum gz_err e,
                         struct buf *why);
