/* The API of the bank staff's Today dashboard, which shows their to-do items and deadlines
 * (data/api/pages/bank/today.json). */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The most to-do rows that one request may mark as seen. */
enum { TODAY_SEEN_MAX = 5000 };

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route today_routes[];
extern const size_t            today_routes_n;
