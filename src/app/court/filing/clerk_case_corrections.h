/* Lets a clerk correct a case's cause of action, amount and party details. The submitted filing
 * never changes. Corrections are stored encrypted beside it, and applied whenever it is read. */
#pragma once
#include "app/court/court_staff_context.h"

/* Returns the correctable values as a new array [{"at": JSON pointer, "label", "value"}], or NULL
 * if out of memory. `filing_json` is the filing with its supplements (merge_later_filings.h). */
json_t     *case_correctable_values_json(const json_t *filing_json);
/* Stores `changes` ({JSON pointer: value}) and applies them to `filing_json`. Call inside a
 * transaction. GZ_MALFORMED, with a message in *why: a value is unknown, invalid or unchanged. */
enum gz_err case_corrections_store_and_apply(const struct court_staff_context *d,
                                             const struct filing_row *f, json_t *filing_json,
                                             const json_t *changes, struct buf *why);
/* Sets *out to the suit's corrections, the oldest first: [{"at_ms", "changes": [{"at", "label",
 * "before", "value"}]}]. */
enum gz_err case_corrections_list(const struct court_staff_context *d, const struct filing_row *f,
                                  json_t **out);
/* Applies the stored corrections to `filing_json`. A correction is skipped if an amendment has
 * since changed that value. */
enum gz_err case_corrections_apply_stored(const struct court_staff_context *d,
                                          const struct filing_row *f, json_t *filing_json);
/* Replaces the party hashes that detect duplicate suits with those of the parties in `filing_json`.
 * Call inside a transaction. */
enum gz_err suit_update_party_id_hashes(const struct court_staff_context *d,
                                        const struct filing_row *f, json_t *filing_json);
/* Replaces the parties' names, numbers and addresses in `text` with labels such as 被告一 (first
 * defendant). The text goes into the filing's status, which must hold no personal data. */
enum gz_err mask_party_personal_data(const json_t *filing_json, struct buf *text);

/* Whether a clerk has referred the suit to a judge to review its acceptance, and the outcome,
 * according to the docket. */
enum judge_referral_state { REFERRAL_NONE, REFERRAL_OPEN, REFERRAL_DISMISSED };
enum judge_referral_state suit_judge_referral_state(const struct filing_row *f);
