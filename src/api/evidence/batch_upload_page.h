/* The bank's page on which staff upload batch files and see the results
 * (data/api/pages/bank/intake.json). */
#pragma once
#include <pthread.h>

#include "api/streamed_upload.h"
#include "app/evidence/batch_file_upload.h"

enum { INTAKE_PAGE_ROWS = 200 }; /* The most rejected rows in one response. */

struct batch_upload_page_context {
    const struct bank *bank;
    /* The folder for uploaded batch files, from which the background import job reads. */
    const char        *upload_root;
    void              *ctx;
    void (*on_upload_submitted)(void *ctx); /* Called when an upload is ready to be read. */
    /* Serialises uploads, so that a folder submitted twice at the same moment counts once. */
    pthread_mutex_t submit_lock;
};
/* Initialises the page's mutex. Set the other members first. */
void batch_upload_page_init(struct batch_upload_page_context *p);

/* The handlers of these routes take a struct batch_upload_page_context * as ctx. */
extern const struct page_route               intake_page_routes[];
extern const size_t                          intake_page_routes_n;
extern const struct streamed_upload_endpoint intake_page_upload;
