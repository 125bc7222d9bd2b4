#include "process/public_web_listener.h"

#include <stdio.h>
#include <string.h>

#include "api/request_limits.h"
#include "api/page_form_upload.h"
#include "api/problem.h"
#include "app/outage.h"
#include "host/host.h"
#include "host/http_public.h"
#include "process/pages.h"
#include "process/process.h"

enum { ABOUT_ROUTES = 3, REFUSAL_SIZE = 512 };

static enum gz_err begin_public_form_upload(void *ctx, const struct http_request *r,
                                            struct http_reply *reply, void **state)
{
    return page_form_begin_upload(((struct public_listener *)ctx)->app_api, r, reply, state);
}

static enum gz_err finish_public_form_upload(void *ctx, const struct http_request *r,
                                             struct http_reply *reply)
{
    return page_form_handle_request(((struct public_listener *)ctx)->app_api, r, reply);
}

static enum gz_err handle_public_app_api_request(void *ctx, const struct http_request *r,
                                                 struct http_reply *reply)
{
    return page_site_handle_request(((struct public_listener *)ctx)->app_api, r, reply);
}

static enum gz_err handle_public_verify_api(void *ctx, const struct http_request *r,
                                            struct http_reply *reply)
{
    return public_pages_api_handle_request(((struct public_listener *)ctx)->public_pages, r, reply);
}

/* Serves the public routes under /api/about. Routes that need a sign-in get GZ_MISSING, because the
 * handlers are shared with the staff's site and would look up a staff session. */
static enum gz_err handle_about_page_api_request(void *ctx, const struct http_request *r,
                                                 struct http_reply *reply)
{
    struct page_site *about = ((struct public_listener *)ctx)->about;
    struct routed     found;
    TRY(route_find(about->listener, r, NULL, &found));
    return found.route->act == ACT_OPEN ? page_site_handle_request(about, r, reply) : GZ_MISSING;
}

static enum gz_err send_public_file(void *ctx, const struct http_request *r,
                                    struct http_reply *reply)
{
    const struct public_app_paths *own = &((struct public_listener *)ctx)->paths;
    const struct page_entry        entries[] = {{own->page, own->file},
                                                {"/verify", "/open.html"},
                                                {"/chain", "/open.html"},
                                                {"/about", "/open.html"}};
    return web_files_handle_request(&(struct page_entries){COUNT_OF(entries), entries}, r, reply);
}

/* Writes an HTTP error response. If the server is overloaded (503) because unfinished request
 * bodies fill its memory, the message asks the visitor to try again in a minute. */
static enum gz_err write_public_http_error(enum route_listener listener, struct http_refusal r,
                                           struct buf *out)
{
    char detail[REFUSAL_SIZE];
    (void)snprintf(detail, sizeof detail, "现在访问的人太多。请等一分钟再试。%s",
                   request_limits_offline_alternative(listener));
    if (r.status == 503 && !outage_is_on()) r.detail = detail;
    return problem_write_page_refusal(&r, out);
}

static enum gz_err write_customer_site_http_error(const struct http_refusal *r, struct buf *out)
{
    return write_public_http_error(AT_CUSTOMER_PAGES, *r, out);
}

static enum gz_err write_defendant_site_http_error(const struct http_refusal *r, struct buf *out)
{
    return write_public_http_error(AT_PARTY_PAGES, *r, out);
}

/* Fills in the HTTP routes of the public listener and returns their number. */
static size_t list_public_routes(struct public_listener *l)
{
    const struct http_route routes[PUBLIC_ROUTES_MAX] = {
        {"GET", l->paths.api, handle_public_app_api_request, 0},
        {"POST", l->paths.api, handle_public_app_api_request, PAGE_BODY_MAX},
        {"POST", l->paths.forms, finish_public_form_upload,
         SIZE_MAX}, /* No size limit here, because page_form_upload.c enforces one. */
        {"GET", l->paths.page, send_public_file, 0},
        {"GET", l->paths.prefix, send_public_file, 0},
        {"GET", "/open/api/", handle_public_verify_api, 0},
        {"GET", "/verify", send_public_file, 0},
        {"GET", "/chain", send_public_file, 0},
        {"GET", "/open.html", send_public_file, 0},
        {"GET", "/open-worker.js", send_public_file, 0},
        {"GET", "/assets/", send_public_file, 0},
        {"GET", "/help/", send_public_file, 0},
        {"GET", "/seal.svg", send_public_file, 0},
        /* Keep the three "about" routes last: they are cut off the list if the server has no About
         * page. */
        {"GET", "/about", send_public_file, 0},
        {"GET", "/api/about", handle_about_page_api_request, 0},
        {"GET", "/api/about/", handle_about_page_api_request, 0},
    };
    memcpy(l->routes, routes, sizeof routes);
    return COUNT_OF(routes) - (l->about == NULL ? ABOUT_ROUTES : 0);
}

enum gz_err public_listener_open(struct public_listener *l, const char *process, uint16_t port)
{
    pages_assert_handlers_match_routes(&(struct streamed_upload_endpoints){0}, l->app_api);
    l->upload = (struct http_upload){.prefix = l->paths.forms,
                                     .open = begin_public_form_upload,
                                     .take = page_form_receive_chunk,
                                     .close = page_form_free_upload};
    const struct http_options o = {.address = "127.0.0.1",
                                   .port = port,
                                   .threads = PUBLIC_THREADS,
                                   .spares_gone = true,
                                   .grace_ms = HTTP_GRACE_MS,
                                   .ctx = l,
                                   .routes = l->routes,
                                   .routes_n = list_public_routes(l),
                                   .uploads = &l->upload,
                                   .uploads_n = 1,
                                   .write_refusal = l->app_api->listener == AT_CUSTOMER_PAGES
                                                        ? write_customer_site_http_error
                                                        : write_defendant_site_http_error};
    const enum gz_err         e = http_server_open(&o, &l->server);
    if (e != GZ_OK) process_say_not_listening(process, &o, e);
    TRY(e);
    log_line(LOG_INFO, process, "%s page open port=%u", l->paths.page + 1, port);
    return GZ_OK;
}

void public_listener_close(struct public_listener *l)
{
    http_server_close(&l->server);
}
