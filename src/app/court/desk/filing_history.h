/* A filing's history (经过) as court staff see it. Beyond what the filer's status shows, it says
 * who took each action, which values were corrected, and between which courts the filing was
 * transferred. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/decoded_filing_status.h"

/* Returns a new copy of the docket for display. Each entry gets "label", its details as "text", and
 * "is_struck" if it was struck out. `parties_json` lists the participants. */
json_t *filing_history_labelled_docket(const struct court_status *status, const json_t *policy,
                                       const json_t *parties_json);
enum { DESK_TRANSFERS_MAX = 200 }; /* the most transferred filings in one list */

/* Adds staff-only details to `docket`, a copy of the filing's entries. Entries by staff get
 * "person", transfers get "from" and "to", and corrections get "changes"
 * (clerk_case_corrections.h), which is empty if a database restore has lost them. */
enum gz_err filing_history_add_staff_details(const struct court_staff_context *d,
                                             const struct filing_row *f, json_t *docket);
/* Lists the filings that this court has transferred to other courts, newest first. Unless
 * `search_text` is "", only those whose numbers or party names match it. *out is [{"organisation",
 * "reference", "defendants", "to", "at", "person", "text"}]. */
enum gz_err filing_history_list_outgoing_transfers(const struct court_staff_context *d,
                                                   const char *search_text, size_t rows_max,
                                                   json_t **out);
