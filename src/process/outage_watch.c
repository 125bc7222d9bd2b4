#include "process/outage_watch.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "host/alarm.h"
#include "host/host.h"
#include "host/metric_registry.h"
#include "host/worker.h"
#include "process/alarm_watch.h"
#include "process/process.h"

enum {
    POLL_INTERVAL_MS = 500,
    START_AGAIN_S = 1,
    /* How long the primary database may wait for its standby before an alarm is raised. The delay
     * avoids false alarms, because an unresponsive or new primary briefly seems to be waiting. */
    WAITS_GRACE_MS = 10 * 1000,
};

static int64_t probe_database_server(void *)
{
    outage_probe_database();
    return POLL_INTERVAL_MS;
}

static void log_database_state_change(const struct db_server_health *before,
                                      const struct db_server_health *now)
{
    if (now->state == before->state && strcmp(now->primary, before->primary) == 0) return;
    if (now->state == DB_SERVER_HEALTHY)
        log_line(LOG_INFO, "database", "takes writes primary=%s", now->primary);
    else
        log_line(LOG_WARNING, "database", "takes no writes state=%s primary=%s cause=%s",
                 outage_database_state_name(now->state), now->primary,
                 outage_has_cause_text(now->state) ? now->cause : "");
}

/* Reports the database server's state in the log, metrics and alarms. This has its own thread,
 * because an unresponsive host blocks the probing thread. An outage shorter than the grace period
 * raises no alarm. */
static int64_t report_database_server_health(void *ctx)
{
    struct outage_watch          *w = ctx;
    const struct db_server_health h = outage_database_health();
    log_database_state_change(&w->reported, &h);
    w->reported = h;
    metric_set(METRIC_DATABASE_OUTAGE, "", h.unhealthy_for_ms / 1000);
    alarm_set_if(ALARM_DATABASE_AWAY, "",
                 h.state == DB_SERVER_UNREACHABLE && h.unhealthy_for_ms >= ALARM_GRACE_MS);
    alarm_set_if(ALARM_DATABASE_WAITS, "",
                 alarm_condition_has_lasted(h.state == DB_SERVER_COMMIT_STALLED, WAITS_GRACE_MS,
                                            &w->waits_ms));
    alarm_set_if(ALARM_DATABASE_LOCKED, "", h.state == DB_SERVER_LOCKED);
    alarm_set_if(ALARM_DATABASE_SET_BACK, "", h.state == DB_SERVER_LOST_COMMITS);
    return POLL_INTERVAL_MS;
}

enum gz_err outage_watch_open(struct outage_watch *w, struct db_pool *pool)
{
    TRY(outage_start_tracking(pool));
    if (!outage_is_followed()) return GZ_OK;
    TRY(worker_start(probe_database_server, NULL, &w->probing));
    return worker_start(report_database_server_health, w, &w->telling);
}

void outage_watch_close(struct outage_watch *w)
{
    worker_stop(&w->telling);
    worker_stop(&w->probing);
    outage_stop_tracking();
}

/* Whether systemd started this very process. Child processes inherit the variable SYSTEMD_EXEC_PID,
 * so it is compared with our own PID. */
static bool is_systemd_service(void)
{
    const char *pid = getenv("SYSTEMD_EXEC_PID");
    return pid != NULL && strtol(pid, NULL, 10) == getpid();
}

bool outage_watch_awaits(struct outage_watch *w, const struct config *config, enum gz_err e,
                         struct buf *why)
{
    if (e != GZ_BUSY || config_text(config, "database_url")[0] == 0 || !is_systemd_service())
        return false;
    if (w->reported.state != DB_SERVER_UNREACHABLE)
        log_line(LOG_WARNING, "database", "the start waits for a primary: %.*s", (int)why->n,
                 (const char *)why->p);
    w->reported.state = DB_SERVER_UNREACHABLE;
    if (process_is_ended_within(START_AGAIN_S)) return false;
    why->n = 0;
    return true;
}
