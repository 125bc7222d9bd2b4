/* The API for a suit's progress at court (data/api/pages/bank/course.json). ID is a suit's
 * reference, or a loan's ID together with the parameter `suit`.
 *
 * GET suits/ID/timeline: the suit's stages and events, its money and its memos
 * GET suits/ID/hearing: the next hearing, with the action that assigns an attendee
 * POST suits/ID/hearing {"who"}: assigns the attendee
 * GET hearings: all upcoming hearings
 * GET hearings/calendar: the same as a calendar file; ?whose=mine for the user's own */
#pragma once
#include "api/page_site.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route progress_page_routes[];
extern const size_t            progress_page_routes_n;
