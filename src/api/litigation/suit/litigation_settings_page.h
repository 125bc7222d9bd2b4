/* The API of the page on which staff edit the litigation settings for each sub-branch and contract
 * template (data/api/pages/bank/settings.json). */
#pragma once
#include "api/litigation/suit_commands.h"
#include "api/page_site.h"

/* The handlers of these routes take a struct case_site * as ctx. */
extern const struct page_route settings_page_routes[];
extern const size_t            settings_page_routes_n;
