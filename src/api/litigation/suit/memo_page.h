/* The API for the staff's memos about a case, and for the totals and the write-off that stand
 * beside them (data/api/pages/bank/memos.json). */
#pragma once
#include "api/litigation/suit_list_page.h"
#include "app/loan/loan_memo.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route memo_page_routes[];
extern const size_t            memo_page_routes_n;

/* Whether a column's value is shown, and edited, beside the case rather than in its timeline. */
bool    memo_page_is_field(const struct loan_memo *memo);
/* Returns a new array of the actions that this user may take on the memo. */
json_t *memo_page_actions_on(const struct account *who, const struct loan_memo *memo);
