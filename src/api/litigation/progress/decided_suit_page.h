/* The API for a decided suit (data/api/pages/bank/judged.json).
 *
 *   GET suits/REFERENCE/judged: the amounts awarded, recovered and owed, with the available actions
 *   POST suits/REFERENCE/judged: takes one of those actions */
#pragma once
#include "api/page_site.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route decided_suit_page_routes[];
extern const size_t            decided_suit_page_routes_n;
