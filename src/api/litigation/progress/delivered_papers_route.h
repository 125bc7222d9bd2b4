/* The route that matches the papers of a court's delivery to the cases that the page lists. It
 * reads no loan and stores nothing; each entry is checked when it is saved. */
#pragma once
#include "api/page_site.h"

extern const struct page_route delivered_papers_route;
