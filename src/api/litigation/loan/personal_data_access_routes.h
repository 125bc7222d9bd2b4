/* The endpoints that give staff personal data on request: the reveal of one masked field, and
 * exports. data/api/pages/bank/disclosure.json describes them. */
#pragma once
#include "api/page_site.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route disclosure_page_routes[];
extern const size_t            disclosure_page_routes_n;
