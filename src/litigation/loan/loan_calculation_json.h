/* The JSON input and output of a loan's calculation (docs/dev/claims.md). Pure. */
#pragma once
#include "litigation/loan/loan_changes_since_suit_draft.h"
#include "litigation/json_input_error.h"

enum { LOAN_DOCUMENT_MAX = 32 * 1024 * 1024 };

struct loan_calculation_request {
    struct loan_calc_input                         input;
    /* The loan's calculation result as stored when its suit was drafted, for comparison; may be
     * NULL. */
    const struct loan_claim_saved_with_draft_suit *suit;
};
/* These two functions parse a loan calculation's input, and the result stored with a draft suit,
 * from JSON. Their output points into `text` and the arena of `refusals`. GZ_MALFORMED: `refusals`
 * lists every validation error. */
enum gz_err loan_input_decode(struct bytes text, struct json_input_errors *refusals,
                              void *loan_input);
enum gz_err loan_decode_claim_saved_with_draft(struct bytes              text,
                                               struct json_input_errors *refusals,
                                               void                     *loan_earlier);

/* Appends a loan calculation's result as JSON, with the changes since a suit's draft unless `since`
 * is NULL. */
enum gz_err loan_result_encode_json(const struct loan_calc_result              *a,
                                    const struct loan_changes_since_suit_draft *since,
                                    struct buf                                 *out);

/* Buffers that loan_calculate_json reuses between calls. That function turns a JSON request into a
 * JSON result, or appends the validation errors and returns GZ_MALFORMED. */
struct loan_calculation_buffers {
    struct buf input, result;
};
void        loan_calculation_buffers_fini(struct loan_calculation_buffers *m); /* Use with DEFER. */
enum gz_err loan_calculate_json(struct bytes request_json, struct loan_calculation_buffers *m,
                                struct buf *out);
