#include "api/web_request_metrics.h"

#include "host/host.h"
#include "host/metric_registry.h"

static const char *metric_label_of_listener(enum route_listener listener)
{
    if (listener == AT_PARTY_PAGES) return "party";
    return listener == AT_CUSTOMER_PAGES ? "phone" : listener == AT_COURT_PAGES ? "court" : "bank";
}

/* A 503 only asks the caller to wait, and does not count as a server error. */
void web_metrics_count_request(enum route_listener listener, const struct route *route, int status,
                               int64_t begun_ms)
{
    metric_add(METRIC_HTTP_ERRORS, metric_label_of_listener(listener), "",
               status >= 500 && status != 503);
    if (route != NULL)
        metric_add(METRIC_HTTP_SECONDS, metric_label_of_listener(listener), route->name,
                   (uint64_t)(clock_monotonic_ms() - begun_ms));
}

void web_metrics_count_refused_sign_in(enum route_listener listener)
{
    metric_add(METRIC_SIGN_IN_FAILURES, metric_label_of_listener(listener), "", 1);
}
