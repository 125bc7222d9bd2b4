/* What the bank's page of batches asks: data/api/pages/bank/filings.json. */
#pragma once
#include "api/litigation/suits_page.h"
#include "api/page_upload.h"

enum { BOARD_TOGETHER_MAX = 1000 /* suits handed in by one call */ };

/* A page that polls sends the mark of the answer that it shows as `since` in the query. */
bool        board_is_poll(const struct page_call *call);
bool        board_shows_mark(const struct page_call *call, struct hash mark);
/* Sends the reply's body, which is JSON, with this mark, or 204 if the page shows it already. */
enum gz_err board_answer_if_new(const struct page_call *call, struct hash mark);

/* ctx of all = struct suits_page *. */
extern const struct page_route  board_routes[];
extern const size_t             board_routes_n;
/* The signed request to withdraw the suit `reference` of the query. */
extern const struct page_upload withdrawal_upload, amendment_upload;
