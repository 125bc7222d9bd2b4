/* The list of the property of all cases (data/api/pages/bank/property.json). */
#pragma once
#include "api/page_site.h"

enum { PROPERTY_PAGE_ROWS = 100 };

/* Its handler takes a struct litigation_pages_context * as ctx. */
extern const struct page_route property_page_route;
