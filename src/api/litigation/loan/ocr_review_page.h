/* The bank's page on which staff confirm the OCR results of scanned documents
 * (data/api/pages/bank/recognitions.json). */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The list has at most SCAN_PAGE_ROWS rows. A scan that staff have confirmed or discarded stays
 * listed for SCAN_PAGE_DAYS days. */
enum { SCAN_PAGE_ROWS = 200, SCAN_PAGE_DAYS = 7 };

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route scan_routes[];
extern const size_t            scan_routes_n;
