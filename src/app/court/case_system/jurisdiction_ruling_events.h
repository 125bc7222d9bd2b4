/* Recognises rulings on jurisdiction among the events of the court's case system, which reports
 * them like any other decision. They are told apart by their result code, as configured in the
 * mapping file's table `codes`. */
#pragma once
#include "app/court/case_system/case_system_sync.h"
#include "app/court/filing_status.h"

/* Adjusts the docket entry for a case system event in three cases:
 * - A ruling on jurisdiction gets its result and court in `fields`, the entry's extra fields.
 * - The service of such a ruling gets the code `jurisdiction_ruled`.
 * - An appellate decision that remands the case gets the result "remanded". */
enum gz_err adapt_jurisdiction_or_remand_event(const struct case_system_config *s,
                                               const json_t *event, const json_t *status,
                                               struct docket_entry_draft *entry, json_t *fields);
