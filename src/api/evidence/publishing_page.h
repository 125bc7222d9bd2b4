/* Why what the bank records is not published now, above each page of its staff:
 * data/api/pages/bank/publishing.json. */
#pragma once
#include "api/page_site.h"

enum publishing_stop {
    PUBLISHING_GOES_ON,
    PUBLISHING_COPY,   /* a person has to confirm first that no other copy of this bank runs */
    PUBLISHING_BEHIND, /* the database is older than the log: a newer backup, or an import */
    PUBLISHING_REFUSED /* the log does not take what this bank sends */
};
struct publishing_page {
    void *ctx;
    enum publishing_stop (*stop)(void *ctx);
};
/* ctx = struct publishing_page *. */
extern const struct page_route publishing_page_routes[];
extern const size_t            publishing_page_routes_n;
