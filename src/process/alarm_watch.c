#include "process/alarm_watch.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "api/operation/alarm_control.h"
#include "host/alarm_json.h"
#include "host/disk_room.h"
#include "host/file.h"
#include "host/host.h"
#include "host/http_client.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/machine_load_monitor.h"
#include "host/metric_registry.h"
#include "host/worker.h"
#include "process/device_keys.h"
#include "process/pair_config.h"
#include "process/process.h"
#include "process/process_config.h"

enum {
    TICK_MS = 1000,
    NEIGHBOUR_EVERY_MS = 2000,
    NEIGHBOUR_ANSWER_MS = 2000,
    NEIGHBOUR_ANSWER_MAX = 1024 * 1024,
    METRICS_THREADS = 1,
};

struct alarm_watch {
    struct alarm_watch_options o;
    char                       note_path[PROCESS_PATH_MAX + 32];
    struct http_client        *http;
    /* When the chain node or witness server stopped answering this process's requests for its
     * alarms. */
    int64_t                    silent_ms;
    struct load_monitor        load;
    struct worker             *ticking, *probing, *relaying, *measuring, *testing_device;
    struct http_server        *metrics;
};

bool alarm_condition_has_lasted(bool is_true_now, int64_t duration_ms, int64_t *since_ms)
{
    const int64_t now_ms = clock_monotonic_ms();
    if (!is_true_now) *since_ms = 0;
    else if (*since_ms == 0) *since_ms = now_ms;
    return is_true_now && now_ms - *since_ms >= duration_ms;
}

/* --- Periodic checks: acknowledgements by operators, timers and disk space -------------------- */

/* Reads an operator's note on an alarm from a file, acknowledges the alarm with it, and removes the
 * file. The command `guzheng alarm note` waits for the file to disappear and then checks the
 * alarm. */
static void acknowledge_alarm_from_operator_file(const struct alarm_watch *w)
{
    DEFER(buf_fini) struct buf text = {0};
    struct alarm_operator_note note;
    if (access(w->note_path, F_OK) != 0) return;
    enum gz_err               e = file_read(w->note_path, ALARM_REQUEST_MAX, &text);
    DEFER(json_unref) json_t *request = json_parse(buf_bytes(&text));
    if (e == GZ_OK) e = alarm_note_decode(request, &note);
    if (e == GZ_OK) e = alarm_acknowledge_with_note(&note);
    if (e != GZ_OK) log_line(LOG_WARNING, "alarms", "a note is not taken: %s", err_name(e));
    (void)unlink(w->note_path);
}

static int64_t update_metrics_and_alarm_timers(void *ctx)
{
    struct alarm_watch *w = ctx;
    disk_space_measure_all();
    load_monitor_poll(&w->load, "", clock_monotonic_ms());
    metric_check_thresholds();
    if (w->o.takes_note_files) acknowledge_alarm_from_operator_file(w);
    alarm_end_resolved_alarms(config_integer(w->o.config, "test_alarm_quiet"));
    alarm_persistence_retry_save();
    return TICK_MS;
}

static int64_t run_process_alarm_probe(void *ctx)
{
    const struct alarm_watch *w = ctx;
    w->o.probe(w->o.ctx);
    return TICK_MS;
}

/* Measures free space at the backup paths. They may be network mounts that block, so this has its
 * own thread. */
static int64_t measure_backup_disk_space(void *ctx)
{
    const struct alarm_watch *w = ctx;
    for (const char *const *key = w->o.backup_path_settings; *key != NULL; key++)
        disk_space_measure_path(*key, config_text(w->o.config, *key));
    return ALARM_PROBE_MS;
}

static int64_t test_master_device(void *ctx)
{
    const struct alarm_watch *w = ctx;
    (void)device_keys_probe(w->o.config);
    return ALARM_PROBE_MS;
}

/* --- Relaying the alarms of this organisation's node or witness ------------------------------- */

/* Prefixes the subject of each relayed alarm with its source, "node" or "witness". Drops the alarms
 * about unreachable members, which this process detects itself. */
static void prefix_alarm_subjects_with_source_process(const char        *neighbour,
                                                      struct alarm_list *list)
{
    size_t kept = 0;
    for (size_t i = 0; i < list->n; i++) {
        const struct alarm a = list->alarms[i];
        if (a.code == ALARM_COURT_AWAY || a.code == ALARM_QUORUM_LOST) continue;
        list->alarms[kept] = a;
        (void)snprintf(list->alarms[kept++].subject, sizeof a.subject, "%.15s%s%.100s", neighbour,
                       a.subject[0] == 0 ? "" : ":", a.subject);
    }
    list->n = kept;
}

