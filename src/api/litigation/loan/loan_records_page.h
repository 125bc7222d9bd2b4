/* The API of the bank's loan pages (data/api/pages/bank/loans.json). ID identifies the loan.
 *
 * POST loans/find {"text"}: searches; a POST keeps names and numbers out of URLs
 * GET loans/ID/records: the loan, with a summary of each record
 * GET loans/ID/records/RECORD: one record's fields
 * POST loans/ID/events: corrects or adds a record (record_edit_actions.h)
 * POST loans/ID/print, /package {"records"}: downloads records as PDF or ZIP */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route loans_page_routes[];
extern const size_t            loans_page_routes_n;
