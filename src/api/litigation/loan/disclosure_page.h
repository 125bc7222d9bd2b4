/* The endpoints that give staff personal data on request: the reveal of one masked field, and
 * exports. data/api/pages/bank/disclosure.json describes them. */
#pragma once
#include "api/page_site.h"

extern const struct page_route disclosure_page_routes[]; /* ctx = struct suits_page * */
extern const size_t            disclosure_page_routes_n;
