/* The API of the bank's list of suits (data/api/pages/bank/suits.json).
 *
 * GET suits: the suits and defaulted loans that the user may see (suit_list_cache.h)
 * GET loans/ID: the results of checking whether the bank can sue on one loan
 * POST drafts {"loans":[ID …],"decisions"} → {"drafts":[{"id","outcome","why",…}]} */
#pragma once
#include "api/response_cache.h"
#include "api/litigation/suit_commands.h"
#include "api/page_site.h"
#include "app/litigation/lists/deadline_cache.h"
#include "app/litigation/lists/recent_evidence_counts.h"
#include "app/litigation/lists/draft_review_queue.h"
#include "app/litigation/lists/suit_list_cache.h"
#include "app/litigation/collected/ocr_stall_reason.h"

enum { DRAFTS_MAX = 50 /* the most loans for which one request may draft suits */ };

/* The state shared by the bank's litigation pages. If litigation is not set up on this server, the
 * cached list of suits is NULL and every operation is refused. */
struct litigation_pages_context {
    const struct bank         *bank;
    struct case_site          *site;
    struct suit_list_cache    *board;
    /* The draft suits that await review; NULL unless litigation is set up. */
    struct review_queue       *review_queue;
    /* The cached deadlines of all loans. Set whenever litigation is set up, even if the web UI is
     * off. */
    struct deadline_cache     *days;
    struct record_counts_cache record_counts;
    struct response_cache      answers;
    struct ocr_stall_reason    ocr_stall;
    /* True if reminders are sent about to-do items that nobody has seen. */
    bool                       has_reminders;
};
/* Returns GZ_MISSING, with the reason in call->why, if litigation is not set up on this server. */
enum gz_err litigation_pages_require_feature_available(const struct litigation_pages_context *p,
                                                       struct page_call                      *call);
/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route suits_page_routes[];
extern const size_t            suits_page_routes_n;
