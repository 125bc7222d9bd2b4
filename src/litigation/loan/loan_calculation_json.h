/* The JSON input and output of a loan's calculation (docs/dev/claims.md). Pure. */
#pragma once
#include "litigation/loan/loan_changes_since_draft.h"
#include "litigation/json_input_error.h"

enum { LOAN_DOCUMENT_MAX = 32 * 1024 * 1024 };

struct loan_calculation_request {
    struct loan_calc_input                input;
    /* The result when the suit was drafted; may be NULL */
    const struct loan_result_at_drafting *suit;
};
/* These two functions parse JSON, as callbacks for json_calculation_run_in_arena. Their output
 * points into `text` and the arena of `refusals`. GZ_MALFORMED: `refusals` lists every validation
 * error. */
enum gz_err loan_input_decode(struct bytes text, struct json_input_errors *refusals,
                              void *loan_input);
enum gz_err loan_result_at_drafting_decode(struct bytes text, struct json_input_errors *refusals,
                                           void *loan_earlier);

/* Appends a loan calculation's result as JSON, with the changes since a suit's draft unless `since`
 * is NULL. */
enum gz_err loan_result_encode_json(const struct loan_calc_result         *a,
                                    const struct loan_changes_since_draft *since, struct buf *out);

/* Reusable scratch space for loan_calculate_json, which appends the JSON result for a JSON input.
 * For invalid input that function appends the errors and returns GZ_MALFORMED. */
struct loan_calculation_buffers {
    struct buf input, result;
};
void        loan_calculation_buffers_fini(struct loan_calculation_buffers *m); /* Use with DEFER. */
enum gz_err loan_calculate_json(struct bytes request_json, struct loan_calculation_buffers *m,
                                struct buf *out);
