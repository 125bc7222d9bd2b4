/* The HTTP handlers for agreements, consents and requests about personal data, for staff and for
 * the customers' mobile app. The files consents.json in data/api/pages describe the endpoints. */
#pragma once
#include "api/page_site.h"
#include "app/bank.h"

/* The context shared by the handlers for consents and personal data requests, both for staff and
 * for the customers' mobile app. */
struct privacy_pages {
    const struct bank *bank;
    void              *ctx;
    /* Called after new records are stored, to start putting them on the chain. */
    void (*recorded)(void *ctx);
};
extern const struct page_route privacy_staff_routes[], privacy_phone_routes[];
extern const size_t            privacy_staff_routes_n, privacy_phone_routes_n;
