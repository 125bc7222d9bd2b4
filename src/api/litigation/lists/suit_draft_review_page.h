/* The API of the bank's review page (data/api/pages/bank/reviews.json).
 *
 *   GET reviews: the drafts that await this reviewer (draft_review_queue.h)
 *   GET reviews/REFERENCE: one draft with its documents; notes that the reviewer opened it
 *   POST reviews/REFERENCE {"act","version","reason"}: approves or returns the draft
 *   POST reviews {"suits":[{"reference","version"}]}: approves routine drafts in bulk */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route review_routes[];
extern const size_t            review_routes_n;
