/* Decodes the docket from a filing's status JSON (litigation/case_docket.h). Entries are never
 * deleted: the court cancels a wrong entry by adding a `struck` entry that names its code
 * (`result`) and time (`strikes`). */
#pragma once
#include <jansson.h>

#include "litigation/case/case_status.h"

/* Decodes status["docket"] and marks the entries that later entries have cancelled. A status that
 * is NULL or has no docket gives an empty docket, and unreadable fields count as absent, so the
 * only error is GZ_MEMORY. The strings are borrowed from `status`. */
enum gz_err         docket_decode(const json_t *status, struct docket *out);
void                docket_fini(struct docket *d);
/* Decodes a single docket entry without the rest of its docket. The result's index is 0. */
struct docket_entry docket_entry_decode(const json_t *stored);
/* Returns the JSON of an entry that was decoded from this status. Borrowed; NULL if `e` is NULL. */
json_t             *docket_entry_stored_json(const json_t *status, const struct docket_entry *e);
/* Returns the docket entry that holds the PDF of the court's currently valid decision, or NULL if
 * no PDF has arrived. */
const struct docket_entry *docket_find_entry_with_decision_pdf(const json_t        *status,
                                                               const struct docket *d);
/* The same for the decision that has the orders, such as a judgment that was upheld. */
const struct docket_entry *docket_find_entry_with_orders_pdf(const json_t        *status,
                                                             const struct docket *d);

enum case_party_role case_role_decode(const json_t *participant);
/* Decodes a filing's status, and the roles in `roster`, its list of participants, which may be
 * NULL. Fails only with GZ_MEMORY. */
enum gz_err          court_progress_decode(const json_t *status, const json_t *roster,
                                           struct court_case_progress *out);
void                 court_progress_fini(struct court_case_progress *c);
/* Encodes a suit's stage for display as a new JSON object {"code", "label", "tone"}, where "tone"
 * is the label's colour. */
json_t              *suit_stage_json(enum suit_stage stage, enum suit_substage detail);

/* Returns a new object with the fields by which a cancelling docket entry identifies the entry
 * `stored`, or NULL if out of memory. */
json_t     *docket_fields_to_cancel_entry(const json_t *stored);
/* Removes the cancelled entries, and the entries that cancel them, from the status's docket. */
enum gz_err docket_remove_cancelled(json_t *status);
/* Returns whether the docket `list` contains the entry `stored`. An entry that a clerk has typed in
 * again later counts as the same. */
bool        docket_has_entry(const json_t *list, const json_t *stored);
