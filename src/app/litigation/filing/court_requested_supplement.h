/* Builds a supplement (补正) from the court's requests. It contains everything new, plus each
 * requested document even if the court already has the same bytes. Staff are told which requests
 * get nothing new, since the court will notice that too. */
#pragma once
#include <jansson.h>

#include "app/decoded_filing_status.h"
#include "base/err.h"

struct supplement_build_input {
    const struct court_status *status; /* the court's latest status of the suit */
    const json_t              *rules;  /* the court's filing rules; NULL if the court has no API */
    /* All that the court has received in this suit, merged into one filing */
    const json_t              *submitted;
    /* The approved version of the suit, encoded as if it were filed for the first time */
    const json_t              *approved_filing;
};
/* Returns the supplement's JSON fields, except "reference" and "kind". The result is a new
 * reference, or NULL if memory runs out. */
json_t *supplement_build_fields_json(const struct supplement_build_input *a);
/* Whether the court's request at this index asks for documents, all of which it already has. */
bool    supplement_repeats_documents(const struct supplement_build_input *a, size_t request_index);
/* Returns a new JSON array that tells staff, for each of the court's requests, whether the
 * supplement answers it with new material, unchanged material or nothing. Returns NULL if memory
 * runs out. */
json_t *describe_how_supplement_meets_requests(const struct supplement_build_input *a);
