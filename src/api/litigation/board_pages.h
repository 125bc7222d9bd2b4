/* What the bank's pages of today and of batches ask: data/api/pages/bank/today.json and
 * filings.json. */
#pragma once
#include "api/litigation/suits_page.h"
#include "api/page_upload.h"

enum { BOARD_TOGETHER_MAX = 1000 /* suits handed in by one call */ };

/* ctx of all = struct suits_page *. */
extern const struct page_route  board_routes[];
extern const size_t             board_routes_n;
/* The signed request to withdraw the suit `reference` of the query. */
extern const struct page_upload withdrawal_upload, amendment_upload;
