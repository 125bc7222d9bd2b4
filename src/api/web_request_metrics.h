/* Records request metrics of the web UI's listeners (docs/reference/alarms.md). The metric label
 * `side` is bank, phone, court or party, and the label `route` is a path template, so neither
 * identifies a person. */
#pragma once
#include "api/route.h"

/* Counts one request. `route` is NULL if none matched. begun_ms is from the monotonic clock. */
void web_metrics_count_request(enum route_listener listener, const struct route *route, int status,
                               int64_t begun_ms);
/* Counts a wrong name or password, or an attempt while the account is locked out. */
void web_metrics_count_refused_sign_in(enum route_listener listener);
