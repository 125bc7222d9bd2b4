/* The API of the page on which staff edit the litigation settings for each sub-branch and contract
 * template (data/api/pages/bank/settings.json). */
#pragma once
#include "api/litigation/suit_commands.h"
#include "api/page_site.h"

struct settings_page {
    struct litigation_pool *pool;
    bool needs_timestamps; /* Neither a court nor a timestamp authority witnesses the records. */
};
/* The handlers of these routes take a struct settings_page * as ctx. */
extern const struct page_route settings_page_routes[];
extern const size_t            settings_page_routes_n;
