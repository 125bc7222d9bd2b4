/* Validates the payment plan in a request for a court-approved settlement (调解书), beyond what the
 * JSON schema of filings checks. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"
#include "litigation/court_filing_json.h"

/* Adds to `d` the validation errors of the filing's settlement plan, if it has one. `suit` is the
 * court's record of the suit with the parties' roles, or NULL if the court does not have that
 * suit. */
enum gz_err settlement_plan_check(const struct filing *f, const struct court_case_progress *suit,
                                  struct date today, struct filing_validation_errors *d);
