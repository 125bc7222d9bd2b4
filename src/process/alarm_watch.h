/* What keeps the alarms of a running process: the threads that let time pass and run its probe, the
 * files in its folder, its neighbour's alarms, and GET /metrics. One for a process. */
#pragma once
#include "host/config.h"

/* Of bank, platform, witness and node alike. */
#define ALARM_ROWS                                                                                 \
    {.name = "metrics_port",                                                                       \
     .type = CONFIG_INTEGER,                                                                       \
     .max = 65535,                                                                                 \
     .preset = "0",                                                                                \
     .sentence = "告警与指标 (GET /metrics) 的端口，只在本机回环地址；0 为不开放"},                \
    {                                                                                              \
        .name = "test_alarm_quiet", .type = CONFIG_DURATION, .max = 60 * 1000, .preset = "60s",    \
        .sentence = "仅供测试：原因消除多久以后告警结束"                          \
    }

enum { ALARM_GRACE_MS = 4000 /* so long another process may be away: it is starting again */ };

struct alarm_watch_options {
    const char          *process; /* "bank", as in what it says at a failed start */
    const struct config *config;  /* with folder and ALARM_ROWS; lives on */
    const char *const   *places;  /* keys of further paths of its own data, up to a NULL; or NULL */
    const char *const   *far_places;       /* the same of copies, whose full disk stops no intake */
    const char *neighbour, *neighbour_url; /* "node" or "witness"; the URL "" or NULL: none */
    bool        takes_note_files;          /* api/operation/alarm_control.h */
    void       *ctx;
    void (*probe)(void *ctx); /* called each second, on a thread of its own */
};
struct alarm_watch;
/* Once the process holds the lock of its folder. A refusal is said on standard error. */
enum gz_err alarm_watch_open(const struct alarm_watch_options *o, struct alarm_watch **out);
void        alarm_watch_close(struct alarm_watch **w);

/* Has the condition held at each look for at least ms? *since_ms is the caller's, at first 0. */
bool alarm_has_lasted(bool holds, int64_t ms, int64_t *since_ms);
