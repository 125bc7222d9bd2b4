/* Tracks batch imports that were interrupted while the database could not even store that failure.
 * Such an import stays marked as running until interrupted_batch_imports_reset succeeds. Both
 * functions are thread-safe. */
#pragma once
#include "store/evidence/delivery.h"

void        cut_deliveries_add(const struct delivery *d);
/* Resets the batch imports that were remembered as interrupted: web uploads are queued again, and
 * the others are marked as broken off. Call it outside a transaction. It does not touch the
 * database if there are none. */
enum gz_err interrupted_batch_imports_reset(struct db *db);
