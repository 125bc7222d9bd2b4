/* Warns at drafting of what the court would refuse when the suit is sent: a file's format, the
 * files' total size, and whatever the platform's validation finds in the filing's fields. */
#pragma once
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/screening_results.h"
#include "app/loan/loan_facts_from_records.h"

/* `suit` must be complete, with its evidence. Formats are checked for every court, and the rest
 * only for a court on the platform. */
enum gz_err court_refusals_report(const struct litigation_context *l, const struct loan_facts *f,
                                  struct parsed_suit *suit, struct screening_results *findings);
