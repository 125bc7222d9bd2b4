/* The routes that show and download the list of a case's files, and that list the cases whose files
 * a clerk must import into the case management system (data/api/pages/court/files.json). The
 * handlers take a struct court_staff_api_context * as ctx. */
#pragma once
#include "api/page_site.h"

extern const struct page_route file_list_page_routes[];
extern const size_t            file_list_page_routes_n;
