#include "host/machine_load_monitor.h"

#include <stdlib.h>
#include <string.h>

#include "host/alarm.h"
#include "host/metric_registry.h"

static void set_load_metric(enum metric m, int64_t value)
{
    if (value < 0) metric_unset(m, NULL);
    else metric_set(m, "", value);
}

static void update_load_metric_and_alarm(struct metric_window *window, enum metric m, int64_t ppm,
                                         int64_t elapsed_ms, int64_t now_ms)
{
    const char *no_alarms = getenv("GUZHENG_NO_LOAD_ALARMS");
    set_load_metric(m, ppm);
    if (no_alarms != NULL && strcmp(no_alarms, "1") == 0) return;
    alarm_set_level(metric_definition_of(m)->alarm, "",
                    metric_record_gauge_and_get_alarm_level(window, m, ppm, elapsed_ms, now_ms));
}

void load_monitor_poll(struct load_monitor *w, const char *root, int64_t now_ms)
{
    const int64_t       elapsed_ms = w->last_read_ms == 0 ? 0 : now_ms - w->last_read_ms;
    struct machine_load load;
    if (w->last_read_ms != 0 && elapsed_ms < ALARM_PROBE_MS) return;
    machine_load_read(root, &load);
    set_load_metric(METRIC_MEMORY_AVAILABLE, load.memory_available_bytes);
    set_load_metric(METRIC_MEMORY_RESIDENT, load.resident_bytes);
    update_load_metric_and_alarm(&w->memory, METRIC_MEMORY_USED, load.memory_used_ppm, elapsed_ms,
                                 now_ms);
    update_load_metric_and_alarm(&w->cpu, METRIC_CPU_USED,
                                 machine_load_compute_cpu_ppm(&w->last, &load, elapsed_ms),
                                 elapsed_ms, now_ms);
    w->last = load;
    w->last_read_ms = now_ms;
}
