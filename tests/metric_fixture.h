/* What this process's metrics say, as Prometheus reads them. */
#pragma once
#include "check.h"
#include "host/metric_registry.h"

/* Has the text a line that begins so, behind guzheng_? */
static inline bool metrics_have(const char *begin)
{
    DEFER(buf_fini) struct buf text = {0}, line = {0};
    metric_check_thresholds();
    assert_ok(metric_write_all_prometheus(&text));
    assert_ok(buf_add_all(&line, "\nguzheng_", begin));
    return memmem(text.p, text.n, line.p, line.n) != NULL;
}
