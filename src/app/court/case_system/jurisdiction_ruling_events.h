/* Recognises rulings on jurisdiction among the events of the court's case system, which reports
 * them like any other decision. They are told apart by their result code, as configured in the
 * mapping file's table `codes`. */
#pragma once
#include "app/court/case_system/case_system_sync.h"
#include "app/court/filing_status.h"

/* Completes the docket entry for three kinds of case system event:
 * - A ruling on jurisdiction: its outcome and the court it names are added to `fields`.
 * - The service of such a ruling: the entry gets its own docket code.
 * - An appellate decision that remands the case: the result "remanded" is added. */
enum gz_err adapt_jurisdiction_or_remand_event(const struct case_system_config *s,
                                               const json_t *event, const json_t *status,
                                               struct docket_entry_draft *entry, json_t *fields);
