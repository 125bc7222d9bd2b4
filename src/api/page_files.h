/* The built pages (web/), which are part of the program, as the browser asks for them. */
#pragma once
#include "host/http_server.h"

struct page_file {
    const char  *path, *type; /* "/assets/bank-3f2a.js", "text/javascript" */
    struct bytes gzip;        /* compressed once, when the program is built */
};
/* Made by tools/embed-pages.py; none where the program was built without npm. */
extern const struct page_file page_files[];
extern const size_t           page_files_n;
/* Fills an empty buffer with the uncompressed file. GZ_MISSING: it was not built. */
enum gz_err                   page_file_read(const char *path, struct buf *out);

/* What a listener shows: the file of the longest prefix that a path has, for addresses that only
 * the page itself knows ("/suits/SU-1"). */
struct page_entry {
    const char *prefix, *file; /* "/phone", "/phone.html" */
};
struct page_entries {
    size_t                   n;
    const struct page_entry *list;
};
/* http_handler for "/", ctx = struct page_entries *. */
enum gz_err page_files_handle(void *ctx, const struct http_request *r, struct http_reply *reply);
/* Fields of whatever a page's listener answers: what a browser may do with it. */
enum gz_err page_add_fields(struct http_reply *reply, const char *cache_control);
