/* Receives a batch of filings, one JSON line each. Each line is handled separately and in order:
 * (a) parse it, (b) check whether its reference is known, (c) collect all errors, (d) store it and
 * issue a receipt. */
#pragma once
#include "app/court/evidence/validate_submitted_filing.h"

enum filing_mode { FILING_SUBMIT, FILING_DRY_RUN };

/* Receives a batch of filings and appends the response {"results":[…]}. Every filing reported as
 * received is stored durably. Lines not started by until_ms (clock_monotonic_ms) get the result
 * "busy". */
enum gz_err filings_receive_batch(struct filing_check_context *b, struct bytes lines,
                                  enum filing_mode mode, int64_t until_ms, struct buf *out);
