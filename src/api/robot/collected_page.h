/* What robots have brought about a loan, for the bank's pages: data/api/pages/bank/collected.json.
 */
#pragma once
#include "api/page_site.h"
#include "app/litigation/litigation_pool.h"
#include "app/robot/robot_office.h"

struct collected_page {
    const struct robot_office *office; /* its flows and bank */
    struct litigation_pool    *pool; /* NULL: no settings for suits, so nobody is shown anything */
};
/* Their ctx: struct collected_page *. */
extern const struct page_route collected_page_routes[];
extern const size_t            collected_page_routes_n;
