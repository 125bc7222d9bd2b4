/* Holds the requests of customers, defendants and strangers to their budgets
 * (compliance/budget.h), and answers 429 with another way to get the thing done. */
#pragma once
#include "api/budget_meter.h"
#include "api/page_site.h"

enum { STRANGER_BODY_MAX = 8 * 1024, BODY_VALUES_MAX = 10000 };

/* One request's use of a budget. The caller fills the first five members. */
struct page_budget {
    enum route_door   door;
    struct db_pool   *pool; /* may be NULL if the kind has no limit by day */
    struct page_call *call; /* `who` is empty for a stranger */
    enum budget_kind  kind;
    int64_t           bytes; /* of the files that come with the request */

    struct budget_pass pass;
};

/* Call this before the body is parsed. GZ_DENIED: the refusal is written to call->reply. */
enum gz_err page_budget_admit(struct page_budget *b);
/* Call this once the reply is made. It counts an accepted step for the day, and keeps a download's
 * place and memory counted until the last byte is sent. */
void        page_budget_settle(struct page_budget *b);
void        page_budget_fini(struct page_budget *b); /* for DEFER */

/* The sentence that ends a refusal to a customer, a defendant or a stranger. */
const char *page_budget_other_way(enum route_door door);
