/* Saves and prints any list of the staff's pages (data/api/pages/bank/lists.json). The page sends
 * the rows that it was given, so a file never holds more than its user may see and needs no
 * approval. The server adds the stamp and the line in the audit log. */
#pragma once
#include "api/page_upload.h"

/* Appends who exports and when, with the number under which the audit log has this request. */
enum gz_err export_stamp_add(const struct page_call *call, struct buf *out);

/* How many rows a list may have. A page that saves or prints its list asks for all of them, with
 * the query rows=all. */
size_t list_rows_wanted(const struct page_call *call, size_t usual);

/* Neither needs a ctx. */
extern const struct page_upload list_file_upload;
extern const struct page_route  list_print_route;
