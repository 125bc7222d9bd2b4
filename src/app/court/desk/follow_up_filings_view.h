/* Builds the staff's view of a case's follow-up filings, such as motions: what each requests, its
 * documents, whether it is late, and which actions are available to whom. */
#pragma once
#include "app/court/filing/decoded_suit.h"

/* Sets *out to a new JSON array of the suit's follow-up filings, such as motions, newest first.
 * `policy` is the court's current rules for accepting filings. */
enum gz_err follow_up_filings_json(const struct decoded_suit *c, const json_t *policy,
                                   json_t **out);
/* Sets *out to a message that says why the user cannot grant or register this pending request, or
 * to NULL if the user can. */
enum gz_err follow_up_why_user_cannot_grant(const struct decoded_suit *c,
                                            const struct filing_row *request, const char **out);
