/* The endpoints of staff accounts, at the bank and at the courts. Their ctx is the page_site. */
#pragma once
#include "api/page_site.h"

/* The administrators' page. */
extern const struct page_route accounts_page_routes[];
extern const size_t            accounts_page_routes_n;
/* One's own account, and its activation. */
extern const struct page_route own_account_routes[];
extern const size_t            own_account_routes_n;
