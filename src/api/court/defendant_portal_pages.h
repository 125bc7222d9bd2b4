/* The API of the court's web pages for defendants (data/api/pages/party). URLs do not name a case:
 * the session determines the case and the defendants for whom the user may act. */
#pragma once
#include "api/page_site.h"
#include "app/court/court_platform_context.h"

/* The state that the handlers of the defendants' pages share, passed to them as ctx. */
struct defendant_portal_context {
    const struct court *court;
    /* The URL of the court's identity service, which verifies who a defendant is; "" if none. */
    const char         *identity_service_url;
};
extern const struct page_route party_page_routes[];
extern const size_t            party_page_routes_n;
/* Returns the callbacks that sign defendants and their agents in. Such a user appears as an account
 * with the role `party`, whose ID is the ID of the party's session. */
struct page_authenticator      defendant_portal_authenticator(struct defendant_portal_context *s);
