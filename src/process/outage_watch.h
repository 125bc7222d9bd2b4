/* Watches the database server of a bank or platform: keeps asking it, so that an idle process
 * learns of an outage and a resting one of its end, and tells both in alarms, log and metrics. */
#pragma once
#include "app/outage.h"
#include "host/config.h"

/* Starts as {0}. */
struct outage_watch {
    struct worker          *probing, *telling;
    struct db_server_health told; /* the telling thread's, as the next */
    int64_t                 waits_ms;
};
/* Before any door or job. On SQLite it does nothing. GZ_MEMORY. */
enum gz_err outage_watch_open(struct outage_watch *w, struct db_pool *pool);
void        outage_watch_close(struct outage_watch *w);

/* For a start whose database did not open with e and why. True, a second later and with why
 * emptied: it should try again. A service of systemd waits so for a primary until it is stopped,
 * while a person who starts the process is refused at once. */
bool outage_watch_awaits(struct outage_watch *w, const struct config *config, enum gz_err e,
                         struct buf *why);
