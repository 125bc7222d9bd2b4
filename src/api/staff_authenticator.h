/* Returns the callbacks with which bank or court staff sign in to the web UI by name and
 * password. */
#pragma once
#include "api/page_site.h"
#include "store/db/db_pool.h"

struct page_authenticator staff_password_authenticator(struct db_pool *pool);
