/* The API of the alarms page, 告警 (data/api/pages/bank/alarms.json). */
#pragma once
#include "api/page_site.h"

struct alarms_page_context {
    bool has_notifications; /* Notification by mail or chat is configured. */
};
/* The handlers of these routes take a struct alarms_page_context * as ctx. */
extern const struct page_route alarms_page_routes[];
extern const size_t            alarms_page_routes_n;
