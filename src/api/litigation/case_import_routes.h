/* The import of existing loans and cases, on the pages (data/api/pages/bank/case_imports.json) and
 * by command. */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The desk is NULL if litigation is not set up. */
struct import_site {
    const struct litigation_pages_context *pages;
    struct import_desk                    *desk;
    void                                  *ctx;
    void (*on_new_draft)(void *ctx);
};
/* The handlers take a struct import_site * as ctx. */
extern const struct page_route case_import_routes[];
extern const size_t            case_import_routes_n;

/* POST /control/case-imports takes "list" and the page's acts that need no draft, with "sheet" and
 * "mapping" in Base64. */
enum gz_err case_import_routes_command(const struct import_site *site, const struct http_request *r,
                                       struct http_reply *reply);
