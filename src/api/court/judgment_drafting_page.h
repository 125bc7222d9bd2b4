/* The routes by which a judge sees what still prevents a judgment, chooses its payment and fee
 * terms, and downloads the draft (data/api/pages/court/judgment.json). The handlers take a struct
 * court_staff_api_context * as ctx. */
#pragma once
#include "api/page_site.h"

extern const struct page_route judgment_page_routes[];
extern const size_t            judgment_page_routes_n;
