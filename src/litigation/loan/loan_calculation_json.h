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
/* Parses a loan calculation's input from JSON; the next function parses the result stored with a
 * draft suit. The output points into `text` and refusals->arena. GZ_MALFORMED: `refusals` lists
 * every validation error. */
enum gz_err loan_input_decode(struct bytes text, struct json_input_errors *refusals,
                              void *loan_input);
enum gz_err loan_decode_claim_saved_with_draft(struct bytes              text,
                                               struct json_input_errors *refusals,
                                               void                     *loan_earlier);

/* Appends a loan calculation's result as JSON. If `since` is not NULL, the JSON also says how the
 * loan has changed since its suit was drafted. */
enum gz_err loan_result_encode_json(const struct loan_calc_result              *a,
                                    const struct loan_changes_since_suit_draft *since,
                                    struct buf                                 *out);

/* Reusable buffers for loan_calculate_json, which calculates a loan's claim from a JSON request.
 * For an invalid request it outputs the errors and returns GZ_MALFORMED. */
struct loan_calculation_buffers {
    struct buf input, result;
};
void        loan_calculation_buffers_fini(struct loan_calculation_buffers *m); /* Use with DEFER. */
enum gz_err loan_calculate_json(struct bytes request_json, struct loan_calculation_buffers *m,
                                struct buf *out);
