/* The table in which staff enter one step for many suits (data/api/pages/bank/days.json). The page
 * saves each row through POST suits/ID/days or suits/ID/hearing, so a row has the checks and the
 * transaction of one.
 *
 * GET progress-steps: the steps that the table offers
 * POST progress-rows: the rows of one step for the chosen suits, each with its form */
#pragma once
#include "api/page_site.h"

enum { BULK_PROGRESS_SUITS_MAX = 200 };

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route bulk_progress_routes[];
extern const size_t            bulk_progress_routes_n;
