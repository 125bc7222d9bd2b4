/* The routes for preparing, hearing and judging many similar cases together
 * (app/court/desk/cases_heard_together.h), described in data/api/pages/court/sitting.json. The
 * handlers take a struct court_staff_api_context * as ctx. */
#pragma once
#include "api/page_site.h"

extern const struct page_route sitting_page_routes[];
extern const size_t            sitting_page_routes_n;
