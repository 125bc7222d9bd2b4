/* The API of the court staff's web UI (data/api/pages/court/filings.json). The handlers take a
 * struct court_staff_api_context * as ctx, and share its action lock with the commands on the local
 * socket. */
#pragma once
#include "api/streamed_upload.h"

extern const struct page_route               court_page_routes[];
extern const size_t                          court_page_routes_n;
/* POST /api/rulings: a judge's action, with the ruling's PDF as the request body. */
extern const struct streamed_upload_endpoint court_page_ruling;
/* POST /api/notices: a clerk sends the notice of acceptance (受理案件通知书), with the PDF as the
 * request body. */
extern const struct streamed_upload_endpoint court_page_notice;
