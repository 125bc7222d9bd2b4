/* The API of the statistical reports on suits, which also lists the suits behind each figure
 * (data/api/pages/bank/reports.json). */
#pragma once
#include "api/page_site.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route reports_page_routes[];
extern const size_t            reports_page_routes_n;
