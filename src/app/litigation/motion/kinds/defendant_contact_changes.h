/* Finds the defendants' addresses and telephone numbers that differ from those that the court
 * has. */
#pragma once
#include "app/litigation/motion/kinds/court_case_file.h"

/* Finds the defendants' contact details that differ from the court's file. `suit` is the current
 * suit, and `filing_json` is its filing data. Returns a new array of {"text", "before", "after",
 * "is_of_service"?}; "text" is a label that names the defendant and the detail. */
json_t     *defendant_contact_changes_find(const struct court_case_file *file, const json_t *suit,
                                           const json_t *filing_json);
/* Appends each defendant's changed address for service to the complaint's remarks (the field
 * "other_facts" of `elements`). The remarks carry these addresses, because the courts' API has no
 * field for them. */
enum gz_err add_address_changes_to_remarks(const struct court_case_file *file,
                                           const json_t *contact_changes, json_t *elements);
