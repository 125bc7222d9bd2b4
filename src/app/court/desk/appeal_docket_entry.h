/* Validates and completes the docket entries that staff make while an appeal goes to the higher
 * court. */
#pragma once
#include "app/court/filing/decoded_suit.h"
#include "app/court/filing_status.h"

/* Returns a sentence on why the state of the appeal forbids a docket entry with this code now, or
 * NULL if it does not. */
const char *appeal_docket_entry_blocking_reason(enum docket_entry_code            code,
                                                const struct court_case_progress *c);
/* Whether a docket entry with this code may name the party at position `position`. Only an
 * appellant can withdraw an appeal. */
bool        appeal_docket_entry_may_name_party(enum docket_entry_code            code,
                                               const struct court_case_progress *c, int position);
/* Completes a docket entry about an appeal. Adds the appellate court's name if the case is sent
 * there, and adds "remanded" to the text if the case is sent back. entry->text then points into
 * `fields`. */
enum gz_err appeal_docket_entry_add_details(const struct decoded_suit *c,
                                            struct docket_entry_draft *entry, json_t *fields,
                                            struct buf *why);
