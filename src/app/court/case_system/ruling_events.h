/* Completes the docket entries for rulings, appeal decisions and services that the court's case
 * system reports. The mapping file's tables `codes` and `results` tell them apart. */
#pragma once
#include "app/court/case_system/case_system_sync.h"
#include "app/court/filing_status.h"
#include "app/court/filing/decoded_suit.h"

/* Adds results, courts, case numbers and the served paper to `fields`, and may change the entry's
 * code. `c` needs only its desk, row, status and day. */
enum gz_err ruling_events_complete(const struct case_system_config *s, const json_t *event,
                                   const struct decoded_suit *c, struct docket_entry_draft *entry,
                                   json_t *fields);
