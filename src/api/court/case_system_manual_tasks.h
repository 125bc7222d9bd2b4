/* The API for the work that a clerk does by hand when the exchange with the court's case management
 * system fails: uploading a missing document, and confirming a correction or an access restriction
 * (data/api/pages/court/case-system.json). */
#pragma once
#include "api/page_site.h"

/* The handlers of these routes take a struct court_staff_api_context * as ctx. */
extern const struct page_route case_system_page_routes[];
extern const size_t            case_system_page_routes_n;

/* Serves /control/events on the local socket. GET lists the case system's skipped events, and POST
 * with {"act": "retry" or "close", "events": [names]} decides them first. POST with
 * {"act": "position", "position": N} sets the position in the feed. */
enum gz_err case_system_handle_events_command(void *ctx, const struct http_request *r,
                                              struct http_reply *reply);
