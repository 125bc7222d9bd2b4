/* The sheet of court fees and refunds: data/api/pages/bank/fees.json. */
#pragma once
#include "api/page_site.h"

extern const struct page_route fees_page_routes[]; /* ctx = struct suits_page * */
extern const size_t            fees_page_routes_n;
