/* Counts the unfinished work, such as open cases and court filings, that must end before the bank
 * may take the next step of shutting down this service. */
#pragma once
#include "app/bank.h"

/* Counts the unfinished work that blocks the next step of shutting this service down for good, and
 * lists it in `description`. `export_number` names the final export of the evidence, such as
 * "export-1". */
enum gz_err count_work_blocking_service_shutdown(const struct bank *bank, struct db *db,
                                                 struct bytes export_number, int64_t *blocker_count,
                                                 struct buf *description);
