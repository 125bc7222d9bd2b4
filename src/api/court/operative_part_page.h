/* The API of the form in which a judge confirms the operative part of a decision, that is, what it
 * orders (确认判项). data/api/pages/court/operative.json describes it. */
#pragma once
#include "api/page_site.h"

/* The handlers of these routes take a struct court_staff_api_context * as ctx. */
extern const struct page_route operative_part_page_routes[];
extern const size_t            operative_part_page_routes_n;
