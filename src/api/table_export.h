/* Exports and prints any list of the staff's web UI (data/api/pages/bank/lists.json). The browser
 * sends back the rows that it has already received, so an export never holds more than its user may
 * see and needs no approval. The server stamps the export and writes an audit log line. */
#pragma once
#include "api/streamed_upload.h"

/* Appends the line that is stamped on an export: who exported it, when, and the request's ID in the
 * audit log. */
enum gz_err export_append_attribution_text(const struct page_call *call, struct buf *out);

/* Returns the most rows that a list may have: `default_limit`, or no limit if the query has
 * rows=all. The web UI sends rows=all to export or print the list. */
size_t list_row_limit(const struct page_call *call, size_t default_limit);

/* The endpoints that export and print a list. Neither needs a ctx. */
extern const struct streamed_upload_endpoint list_file_upload;
extern const struct page_route               list_print_route;
