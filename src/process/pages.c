#include "process/pages.h"

#include <assert.h>
#include <string.h>

#include "api/table_export.h"
#include "api/page_form_upload.h"
#include "api/problem.h"
#include "host/host.h"
#include "host/http_public.h"
#include "process/process.h"

void pages_add(struct pages *p, void *ctx, const struct page_route *routes, size_t n)
{
    assert(p->staff.route_lists_n < PAGE_PARTS_MAX);
    p->staff.route_lists[p->staff.route_lists_n++] = (struct page_route_list){ctx, n, routes};
}

void pages_add_upload_endpoint(struct pages *p, void *ctx,
                               const struct streamed_upload_endpoint *upload)
{
    assert(p->uploads.n < PAGE_UPLOADS_MAX);
    p->uploads.list[p->uploads.n].ctx = ctx;
    p->uploads.list[p->uploads.n++].upload = upload;
}

static enum gz_err begin_file_upload(void *ctx, const struct http_request *r,
                                     struct http_reply *reply, void **state)
{
    return streamed_upload_begin(&((struct pages *)ctx)->uploads, r, reply, state);
}

static enum gz_err finish_file_upload(void *, const struct http_request *r,
                                      struct http_reply *reply)
{
    return streamed_upload_finish(r, reply);
}

static enum gz_err begin_staff_form_upload(void *ctx, const struct http_request *r,
                                           struct http_reply *reply, void **state)
{
    return page_form_begin_upload(&((struct pages *)ctx)->staff, r, reply, state);
}

static enum gz_err finish_staff_form_upload(void *ctx, const struct http_request *r,
                                            struct http_reply *reply)
{
    return page_form_handle_request(&((struct pages *)ctx)->staff, r, reply);
}

static enum gz_err handle_staff_api_request(void *ctx, const struct http_request *r,
                                            struct http_reply *reply)
{
    return page_site_handle_request(&((struct pages *)ctx)->staff, r, reply);
}

static enum gz_err handle_public_api_request(void *ctx, const struct http_request *r,
                                             struct http_reply *reply)
{
    return public_pages_api_handle_request(&((struct pages *)ctx)->public, r, reply);
}

static enum gz_err serve_static_file_or_redirect(void *ctx, const struct http_request *r,
                                                 struct http_reply *reply)
{
    struct pages *p = ctx;
    const char   *target = http_request_head(r)->target;
    if (!bytes_starts(bytes_str(target), BYTES_LIT("/phone")))
        return web_files_handle_request(&p->entries, r, reply);
    if (p->customer_url == NULL) return GZ_MISSING;
    /* Customers have been sent links to this address. The URL fragment survives a redirect, so
     * sign-in links work too. */
    reply->status = 302;
    reply->content_type = "text/plain";
    return buf_add_all(&reply->fields, "Location: ", p->customer_url, target, "\r\n");
}

static void build_web_server_routes(struct pages *p)
{
    const struct http_route own[PAGES_ROUTES] = {
        {"GET", "/api/", handle_staff_api_request, 0},
        {"POST", "/api/", handle_staff_api_request, PAGE_BODY_MAX},
        {"GET", "/open/api/", handle_public_api_request, 0},
        {"GET", "/", serve_static_file_or_redirect, 0},
        {"POST", PAGE_FORM_PREFIX, finish_staff_form_upload, SIZE_MAX}};
    memcpy(p->routes, own, sizeof own);
    p->uploads.site = &p->staff;
    for (size_t i = 0; i < p->uploads.n; i++) {
        const struct streamed_upload_endpoint *u = p->uploads.list[i].upload;
        /* The route has no size limit (SIZE_MAX), because streamed_upload.c enforces each upload's
         * own limit and gives a better message. */
        p->routes[PAGES_ROUTES + i] =
            (struct http_route){"POST", u->path, finish_file_upload, SIZE_MAX};
        p->received[i] = (struct http_upload){.prefix = u->path,
                                              .open = begin_file_upload,
                                              .take = streamed_upload_receive_chunk,
                                              .close = streamed_upload_free};
    }
    p->received[p->uploads.n] = (struct http_upload){.prefix = PAGE_FORM_PREFIX,
                                                     .open = begin_staff_form_upload,
                                                     .take = page_form_receive_chunk,
                                                     .close = page_form_free_upload};
}

