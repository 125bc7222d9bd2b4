/* The API of the bank's pages for motions (data/api/pages/bank/motions.json). */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The maximum number of rows in the list of all suits' pending motions. It is low because a loan
 * must be loaded for each row. */
enum { MOTIONS_LISTED_MAX = 50 };

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route motion_routes[];
extern const size_t            motion_routes_n;
