/* The "next steps" panel on the page of a suit, or of a loan not yet sued on. It shows what blocks
 * progress and what the user can do about it (schema Now in data/api/pages/bank/now.json). */
#pragma once
#include "api/litigation/suit/suit_view.h"
#include "api/page_site.h"

/* Adds the panel of next steps to the page's JSON as the field "now", unless the bank has nothing
 * to do. Call this after suit_view_json. */
enum gz_err next_steps_panel_add_to_page(const struct litigation_context *l,
                                         const struct page_call *call, struct suit_view *v,
                                         json_t *page);
/* Stores the staff's response, taken from the request's body, to a problem or requested change that
 * holds up a suit's draft. GZ_MALFORMED: the response is invalid. GZ_CONFLICT: the problem no
 * longer exists, or nothing was edited. call->why has the details. */
enum gz_err draft_problem_store_staff_response(const struct litigation_context *l,
                                               struct page_call *call, struct suit_view *v);