/* Fetches the alarms of this organisation's chain node or witness server, so that this process can
 * report them too. While the server is unreachable, its last known alarms stay active. Older
 * servers answer 404, which does not count as unreachable. A 5xx does, because a gateway answers so
 * when the server is down. */
static int64_t fetch_alarms_of_node_or_witness(void *ctx)
{
    struct alarm_watch                        *w = ctx;
    DEFER(http_answer_fini) struct http_answer a = {0};
    DEFER(alarm_list_fini) struct alarm_list   relayed = {0};
    char                                       url[PROCESS_URL_MAX + 16];
    (void)snprintf(url, sizeof url, "%s/alarms", w->o.relayed_url);
    const enum gz_err e = http_get(w->http, url, NEIGHBOUR_ANSWER_MS, NEIGHBOUR_ANSWER_MAX, &a);
    const bool        answers = e == GZ_OK && a.status < 500;
    alarm_set_if(ALARM_PROCESS_GONE, w->o.relayed_process,
                 alarm_condition_has_lasted(!answers, ALARM_GRACE_MS, &w->silent_ms));
    if (!answers) return TICK_MS;
    DEFER(json_unref) json_t *answer = json_parse(buf_bytes(&a.body));
    if (alarm_list_decode(json_object_get(answer, "alarms"), &relayed) != GZ_OK) return TICK_MS;
    prefix_alarm_subjects_with_source_process(w->o.relayed_process, &relayed);
    alarm_import_from_chain_node_process(&relayed);
    return NEIGHBOUR_EVERY_MS;
}

/* --- Starting the metrics server and the alarm threads ---------------------------------------- */

enum gz_err alarm_watch_open_metrics(const char *process, const struct config *c,
                                     struct http_server **out)
{
    static const struct http_route routes[] = {
        {"GET", "/metrics", alarm_handle_metrics_request, 0}};

    const struct http_options o = {.address = "127.0.0.1",
                                   .port = (uint16_t)config_integer(c, "metrics_port"),
                                   .threads = METRICS_THREADS,
                                   .no_store = true,
                                   .routes = routes,
                                   .routes_n = COUNT_OF(routes)};
    if (o.port == 0) return GZ_OK;
    return process_say(process, "指标端口已被占用，或无法监听，请更换 (metrics_port)",
                       http_server_open(&o, out), &(struct buf){0});
}

enum gz_err alarm_watch_open(const struct alarm_watch_options *o, struct alarm_watch **out)
{
    DEFER(alarm_watch_close) struct alarm_watch *w = calloc(1, sizeof *w);
    const char                                  *folder = pair_state_folder(o->config);
    if (w == NULL) return GZ_MEMORY;
    w->o = *o;
    TRY(path_join(folder, ALARM_NOTE_FILE, w->note_path, sizeof w->note_path));
    TRY(alarm_persistence_start(folder));
    disk_space_watch_path("folder", config_text(o->config, "folder"));
    if (pair_is_configured(o->config)) disk_space_watch_path("shared_folder", folder);
    for (const char *const *key = o->data_path_settings; key != NULL && *key != NULL; key++)
        disk_space_watch_path(*key, config_text(o->config, *key));
    (void)update_metrics_and_alarm_timers(
        w); /* Update the alarms once now, before any request or record can arrive. */
    /* With an active and a standby machine, the pair's monitor has already opened the metrics
     * port. */
    if (!pair_is_configured(o->config))
        TRY(alarm_watch_open_metrics(o->process, o->config, &w->metrics));
    TRY(worker_start(update_metrics_and_alarm_timers, w, &w->ticking));
    TRY(worker_start(run_process_alarm_probe, w, &w->probing));
    if (o->backup_path_settings != NULL)
        TRY(worker_start(measure_backup_disk_space, w, &w->measuring));
    if (config_row_named(o->config, "master_device") != NULL &&
        config_text(o->config, "master_device")[0] != 0)
        TRY(worker_start(test_master_device, w, &w->testing_device));
    if (o->relayed_url != NULL && o->relayed_url[0] != 0) {
        TRY(http_client_new(&w->http));
        TRY(worker_start(fetch_alarms_of_node_or_witness, w, &w->relaying));
    }
    *out = w;
    w = NULL;
    return GZ_OK;
}

void alarm_watch_close(struct alarm_watch **w)
{
    if (*w == NULL) return;
    http_server_close(&(*w)->metrics);
    worker_stop(&(*w)->testing_device);
    worker_stop(&(*w)->measuring);
    worker_stop(&(*w)->relaying);
    worker_stop(&(*w)->probing);
    worker_stop(&(*w)->ticking);
    http_client_free(&(*w)->http);
    disk_space_unwatch_all();
    alarm_persistence_retry_save();
    free(*w);
    *w = NULL;
}
