/* Handles the plaintiff's responses to defendants' documents at the court
 * (app/plaintiff_response_to_defendant.h). A response needs no ruling: it joins the case file on
 * receipt, and is shown beside the defendant's document. */
#pragma once
#include "app/court/filing_content.h"
#include "litigation/court_filing_json.h"

/* Validates the plaintiff's responses in a filing, as far as that is possible without the suit, and
 * adds the errors to `defects`. It may be called for a filing of any kind. */
enum gz_err plaintiff_responses_validate(const struct filing             *f,
                                         struct filing_validation_errors *defects);
/* Adds a validation error for each response to a document that was never forwarded according to the
 * suit's docket. */
enum gz_err plaintiff_responses_check_forwarded(const struct filing *f, const json_t *suit_status,
                                                struct filing_validation_errors *defects);
/* Returns the additional fields of the filing's entry in the suit's docket, as a new object. */
json_t     *plaintiff_responses_docket_fields_json(const struct filing *f);

/* Adds the plaintiff's responses from the follow-up filing `f` to `suit_content`, which combines
 * the suit's original filing with its follow-up filings. */
enum gz_err plaintiff_responses_add_to_suit(struct filing_content   *suit_content,
                                            const struct filing_row *f,
                                            const json_t            *later_filing_json);

/* Returns the plaintiff's newest response to this defendant's document, or NULL. */
const struct filed_response *plaintiff_response_find(const struct filing_content  *content,
                                                     struct defendant_document_ref key);
/* Returns the response as a new JSON object (`PlaintiffResponse` in
 * data/api/pages/party/papers.json), or NULL if `r` is NULL. */
json_t                      *plaintiff_response_json(const struct filed_response *r);
