/* The import of existing cases, on the pages (data/api/pages/bank/case_imports.json) and by
 * command. */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The handlers take a struct litigation_pages_context * as ctx. */
extern const struct page_route case_import_routes[];
extern const size_t            case_import_routes_n;

/* POST /control/case-imports takes the page's acts and "list", with "sheet" and "mapping" in
 * Base64. */
enum gz_err case_import_routes_command(struct case_site *site, const struct http_request *r,
                                       struct http_reply *reply);
