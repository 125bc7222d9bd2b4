/* Remembers, in memory, the batch imports that failed while the database was unavailable. The
 * database still shows them as running until interrupted_batch_imports_reset is called
 * successfully. Thread-safe. */
#pragma once
#include "store/evidence/delivery.h"

void        cut_deliveries_add(const struct delivery *d);
/* Updates the database for batch imports that were interrupted. A file uploaded in the web UI is
 * queued again; any other import is marked as aborted. Call outside a transaction. */
enum gz_err interrupted_batch_imports_reset(struct db *db);
