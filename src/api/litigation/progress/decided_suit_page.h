/* The API for a decided suit (data/api/pages/bank/judged.json).
 *
 *   GET suits/REFERENCE/judged: the amounts awarded, recovered and owed, with the available actions
 *   POST suits/REFERENCE/judged: takes one of those actions */
#pragma once
#include "app/litigation/deadline/loan_deadlines.h"
#include "api/page_site.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route decided_suit_page_routes[];
extern const size_t            decided_suit_page_routes_n;

/* Adds the suit's JudgedStage list to a case's timeline, as `judged`. */
enum gz_err decided_suit_page_add_stages(struct litigation_context *l, const struct page_call *call,
                                         struct loaded_suit *suit, struct loan_deadlines *loan,
                                         json_t *page);
