/* Detects a procedural step that both staff and the case system have reported, in either order, so
 * that the docket holds it only once. If the two entries differ in a date or a period, both stay
 * until someone strikes out the wrong one. */
#pragma once
#include "app/docket_decoding.h"
#include "app/court/filing_status.h"

/* The JSON field that marks an entry as made by staff, not reported by the case system. */
#define DOCKET_ENTERED "entered"

/* Returns a docket entry that is not struck out and already holds everything in the draft, or
 * NULL. */
const struct docket_entry *docket_find_duplicate_entry(const struct docket             *d,
                                                       const struct docket_entry_draft *e);
/* Returns the docket entry that staff or the filer have already made for the step that the case
 * system now reports, or NULL. */
const struct docket_entry *docket_find_duplicate_manual_entry(const struct docket             *d,
                                                              const struct docket_entry_draft *e);
