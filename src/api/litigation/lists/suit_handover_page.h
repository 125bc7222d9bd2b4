/* The API that lists the bank officers in charge of suits, and hands suits over from one officer to
 * another (data/api/pages/bank/handovers.json). */
#pragma once
#include "api/litigation/suit_list_page.h"

enum { HANDOVER_SUITS_MAX = 5000 }; /* The most suits handed over in one request. */

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route handover_routes[];
extern const size_t            handover_routes_n;
