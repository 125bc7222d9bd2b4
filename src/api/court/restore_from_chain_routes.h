/* Routes for importing the court platform's own submissions from the chain. After its database is
 * restored from an older backup, the platform publishes nothing until this import is done
 * (app/evidence/import_submissions.h).
 *
 *   POST /control/import: runs the import from the local socket (api/import_route.h)
 *   GET /api/chain: the fields of court_chain_sync_status_json and "may_import", for the web UI
 *   POST /api/import {"confirmed","unnoted"}: imports if "confirmed" is true, else only counts */
#pragma once
#include "api/court/court_staff_commands.h"
#include "api/page_site.h"

enum gz_err chain_import_handle_command(void *ctx, const struct http_request *r,
                                        struct http_reply *reply);

extern const struct page_route court_import_pages[];
extern const size_t            court_import_pages_n;
