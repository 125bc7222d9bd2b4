/* The page /callers, which lists the external systems registered to submit records through the API
 * (data/api/pages/bank/callers.json). */
#pragma once
#include "api/page_site.h"
#include "app/people/caller_gate.h"

struct api_callers_page_context {
    struct db_pool               *pool;
    struct api_admission_control *authenticator;
    /* The URL at which other systems submit signed records; NULL if that API is disabled. */
    const char                   *url;
};
/* The handlers of these routes take a struct api_callers_page_context * as ctx. */
extern const struct page_route callers_page_routes[];
extern const size_t            callers_page_routes_n;
