/* The API of the report on money recovered through suits, which also lists the events behind each
 * sum (data/api/pages/bank/reports.json). */
#pragma once
#include "api/page_site.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route recoveries_page_routes[];
extern const size_t            recoveries_page_routes_n;
