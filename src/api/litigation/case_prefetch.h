/* Fetches from PostgreSQL, in a few round trips, what the routes of a case's page are about to
 * read. A read that is missing here still works, and costs a round trip of its own. */
#pragma once
#include "api/page_site.h"
#include "app/litigation/litigation_context_pool.h"

/* litigation_context_acquire for a route whose path may begin with a suit. A GET keeps its reads.
 */
enum gz_err case_prefetch_acquire(struct litigation_pool *pool, struct page_call *call,
                                  struct litigation_context **out);
