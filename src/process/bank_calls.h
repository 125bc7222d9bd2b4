/* The bank's HTTP listener for signed API calls from other systems, and the web page on which staff
 * manage those callers. */
#pragma once
#include "api/evidence/signed_api_listener.h"
#include "api/people/api_callers_page.h"
#include "host/config.h"

struct bank_calls {
    struct api_callers_page_context page;
    /* Decrypts data that callers encrypt for the bank; NULL if it is not configured. */
    struct unwrap_key              *seal_key;
    struct key                      seal_public_key;
    struct signed_listener          port;
    struct http_server             *server;
};

/* Checks the settings of the listener for signed API calls, and reads the key that decrypts
 * callers' data. After an error, *why names the wrong setting. */
enum gz_err bank_signed_api_configure(struct bank_calls *c, const struct config *config,
                                      struct buf *why);
/* Checks the API listener's settings, reads its key, and loads the permitted callers. */
enum gz_err bank_calls_open(struct bank_calls *c, const struct config *config,
                            struct db_pool *pool);
/* Opens the listener for signed API calls, if the setting calls_port is set. */
enum gz_err bank_calls_listen(struct bank_calls *c, const struct config *config,
                              struct evidence_site *site);
/* Closes the API listener. Call after closing the web UI and before closing the intake queue. */
void        bank_calls_close(struct bank_calls *c);
