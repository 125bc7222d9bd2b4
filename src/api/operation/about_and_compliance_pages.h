/* The endpoints of the public page /about, which needs no sign-in, and of the compliance status
 * page /compliance. */
#pragma once
#include "api/page_site.h"
#include "app/operation/commitments_to_regulator.h"

struct about_page {
    const struct config            *config;
    struct audit_integrity_monitor *audit;
    const struct bank              *bank;
    /* The public statement of the organisation that operates this service; may be NULL. */
    json_t                         *declaration;
    /* Guards the cached response below, so that concurrent visitors do not each compute it. */
    pthread_mutex_t                 lock;
    struct buf                      cached_response;
    int64_t                         fresh_until_ms;
};
/* Loads the regulatory declaration that the service's operator shows on the About page. The caller
 * first sets the first three members of *page. If the declaration is invalid, *why lists its
 * errors. */
enum gz_err about_page_open(struct about_page *page, struct buf *why);
void        about_page_close(struct about_page *page);

extern const struct page_route about_page_routes[];
extern const size_t            about_page_routes_n;