/* --- Checking the handlers against the route table -------------------------------------------- */

static bool route_matches_upload_endpoint(const struct route                    *route,
                                          const struct streamed_upload_endpoint *u)
{
    static const char post[] = "POST ";
    return strncmp(route->name, post, sizeof post - 1) == 0 &&
           strcmp(route->name + sizeof post - 1, u->path) == 0;
}

static bool route_has_handler(const struct streamed_upload_endpoints *u, const struct page_site *s,
                              const struct route *route)
{
    void *ctx = NULL;
    for (size_t i = 0; i < u->n; i++)
        if (route_matches_upload_endpoint(route, u->list[i].upload)) return true;
    return route->act == ACT_SESSION || page_site_find_handler(s, route, &ctx) != NULL;
}

static bool route_table_has_route(enum route_listener listener, const char *name)
{
    for (size_t i = 0; i < route_table_n; i++)
        if ((route_table[i].doors & listener) != 0 && strcmp(route_table[i].name, name) == 0)
            return true;
    return false;
}

static bool route_table_has_upload_endpoint(enum route_listener                    listener,
                                            const struct streamed_upload_endpoint *u)
{
    for (size_t i = 0; i < route_table_n; i++)
        if ((route_table[i].doors & listener) != 0 &&
            route_matches_upload_endpoint(&route_table[i], u))
            return true;
    return false;
}

void pages_assert_handlers_match_routes(const struct streamed_upload_endpoints *uploads,
                                        const struct page_site                 *s)
{
    for (size_t i = 0; i < route_table_n; i++)
        assert((route_table[i].doors & s->listener) == 0 ||
               route_has_handler(uploads, s, &route_table[i]));
    for (size_t i = 0; i < s->route_lists_n; i++)
        for (size_t k = 0; k < s->route_lists[i].n; k++)
            assert(route_table_has_route(s->listener, s->route_lists[i].list[k].route));
}

/* --- Starting the web UI's HTTP server -------------------------------------------------------- */

enum gz_err pages_start_web_server(struct pages *p, const struct pages_owner *owner,
                                   const struct config *config)
{
    const int64_t port = config_integer(config, "pages_port");
    if (port == 0) return GZ_OK;
    p->accounts.site = &p->staff;
    pages_add(p, &p->accounts, accounts_page_routes, accounts_page_routes_n);
    pages_add(p, &p->staff, own_account_routes, own_account_routes_n);
    pages_add(p, NULL, &list_print_route, 1);
    pages_add_upload_endpoint(p, NULL, &list_file_upload);
    build_web_server_routes(p);
    p->staff.listener = owner->door;
    pages_assert_handlers_match_routes(&p->uploads, &p->staff);
    for (size_t i = 0; i < p->uploads.n; i++)
        assert(route_table_has_upload_endpoint(owner->door, p->uploads.list[i].upload));
    p->staff.prefix = "/api/";
    p->staff.form_max = PAGE_FORM_MAX;
    p->staff.form_too_large_message = PAGE_FORM_TOO_LARGE;
    p->staff.cookie_name = owner->cookie;
    p->staff.is_https = strncmp(config_text(config, "pages_url"), "https://", 8) == 0;
    p->staff.authenticator = staff_password_authenticator(owner->bank->pool);
    p->staff.pool = owner->bank->pool;
    TRY(public_pages_api_init(&p->public, owner->bank, owner->name, config_text(config, "folder")));
    const struct http_options o = {.address = "127.0.0.1",
                                   .port = (uint16_t)port,
                                   .threads = PAGES_THREADS,
                                   .spares_gone = true,
                                   .grace_ms = HTTP_GRACE_MS,
                                   .ctx = p,
                                   .routes = p->routes,
                                   .routes_n = PAGES_ROUTES + p->uploads.n,
                                   .uploads = p->received,
                                   .uploads_n = p->uploads.n + 1,
                                   .write_refusal = problem_write_page_refusal};
    const enum gz_err         e = http_server_open(&o, &p->server);
    if (e != GZ_OK) process_say_not_listening(owner->process, &o, e);
    TRY(e);
    log_line(LOG_INFO, owner->process, "pages open port=%u", http_server_port(p->server));
    return GZ_OK;
}

void pages_close(struct pages *p)
{
    http_server_close(&p->server);
    public_pages_api_fini(&p->public);
}
