/* Runs one process's alarm handling: threads that check alarm conditions, the files that store
 * alarms, and GET /metrics. It also relays the alarms of the organisation's own node or witness.
 * Each process has one instance. */
#pragma once
#include "host/config.h"

/* The alarm settings shared by bank, court platform, witness and node. */
#define ALARM_ROWS                                                                                 \
    {.name = "metrics_port",                                                                       \
     .type = CONFIG_INTEGER,                                                                       \
     .max = 65535,                                                                                 \
     .preset = "0",                                                                                \
     .sentence = "告警与指标 (GET /metrics) 的端口，只在本机回环地址；0 为不开放"},                \
        {.name = "test_alarm_quiet",                                                               \
         .type = CONFIG_DURATION,                                                                  \
         .max = 60 * 1000,                                                                         \
         .preset = "60s",                                                                          \
         .sentence = "仅供测试：原因消除多久以后告警结束"}

enum {
    ALARM_GRACE_MS = 4000 /* how long a condition must last before its alarm is raised, so that
                             another process can restart */
};

struct alarm_watch_options {
    const char          *process; /* The process's name in start-up errors, such as "bank". */
    /* The configuration. It must have the setting `folder` and the alarm settings, and outlive the
     * alarm_watch. */
    const struct config *config;
    /* The names of additional settings that hold paths to watch for free disk space.
     * NULL-terminated; may be NULL. */
    const char *const   *data_path_settings;
    /* The names of the settings whose backup paths are watched for free space. A full backup disk
     * does not stop the import of evidence. */
    const char *const   *backup_path_settings;
    /* The process whose alarms are relayed ("node" or "witness"), and its URL, which is "" or NULL
     * if there is none. */
    const char          *relayed_process, *relayed_url;
    /* True if operators may acknowledge alarms by leaving a note in a file
     * (api/operation/alarm_control.h). */
    bool                 takes_note_files;
    void                *ctx;
    void (*probe)(void *ctx); /* Called every second, on its own thread. */
};
struct alarm_watch;
/* Starts the alarm threads. Call this once the process holds its folder's lock. Explains a failure
 * on standard error. */
enum gz_err alarm_watch_open(const struct alarm_watch_options *o, struct alarm_watch **out);
void        alarm_watch_close(struct alarm_watch **w);
/* alarm_watch_open_metrics serves GET /metrics if metrics_port is set, and explains a failure on
 * standard error. */
struct http_server;
enum gz_err alarm_watch_open_metrics(const char *process, const struct config *c,
                                     struct http_server **out);

/* Returns true if the condition has held on every call for at least `duration_ms`. The caller keeps
 * *since_ms between calls; it starts at 0. */
bool alarm_condition_has_lasted(bool is_true_now, int64_t duration_ms, int64_t *since_ms);
