/* The API of the bank's page of suit settings (data/api/pages/bank/settings.json).
 *
 *   GET settings: each sub-branch and contract text with its forms, and the recent changes
 *   POST settings: saves one form */
#pragma once
#include "api/litigation/suit_commands.h"
#include "api/page_site.h"

/* The handlers of these routes take a struct case_site * as ctx. */
extern const struct page_route settings_page_routes[];
extern const size_t            settings_page_routes_n;
