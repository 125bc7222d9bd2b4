/* The list of cases in enforcement: data/api/pages/bank/enforcement.json. */
#pragma once
#include "api/page_site.h"

extern const struct page_route enforcement_page_route; /* ctx = struct litigation_pages_context * */
