#include "process/pair_monitor.h"

#include <stdio.h>
#include <stdlib.h>

#include "api/operation/alarm_control.h"
#include "api/page_site.h"
#include "app/operation/pair_report.h"
#include "base/beijing.h"
#include "host/disk_room.h"
#include "host/host.h"
#include "host/machine_load_monitor.h"
#include "host/metric_registry.h"
#include "process/alarm_watch.h"
#include "process/process.h"
#include "process/process_store.h"

enum { LABEL_SIZE = 96 };

struct pair_monitor {
    const struct config *config;
    /* Names the active/standby pair in the metrics, such as "bank:ccb.sd". */
    char                 label[LABEL_SIZE];
    struct http_server  *metrics, *standby_socket;
    struct pair_report   status;
    /* The takeover lease's epoch (term number) when this process last read the takeovers from the
     * database. */
    int64_t              last_read_epoch;
    /* The number (lease epoch) of the newest takeover for which this process has raised an
     * alarm. */
    int64_t              last_alarmed_epoch;
    bool                 has_unacknowledged_takeover;
    struct load_monitor  standby_load;
};

/* --- Raising alarms about unplanned takeovers ------------------------------------------------- */

/* Formats an alarm's subject from the failed host and the takeover's time. Each takeover thus has
 * its own alarm, so a second crash is reported even while the first alarm is active. */
static void format_takeover_alarm_subject(const struct lease_takeover *t,
                                          char                         out[ALARM_SUBJECT_SIZE])
{
    char at[TIME_TEXT_SIZE];
    time_encode((struct time){.s = t->at_ms / 1000}, BEIJING_MINUTES, at);
    const char *month = strchr(at, '-') + 1;
    (void)snprintf(out, ALARM_SUBJECT_SIZE, "%.*s（%.2s月%.2s日%.8s）",
                   machine_id_host_name_length(t->failed_holder), t->failed_holder, month,
                   strchr(month, '-') + 1, strchr(at, 'T') + 1);
}

static bool is_takeover_alarm_active(const char *subject)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    if (alarm_list_init(&list) != GZ_OK) return true;
    for (const struct alarm *a = list.alarms; a < list.alarms + list.n; a++)
        if (a->code == ALARM_UNPLANNED_TAKEOVER && strcmp(a->subject, subject) == 0) return true;
    return false;
}

/* Raises an alarm for each takeover that no operator has acknowledged, and stores acknowledgements
 * in the database. Keeping them only in the file of active alarms would not suffice: the next
 * active machine may fail before it opens that file, or may run a release without this alarm. */
static enum gz_err update_takeover_alarms(struct pair_monitor *w, struct pg_lease *lease)
{
    struct lease_takeover t = {0};
    char                  subject[ALARM_SUBJECT_SIZE];
    if (!w->has_unacknowledged_takeover) return GZ_OK;
    TRY(pg_lease_next_unacked_takeover(lease, 0, &t));
    w->has_unacknowledged_takeover = t.epoch != 0;
    while (t.epoch != 0) {
        format_takeover_alarm_subject(&t, subject);
        if (t.epoch > w->last_alarmed_epoch) {
            alarm_set_if(ALARM_UNPLANNED_TAKEOVER, subject, true);
            w->last_alarmed_epoch = t.epoch;
        } else if (!is_takeover_alarm_active(subject))
            TRY(pg_lease_acknowledge_takeover(lease, t.epoch));
        TRY(pg_lease_next_unacked_takeover(lease, t.epoch, &t));
    }
    return GZ_OK;
}

/* --- Publishing the pair's status and metrics ----------------------------------------------- */

static void publish_pair_report(const struct pair_monitor *w)
{
    const struct pair_report *r = &w->status;
    pair_report_publish(r);
    metric_set(METRIC_PAIR_STANDBY_READY, "", pair_report_problem_text(r) == NULL);
    if (w->last_read_epoch == 0) return;
    metric_set(METRIC_PAIR_EPOCH, "", r->lease.epoch);
    metric_set(METRIC_PAIR_TAKEOVERS, "", r->last_takeover.unplanned_count);
}

/* Updates the standby's alarms and metrics, because the standby runs no alarm-monitoring job. If
 * the active machine runs a different software version, the standby also publishes the "service is
 * up" metric, which that version may lack. */
