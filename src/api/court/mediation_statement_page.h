/* The routes by which a judge issues a mediation statement (出具调解书) on a case's page: showing
 * the form, drafting the statement and issuing it. The handlers take a struct
 * court_staff_api_context * as ctx. */
#pragma once
#include "api/page_site.h"

extern const struct page_route mediation_page_routes[];
extern const size_t            mediation_page_routes_n;
