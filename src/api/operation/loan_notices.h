/* Tells staff why loans or repayments may be missing from their pages. */
#pragma once
#include "api/page_site.h"
#include "app/people/caller_gate.h"

/* Appends the caller's notices to `list` (LoanNotice in data/api/pages/bank/first_steps.json). */
enum gz_err loan_notices_list(const struct page_call *call, struct db_pool *pool,
                              struct api_admission_control *callers, json_t *list);
