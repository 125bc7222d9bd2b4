/* The API for a loan's deadlines (data/api/pages/bank/days.json). ID is a suit's reference, or the
 * ID of a loan with or without a suit.
 *
 * GET suits/ID/days: the deadlines with their actions, and the events that staff entered by hand
 * GET suits/ID/days/withdrawn: the bank's deadlines if the suit were withdrawn today
 * POST suits/ID/days: an action such as enter, take_back, asked, waive, confirm or send_back
 * GET waivers: the requests to waive a deadline that await a reviewer */
#pragma once
#include "api/page_site.h"

enum { WAIVERS_LISTED_MAX = 100 };

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route deadline_page_routes[];
extern const size_t            deadline_page_routes_n;
