/* Tells a docket form what its PDF says, before anything is entered. */
#pragma once
#include "api/page_site.h"
#include "litigation/docket_entry_outcomes.h"

enum gz_err docket_paper_page_read(void *ctx, struct page_call *call, json_t **answer);
/* Returns what an appeal decision's paper says as a new object, or NULL if nothing was read. */
json_t     *docket_paper_page_appeal_json(enum docket_entry_outcome says);
