/* On the bank's page of intake: what does not find its loan, and records that staff enter by hand.
 * data/api/pages/bank/strays.json. */
#pragma once
#include "api/page_site.h"
#include "app/bank.h"

struct stray_page {
    const struct bank *bank;
    int                files_in_minute; /* as of strays_told_until */
    void              *ctx;
    void (*recorded)(void *ctx); /* there is a new record to publish */
};

/* ctx = struct stray_page *. */
extern const struct page_route stray_page_routes[];
extern const size_t            stray_page_routes_n;
