/* Counts the unfinished work, such as open cases and court filings, that must end before the bank
 * may take the next step of shutting down this service. */
#pragma once
#include "app/bank.h"

/* Counts the unfinished items that block the next step of ending the service, and lists them in
 * `description`. export_number identifies the export report that the step cites. */
enum gz_err service_shutdown_count_blockers(const struct bank *bank, struct db *db,
                                            struct bytes export_number, int64_t *blocker_count,
                                            struct buf *description);
