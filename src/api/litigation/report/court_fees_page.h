/* The API of the page that lists court fees to pay and refunds to collect
 * (data/api/pages/bank/fees.json). */
#pragma once
#include "api/page_site.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route fees_page_routes[];
extern const size_t            fees_page_routes_n;
