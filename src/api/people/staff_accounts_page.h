/* The endpoints of staff accounts, at the bank and at the courts. */
#pragma once
#include "api/page_site.h"

/* The context of the accounts page's handlers. On a court's server, all members except `site` are
 * NULL. */
struct accounts_page_context {
    const struct page_site *site;
    struct suit_list_cache
        *suit_cache; /* The cached list of suits; NULL if litigation is not set up. */
    struct deadline_cache *deadlines;
    struct settings_shelf *settings; /* The current settings; may be NULL. */
};

/* The routes of the page on which administrators manage accounts. Their ctx is a struct
 * accounts_page_context. */
extern const struct page_route accounts_page_routes[];
extern const size_t            accounts_page_routes_n;
/* The routes for the user's own account and its activation. Their ctx is a struct page_site. */
extern const struct page_route own_account_routes[];
extern const size_t            own_account_routes_n;

enum { ACCOUNTS_COMMAND_MAX = 6 * 1024 * 1024 };
/* Imports a list of staff: POST /control/accounts {"file": the list in Base64} → {"says"}.
 * `settings` may be NULL. */
enum gz_err accounts_handle_import_command(struct settings_shelf     *settings,
                                           const struct http_request *r, struct http_reply *reply);
