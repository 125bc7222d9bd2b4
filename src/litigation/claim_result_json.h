/* Calculates a claim from a JSON request and writes the result as JSON (docs/dev/claims.md).
 * Pure. */
#pragma once
#include "litigation/claim_interest_table_rows.h"

/* Decodes a claim from the JSON `request_json` and calculates it. The result is stored in `memory`,
 * and is valid until that is reused. GZ_MALFORMED: *refusals lists the input's errors. */
enum gz_err claim_calculate_from_json(struct bytes request_json, struct buf *memory,
                                      struct json_input_errors *refusals, struct claim_result *out);

/* Writes a claim's result as JSON in chunks, because the result can be very large. Start with
 * {.steps = {.result = …}}, and call claim_json_write_next_chunk while it sets *more. */
struct claim_json_writer {
    struct claim_table_row_iterator steps;
    bool                            has_begun;
};
enum gz_err claim_json_write_next_chunk(struct claim_json_writer *w, struct buf *out, bool *more);
