/* The web UI of a bank or the court platform: a separate listener that serves the static files and
 * their API. */
#pragma once
#include "api/consortium/public_pages_api.h"
#include "api/embedded_web_files.h"
#include "api/staff_authenticator.h"
#include "api/streamed_upload.h"
#include "api/people/staff_accounts_page.h"
#include "host/config.h"

enum { PAGES_THREADS = 16, PAGES_ROUTES = 5 };

struct pages {
    struct page_site staff; /* The staff's API, at /api/. */
    /* The URL of the customers' separate server, to which requests for /phone are redirected; NULL
     * if there is none. */
    const char      *customer_url;
    struct public_pages_api public; /* The API of the public pages, at /open/api/. */
    struct accounts_page_context     accounts;
    struct page_entries              entries;
    struct streamed_upload_endpoints uploads;
    struct http_route   routes[PAGES_ROUTES + PAGE_UPLOADS_MAX]; /* The HTTP server's routes. */
    /* The handlers for streamed request bodies: one per file upload, and one for forms. */
    struct http_upload  received[PAGE_UPLOADS_MAX + 1];
    struct http_server *server; /* NULL if no port is configured. */
};
/* pages_add and pages_add_upload_endpoint register routes of the staff's web UI. Call them before
 * pages_start_web_server. `ctx` is passed to the handlers. */
void pages_add(struct pages *p, void *ctx, const struct page_route *routes, size_t n);
void pages_add_upload_endpoint(struct pages *p, void *ctx,
                               const struct streamed_upload_endpoint *upload);
/* Asserts that the site's handlers match its routes in the global route table: no route lacks a
 * handler, and no handler lacks a route. */
void pages_assert_handlers_match_routes(const struct streamed_upload_endpoints *uploads,
                                        const struct page_site                 *s);
struct pages_owner {
    const char         *process, *cookie;
    /* Selects which routes of the global route table this web UI serves. */
    enum route_listener door;
    const struct bank  *bank; /* The organisation whose evidence log the public pages show. */
    struct bytes        name; /* The service provider's name, which the public pages show. */
};
/* Starts the web UI's HTTP server, if pages_port is set. Explains errors on standard error. */
enum gz_err pages_start_web_server(struct pages *p, const struct pages_owner *owner,
                                   const struct config *config);
void        pages_close(struct pages *p);
