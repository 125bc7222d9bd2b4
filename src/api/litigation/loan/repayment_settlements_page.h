/* The staff's routes for settlements (data/api/pages/bank/settlements.json). A settlement has the
 * ID of its loan. */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route settlements_page_routes[];
extern const size_t            settlements_page_routes_n;
