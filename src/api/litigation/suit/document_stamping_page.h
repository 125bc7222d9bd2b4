/* The API of the bank's pages for putting the official seal on documents
 * (data/api/pages/bank/seals.json). */
#pragma once
#include "api/litigation/suit_list_page.h"
#include "app/litigation/filing/stamped_scan_upload_queue.h"

enum {
    /* The time that one request may spend rendering documents to count their pages. The next
     * request continues the counting. */
    SEALS_COUNTING_MS = 1000,
    SEALS_COUNTED_MAX = 10000,
};

struct stamping_page_context {
    struct litigation_pages_context *suits;
    struct scan_batch_queue *scan_batches; /* The queue of uploaded scans, which this struct owns.
                                              NULL if litigation is off. */
    pthread_mutex_t          lock;
    json_t *page_counts; /* Caches documents' page counts by the digest of their text. */
};
void stamping_page_init(struct stamping_page_context *p, struct litigation_pages_context *suits);
void stamping_page_fini(struct stamping_page_context *p);

/* The handlers of these routes take a struct stamping_page_context * as ctx. */
extern const struct page_route seal_routes[];
extern const size_t            seal_routes_n;
