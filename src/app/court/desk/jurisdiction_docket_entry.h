/* Validates and completes the manual docket entries for a ruling on jurisdiction and for the
 * withdrawal of a challenge to jurisdiction (litigation/case/jurisdiction_dispute_status.h). */
#pragma once
#include "app/court/filing/decoded_suit.h"
#include "app/court/filing_status.h"

/* Returns a sentence on why the case does not allow this docket entry about jurisdiction now. NULL:
 * the entry is allowed, or the code is not about jurisdiction. */
const char *jurisdiction_entry_blocking_reason(enum docket_entry_code            code,
                                               const struct court_case_progress *c);
/* Checks a docket entry about jurisdiction against the pending challenges, and completes its text
 * and its extra `fields`. entry->extra_fields must point to `fields`. Does nothing for other codes.
 * GZ_MALFORMED and GZ_CONFLICT come with a message in *why. */
enum gz_err jurisdiction_entry_validate_and_fill(const struct decoded_suit *c,
                                                 struct docket_entry_draft *entry, json_t *fields,
                                                 struct buf *why);
/* Call before striking out a ruling on jurisdiction. Strikes out the manual docket entries which
 * say that this ruling was served, because they would imply that the ruling still exists. Does
 * nothing for any other kind of entry. */
enum gz_err strike_service_of_jurisdiction_ruling(const struct decoded_suit       *c,
                                                  struct filing_row               *suit,
                                                  const struct docket_entry       *ruling,
                                                  const struct docket_entry_draft *strike);

/* Finds the court on the platform that has this name or code. Returns false if there is none. */
bool    court_find_by_name_or_code(const struct court_staff_context *d, const char *name,
                                   struct filing_rules_court *out);
/* Returns a new JSON array of the names of the courts on the platform, except the court that has
 * the case. */
json_t *transfer_target_courts_json(const struct decoded_suit *c);
