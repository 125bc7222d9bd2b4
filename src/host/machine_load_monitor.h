/* Sets the metrics of memory and processor use, and the alarms memory_low and cpu_busy. With
 * GUZHENG_NO_LOAD_ALARMS=1 it sets only the metrics. The demo and the tests use that, because they
 * share their machine with other work. */
#pragma once
#include "compliance/metric_alarm_thresholds.h"
#include "host/machine_load.h"

/* The state for monitoring memory and CPU use. It starts zeroed, and only one thread may use it. */
struct load_monitor {
    int64_t              last_read_ms; /* When the load was last measured. */
    struct machine_load  last;
    struct metric_window memory, cpu;
};
/* Measures memory and CPU use, unless the last reading is less than ALARM_PROBE_MS old. `root` is
 * prefixed to /proc and the cgroup mounts, and is "" for this machine. `now_ms` comes from the
 * monotonic clock. */
void load_monitor_poll(struct load_monitor *w, const char *root, int64_t now_ms);
