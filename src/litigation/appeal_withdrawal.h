/* Finds the withdrawal of an appeal in a docket. Pure. */
#pragma once
#include "litigation/case_docket.h"

/* Returns the docket entry that withdraws this appeal, or NULL if there is none. */
const struct docket_entry *appeal_find_withdrawal(const struct docket       *d,
                                                  const struct docket_entry *appeal);
