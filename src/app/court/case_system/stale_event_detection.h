/* Detects events that the court's case system reports twice or out of order. The order matters only
 * for hearings: the docket's last hearing counts as the current one, so an older hearing must not
 * be added after a newer one. */
#pragma once
#include "app/court/case_system/case_system_sync.h"

enum event_freshness { EVENT_IN_ORDER, EVENT_DUPLICATE, EVENT_OUTDATED };

/* Remembers that the suit has received this case system event, and sets *out to whether it is new,
 * a duplicate or outdated. `docket_code` is the code that its docket entry would get. Call inside a
 * transaction. */
enum gz_err event_classify_as_new_duplicate_or_stale(const struct case_system_config *s,
                                                     struct db *db, int64_t filing_id,
                                                     const json_t *event, const char *docket_code,
                                                     enum event_freshness *out);
