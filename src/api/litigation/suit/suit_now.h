/* What stands between a suit, or a loan without one, and its next step, with all that a person can
 * do about it there: Now of data/api/pages/bank/now.json. */
#pragma once
#include "api/litigation/suit/suit_view.h"
#include "api/page_site.h"

/* Call it after suit_view_json. It sets the page's member "now", unless nothing waits for the bank.
 */
enum gz_err suit_now_set(const struct litigation *l, const struct page_call *call,
                         struct suit_view *v, json_t *page);
/* The body of the call answers a demand. GZ_MALFORMED; GZ_CONFLICT: nobody asks that any more, or
 * nothing was mended. call->why says which. */
enum gz_err suit_now_answer(const struct litigation *l, struct page_call *call,
                            struct suit_view *v);
/* GZ_CONFLICT: a new draft would be the one that was given back, with a demand unanswered.
 * Only the page's act is asked that: other callers of the route know no demands. */
enum gz_err suit_now_check_draft(const struct litigation *l, struct page_call *call,
                                 struct suit_view *v);
