/* GET /api/suits/{id}/debt?on=: what a case will owe on a later day if nothing is paid until then.
 */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The handler takes a struct litigation_pages_context * as ctx. */
extern const struct page_route later_debt_route;
