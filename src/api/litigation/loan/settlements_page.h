/* The staff's routes for settlements (data/api/pages/bank/settlements.json). A settlement has the
 * ID of its loan. */
#pragma once
#include "api/litigation/suits_page.h"

extern const struct page_route settlements_page_routes[]; /* ctx = struct suits_page * */
extern const size_t            settlements_page_routes_n;