static void update_standby_metrics_and_alarms(struct pair_monitor *w)
{
    const struct lease_state *s = &w->status.lease;
    metric_set(METRIC_PAIR_SERVED, w->label,
               s->active.is_alive && strcmp(s->active.version, s->standby.version) != 0);
    disk_space_measure_path("folder", config_text(w->config, "folder"));
    load_monitor_poll(&w->standby_load, "", clock_monotonic_ms());
    alarm_end_resolved_alarms(config_integer(w->config, "test_alarm_quiet"));
}

void pair_monitor_update_from_lease(struct pair_monitor *w, struct pg_lease *lease,
                                    const struct lease_state *state)
{
    struct pair_report *r = &w->status;
    r->is_database_unreachable = state == NULL;
    if (state != NULL) r->lease = *state;
    if (state != NULL && state->epoch != w->last_read_epoch &&
        pg_lease_read_last_takeover(lease, &r->last_takeover) == GZ_OK)
        w->last_read_epoch = state->epoch;
    publish_pair_report(w);
    if (r->role == PAIR_STANDBY) update_standby_metrics_and_alarms(w);
    /* A failure to update the takeover alarms is ignored, because the next lease renewal tries
     * again. */
    else if (state != NULL) (void)!update_takeover_alarms(w, lease);
}

void pair_monitor_become_active(struct pair_monitor *w, struct pg_lease *lease)
{
    struct lease_state state;
    http_server_close(&w->standby_socket);
    metric_set(METRIC_PAIR_SERVED, w->label, 0);
    w->status.role = PAIR_ACTIVE;
    w->has_unacknowledged_takeover = true;
    pair_monitor_update_from_lease(w, lease, pg_lease_read(lease, &state) == GZ_OK ? &state : NULL);
}

void pair_monitor_save_acknowledgements(struct pair_monitor *w, struct pg_lease *lease)
{
    if (pg_lease_is_connected(lease)) (void)!update_takeover_alarms(w, lease);
}

void pair_monitor_mark_serving(const struct pair_monitor *w)
{
    metric_set(METRIC_PAIR_ACTIVE, "", 1);
    metric_set(METRIC_PAIR_SERVED, w->label, 1);
}

/* --- Starting the monitor and the standby's command socket ------------------------------------ */

static enum gz_err refuse_command_on_standby(void *, const struct http_request *,
                                             struct http_reply *reply)
{
    return page_write_problem(reply, 503, "standby",
                              BYTES_LIT("本机是备机：请在主机上执行，主机见 guzheng status"), NULL);
}

static enum gz_err open_control_socket_on_standby(const char *command, struct pair_monitor *w)
{
    static const struct http_route routes[] = {
        {"GET", "/control/status", alarm_handle_status_request, 0},
        {"GET", "/", refuse_command_on_standby, 0},
        {"POST", "/", refuse_command_on_standby, 0}};

    const struct http_options o = {.socket_path = config_text(w->config, "socket"),
                                   .threads = 1,
                                   .routes = routes,
                                   .routes_n = COUNT_OF(routes)};
    return process_say(command, "本机套接字不可用 (socket)",
                       http_server_open(&o, &w->standby_socket), &(struct buf){0});
}

enum gz_err pair_monitor_open(const char *command, const struct config *c,
                              struct pair_monitor **out)
{
    DEFER(pair_monitor_close) struct pair_monitor *w = calloc(1, sizeof *w);
    const struct db_server                         own = process_home_server(c);
    if (w == NULL) return GZ_MEMORY;
    w->config = c;
    w->status.role = PAIR_STANDBY;
    memcpy(w->status.own_machine_id, own.home, sizeof own.home);
    (void)snprintf(w->label, sizeof w->label, "%s:%s", command, config_text(c, "organisation"));
    metric_set(METRIC_PAIR_ACTIVE, "", 0);
    pair_monitor_update_from_lease(w, NULL, NULL);
    TRY(alarm_watch_open_metrics(command, c, &w->metrics));
    TRY(open_control_socket_on_standby(command, w));
    *out = w;
    w = NULL;
    return GZ_OK;
}

void pair_monitor_close(struct pair_monitor **w)
{
    if (*w == NULL) return;
    http_server_close(&(*w)->standby_socket);
    http_server_close(&(*w)->metrics);
    free(*w);
    *w = NULL;
}
