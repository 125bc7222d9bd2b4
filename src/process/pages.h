/* The pages of a bank or a court: a listener of their own, which serves the files and answers what
 * they ask. */
#pragma once
#include "api/consortium/open_pages.h"
#include "api/page_files.h"
#include "api/page_staff.h"
#include "api/page_upload.h"
#include "host/config.h"

enum { PAGES_THREADS = 16, PAGES_ROUTES = 8 };

struct pages {
    struct page_site  staff;        /* at /api/ */
    struct page_site *phone;        /* at /phone/api/, whoever opened it; NULL: none */
    const char       *customer_url; /* where /phone has moved to; NULL: it has not */
    struct open_pages public;       /* at /open/api/ */
    struct page_entries entries;
    struct page_uploads uploads;
    struct http_route   routes[PAGES_ROUTES + PAGE_UPLOADS_MAX]; /* for the server */
    struct http_upload  received[PAGE_UPLOADS_MAX + 2];          /* and forms with files */
    struct http_server *server;                                  /* NULL: no port is set */
};
/* What staff can do here, before pages_open. ctx: of the handlers. */
void pages_add(struct pages *p, void *ctx, const struct page_route *routes, size_t n);
void pages_add_upload(struct pages *p, void *ctx, const struct page_upload *upload);
/* Asserts that each row of the route table for this site has a handler, and each handler a row. */
void pages_assert_routed(const struct page_uploads *u, const struct page_site *s);
struct pages_owner {
    const char        *process, *cookie;
    enum route_door    door; /* of its staff */
    const struct bank *bank; /* whose log the public pages tell of */
    struct bytes       name; /* of who provides them */
};
/* Says what is wrong on standard error. */
enum gz_err pages_open(struct pages *p, const struct pages_owner *owner,
                       const struct config *config);
void        pages_close(struct pages *p);
