/* The API of the bank's page that lists the cases whose judgments are being enforced
 * (data/api/pages/bank/enforcement.json). */
#pragma once
#include "api/page_site.h"

/* Its handler takes a struct litigation_pages_context * as ctx. */
extern const struct page_route enforcement_page_route;
