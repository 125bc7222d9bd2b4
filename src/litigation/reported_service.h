/* Finds out which document a court has served. A case system reports the service of a ruling on
 * jurisdiction and that of a judgment in the same words, and may report either before the document
 * itself. Pure. */
#pragma once
#include "litigation/case_docket.h"

/* Returns the code that fits `service`, given the `n` stored entries of its docket. Cancelled and
 * void entries must already be marked. Only a reported service gets another code than its own. */
enum docket_entry_code reported_service_code(const struct docket_entry *stored, size_t n,
                                             const struct docket_entry *service);
