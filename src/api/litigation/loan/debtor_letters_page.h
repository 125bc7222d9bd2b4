/* The API of the bank's page of letters to debtors (data/api/pages/bank/notices.json).
 *
 *   GET notices: the letters in the user's scope, and the deadlines that still need one
 *   POST notices/write {"loans","kind","party"?,"reason"?}
 *   POST notices/print {"numbers"} → PDF
 *   GET notices/NUMBER: a letter's text, the effect of its delivery, and the available actions
 *   POST notices/NUMBER/events: takes one of those actions (debtor_letter_json.h) */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route notices_page_routes[];
extern const size_t            notices_page_routes_n;
