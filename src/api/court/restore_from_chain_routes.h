/* Routes that recover from the blockchain the entries that the court platform's database lost in a
 * restore from a backup. Until this import is done, the platform writes nothing to the chain
 * (app/evidence/import_submissions.h).
 *
 * POST /control/import: runs the import from the local socket
 * GET /api/chain: whether entries are missing, and whether the user may import them
 * POST /api/import {"confirmed","unnoted"}: imports if "confirmed" is true, else only counts */
#pragma once
#include "api/court/court_staff_commands.h"
#include "api/page_site.h"

enum gz_err chain_import_handle_command(void *ctx, const struct http_request *r,
                                        struct http_reply *reply);

extern const struct page_route court_import_pages[];
extern const size_t            court_import_pages_n;
