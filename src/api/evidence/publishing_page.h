/* The banner above every staff page that explains why new records are not being written to the
 * blockchain's evidence log (data/api/pages/bank/publishing.json). */
#pragma once
#include "api/page_site.h"

enum publishing_stop {
    PUBLISHING_GOES_ON,
    /* The bank's server was restored from a backup. It writes nothing to the chain until an
     * operator confirms that the original server is off, because two servers would fork the
     * evidence log. */
    PUBLISHING_COPY,
    /* The bank's database is older than the evidence log. Restore a newer backup, or import the
     * missing entries from the log. */
    PUBLISHING_BEHIND,
    PUBLISHING_REFUSED /* The evidence log rejects the records that this bank submits. */
};
struct publishing_page {
    void *ctx;
    enum publishing_stop (*stop)(void *ctx);
};
/* The handlers of these routes take a struct publishing_page * as ctx. */
extern const struct page_route publishing_page_routes[];
extern const size_t            publishing_page_routes_n;
