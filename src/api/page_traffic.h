/* What the pages' doors give the indicators (docs/reference/alarms.md). The label `side` is bank,
 * phone, court or party, and `route` a template of the route table, so neither names anybody. */
#pragma once
#include "api/route.h"

/* route NULL: the request has reached none. begun_ms: by the monotonic clock. */
void page_traffic_count(enum route_door door, const struct route *route, int status,
                        int64_t begun_ms);
/* A wrong name or password, or an attempt while the account has to wait. */
void page_traffic_count_refused_sign_in(enum route_door door);
