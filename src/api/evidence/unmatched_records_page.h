/* The part of the bank's intake page that lists records that match no loan, and lets staff enter
 * records by hand (data/api/pages/bank/strays.json). */
#pragma once
#include "api/page_site.h"
#include "app/bank.h"

struct unmatched_records_page_context {
    const struct bank *bank;
    /* The time by which the nightly batch files should have arrived, in minutes after midnight in
     * Beijing. */
    int                files_in_minute;
    void              *ctx;
    /* Called after staff enter a record by hand, to start writing it to the blockchain's evidence
     * log. */
    void (*on_record_added)(void *ctx);
};

/* The handlers of these routes take a struct unmatched_records_page_context * as ctx. */
extern const struct page_route unmatched_page_routes[];
extern const size_t            unmatched_page_routes_n;
