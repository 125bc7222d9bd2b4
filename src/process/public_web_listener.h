/* A listener for people outside the organisation: the bank's customers or the court's defendants.
 * It has its own threads and connections and none of the staff's routes, so a gateway can open it
 * to the Internet. It serves one application and the public pages. */
#pragma once
#include "api/consortium/public_pages_api.h"
#include "api/embedded_web_files.h"
#include "api/page_site.h"

enum { PUBLIC_THREADS = 8, PUBLIC_ROUTES_MAX = 16 };

/* The URL paths of a public web application, all derived from one prefix, as in
 * PUBLIC_PATHS("/party"). */
struct public_app_paths {
    const char *page, *prefix, *file, *api, *forms;
};
#define PUBLIC_PATHS(page) {page, page "/", page ".html", page "/api/", page "/api/with-files/"}

struct public_listener {
    /* The caller sets `paths`, `app_api`, `public_pages` and `about` before opening the
     * listener. */
    struct public_app_paths  paths;
    struct page_site        *app_api;
    struct public_pages_api *public_pages;
    struct page_site *about; /* Has the handlers of /api/about; NULL if there is no such page. */

    struct http_route   routes[PUBLIC_ROUTES_MAX];
    struct http_upload  upload;
    struct http_server *server; /* NULL until the listener is open. */
};
/* Listens on loopback, and reports a failure on standard error. `process` is the name in log
 * lines. */
enum gz_err public_listener_open(struct public_listener *l, const char *process, uint16_t port);
void        public_listener_close(struct public_listener *l);
