/* What the bank's page of letters asks: data/api/pages/bank/notices.json.
 *
 *   GET  notices                 those that he reaches, and the rights for which none is written
 *   POST notices/write           {"loans","kind","party"?,"reason"?}
 *   POST notices/print           {"numbers"} → PDF
 *   GET  notices/NUMBER          its text, what its arrival sets off, and the acts
 *   POST notices/NUMBER/events   one of those (notice_view.h) */
#pragma once
#include "api/litigation/suits_page.h"

extern const struct page_route notices_page_routes[]; /* ctx = struct suits_page * */
extern const size_t            notices_page_routes_n;
