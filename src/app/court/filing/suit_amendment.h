/* Updates a suit when a follow-up filing, such as an amendment, takes effect. The suit gets that
 * filing's evidence results, and a docket entry for each defendant who is added or dropped. The
 * amended values are not copied; they are merged in whenever the suit is read. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/court/filing_status.h"

/* Adds the verification results of a later filing's evidence to the suit's `status`. A result
 * replaces an earlier one with the same item number, but both files stay with the case. */
enum gz_err suit_status_add_evidence_results(json_t *status, const json_t *results);
/* Applies a granted amendment of the complaint to the suit and its status. `cause` supplies the
 * author and times for the resulting docket entries. Call inside a transaction; the caller stores
 * the suit. */
enum gz_err suit_amendment_apply(const struct court_staff_context *d,
                                 const struct filing_row          *amendment,
                                 const struct docket_entry_draft *cause, struct filing_row *suit,
                                 json_t *status);
