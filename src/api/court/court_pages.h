/* What the pages of a court's staff ask: data/api/pages/court/filings.json. ctx of the handlers:
 * struct court_desk_site, whose turn they share with the local socket. */
#pragma once
#include "api/page_upload.h"

extern const struct page_route  court_page_routes[];
extern const size_t             court_page_routes_n;
/* A judge's act comes as its ruling, the PDF itself: POST /api/rulings. */
extern const struct page_upload court_page_ruling;
/* A clerk sends 受理案件通知书 in the same way: POST /api/notices. */
extern const struct page_upload court_page_notice;
